package replica

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/sync/wire"
)

// The first pull brings a pending payment a round trip after the welcome, and gossip needs as long to start. On a slow
// link a node therefore sends a few records along with its welcome, and a teller's acknowledgement returns the same
// way. Like gossip, news only reduces latency: the pulls deliver whatever it misses.

// slowHandshake is the time until the peer's show from which news is worth the bytes that it may waste.
const slowHandshake = 400 * time.Millisecond

// newsMarker ends every nonce. Release 0.10 exchanges [wire.News] only with a peer whose nonce has it.
var newsMarker = []byte("news")

// news is the state of a session's exchange of [wire.News].
type news struct {
	received  bool // whether the peer has sent any
	answering bool // whether acknowledgements go to the peer as news, because gossip may not reach it yet
}

// expectsNews reports whether the peer may send news. Its first message may cross this node's ask or wait.
func (s *session) expectsNews() bool { return s.welcomed || !s.news.received }

// sendOpeningNews sends a peer that has just been accepted the records that it has not acknowledged, if they are few
// and acts are pending.
func (r *Replica) sendOpeningNews(s *session) {
	worthwhile := s.pace.handshake >= slowHandshake
	if !worthwhile || !r.joined || s.blind || r.coop.Provisional() == 0 {
		return
	}
	h := r.coop.History()
	tips := h.TipsOf(s.device)
	if len(tips) != 1 {
		return
	}
	refs := h.Beyond(tips)
	// A teller that was rolled back must get its own last record before anything that it would acknowledge, or it would
	// equivocate. It cannot accept a descendant of that record.
	isConcurrent := func(ref history.Ref) bool { return !h.InPast(tips[0], ref) }
	if len(refs) > wire.MaxGossip || slices.ContainsFunc(refs, isConcurrent) {
		return
	}
	var m wire.News
	for _, ref := range refs {
		rec, err := r.Load(ref)
		if err != nil {
			return // the response to the peer's pull reports it
		}
		m.Records = append(m.Records, rec)
	}
	if m.Fits() {
		r.send(s, m)
	}
}

// handleNews treats the records as gossip, which counts only from a welcomed peer.
func (r *Replica) handleNews(now time.Time, s *session, m wire.News) error {
	first := !s.news.received
	s.news.received = true
	if !s.welcomed {
		return nil
	}
	if first && !s.peerWelcomed {
		s.news.answering = true
	}
	pass, err := r.Gossip(now, s.id, m.Records)
	if pass {
		r.hint() // nobody forwards news
	}
	return err
}

// answerNews sends this node's new acknowledgement to the peers that have opened their sessions with news.
func (r *Replica) answerNews(ack *record.Record) {
	m := wire.News{Records: []*record.Record{ack}}
	for _, id := range r.sessionIDs() {
		if s := r.sessions[id]; s.news.answering && s.stage != stageClosed && m.Fits() {
			r.send(s, m)
		}
	}
}
