package replica

import (
	"time"

	"coop/crdt/coop"
)

// maxCheckpointDelay is how long a checkpoint may wait for the device's next record or export. A day of admissions
// then costs each member one record.
const maxCheckpointDelay = 24 * time.Hour

// checkpointDue returns the checkpoint that this device owes, unless a pull is under way. Support is permanent, and
// the rest of the pull may show that the co-op has left this branch. A peer that never stops sending is ignored after
// maxCheckpointDelay.
func (r *Replica) checkpointDue(now time.Time) (c coop.DueCheckpoint, ok bool) {
	if !r.mayWriteDuties() || (r.cfg.Phone && r.coop.MayAnnouncePhone(r.cfg.Device)) {
		return c, false
	}
	since := &r.duty.checkpointSince
	if c, ok = r.coop.CheckpointDue(r.cfg.Device); !ok {
		*since = time.Time{}
		return c, false
	}
	if since.IsZero() || now.Before(*since) {
		*since = now
	}
	if since.Before(c.Since) {
		c.Since = *since
	}
	return c, !r.IsPulling() || now.Sub(*since) >= maxCheckpointDelay
}

// readsFiles reports whether a sync file is being read, or the next one of the same drive may follow.
func (r *Replica) readsFiles(now time.Time) bool {
	return !due(r.duty.catchUp.fileRead.Add(fileGrace), now, fileGrace)
}

// checkpointIfOverdue writes a checkpoint that should not wait for the device's next record. It waits for a peer, so
// that merely opening a data directory signs nothing.
func (r *Replica) checkpointIfOverdue(now time.Time) {
	c, ok := r.checkpointDue(now)
	overdue := c.Urgent || now.Sub(c.Since) >= maxCheckpointDelay
	if ok && overdue && r.hasLivePeer() && !r.readsFiles(now) {
		r.writeDuty(now, coop.KindAck, c.Body)
	}
}
