package coop

import (
	"math"
	"slices"

	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// branch is one branch of the committed log, with the state that its acts produce.
// The first of Coop.branches follows from the tellers' records alone. Each later
// one branches off the previous one at a re-seating, which is a forced change of
// tellers (docs/protocol/log.md 9.8). The last is the current one.
type branch struct {
	minutes   *minutes.Minutes
	committed *Acts // the state after the last batch
	opening   *Acts // the state at the start of the open epoch, for rollback
	records   int   // number of committed records; accurate only for the current branch

	by     *reseat // the re-seating that started this branch, or nil for the first
	below  *branch
	took   []record.ID // acts that were committed on the branch below after the branch point
	tookTo history.Ref // the last leader that took covers

	asOf      map[history.Ref]*Acts         // cached states after earlier leaders
	voters    table.Table[history.Ref, int] // the number of voters after each leader that changed it
	judged    history.Ref                   // the last leader when this branch's re-seatings were last checked
	judgedBy  int                           // minutes.Counted at that check
	judgedAll int                           // number of re-seatings and checkpoints at that check
	supported *reseat                       // the one that a headcount chose at that check, or nil
	turnover  turnover

	undo       undoPoint
	careful    bool  // whether a rule has panicked, so that each batch gets an undo point
	rolledBack bool  // whether it returned to an undo point since the last settleBranch
	stopped    *stop // where a panic has stopped it, or nil
}

// reseat is an admitted re-seating and the result of checking it.
type reseat struct {
	member.Reseat
	ref      history.Ref
	id       record.ID
	device   record.Key
	good     map[record.ID]bool // cached signature verdicts, by member
	signers  []record.ID        // members whose signatures count
	invalid  error              // why it is invalid on the branch that it replaces, or nil
	judgedAt []history.Ref      // leaders whose states were needed to check it
	began    bool               // cached result of isAdopted
	copied   bool               // whether one with the same terms and a greater ID was adopted
	lasting  bool               // whether [member.LastingReplacements] governs it
	end      history.Ref        // if so, the last leader at which its signatures were counted
}

// Reseating describes a forced change of tellers, which members sign when the
// committed log has stalled, and its outcome.
type Reseating struct {
	_        struct{} `cbor:",toarray"`
	Record   record.ID
	Device   record.Key // the device that wrote the record
	After    record.ID  // the last leader that stays committed
	Replaces record.ID  // the re-seating that it replaces, or zero
	Tellers  []record.Key
	Signers  []record.ID   // members whose signatures count, sorted
	Reason   reason.Reason // why it has no effect, or zero if the log continues from it
	Took     []record.ID   // committed acts that it reverted, which are ordered again
}

func newBranch(m *minutes.Minutes, begins *Acts) *branch {
	l := &branch{minutes: m, committed: begins, opening: begins.clone(), asOf: map[history.Ref]*Acts{},
		judged: history.None, tookTo: history.None, voters: table.New[history.Ref, int](), turnover: newTurnover()}
	l.countVoters()
	l.turnover.noteBeginning(m.Last(), begins.People)
	return l
}

// forgetUndelivered drops what was derived from batches that the log has taken back.
func (l *branch) forgetUndelivered() {
	clear(l.asOf)
	l.turnover.rewind(l.minutes.Last())
}

// countVoters records the number of voters after the last leader, if it changed.
// Entries for reverted leaders may remain, because each later leader is compared
// with them.
func (l *branch) countVoters() {
	if last, n := l.minutes.Last(), len(l.committed.People.Voters()); l.voters.Len() == 0 || l.votersAt(last) != n {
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

// id returns the ID of the re-seating that started the branch, or zero for the
// first.
func (l *branch) id() (id record.ID) {
	if l.by != nil {
		id = l.by.id
	}
	return id
}

// MaxReseats is the number of re-seatings that count on one device's chain. Each
// is rechecked whenever a teller writes, and a co-op needs one every few years at
// most. It is a protocol constant.
const MaxReseats = 4

// readReseat decodes a re-seating, or returns why it can never count. The result
// depends only on the record and its ancestors.
func (c *Coop) readReseat(ref history.Ref) (member.Reseat, error) {
	if err := c.mayReseat(c.h.At(ref).Prev); err != nil {
		return member.Reseat{}, err
	}
	body, _ := c.body(ref)
	return member.ParseReseat(body)
}

// mayReseat returns an error if the chain ending at prev already has [MaxReseats]
// re-seatings.
func (c *Coop) mayReseat(prev history.Ref) error {
	if prev == history.None {
		return nil
	}
	had := 0
	for _, earlier := range c.reseatsBy[c.h.At(prev).Device] {
		if c.h.InPast(earlier, prev) {
			had++
		}
	}
	if had >= MaxReseats {
		return reason.New("reseat/too-many", MaxReseats)
	}
	return nil
}

// noteReseat indexes a record if it is a well-formed re-seating.
func (c *Coop) noteReseat(ref history.Ref) {
	n := c.h.At(ref)
	if n.Kind != member.KindReseat {
		return
	}
	terms, err := c.readReseat(ref)
	if err != nil {
		return
	}
	r := &reseat{Reseat: terms, ref: ref, id: n.ID, device: n.Device, good: map[record.ID]bool{}}
	c.reseatsBy[n.Device] = append(c.reseatsBy[n.Device], ref)
	rs := c.reseats[r.Replaces]
	at, _ := slices.BinarySearchFunc(rs, r.id, func(o *reseat, id record.ID) int { return o.id.Compare(id) })
	c.reseats[r.Replaces] = slices.Insert(rs, at, r)
}

// settleBranches updates every branch of the log, starting with the first. When a
// branch advances, a different re-seating may win on it, which replaces all later
// branches. It reports whether the log advanced, and whether it changed other than
// by growing.
func (c *Coop) settleBranches() (moved, rewritten bool) {
	top := c.branch
	for i := 0; i < len(c.branches); i++ {
		l := c.branches[i]
		m, taken := c.settleBranch(l)
		moved, rewritten = moved || m, rewritten || taken
		next := c.chooseReseat(l)
		if above := c.branches[i+1:]; next != nil && len(above) > 0 && above[0].by == next {
			c.noteReverted(above[0])
			continue
		}
		if i+1 < len(c.branches) {
			c.noteRewrite(c.find(c.branches[i+1].by.After))
		}
		c.branches = c.branches[:i+1]
		if held := l.minutes.Held(); held != history.None && (next == nil || c.find(next.After) != held) {
			l.minutes.Hold(history.None, 0)
			i-- // leaders that the pin excluded may now commit
		} else if next != nil {
			c.noteRewrite(c.find(next.After))
			c.branches = append(c.branches, c.startBranch(l, next))
		}
	}
	for i, l := range c.branches[1:] {
		below := c.branches[i].minutes
		if l.minutes.Begun() {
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
	to, taken := l.minutes.TakenBack()
	if taken {
		c.noteRewrite(l.minutes.Last())
		l.committed = l.opening.clone()
		l.minutes.Rewind()
		l.forgetUndelivered()
		l.judged = history.None
		l.stopped = nil
		l.undo = undoPoint{}
		for range to {
			c.applyNextBatch(l)
		}
	}
	for c.applyNextBatch(l) {
		moved = true
	}
	taken, l.rolledBack = taken || l.rolledBack, false
	return moved, taken
}

// applyNextBatch applies a branch's next committed batch. It reports false if there is
// none, or if the branch has stopped.
func (c *Coop) applyNextBatch(l *branch) bool {
	if l.stopped != nil {
		return false
	}
	b, ok := l.minutes.Next()
	if !ok {
		return false
	}
	if b.Opens {
		l.opening = l.committed.clone()
	}
	return c.applyOrRollBack(l, b)
}

// chooseReseat returns the re-seating that continues a branch, or nil. They are rechecked whenever the branch
// advances, or another one or a checkpoint arrives.
func (c *Coop) chooseReseat(l *branch) *reseat {
	rs := c.reseats[l.id()]
	if len(rs) == 0 {
		return nil
	}
	valid := func() []*reseat {
		return slices.DeleteFunc(slices.Clone(rs), func(r *reseat) bool { return r.invalid != nil })
	}
	arrived := len(rs) + c.checkpointsAdded
	if l.judged != l.minutes.Last() || l.judgedBy != l.minutes.Counted() || l.judgedAll != arrived {
		k := c.newHeadcount(l)
		for _, r := range rs {
			r.invalid, r.copied = c.judgeReseat(k, r), false
		}
		l.supported = nil
		rivals := valid()
		if len(rivals) > 0 && !slices.ContainsFunc(rivals, func(r *reseat) bool { return !r.lasting }) {
			l.supported = k.mostSupported(rivals)
		}
		l.judged, l.judgedBy, l.judgedAll, l.turnover.found = l.minutes.Last(), l.minutes.Counted(), arrived, k.found
	}
	if l.supported != nil {
		return l.supported
	}
	return c.chooseByID(valid())
}

// checkReseat returns why a re-seating is invalid on a branch, or nil.
func (c *Coop) checkReseat(k *headcount, r *reseat) error {
	l := k.on
	if after, ok := c.h.Find(r.After); !ok || !c.h.InPast(after, r.ref) {
		return reason.New("reseat/leader-unseen", r.After)
	}
	if l.by != nil && !c.h.InPast(l.by.ref, r.ref) {
		return reason.New("reseat/replaced-unseen", r.Replaces)
	}
	return c.checkReseatTerms(k, r)
}

// checkReseatTerms checks a re-seating's signatures and tellers, but not its
// ancestors, so it also works for one that is not written yet.
func (c *Coop) checkReseatTerms(k *headcount, r *reseat) error {
	l := k.on
	r.signers, r.judgedAt = nil, nil
	after, held := c.h.Find(r.After)
	if _, ok := l.minutes.Place(after); !held || !ok {
		return reason.New("reseat/no-leader", r.After)
	}
	end := l.minutes.Last()
	if r.written() {
		end = l.minutes.LastWithout(after, r.ref)
	}
	begins, ok := l.turnover.begins()
	if r.lasting = ok && begins <= end; r.lasting {
		return k.checkSignatures(r, after, begins)
	}
	return c.checkSignaturesAtEnd(l, r, after, end)
}

// written reports whether r is a record, and not only being tried.
func (r *reseat) written() bool { return r.id != record.ID{} }

// validSigners returns the members whose signatures on r are by an accepted key, and verify.
func (c *Coop) validSigners(r *reseat, accepts func(member.Consent) bool) (signers []record.ID) {
	for _, s := range r.Sigs {
		if accepts(s) && c.verifyConsent(r, s) {
			signers = append(signers, s.Member)
		}
	}
	return signers
}

// verifyConsent verifies one member's signature on a re-seating and caches the
// verdict.
func (c *Coop) verifyConsent(r *reseat, s member.Consent) bool {
	good, ok := r.good[s.Member]
	if !ok {
		good = r.Verify(c.h.Coop(), s)
		r.good[s.Member] = good
	}
	return good
}

// startBranch returns the branch that a re-seating starts.
func (c *Coop) startBranch(below *branch, r *reseat) *branch {
	m := minutes.Reseat(below.minutes, c.find(r.After), r.ref, r.Tellers, c.anchors[r.id]...)
	c.restoreHold(m, r.id)
	l := c.reseatedBranch(m, below, r)
	l.by, l.below = r, below
	c.noteReverted(l)
	return l
}

// reseatedActs returns the state at a re-seating's branch point, with its tellers
// in place.
func (c *Coop) reseatedActs(below *branch, r *reseat) *Acts {
	s := c.stateAt(below, c.find(r.After)).clone().step(c.h, r.id)
	s.People.Reseat(r.id, r.Tellers)
	s.review()
	if afterAct != nil {
		afterAct(s.Acts, c.load(r.ref))
	}
	return s.Acts
}

// stateAt returns a branch's state after one of its leaders, or at its start. The
// caller must not modify it.
func (c *Coop) stateAt(l *branch, leader history.Ref) *Acts {
	if leader == l.minutes.Last() {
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
	for again.minutes.Last() != leader && c.applyNextBatch(again) {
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
		begins = c.reseatedActs(l.below, l.by)
	}
	return newBranch(l.minutes.Again(), begins)
}

// indexAnchors sorts the anchors from [minutes.Minutes.Anchors] by branch, and
// notes which leaders the re-seatings among them pin.
func (c *Coop) indexAnchors(anchors []record.ID) {
	clear(c.anchors)
	var by record.ID
	for _, id := range anchors {
		if r := c.findReseat(id); r != nil {
			for by = id; r != nil; r = c.findReseat(r.Replaces) {
				c.holds[r.Replaces] = r.After
			}
		} else {
			c.anchors[by] = append(c.anchors[by], id)
		}
	}
}

// restoreHold pins the leader that was pinned when the branch's anchors were
// stored. See [minutes.Minutes.Hold].
func (c *Coop) restoreHold(m *minutes.Minutes, course record.ID) {
	if after, ok := c.h.Find(c.holds[course]); ok {
		m.Hold(after, len(c.anchors[course]))
	}
}

// findReseat returns the re-seating with this ID, or nil.
func (c *Coop) findReseat(id record.ID) *reseat {
	for _, rs := range c.reseats {
		for _, r := range rs {
			if r.id == id {
				return r
			}
		}
	}
	return nil
}

// lastCommittedBelow returns the last leader that a node could have seen committed on the branch below l, without
// knowing of the re-seating.
func (c *Coop) lastCommittedBelow(l *branch) history.Ref {
	if l.by.lasting {
		return l.below.minutes.CommittedWithout(c.find(l.by.After), l.by.ref)
	}
	return l.below.minutes.LastWithout(c.find(l.by.After), l.by.ref)
}

// noteReverted updates l.took with the acts that a node could have seen committed
// on the branch below without knowing of the re-seating. What the old tellers
// commit after seeing it was never final for anyone. The cost is proportional to
// the new batches.
func (c *Coop) noteReverted(l *branch) {
	below, after := l.below.minutes, c.find(l.by.After)
	last := c.lastCommittedBelow(l)
	if _, stands := below.Place(l.tookTo); !stands || !c.h.InPast(l.tookTo, last) {
		l.took, l.tookTo = nil, after
	}
	for _, ref := range below.Between(l.tookTo, last) {
		if n := c.h.At(ref); isAct(n.Kind) {
			l.took = append(l.took, n.ID)
		}
	}
	l.tookTo = last
}

// Place returns the number of the committed batch that contains a record. Batches
// count from 1, and a re-seating counts as one. It returns 0 for an uncommitted
// record and for the founding record.
func (c *Coop) Place(ref history.Ref) int {
	l := c.branch
	for l.by != nil && c.h.InPast(ref, c.find(l.by.After)) {
		l = l.below
	}
	return l.minutes.InBatch(ref)
}

// Precedes reports whether a is applied before b: by the committed log first, then
// by the provisional order.
func (c *Coop) Precedes(a, b history.Ref) bool {
	if at, other := c.effectiveBatch(a), c.effectiveBatch(b); at != other {
		return at < other
	}
	return c.h.Before(a, b)
}

// effectiveBatch returns the batch in which a record takes effect. A re-seating
// forms its own batch directly after its branch point, whichever batch contains
// its record.
func (c *Coop) effectiveBatch(ref history.Ref) int {
	for _, l := range c.branches[1:] {
		if l.by.ref == ref {
			return c.Place(c.find(l.by.After)) + 1
		}
	}
	if !c.minutes.Minuted(ref) {
		return math.MaxInt
	}
	return c.Place(ref)
}

// reseatings describes all well-formed re-seatings, sorted by ID. A frozen co-op
// cannot tell that one is invalid, so it lists only those that count.
func (c *Coop) reseatings() (all []Reseating) {
	for _, rs := range c.reseats {
		for _, r := range rs {
			if one := c.reseating(r); c.frozen == nil || one.Reason.Zero() {
				all = append(all, one)
			}
		}
	}
	slices.SortFunc(all, func(a, b Reseating) int { return a.Record.Compare(b.Record) })
	return all
}

func (c *Coop) reseating(r *reseat) Reseating {
	out := Reseating{Record: r.id, Device: r.device, After: r.After, Replaces: r.Replaces, Tellers: r.Tellers}
	at := slices.IndexFunc(c.branches, func(l *branch) bool { return l.id() == r.Replaces })
	switch {
	case at < 0:
		out.Reason = *reason.New("reseat/replaces-none", r.Replaces)
	case r.invalid != nil:
		out.Reason, out.Signers = reason.Agreed(r.invalid), r.signers
	case r.copied:
		out.Reason, out.Signers = *reason.New("reseat/copy"), r.signers
	case c.branches[at+1].by != r && c.branches[at].supported != nil:
		out.Reason, out.Signers = *reason.New("reseat/less-support", c.branches[at+1].by.id), r.signers
	case c.branches[at+1].by != r:
		out.Reason, out.Signers = *reason.New("reseat/smaller-id", c.branches[at+1].by.id), r.signers
	default:
		out.Signers, out.Took = r.signers, c.branches[at+1].took
	}
	return out
}

// tryReseat returns why a re-seating would be invalid if the device wrote it now,
// or nil.
func (c *Coop) tryReseat(device record.Key, body []byte) error {
	for _, tip := range c.h.TipsOf(device) {
		if err := c.mayReseat(tip); err != nil {
			return err
		}
	}
	terms, err := member.ParseReseat(body)
	switch {
	case err != nil:
		return err
	case c.by == nil && terms.Replaces != record.ID{}:
		return reason.New("reseat/replaces-none", terms.Replaces)
	case terms.Replaces != c.branch.id():
		return reason.New("reseat/other-counts", c.branch.id())
	}
	return c.checkReseatTerms(c.newHeadcount(c.branch), &reseat{Reseat: terms, good: map[record.ID]bool{}})
}

func (r Reseating) compare(id record.ID) int { return r.Record.Compare(id) }
