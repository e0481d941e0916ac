package replica

import (
	"time"

	"coop/crdt/record"
	"coop/sync/wire"
)

// clockEvery is how often this node reports its time to peers. Either side's clock may be corrected
// during a session.
const clockEvery = 5 * time.Minute

// wireTime returns now in Unix milliseconds, clamped to the range that messages allow.
func wireTime(now time.Time) int64 { return min(max(now.UnixMilli(), 0), record.MaxTime) }

// noteClock records the offset of the peer's clock if m carries its time. A peer whose clock has jumped gets this
// node's time in return, so that it can check its new reading before it acts on a deadline.
func (r *Replica) noteClock(now time.Time, s *session, m wire.Message) {
	switch m := m.(type) {
	case wire.Hello:
		s.ahead = m.Time - wireTime(now)
		s.timedAt = now
	case wire.Clock:
		jump := m.Time - wireTime(now) - s.ahead
		s.ahead += jump
		s.timedAt = now
		if max(jump, -jump) >= ClockSkew.Milliseconds() && len(s.outbox) == 0 && s.stage == stageLive {
			r.send(s, wire.Clock{Time: wireTime(now)})
		}
	}
}

// sendTime reports this node's time to all live peers when that is due.
func (r *Replica) sendTime(now time.Time) {
	if !due(r.duty.clockAt, now, clockEvery) {
		return
	}
	r.duty.clockAt = now.Add(clockEvery)
	for _, id := range r.sessionIDs() {
		if s := r.sessions[id]; s.stage == stageLive {
			r.send(s, wire.Clock{Time: wireTime(now)})
		}
	}
}

// due reports whether a task with the period every, scheduled for at, should run. A time more than
// one period ahead means that the clock was set back, so it counts as due.
func due(at, now time.Time, every time.Duration) bool {
	return !now.Before(at) || at.Sub(now) > every
}
