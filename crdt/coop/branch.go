package coop

import (
	"math"

	"coop/crdt/consensus"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/table"
)

// branch is one branch of the committed log, with the state that its acts produce.
// The first of Coop.branches follows from the tellers' records alone. Each later
// one branches off the previous one at a forced change of
// tellers (docs/protocol/log.md 9.8). The last is the current one.
type branch struct {
	log       *consensus.Log
	committed *Acts // the state after the last batch
	opening   *Acts // the state at the start of the open epoch, for rollback
	records   int   // number of committed records; accurate only for the current branch

	by     *forcedChange // the forced change that started this branch, or nil for the first
	below  *branch
	took   []record.ID // acts that were committed on the branch below after the branch point
	tookTo history.Ref // the last leader that took covers

	asOf      map[history.Ref]*Acts         // cached states after earlier leaders
	voters    table.Table[history.Ref, int] // the number of voters after each leader that changed it
	judged    history.Ref                   // the last leader when this branch's forced changes were last checked
	judgedBy  int                           // log.Counted at that check
	judgedAll int                           // number of forced changes and checkpoints at that check
	supported *forcedChange                 // the one that a headcount chose at that check, or nil
	turnover  turnover

	undo       undoPoint
	careful    bool  // whether a rule has panicked, so that each batch gets an undo point
	rolledBack bool  // whether it returned to an undo point since the last settleBranch
	stopped    *stop // where a panic has stopped it, or nil
}

func newBranch(l *consensus.Log, begins *Acts) *branch {
	b := &branch{log: l, committed: begins, opening: begins.clone(), asOf: map[history.Ref]*Acts{},
		judged: history.None, tookTo: history.None, voters: table.New[history.Ref, int](), turnover: newTurnover()}
	b.countVoters()
	b.turnover.noteBeginning(l.Last(), begins.People)
	return b
}

// forgetUndelivered drops what was derived from batches that the log has taken back.
func (l *branch) forgetUndelivered() {
	clear(l.asOf)
	l.turnover.rewind(l.log.Last())
}

// countVoters records the number of voters after the last leader, if it changed.
// Entries for reverted leaders may remain, because each later leader is compared
// with them.
func (l *branch) countVoters() {
	last := l.log.Last()
	n := len(l.committed.People.Voters())
	if l.voters.Len() == 0 || l.votersAt(last) != n {
		l.voters.Put(last, n)
	}
}

// votersAt returns the number of voters after one of the branch's leaders. A
// leader descends from all earlier ones, so their Refs ascend.
func (l *branch) votersAt(leader history.Ref) int {
	for _, n := range l.voters.Down(leader) {
		return n
	}
	return 0
}

// id returns the ID of the forced change that started the branch, or zero for the
// first.
func (l *branch) id() (id record.ID) {
	if l.by != nil {
		id = l.by.id
	}
	return id
}

// settleBranches updates every branch of the log, starting with the first. When a
// branch advances, a different forced change may win on it, which replaces all later
// branches. It reports whether the log advanced, and whether it changed other than
// by growing.
func (c *Coop) settleBranches() (moved, rewritten bool) {
	top := c.branch
	for i := 0; i < len(c.branches); i++ {
		l := c.branches[i]
		m, taken := c.settleBranch(l)
		moved = moved || m
		rewritten = rewritten || taken
		next := c.chooseForcedChange(l)
		if above := c.branches[i+1:]; next != nil && len(above) > 0 && above[0].by == next {
			c.noteReverted(above[0])
			continue
		}
		if i+1 < len(c.branches) {
			c.noteRewrite(c.find(c.branches[i+1].by.After))
		}
		c.branches = c.branches[:i+1]
		if held := l.log.Held(); held != history.None && (next == nil || c.find(next.After) != held) {
			l.log.Hold(history.None, 0)
			i-- // leaders that the pin excluded may now commit
		} else if next != nil {
			c.noteRewrite(c.find(next.After))
			c.branches = append(c.branches, c.startBranch(l, next))
		}
	}
	for i, l := range c.branches[1:] {
		below := c.branches[i].log
		if l.log.Begun() {
			after := c.find(l.by.After)
			in, _ := below.Place(after)
			below.Hold(after, in)
		}
	}
	c.branch = c.branches[len(c.branches)-1]
	rewritten = c.settleFrozen() || rewritten || c.branch != top
	c.settleErased(rewritten)
	return moved, rewritten
}

// settleBranch applies a branch's new batches. If batches were reverted, it first
// rolls back to the start of the epoch. That happens only when more tellers
// equivocate than the log tolerates, and their signed records prove it.
func (c *Coop) settleBranch(l *branch) (moved, taken bool) {
	to, taken := l.log.TakenBack()
	if taken {
		c.noteRewrite(l.log.Last())
		l.committed = l.opening.clone()
		l.log.Rewind()
		l.forgetUndelivered()
		l.judged = history.None
		l.stopped = nil
		l.undo = undoPoint{}
		for range to {
			c.applyNextBatch(l)
		}
	}
	c.undoList.Hold(func() {
		for c.applyNextBatch(l) {
			moved = true
		}
	})
	taken = taken || l.rolledBack
	l.rolledBack = false
	return moved, taken
}

// applyNextBatch applies a branch's next committed batch. It reports false if there is
// none, or if the branch has stopped.
func (c *Coop) applyNextBatch(l *branch) bool {
	if l.stopped != nil {
		return false
	}
	b, ok := l.log.Next()
	if !ok {
		return false
	}
	if b.Opens {
		l.opening = l.committed.clone()
	}
	return c.applyOrRollBack(l, b)
}

// stateAt returns a branch's state after one of its leaders, or at its start. The
// caller must not modify it.
func (c *Coop) stateAt(l *branch, leader history.Ref) *Acts {
	if leader == l.log.Last() {
		return l.committed
	}
	if a, ok := l.asOf[leader]; ok {
		return a
	}
	l.asOf[leader] = c.replayTo(c.restartBranch(l), leader)
	return l.asOf[leader]
}

// replayTo advances a result of restartBranch to a leader, and returns its state.
func (c *Coop) replayTo(again *branch, leader history.Ref) *Acts {
	for again.log.Last() != leader && c.applyNextBatch(again) {
	}
	if again.stopped != nil { // the later state came from a cache that another version wrote
		panic(again.stopped.why)
	}
	return again.committed
}

// restartBranch returns a copy of a branch with no batches applied.
func (c *Coop) restartBranch(l *branch) *branch {
	begins, err := foundingActs(c.load(0))
	if err != nil {
		panic("coop: the founding record was admitted and founds nothing: " + err.Error())
	}
	if l.by != nil {
		begins = c.forcedActs(l.below, l.by)
	}
	return newBranch(l.log.Again(), begins)
}

// indexAnchors sorts the anchors from [consensus.Log.Anchors] by branch, and
// notes which leaders the forced changes among them pin.
func (c *Coop) indexAnchors(anchors []record.ID) {
	clear(c.anchors)
	var by record.ID
	for _, id := range anchors {
		if r := c.findForcedChange(id); r != nil {
			for by = id; r != nil; r = c.findForcedChange(r.Replaces) {
				c.holds[r.Replaces] = r.After
			}
		} else {
			c.anchors[by] = append(c.anchors[by], id)
		}
	}
}

// restoreHold pins the leader that was pinned when the branch's anchors were
// stored. See [consensus.Log.Hold].
func (c *Coop) restoreHold(l *consensus.Log, by record.ID) {
	if after, ok := c.h.Find(c.holds[by]); ok {
		l.Hold(after, len(c.anchors[by]))
	}
}

// Place returns the number of the committed batch that contains a record. Batches
// count from 1, and a forced change counts as one. It returns 0 for an uncommitted
// record and for the founding record.
func (c *Coop) Place(ref history.Ref) int {
	l := c.branch
	for l.by != nil && c.h.InPast(ref, c.find(l.by.After)) {
		l = l.below
	}
	return l.log.InBatch(ref)
}

// Precedes reports whether a is applied before b: by the committed log first, then
// by the provisional order.
func (c *Coop) Precedes(a, b history.Ref) bool {
	if at, other := c.effectiveBatch(a), c.effectiveBatch(b); at != other {
		return at < other
	}
	return c.h.Before(a, b)
}

// effectiveBatch returns the batch in which a record takes effect. A forced change
// forms its own batch directly after its branch point, whichever batch contains
// its record.
func (c *Coop) effectiveBatch(ref history.Ref) int {
	for _, l := range c.branches[1:] {
		if l.by.ref == ref {
			return c.Place(c.find(l.by.After)) + 1
		}
	}
	if !c.log.Committed(ref) {
		return math.MaxInt
	}
	return c.Place(ref)
}
