package coop

import (
	"slices"

	"coop/crdt/consensus"
	"coop/crdt/history"
	"coop/crdt/reason"
)

// undoInterval is the number of records after which a branch takes a new [undoPoint].
const undoInterval = 1024

// An undoPoint is a recent state of a branch, in its open epoch, whose balances sum to zero.
//
// A panic leaves the state half changed, and a copy before every batch would slow each replay.
// So a branch returns to its undo point and applies the batches again, now with a copy before
// each, until one panics.
type undoPoint struct {
	acts    *Acts // nil before the branch's first batch
	batches int   // number of batches since
	records int   // number of records in them
}

// A stop is the place at which a panic has stopped a branch.
type stop struct {
	leader history.Ref // the leader of the batch that was not applied, or the branch's forced change
	why    *reason.Reason
}

func (c *Coop) frozenAt(ref history.Ref) *reason.Reason {
	return reason.New(BugFrozen, c.h.ID(ref), c.h.At(ref).Kind)
}

// applyOrRollBack applies a batch that the branch's log has just delivered. It reports false if
// the branch has stopped before that batch.
func (c *Coop) applyOrRollBack(l *branch, b consensus.Batch) bool {
	if b.Opens {
		l.undo = undoPoint{acts: l.opening}
	} else if l.undo.acts == nil || l.careful || l.undo.records >= undoInterval {
		l.undo = undoPoint{acts: l.committed.clone()}
	}
	l.undo.batches++
	l.undo.records += len(b.Records)
	at := b.Leader
	if !c.panics(func() { c.applyBatch(l, b, &at) }) {
		return true
	}
	if l.careful {
		l.stopped = &stop{b.Leader, c.frozenAt(at)}
	}
	l.rollBack()
	return l.stopped == nil
}

// applyBatch applies a batch, and keeps the record that it is applying in at.
func (c *Coop) applyBatch(l *branch, b consensus.Batch, at *history.Ref) {
	before := l.committed.People.Tellers
	mark := markElectorate(l.committed.People)
	for _, *at = range b.Records {
		c.apply(l.committed, &waiting{ref: *at, leader: b.Leader})
		if l.careful {
			l.committed.Ledger.CheckZero()
		}
	}
	after := l.committed.People.Tellers
	newTellers := !slices.Equal(before, after)
	if newTellers || l.undo.records >= undoInterval { // this state is the next undo point
		l.committed.Ledger.CheckZero()
	}
	l.records += len(b.Records)
	l.countVoters()
	l.turnover.noteBatch(c.h, b.Leader, mark, l.committed.People)
	if newTellers {
		l.log.Seat(after)
	}
}

// rollBack returns a branch to its undo point.
func (l *branch) rollBack() {
	l.log.PutBack(l.undo.batches)
	l.committed = l.undo.acts.clone()
	l.undo = undoPoint{acts: l.undo.acts}
	l.careful = true
	l.rolledBack = true
	l.judged = history.None
	l.forgetUndelivered()
}

// judgeForcedChange is checkForcedChange, with [BugFrozen] as the verdict if that panics.
func (c *Coop) judgeForcedChange(k *headcount, r *forcedChange) (why error) {
	l := k.on
	if l.by != nil && l.stopped != nil && l.stopped.leader == l.by.ref { // the branch has no state of its own
		return l.stopped.why
	}
	if c.panics(func() { why = c.checkForcedChange(k, r) }) {
		return c.frozenAt(r.ref)
	}
	return why
}

// forcedBranch returns the branch with the log l that a forced change starts. If the forced change
// panics, the branch stops at its branch point.
func (c *Coop) forcedBranch(l *consensus.Log, below *branch, r *forcedChange) (b *branch) {
	if c.panics(func() { b = newBranch(l, c.forcedActs(below, r)); b.committed.Ledger.CheckZero() }) {
		b = newBranch(l, c.stateAt(below, c.find(r.After)).clone())
		b.stopped = &stop{r.ref, c.frozenAt(r.ref)}
	}
	return b
}

// settleFrozen updates [Coop.Frozen] and reports whether the co-op has frozen or thawed.
func (c *Coop) settleFrozen() (changed bool) {
	was := c.frozen
	c.frozen = nil
	for _, l := range c.branches {
		c.frozen = c.freezes(l)
		if c.frozen != nil {
			break
		}
	}
	return (was == nil) != (c.frozen == nil)
}

// freezes returns the panic on a branch that freezes the co-op, or nil. An abandoned branch may
// stop without harm at a leader that descends from all its forced changes, because no verdict on
// them depends on that leader or a later one.
func (c *Coop) freezes(l *branch) *reason.Reason {
	matters := l == c.branch
	for _, r := range c.forcedChanges[l.id()] {
		if reason.Is(r.invalid, BugFrozen) {
			return reason.Of(r.invalid)
		}
		matters = matters || (l.stopped != nil && !c.h.InPast(r.ref, l.stopped.leader))
	}
	if l.stopped != nil && matters {
		return l.stopped.why
	}
	return nil
}
