package replica

import (
	"errors"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/sync/wire"
)

// A hollow record is taken like any other: the act that erased it comes behind it. But nobody's word counts that there
// is such an act. So each peer at which other records are hollow than here is asked for all bodies that are lacking, in
// one round of questions.

// Behind a round a peer is not asked for roundPause for each roundWork records that were named or judged anew, or KiB
// that were. So what a member can make others do by hollow records is little in each second, and a few bodies come at
// once.
const (
	roundWork  = 256
	roundPause = 5 * time.Second
	roundMost  = time.Hour
)

// filling is which bodies a session's peer asks for, and is asked for.
type filling struct {
	asks *wire.Lack // by the peer, not answered yet

	theirs *[32]byte   // digest of what is hollow there; nil: it did not say yet
	ours   [32]byte    // that of ours when the last round began; zero: the peer has spoken since
	left   []record.ID // of this round; the first wire.MaxLack of them are asked for now
	work   int         // what this round has cost
}

func (f *filling) ended(m wire.End) { f.theirs, f.ours = &m.Hollow, [32]byte{} }

func (f *filling) asked() []record.ID { return f.left[:min(len(f.left), wire.MaxLack)] }

func (s *session) expectsOfBodies() (e wire.Expected) {
	if s.stage == stageLive && s.filling.asks == nil {
		e |= wire.Expect(wire.Lack{})
	}
	if len(s.filling.left) > 0 {
		e |= wire.Expect(wire.Bodies{})
	}
	return e
}

// askForBodies begins a round with each peer that may have some.
func (r *Replica) askForBodies(now time.Time) {
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		f := &s.filling
		if s.stage != stageLive || s.pulling || f.theirs == nil || len(f.left) > 0 || !r.rested(now, s) {
			continue
		}
		if ours := r.coop.HollowDigest(); ours != *f.theirs && ours != f.ours {
			f.ours, f.left, f.work = ours, r.coop.Lacking(), 0
			r.askOn(s)
		}
	}
}

// rested reports whether the pause behind the last round with a peer's person is over.
func (r *Replica) rested(now time.Time, s *session) bool {
	return due(r.nextRound[r.sender(s.device)], now, roundMost)
}

func (r *Replica) askOn(s *session) {
	if ids := s.filling.asked(); len(ids) > 0 {
		s.filling.work += len(ids)
		r.send(s, wire.Lack{IDs: ids})
	}
}

// handleBodies takes what came, and goes on with the round. Only a full message may leave some out: bodies that drip
// would have a document judged anew for each.
func (r *Replica) handleBodies(now time.Time, s *session, m wire.Bodies) error {
	f, size := &s.filling, 0
	for _, rec := range m.Records {
		size += sentLen(rec)
	}
	if m.Left >= uint64(len(f.asked())) || m.Left > 0 && size < wire.RecordsLen {
		return errors.New("peer leaves out bodies for which there was room")
	}
	f.left = f.left[len(f.asked())-int(m.Left):]
	judged := r.coop.Fill(m.Records)
	if f.work += judged; judged > len(m.Records)+roundWork { // the rest waits for the pause
		f.left = nil
	}
	if pause := min(time.Duration(f.work/roundWork)*roundPause, roundMost); pause > 0 {
		r.nextRound[r.sender(s.device)] = now.Add(pause)
	}
	r.askOn(s)
	return nil
}

// sentLen is what a record takes of wire.RecordsLen.
func sentLen(r *record.Record) int { return len(r.Raw) + len(r.Body) + len(r.Sig) }

// handleLack notes what a peer asks for. A newcomer gives nothing, as in a pull.
func (r *Replica) handleLack(s *session, m wire.Lack) {
	if !r.joined {
		m.IDs = nil
	}
	s.filling.asks = &m
	r.out.Ready = append(r.out.Ready, s.id)
}

// nextBodies answers what a peer asked for; nil: nothing.
func (r *Replica) nextBodies(s *session) wire.Message {
	if s.filling.asks == nil || s.stage != stageLive {
		return nil
	}
	var rs []*record.Record
	ids := s.filling.asks.IDs
	for size := 0; len(ids) > 0 && size < wire.RecordsLen; ids = ids[1:] {
		if ref, held := r.coop.History().Find(ids[0]); held && !r.coop.Hollow(ref) {
			rec := r.coop.Record(ref)
			rs, size = append(rs, rec), size+sentLen(rec)
		}
	}
	s.filling.asks = nil
	return wire.Bodies{Records: rs, Left: uint64(len(ids))}
}

// lackInBundle is what a bundle says of the bodies that its writer lacks: where not all fit, others each time.
func (r *Replica) lackInBundle() []wire.Message {
	ids := r.coop.Lacking()
	if len(ids) == 0 {
		return nil
	}
	r.cfg.Random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return []wire.Message{wire.Lack{IDs: ids[:min(len(ids), wire.MaxLack)]}}
}

// heldWhole returns records that the writer of a bundle holds, in whose past it lacks no body that is here. A bundle
// that goes on from them brings those bodies.
func (r *Replica) heldWhole(tips, lacks []record.ID) []record.ID {
	known, _ := r.known(lacks)
	if known = slices.DeleteFunc(known, r.coop.Hollow); len(known) == 0 {
		return tips
	}
	return r.ids(r.below([]history.Ref{slices.Min(known)}), wire.MaxTips)
}
