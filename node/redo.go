package node

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/service"
)

// An editWatch knows when this device may have a rejected edit to make again. See [coop/node/edit.Types.Redos].
type editWatch struct {
	read    int           // how many records it has looked at, or 0 before the first look
	pending []history.Ref // edits that are not committed, so that their outcome can still change
	changed uint64        // [coop.Coop.Changed] at the last look
	owed    bool          // whether a look is due
}

// update notes the records that have arrived, and reports whether a look is due.
func (w *editWatch) update(c *coop.Coop) bool {
	h := c.History()
	if w.read == 0 {
		w.owed = true
		w.read = h.Len()
		for _, id := range c.State().Pending {
			ref, _ := h.Find(id)
			w.read = min(w.read, int(ref))
		}
	}
	for ref := history.Ref(w.read); int(ref) < h.Len(); ref++ {
		at := h.At(ref)
		if service.Edits.Watches(at.Kind) {
			w.pending = append(w.pending, ref)
		}
		maySettle := at.Kind == coop.KindAck && at.BodyLen > len(record.ID{})
		w.owed = w.owed || maySettle
	}
	w.read = h.Len()
	if len(w.pending) > 0 && w.changed != c.Changed() {
		w.owed = true
		w.changed = c.Changed()
		w.pending = slices.DeleteFunc(w.pending, c.Log().Committed)
	}
	w.owed = w.owed && c.HasRejections()
	return w.owed
}

// isRedoDue reports whether this device should look for its rejected edits, and could sign them again.
func (n *Node) isRedoDue() bool {
	canSign := n.replica.Joined() && n.coop.History().Len() > 0 && n.rollback.Why() == nil && n.writable() == nil
	return canSign && n.edits.update(n.coop) && !n.KeyLock.Locked()
}

// redoEdits signs this device's rejected edits again where they can be merged. One that cannot stays a task.
func (n *Node) redoEdits() {
	n.edits.owed = false
	var redos []command.Command
	n.panics(func() { redos = service.Edits.Redos(n.view()) })
	for _, redo := range redos {
		// Executing a command counts as use of the keys, and would keep them unlocked. So it needs something to sign.
		var records []command.Unsigned
		var err error
		n.panics(func() { records, err = service.NewAuthor(n.view()).GatedRecords(redo) })
		if err == nil && len(records) > 0 {
			prepared := func(*command.Author) ([]command.Unsigned, error) { return records, nil }
			_, err = n.execute(command.Upkeep(prepared))
		}
		if err != nil {
			n.cfg.Log.Debug("an edit cannot be made again", "error", err)
		}
	}
}

// redoEditsInLoop is the event loop's call of [Node.redoEdits]. It waits while records are arriving, since the values
// with which it would merge are about to change.
func (n *Node) redoEditsInLoop() {
	if n.replica.IsPulling() || !n.isRedoDue() {
		return
	}
	n.flush()
	n.handle(input{do: func() error { n.redoEdits(); return nil }})
	n.commit()
	n.flush()
}

// finishForFile writes all that is due before a sync file leaves; see [coop/sync/replica.Replica.Finish].
func (n *Node) finishForFile(byFile bool) {
	n.clock.Check()
	if n.isRedoDue() {
		n.redoEdits()
	}
	n.replica.Finish(n.cfg.Now(), byFile)
}
