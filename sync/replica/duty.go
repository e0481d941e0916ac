package replica

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

// maxCoverDelay bounds the random delay before a node covers records, that is,
// acknowledges them so that other nodes accept them (docs/protocol/accepting.md 7). The first
// acknowledgement usually makes those of the other nodes unnecessary.
const maxCoverDelay = 2 * time.Second

// duePause is the minimum interval between writes of due records. A member who
// opens a thousand proposals with staggered deadlines then costs each teller
// only a few records. A vote that a meeting has ended does not wait for it, nor does
// an accounting period, of which several can be overdue.
const duePause = 10 * time.Minute

// dueCheckInterval is the minimum interval between checks for due records that are
// triggered only by a state change. A check visits every open proposal, and
// deadlines are days apart.
const dueCheckInterval = time.Second

// duty holds the timers for the records and messages that a node sends
// automatically.
type duty struct {
	seen          uint64    // coop.Changed when runDuties last ran
	planned       uint64    // coop.Changed when the timers were last planned
	trusteeAsked  uint64    // coop.Changed when Config.Trustee was last called
	coveringAckAt time.Time // when to cover records, or zero if none need it
	ackAt         time.Time // when to write a teller's ack, or zero if none is due
	epoch, wave   int       // the epoch and wave in which an ack was last possible
	since         time.Time // when an ack first became possible in that wave
	closeAt       time.Time // when to call coop.Due next, or zero for no deadline
	deliveryAt    time.Time // when to call Config.SealedKeys again, or zero
	lastDueCheck  time.Time // when coop.Due was last called
	closed        time.Time // when due records were last written
	nextPull      time.Time
	clockAt       time.Time // when to send peers the local time again
	clockSuspect  bool      // whether the local clock may be wrong
	receiptDue    bool      // whether this archive must acknowledge new records; see planReceipt
	nextReceipt   time.Time // the earliest time for the next receipt
	announced     bool      // whether announceRules has done its work since the start
	catchUp       catchUp
	hints         hints
	pings         pings // received pings, see [Replica.Ping]

	checkpointSince time.Time // when a checkpoint was first found due, or zero if none is
}

// noteReceived is called for every record accepted from a peer, and accepts the orphans
// that were waiting for it, recursively.
//
// A record of this node's own device can only come from a copy of its key. The
// node then stops signing, because a fork would exclude both copies.
func (r *Replica) noteReceived(rec *record.Record) {
	r.duty.pings.note(rec)
	if rec.Device == r.cfg.Device && r.canSign() {
		r.cfg.Key = nil
		r.event(Event{Kind: EventCopied, Device: rec.Device})
	}
	for _, next := range r.orphans.Ready(rec.ID) {
		_ = r.takeGossiped(next) // on failure, a later pull fetches it again
	}
}

// settleDuties calls runDuties until the state stops changing, since one automatic record may make another due.
func (r *Replica) settleDuties(now time.Time) {
	r.runDuties(now)
	for r.coop.Changed() != r.duty.seen {
		r.runDuties(now)
	}
}

// mayWriteDuties reports whether this device can write automatic records.
func (r *Replica) mayWriteDuties() bool {
	return r.canSign() && r.joined && r.coop.History().Len() > 0 && r.coop.Stands(r.cfg.Device) &&
		r.coop.ReadOnly() == nil
}

// runDuties performs the node's automatic work. It welcomes newcomers who have been
// admitted, disconnects removed devices, and writes the acknowledgements and
// deadline records that are due.
func (r *Replica) runDuties(now time.Time) {
	r.noteWakeUp(now)
	r.startQueuedPulls(now)
	r.setPullDeadlines(now)
	if r.coop.History().Len() == 0 {
		return
	}
	r.correctTimes(now)
	if changed := r.coop.Changed(); changed != r.duty.seen {
		r.duty.seen = changed
		r.planHint(now)
		r.reviewSessions()
		r.reviewAddrs(now)
	}
	if r.canSign() && r.joined && r.mayAddOwnDevice() && r.coop.ReadOnly() == nil {
		r.writeDuty(now, member.KindDeviceAdd, r.cfg.JoinRequest)
	}
	if !r.mayWriteDuties() {
		// The node cannot write. Clear the timers, or NextTick would keep
		// returning a time in the past.
		r.duty.planned = 0
		r.duty.coveringAckAt = time.Time{}
		r.duty.ackAt = time.Time{}
		r.duty.closeAt = time.Time{}
		r.duty.receiptDue = false
		r.duty.deliveryAt = time.Time{}
		return
	}
	if r.duty.planned != r.duty.seen {
		r.duty.planned = r.duty.seen
		r.announcePhone(now)
		r.planCoveringAck(now)
		r.planReceipt()
		r.admitWaiting(now)
		r.planClose(now)
	}
	r.writeCoveringAck(now)
	r.writeReceipt(now)
	if r.duty.clockSuspect {
		r.duty.closeAt = time.Time{}
	} else {
		r.closeOver(now)
	}
	r.ack(now)
	r.writeAsTrustee(now)
	r.writeDeliveries(now, false)
	r.announceRules(now)
	r.checkpointIfOverdue(now)
	r.duty.pings.answer(r, now)
}

// NextTick returns the latest time at which the driver must call [Replica.Tick].
func (r *Replica) NextTick(now time.Time) time.Time {
	next := now.Add(pullEvery)
	earlier := func(t time.Time) {
		if !t.IsZero() && t.Before(next) {
			next = t
		}
	}
	busy := r.IsPulling()
	for _, s := range r.sessions {
		earlier(s.deadline)
		if q := s.queued; !q.since.IsZero() {
			earlier(q.since.Add(q.delay(busy)))
		}
	}
	earlier(r.duty.coveringAckAt)
	for _, f := range r.floods {
		earlier(f.until)
	}
	if r.duty.receiptDue {
		earlier(r.duty.nextReceipt)
	}
	earlier(r.duty.ackAt)
	earlier(r.duty.closeAt)
	earlier(r.duty.deliveryAt)
	if due(r.duty.nextPull, now, pullEvery) || due(r.duty.clockAt, now, clockEvery) {
		next = now
	}
	earlier(r.duty.nextPull)
	earlier(r.duty.clockAt)
	earlier(r.duty.hints.at)
	earlier(r.addrs.at)
	earlier(r.nextSeek(now))
	return next
}

// planCoveringAck schedules a cover if some records need one. It does not search again
// while one is scheduled, because there may be many such records.
func (r *Replica) planCoveringAck(now time.Time) {
	if r.duty.coveringAckAt.IsZero() && len(r.coop.Uncovered(r.cfg.Device)) > 0 {
		r.duty.coveringAckAt = now.Add(time.Duration(r.cfg.Random.Int64N(int64(maxCoverDelay))))
	}
}

// writeCoveringAck writes the scheduled ack, unless another node's has made it unnecessary.
// One ack is enough, because it descends from every record that this node holds.
func (r *Replica) writeCoveringAck(now time.Time) {
	if r.duty.coveringAckAt.IsZero() || !due(r.duty.coveringAckAt, now, maxCoverDelay) {
		return
	}
	r.duty.coveringAckAt = time.Time{}
	if len(r.coop.Uncovered(r.cfg.Device)) > 0 {
		r.writeDuty(now, coop.KindAck, nil)
	}
}

// ack writes the acknowledgement by which a teller advances the committed log,
// once its turn has come (docs/protocol/log.md 9.6).
func (r *Replica) ack(now time.Time) {
	r.duty.ackAt = time.Time{}
	turn, ok := r.coop.Log().Due(r.cfg.Device)
	if !ok || r.coop.Provisional() == 0 {
		return
	}
	newWave := r.duty.epoch != turn.Epoch || r.duty.wave != turn.Wave || r.duty.since.IsZero()
	clockWentBack := now.Before(r.duty.since)
	if newWave || clockWentBack {
		r.duty.epoch = turn.Epoch
		r.duty.wave = turn.Wave
		r.duty.since = now
	}
	if turn.Wait > 0 && r.waitsByExports(now) {
		return
	}
	r.duty.ackAt = r.duty.since.Add(turn.Wait)
	if !now.Before(r.duty.ackAt) {
		r.duty.ackAt = time.Time{}
		r.writeDuty(now, coop.KindAck, nil)
	}
}

// planClose schedules a check for due records, no sooner than dueCheckInterval after the
// previous one.
func (r *Replica) planClose(now time.Time) {
	at := r.duty.lastDueCheck.Add(dueCheckInterval)
	if due(at, now, dueCheckInterval) {
		at = now
	}
	if r.duty.closeAt.IsZero() || at.Before(r.duty.closeAt) {
		r.duty.closeAt = at
	}
}

// closeOver writes the records that [coop.Coop.DueWithKey] reports, at most once per
// duePause, and schedules the next check.
func (r *Replica) closeOver(now time.Time) {
	if r.duty.closeAt.IsZero() || now.Before(r.duty.closeAt) {
		return
	}
	prompt := r.duePrompt()
	over, next := r.coop.DueWithKey(r.cfg.Key, now)
	r.beginWaits(over, now)
	again := r.duty.closed.Add(duePause)
	paused := !due(again, now, duePause)
	if len(over) > 0 && paused && !r.coop.RoomAwaitsClose(r.cfg.Device, now) {
		over = slices.DeleteFunc(over, func(a coop.Automatic) bool { return a.Kind != period.KindEnd })
		next = again
	}
	if len(over) > 0 {
		over, next = r.holdBack(over, now, next)
	}
	r.duty.closeAt = next
	r.duty.lastDueCheck = now
	if len(over) > 0 {
		r.duty.closed = now
	}
	for _, automatic := range append(prompt, over...) {
		r.writeDuty(now, automatic.Kind, automatic.Body)
	}
}

// duePrompt returns the due records that need no pause, because each follows a close of this device, a departure or
// a refusal.
func (r *Replica) duePrompt() []coop.Automatic {
	return append(r.coop.DueReveals(r.cfg.Key), r.coop.DueErasures(r.cfg.Device)...)
}

// writeAsTrustee writes all records of [Config.Trustee]. They wait for no timer, because the node
// may be running only to read one sync file.
func (r *Replica) writeAsTrustee(now time.Time) {
	for r.cfg.Trustee != nil && r.duty.trusteeAsked != r.coop.Changed() {
		r.duty.trusteeAsked = r.coop.Changed()
		if automatic, ok := r.cfg.Trustee(now); ok {
			r.writeDuty(now, automatic.Kind, automatic.Body)
			r.ack(now)
		}
	}
}

// HeldSince returns [coop.Coop.HeldSince] for this device, or now if the device
// has not acknowledged the record yet.
func (r *Replica) HeldSince(id record.ID, now time.Time) time.Time {
	r.correctTimes(now)
	if since, ok := r.coop.HeldSince(r.cfg.Device, id); ok {
		return since
	}
	return now
}

// writeDuty writes an automatic record. A failure is only reported as an event:
// other nodes can do the same work, and the next state change causes a retry.
func (r *Replica) writeDuty(now time.Time, kind string, body []byte) {
	if r.coop.TryAutomatic(r.cfg.Device, kind, body) != nil {
		return // the co-op warns the user
	}
	switch _, err := r.Write(now, kind, body); {
	case reason.Is(err, Departing):
		for _, a := range r.passiveSubstitutes(coop.Automatic{Kind: kind, Body: body}) {
			r.writeDuty(now, a.Kind, a.Body)
		}
	case err != nil:
		r.event(Event{Kind: EventDuty, Reason: *reason.Of(err)})
	}
}

// reviewSessions welcomes waiting newcomers who have been admitted, and disconnects
// devices that were removed after their handshake.
func (r *Replica) reviewSessions() {
	for _, id := range r.sessionIDs() {
		s := r.sessions[id]
		r.answerAsk(s) // the device may have been admitted by another node
		switch {
		case s.stage == stageHandshake && !s.welcomed && r.coop.Stands(s.device):
			r.acceptPeer(s)
		case s.stage >= stageHandshake && s.welcomed && r.IsOut(s.device):
			r.dismiss(s)
		}
	}
}
