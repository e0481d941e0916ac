package replica

import (
	"cmp"
	"maps"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// flood is the backoff state for a person whose devices sent many unacceptable records.
type flood struct {
	limit int64         // staging limit for all of the person's devices together
	pause time.Duration // length of the latest pause
	until time.Time     // end of the current pause, or zero if there is none
	// time of the latest flood
	last time.Time

	delayed map[record.ID]int // staging.delayed of the dropped records, kept until the pause ends
}

// limitOf returns the staging limit for all of a person's devices together.
func (r *Replica) limitOf(person record.ID) int64 {
	if f := r.floods[person]; f != nil {
		return f.limit
	}
	return min(initialStagingLimit, r.cfg.StagedMost)
}

// isPaused reports whether pulls from a person's devices are paused.
func (r *Replica) isPaused(person record.ID) bool {
	f := r.floods[person]
	return f != nil && !f.until.IsZero()
}

// endPull ends a pull or an import. It drops the staged records and reports that. After a flood it
// pauses pulls from the peer's owner, and doubles their staging limit if the pull exceeded it.
func (r *Replica) endPull(s *session) {
	st := s.staging
	if st == nil {
		return
	}
	r.reportDelayed(s)
	s.staging = nil
	st.close()
	maps.DeleteFunc(r.stagingUsage, func(_ record.ID, sh *stagingUsage) bool { return sh.streams == 0 })
	r.checkJoined() // even without an end message, everything needed may have arrived
	n := st.countDropped()
	if n == 0 {
		return
	}
	e := Event{Kind: EventDropped, Session: s.id, Device: s.device, Count: n}
	if st.used >= minFloodBytes && s.device != (record.Key{}) { // a sync file has no sender to pause
		f := r.noteFlood(r.sender(s.device), s.lastReceived)
		f.delayed = st.delayed
		if st.full {
			f.limit = min(2*f.limit, r.cfg.StagedMost)
		}
		e.Reason = *reason.New("staging/pause", int64(f.pause/time.Second), f.limit>>20)
	}
	switch {
	case st.writeErr != nil:
		e.Reason = *reason.New("staging/no-room", st.writeErr)
	case st.full && len(st.delayed) > 0:
		return // the author was reported already, and the peer may only have forwarded the records
	}
	r.event(e)
}

// noteFlood records a flood and starts the next, longer pause.
func (r *Replica) noteFlood(person record.ID, now time.Time) *flood {
	f := r.floods[person]
	if f != nil && now.Sub(f.last) >= floodExpiry {
		delete(r.floods, person)
		f = nil
	}
	if f == nil {
		if len(r.floods) == maxFloods {
			r.forgetFloods(now)
		}
		f = &flood{limit: r.limitOf(person)}
		r.floods[person] = f
	}
	f.pause = min(max(2*f.pause, floodPauseFirst), maxFloodPause)
	f.until = now.Add(f.pause)
	f.last = now
	return f
}

// forgetFloods removes expired floods, and also the oldest one to make room for another.
func (r *Replica) forgetFloods(now time.Time) {
	var earliest record.ID
	for d, f := range r.floods {
		e := r.floods[earliest]
		if e == nil || cmp.Or(f.last.Compare(e.last), d.Compare(earliest)) < 0 {
			earliest = d
		}
	}
	delete(r.floods, earliest)
	maps.DeleteFunc(r.floods, func(_ record.ID, f *flood) bool { return now.Sub(f.last) >= floodExpiry })
}

// endPauses ends the pauses that have expired and sends the pulls that they held up.
func (r *Replica) endPauses(now time.Time) {
	over := false
	for _, f := range r.floods {
		if !f.until.IsZero() && !now.Before(f.until) {
			f.until = time.Time{}
			f.delayed = nil
			over = true
		}
	}
	if !over {
		return
	}
	for _, id := range r.sessionIDs() {
		if s := r.sessions[id]; s.pullAgain && !s.pulling {
			r.pull(id)
		}
	}
}
