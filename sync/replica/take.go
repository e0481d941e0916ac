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
	// sweepShare is how many staged records may be judged anew for each record that came.
	sweepShare = 16

	// rejudgeMost is how often what is staged is judged anew at the end of a stream, and in one for want of room.
	rejudgeMost = 8
)

// handleRecords takes what may be taken and stages the rest.
func (r *Replica) handleRecords(now time.Time, s *session, m wire.Records) error {
	if len(m.Records) == 0 {
		return wire.ErrUnexpected
	}
	st := s.staging
	first, size := len(st.all), int64(0)
	s.left = m.Left
	for _, rec := range m.Records {
		if !st.again(rec.ID) {
			st.brought += cost(rec)
			s.deadline = s.until(now) // what came in this pull before gives no more time
		}
		if _, held := r.coop.History().Find(rec.ID); !held {
			st.add(rec)
			size += cost(rec)
		}
	}
	from := st.sweepFrom(first, size)
	err := r.sweep(s, from)
	if err == nil && len(st.byID) > 0 && st.judged != r.coop.Changed() {
		err = r.sweep(s, from) // somebody was admitted, and what they wrote is there
	}
	if err != nil {
		return err
	}
	return st.spill(first)
}

// rejudge takes what became takeable since it was staged. Each time may cost a fold of all that is not minuted. What
// would need more comes with the next stream.
func (r *Replica) rejudge(s *session) (err error) {
	for range rejudgeMost {
		if st := s.staging; err == nil && len(st.byID) > 0 && (st.came > 0 || st.judged != r.coop.Changed()) {
			err = r.sweep(s, 0)
		}
	}
	return err
}

// sweep judges what is staged from a place on. Backwards it finds who vouches for each record, forwards it takes.
func (r *Replica) sweep(s *session, from int) error {
	st := s.staging
	if changed := r.coop.Changed(); from == 0 {
		st.judged, st.came = changed, 0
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
		if e.waits && by[0] != nil && e.behind != nil && from == 0 {
			st.delayed[*e.behind]++
		}
	}
	return nil
}

// vouchersOf returns who vouches for each staged record from a place on.
func (r *Replica) vouchersOf(st *staging, from int) []vouchers {
	all, known := make([]vouchers, len(st.all)-from), map[record.Key]*voucher{}
	for i := len(all) - 1; i >= 0; i-- {
		e := &st.all[from+i]
		if !e.waits {
			continue
		}
		v, ok := known[e.claim.Device]
		if !ok || e.claim.Card() {
			v = r.voucherOf(e.claim)
		}
		if !e.claim.Card() {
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

// takeStaged takes a record if its past is there and somebody pays for it. Else it notes for whom the record waits.
func (r *Replica) takeStaged(s *session, e *staged, by vouchers) error {
	st := s.staging
	if i := slices.IndexFunc(e.parents, func(p int) bool { return st.all[p].waits }); i >= 0 {
		e.behind = st.all[e.parents[i]].behind
		return nil
	}
	if _, held := r.coop.History().Find(e.id); held { // another peer brought it
		st.remove(e)
		return nil
	}
	v := r.weigh(e.claim, by, e.toll.Excess)
	if e.behind = nil; !v.now {
		if v.vouched {
			e.behind = new(r.coop.Party(e.claim).Person)
		}
		return nil
	}
	rec, err := st.read(e)
	if err != nil {
		return err
	}
	if known := e.toll.Excess; v.payer != (account{}) {
		if e.toll = r.coop.Toll(rec); e.toll.Excess && !known {
			return r.takeStaged(s, e, by)
		}
	}
	st.remove(e)
	fresh, err := r.charge(v.payer, rec, e.toll)
	return r.taken(s, rec, fresh, err)
}

// taken sees to what came of admitting a record of a stream.
func (r *Replica) taken(s *session, rec *record.Record, fresh bool, err error) error {
	_, missing := errors.AsType[*history.Missing](err)
	switch {
	case missing && s.staging.lost != nil:
		s.staging.dropped++ // the peer sent its past, for which there was no room
		return nil
	case missing:
		r.event(Event{Kind: EventGap, Session: s.id, Device: s.device, Reason: *reason.Of(err)})
	}
	if err != nil {
		return reason.New("record/not-taken", rec.ID, err)
	}
	if fresh {
		s.got++
		r.heard(rec)
	}
	return nil
}

// keepDelayed ends a pull. What it staged stays only if some of it is delayed.
func (r *Replica) keepDelayed(s *session) {
	if st := s.staging; len(st.delayed) == 0 || st.lost != nil {
		r.endPull(s)
		return
	}
	r.checkJoined()
	s.again = s.again || !s.staging.told // by that pull the peer sees it too
	r.tellDelayed(s)
}

// tellDelayed tells this node's person whose records wait, once for what a peer has staged.
func (r *Replica) tellDelayed(s *session) {
	if st := s.staging; !st.told && len(st.delayed) > 0 {
		st.told = true
		most := delays(st.delayed)[0]
		r.event(Event{Kind: EventDelayed, Session: s.id, Device: s.device, Count: most.Records, Reason: *most.Why()})
	}
}

// Why says it to people.
func (d Delay) Why() *reason.Reason {
	if d.InFile {
		return reason.New("bundle/delayed", d.Person, d.Records)
	}
	return reason.New("staging/delayed", d.Person, d.Records)
}
