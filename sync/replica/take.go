package replica

import (
	"errors"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

const (
	// sweepShare is how many staged records may be re-evaluated for each record received.
	sweepShare = 16

	// maxFullSweeps bounds the extra passes over all staged records: those at the end of a pull,
	// and those during a pull that try to free space.
	maxFullSweeps = 8
)

// handleRecords accepts the records that are acceptable now and stages the rest.
func (r *Replica) handleRecords(now time.Time, s *session, m wire.Records) error {
	if len(m.Records) == 0 {
		return wire.ErrUnexpected
	}
	st := s.staging
	first := len(st.all)
	size := int64(0)
	s.left = m.Left
	for _, rec := range m.Records {
		if !st.markSeen(rec.ID) {
			st.received += cost(rec)
			s.deadline = s.pullDeadline(now) // a repeated record does not extend the deadline
		}
		if ref, held := r.coop.History().Find(rec.ID); !held {
			st.add(rec)
			size += cost(rec)
		} else {
			r.collectRepair(ref, rec)
		}
	}
	from := st.sweepFrom(first, size)
	err := r.sweep(s, from)
	if err == nil && len(st.byID) > 0 && st.sweptAt != r.coop.Changed() {
		err = r.sweep(s, from) // someone was just admitted, and their records may be staged
	}
	if err != nil {
		return err
	}
	return st.spill(first)
}

// sweepAll accepts staged records that have become acceptable. Each pass may reapply all
// uncommitted records, so the number of passes is bounded. Anything that needs more arrives again
// in the next pull.
func (r *Replica) sweepAll(s *session) (err error) {
	for range maxFullSweeps {
		st := s.staging
		if err != nil || len(st.byID) == 0 {
			break
		}
		if st.addedSinceSweep > 0 || st.sweptAt != r.coop.Changed() {
			err = r.sweep(s, 0)
		}
	}
	return err
}

// sweep evaluates the staged records from index from on. A backward pass finds who vouches for each
// record, and a forward pass accepts them.
func (r *Replica) sweep(s *session, from int) error {
	st := s.staging
	changed := r.coop.Changed()
	if from == 0 {
		st.sweptAt = changed
		st.addedSinceSweep = 0
		clear(st.delayed)
	}
	for i, by := range r.vouchersOf(st, from) {
		e := &st.all[from+i]
		if !e.waits {
			continue
		}
		if err := r.takeStaged(s, e, by); err != nil {
			return err
		}
		if e.waits && by[0] != nil && e.delayedBy != nil && from == 0 {
			st.delayed[*e.delayedBy]++
		}
	}
	return nil
}

// vouchersOf returns the vouchers of each staged record from index from on.
func (r *Replica) vouchersOf(st *staging, from int) []vouchers {
	all := make([]vouchers, len(st.all)-from)
	known := map[record.Key]*voucher{}
	for i := len(all) - 1; i >= 0; i-- {
		e := &st.all[from+i]
		if !e.waits {
			continue
		}
		v, ok := known[e.claim.Device]
		if !ok || e.claim.HasGrant() {
			v = r.voucherOf(e.claim)
		}
		if !e.claim.HasGrant() {
			known[e.claim.Device] = v
		}
		all[i].add(v)
		for _, p := range e.parents {
			for k := len(all[i]) - 1; k >= 0 && p >= from; k-- {
				all[p-from].add(all[i][k])
			}
		}
	}
	return all
}

// takeStaged accepts a staged record if its ancestors are present and a quota covers it. Otherwise
// it notes whose quota the record is waiting for.
func (r *Replica) takeStaged(s *session, e *staged, by vouchers) error {
	st := s.staging
	if i := slices.IndexFunc(e.parents, func(p int) bool { return st.all[p].waits }); i >= 0 {
		e.delayedBy = st.all[e.parents[i]].delayedBy
		return nil
	}
	if _, held := r.coop.History().Find(e.id); held { // another peer delivered it
		st.remove(e)
		return nil
	}
	v := r.choosePayer(e.claim, by, e.toll.Excess)
	e.delayedBy = nil
	if !v.now {
		if v.vouched {
			e.delayedBy = new(r.coop.Party(e.claim).Person)
		}
		return nil
	}
	rec, err := st.read(e)
	if err != nil {
		return err
	}
	known := e.toll.Excess
	if v.payer != (account{}) {
		e.toll = r.coop.Toll(rec)
		if e.toll.Excess && !known {
			return r.takeStaged(s, e, by)
		}
	}
	st.remove(e)
	fresh, err := r.charge(v.payer, rec, e.toll)
	return r.finishAdmit(s, rec, fresh, err)
}

// finishAdmit handles the result of admitting a record from a pull or a file.
func (r *Replica) finishAdmit(s *session, rec *record.Record, fresh bool, err error) error {
	_, missing := errors.AsType[*history.Missing](err)
	switch {
	case missing && s.staging.writeErr != nil:
		s.staging.dropped++ // the peer did send the ancestors, but they could not be staged
		return nil
	case missing:
		r.event(Event{Kind: EventGap, Session: s.id, Device: s.device, Reason: *reason.Of(err)})
	}
	if err != nil {
		return reason.New("record/not-taken", rec.ID, err)
	}
	if fresh {
		s.accepted++
		r.noteReceived(rec)
	}
	return nil
}

// keepDelayed finishes a pull. The staging area is kept only if it has delayed records.
func (r *Replica) keepDelayed(s *session) {
	if st := s.staging; len(st.delayed) == 0 || st.writeErr != nil {
		r.endPull(s)
		return
	}
	r.checkJoined()
	s.pullAgain = s.pullAgain || !s.staging.delayReported // the extra pull shows the peer that records are delayed
	r.reportDelayed(s)
}

// reportDelayed emits an [EventDelayed], at most once per staging area.
func (r *Replica) reportDelayed(s *session) {
	if st := s.staging; !st.delayReported && len(st.delayed) > 0 {
		st.delayReported = true
		most := delays(st.delayed)[0]
		r.event(Event{Kind: EventDelayed, Session: s.id, Device: s.device, Count: most.Records, Reason: *most.Why()})
	}
}

// Why describes the delay for the user.
func (d Delay) Why() *reason.Reason {
	if d.InFile {
		return reason.New("bundle/delayed", d.Person, d.Records)
	}
	return reason.New("staging/delayed", d.Person, d.Records)
}
