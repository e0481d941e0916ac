package replica

import (
	"time"

	"coop/crdt/coop"
)

// maxFinishPasses bounds [Replica.Finish]. Each overdue accounting period takes one pass.
const maxFinishPasses = 100

// Finish writes at once the automatic records that are only waiting for a timer. The driver calls it before it exports
// a sync file, since the process may exit next, and nothing that the timers wait for can arrive before the file leaves.
// Only a teller whose waves keep failing holds its acknowledgement back; see [LeaderWait].
//
// A node that has just started may lack votes that were cast in time. It acts on deadlines only if it has caught up,
// was given a file, or syncs byFile and so has nobody else to ask. A sole teller still has its [VoterWait].
func (r *Replica) Finish(now time.Time, byFile bool) {
	r.settleDuties(now)
	if c := &r.duty.catchUp; byFile || c.byHand {
		c.until = time.Time{}
	}
	written := map[[2]string]bool{} // a record that the rules reject may stay due
	for range maxFinishPasses {
		if !r.mayWriteDuties() {
			return
		}
		before := r.coop.History().Len()
		for _, a := range r.dueNow(now) {
			if key := [2]string{a.Kind, string(a.Body)}; !written[key] {
				written[key] = true
				r.writeDuty(now, a.Kind, a.Body)
			}
		}
		r.PassKeys(now)
		r.settleDuties(now)
		if d := &r.duty; r.exportNeedsAck() || d.receiptDue || len(r.coop.Uncovered(r.cfg.Device)) > 0 {
			d.receiptDue = false
			r.writeDuty(now, coop.KindAck, nil)
			r.settleDuties(now)
		}
		if c, ok := r.checkpointDue(now); ok {
			r.writeDuty(now, coop.KindAck, c.Body)
			r.settleDuties(now)
		}
		if r.coop.History().Len() == before {
			r.countExport(now)
			return
		}
	}
}

// dueNow returns the records for deadlines that have passed, without the pauses of closeOver.
func (r *Replica) dueNow(now time.Time) []coop.Automatic {
	prompt := r.duePrompt()
	if _, wait := r.catchingUp(now); wait || r.duty.clockSuspect {
		return prompt
	}
	over, _ := r.coop.DueWithKey(r.cfg.Key, now)
	r.beginWaits(over, now)
	over, r.duty.catchUp.withheld = r.withoutUnheardCloses(over, now)
	return append(prompt, over...)
}
