package replica

import (
	"errors"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/sync/wire"
)

// A header-only record is accepted like any other, because the operation that erased it
// arrives after it. But a peer's word is no proof that such an operation exists. So whenever a
// peer's set of header-only records differs from this node's, the node asks it for all missing
// bodies, in a series of requests called a round.

// After a round, requests to the peer's owner pause for roundPause per roundWork units of work. A
// unit is a record that was requested or re-evaluated, or a KiB that was re-evaluated. This bounds
// the rate of work that header-only records can cause, while a few bodies still arrive at once.
const (
	roundWork     = 256
	roundPause    = 5 * time.Second
	maxRoundPause = time.Hour
)

// bodyTransfer is the state of body requests in one session, in both directions.
type bodyTransfer struct {
	request *wire.Lack // the peer's unanswered request

	peerDigest *[32]byte   // digest of the peer's header-only records, or nil if not yet known
	ownDigest  [32]byte    // this node's digest at the start of the last round; zeroed by each pull
	left       []record.ID // ids left in this round; the first wire.MaxLack are being requested
	work       int         // units of work that this round has cost
}

func (f *bodyTransfer) ended(m wire.End) {
	f.peerDigest = &m.HeaderOnly
	f.ownDigest = [32]byte{}
}

func (f *bodyTransfer) asked() []record.ID { return f.left[:min(len(f.left), wire.MaxLack)] }

func (s *session) expectsOfBodies() (e wire.Expected) {
	if s.stage == stageLive && s.filling.request == nil {
		e |= wire.Expect(wire.Lack{})
	}
	if len(s.filling.left) > 0 {
		e |= wire.Expect(wire.Bodies{})
	}
	return e
}

// askForBodies starts a round with each peer that may have missing bodies.
func (r *Replica) askForBodies(now time.Time) {
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		f := &s.filling
		if s.stage != stageLive || s.pulling || f.peerDigest == nil || len(f.left) > 0 {
			continue
		}
		if ours := r.coop.HeaderOnlyDigest(); ours != *f.peerDigest && ours != f.ownDigest && r.roundPauseOver(now, s) {
			f.ownDigest = ours
			f.left = r.coop.Lacking()
			f.work = 0
			r.requestBodies(s)
		}
	}
}

// roundPauseOver reports whether the pause after the last round with the peer's owner has ended.
func (r *Replica) roundPauseOver(now time.Time, s *session) bool {
	return due(r.nextRound[r.sender(s.device)], now, maxRoundPause)
}

func (r *Replica) requestBodies(s *session) {
	if ids := s.filling.asked(); len(ids) > 0 {
		s.filling.work += len(ids)
		r.send(s, wire.Lack{IDs: ids})
	}
}

// handleBodies applies received bodies and continues the round. Only a full message may leave ids
// unanswered. Otherwise a peer could trickle bodies and have a document re-evaluated for each one.
func (r *Replica) handleBodies(now time.Time, s *session, m wire.Bodies) error {
	f := &s.filling
	size := 0
	for _, rec := range m.Records {
		size += sentLen(rec)
	}
	if m.Left >= uint64(len(f.asked())) || (m.Left > 0 && size < wire.RecordsLen) {
		return errors.New("peer leaves out bodies for which there was room")
	}
	f.left = f.left[len(f.asked())-int(m.Left):]
	judged := r.coop.Fill(m.Records)
	f.work += judged
	if judged > len(m.Records)+roundWork { // the rest must wait for the pause
		f.left = nil
	}
	if pause := min(time.Duration(f.work/roundWork)*roundPause, maxRoundPause); pause > 0 {
		r.nextRound[r.sender(s.device)] = now.Add(pause)
	}
	r.requestBodies(s)
	return nil
}

// sentLen returns the number of bytes that a record counts against [wire.RecordsLen].
func sentLen(r *record.Record) int { return len(r.Raw) + len(r.Body) + len(r.Sig) }

// handleLack queues a peer's request for bodies. As in a pull, a newcomer sends nothing.
func (r *Replica) handleLack(s *session, m wire.Lack) {
	if !r.joined {
		m.IDs = nil
	}
	s.filling.request = &m
	r.out.Ready = append(r.out.Ready, s.id)
}

// nextBodies returns the response to the peer's request for bodies, or nil if there is no request.
func (r *Replica) nextBodies(s *session) wire.Message {
	if s.filling.request == nil || s.stage != stageLive {
		return nil
	}
	var rs []*record.Record
	ids := s.filling.request.IDs
	for size := 0; len(ids) > 0 && size < wire.RecordsLen; ids = ids[1:] {
		if ref, held := r.coop.History().Find(ids[0]); held && !r.coop.HeaderOnly(ref) && !r.repairs.damaged[ref] {
			rec := r.coop.Record(ref)
			rs = append(rs, rec)
			size += sentLen(rec)
		}
	}
	s.filling.request = nil
	return wire.Bodies{Records: rs, Left: uint64(len(ids))}
}

// lackInBundle returns the message that lists this node's missing bodies in a sync file. If they do
// not all fit, each file lists a random sample.
func (r *Replica) lackInBundle() []wire.Message {
	ids := r.coop.Lacking()
	if len(ids) == 0 {
		return nil
	}
	r.cfg.Random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return []wire.Message{wire.Lack{IDs: ids[:min(len(ids), wire.MaxLack)]}}
}

// heldWhole returns records that a file's writer holds and whose ancestors include no body that the
// writer lacks and this node has. A reply that starts from those records therefore delivers such
// bodies.
func (r *Replica) heldWhole(tips, lacks []record.ID) []record.ID {
	known, _ := r.known(lacks)
	known = slices.DeleteFunc(known, r.coop.HeaderOnly)
	if len(known) == 0 {
		return tips
	}
	return r.ids(r.externalParents([]history.Ref{slices.Min(known)}), wire.MaxTips)
}
