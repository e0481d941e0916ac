package coop

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// LogPosition identifies a committed log by its end.
type LogPosition struct {
	_       struct{}  `cbor:",toarray"`
	Follows record.ID // the forced change of tellers that started its last branch, or zero
	Leader  record.ID // its last leader
}

// A Reversal is the loss of part of the committed log, to a forced change of tellers or to equivocating tellers. It
// depends on the order in which records reached this node, so it is not part of the state.
type Reversal struct {
	Log    LogPosition // the log that was abandoned
	Acts   []record.ID // the acts that had taken effect in the lost part, and are ordered again
	Before *Acts       // the abandoned state, which may include batches after Log
}

// reversalWatch tracks the committed log between two calls of [Coop.TakeReversal].
type reversalWatch struct {
	taken  LogPosition // the log at the last call, or zero before the first
	before *Acts       // the committed state when the log was first rewritten since, or nil
	kept   history.Ref // the last leader that no rewrite has touched, if before is set
}

// Extends reports whether the committed log is p, or has only grown since it was.
func (c *Coop) Extends(p LogPosition) bool {
	c.settleLog()
	leader, held := c.h.Find(p.Leader)
	at := slices.IndexFunc(c.branches, func(l *branch) bool { return l.id() == p.Follows })
	if !held || at < 0 {
		return false
	}
	_, committed := c.branches[at].log.Place(leader)
	return committed && (c.branches[at] == c.branch || c.h.InPast(leader, c.find(c.branches[at+1].by.After)))
}

// noteRewrite is called before the batches after a leader are dropped.
func (c *Coop) noteRewrite(kept history.Ref) {
	switch w := &c.watch; {
	case w.before != nil:
		w.kept = min(w.kept, kept)
	case w.taken != LogPosition{}:
		w.before, w.kept = c.committed.clone(), kept
	}
}

// TakeReversal returns what the committed log has lost of its contents at the previous call, or nil. A node calls it
// when it starts and before it stores records, so that it can tell its user.
func (c *Coop) TakeReversal() *Reversal {
	if c.h.Len() == 0 {
		return nil
	}
	c.settleLog()
	w := c.watch
	c.watch = reversalWatch{taken: LogPosition{Follows: c.branch.id(), Leader: c.h.ID(c.log.Last())}}
	if w.before == nil || c.Extends(w.taken) {
		return nil
	}
	r, last := &Reversal{Log: w.taken, Before: w.before}, c.find(w.taken.Leader)
	for _, ref := range c.h.Beyond([]history.Ref{w.kept}) {
		n := c.h.At(ref)
		if kinds[n.Kind].place == inOrder && c.h.InPast(ref, last) && !w.before.Problems.Has(n.ID) {
			r.Acts = append(r.Acts, n.ID)
		}
	}
	return r
}
