package consensus

import (
	"fmt"
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// MaxTellers is the maximum number of tellers in an epoch. It is the largest
// number tested, and a burst of acts costs about three records per teller.
const MaxTellers = 10

// Batch is the group of records that one leader block commits.
type Batch struct {
	Leader  history.Ref
	Records []history.Ref // sorted by [history.History.Before], ending with the leader
	Opens   bool          // whether it is its epoch's first; earlier batches can then never be reverted
}

// Epoch is a period of the log with a fixed list of tellers. Its anchor is the
// record after which it starts.
type Epoch struct {
	_       struct{} `cbor:",toarray"`
	Anchor  record.ID
	Tellers []record.Key
}

// Log computes the committed log of one co-op. It is not safe for concurrent
// use.
//
// A teller's record costs time proportional to the blocks that its device sees for
// the first time, and a batch to its size. Neither walks the history. Any other
// record costs one lookup.
type Log struct {
	h       *history.History
	added   history.Ref         // number of records added
	sat     map[record.Key]bool // current and former tellers
	base    []Epoch             // the epochs before the forced change that started this log, or nil
	epochs  []*epoch
	stored  int         // index of the last epoch with a stored anchor; its batches may still be reverted
	anchors []record.ID // previously stored anchors of epochs[1:]
	hold    history.Ref // the pinned leader; see Hold
	// holdIn is the index of the pinned leader's epoch.
	holdIn  int
	batches int
	counted int // number of records by current and former tellers
}

// New returns the log of a co-op whose first epoch has the given tellers. The
// founding record must be in h by the time it is added.
//
// The anchors are those that this node stored earlier (see [Log.Anchors]) or
// that its invitation names. While h lacks the next such anchor, nothing more is
// committed. New panics unless there are 1 to [MaxTellers] distinct tellers.
func New(h *history.History, tellers []record.Key, anchors ...record.ID) *Log {
	l := empty(h, anchors)
	l.openEpoch(0, tellers)
	return l
}

func empty(h *history.History, anchors []record.ID) *Log {
	return &Log{
		h:       h,
		sat:     map[record.Key]bool{},
		anchors: slices.Clone(anchors),
		hold:    history.None,
	}
}

// openEpoch appends an epoch without adding its blocks.
func (l *Log) openEpoch(anchor history.Ref, tellers []record.Key) *epoch {
	if err := checkTellers(tellers); err != nil {
		panic("minutes: " + err.Error())
	}
	e := newEpoch(l.h, anchor, tellers)
	n := len(l.epochs)
	if n > 0 {
		e.before = l.epochs[n-1]
	}
	if n < len(l.anchors) {
		e.until = l.anchors[n]
	}
	if n <= len(l.anchors) {
		l.stored = n
	}
	if n == l.holdIn {
		e.hold = l.hold
	}
	for _, t := range tellers {
		l.sat[t] = true
	}
	l.epochs = append(l.epochs, e)
	return e
}

func checkTellers(tellers []record.Key) error {
	if len(tellers) < 1 || len(tellers) > MaxTellers {
		return fmt.Errorf("%d tellers, not 1 to %d", len(tellers), MaxTellers)
	}
	for i, t := range tellers {
		if slices.Contains(tellers[:i], t) {
			return fmt.Errorf("teller %s has two seats", t.Short())
		}
	}
	return nil
}

func (l *Log) top() *epoch { return l.epochs[len(l.epochs)-1] }

// Add processes the history's records up to and including ref, skipping those
// already added. Call it for every admitted record, in order of admission.
func (l *Log) Add(ref history.Ref) {
	for ; l.added <= ref; l.added++ {
		if n := l.h.At(l.added); l.sat[n.Device] {
			l.counted++
			l.count(l.added, n)
		}
	}
}

// count adds a record to the epochs in which it is a block. Once a device has a
// block in the stored epoch, earlier epochs skip its records, which could prove
// nothing new there.
func (l *Log) count(ref history.Ref, n history.Vertex) {
	from := l.stored
	for from > 0 && l.epochs[from].block(n.Prev) == nil {
		from--
	}
	for _, e := range l.epochs[from:] {
		e.add(ref, n)
	}
}

// Seat starts a new epoch whose anchor is the leader of the last batch from
// [Log.Next]. The state machine calls it when that batch changed the list of
// tellers. It panics unless there are 1 to [MaxTellers] distinct tellers.
func (l *Log) Seat(tellers []record.Key) {
	anchor := l.Last()
	if n := len(l.epochs) - 1; n < len(l.anchors) && l.anchors[n] != l.h.ID(anchor) {
		l.anchors = l.anchors[:n] // the given anchors contradict the batches that led here
	}
	e := l.openEpoch(anchor, tellers)
	var refs []history.Ref
	for _, t := range tellers {
		refs = append(refs, l.h.Wrote(t, anchor+1, l.added)...)
	}
	slices.Sort(refs)
	for _, ref := range refs {
		e.add(ref, l.h.At(ref))
	}
}

// Next delivers the next committed batch. It returns false if there is none, or if
// delivered batches were reverted; see [Log.TakenBack].
func (l *Log) Next() (Batch, bool) {
	e := l.top()
	e.plan()
	if len(e.ahead) == 0 || l.revisableEpoch().isReverted() {
		return Batch{}, false
	}
	leader := e.ahead[0]
	b := Batch{Leader: leader.ref, Records: l.between(l.Last(), leader.ref), Opens: len(e.handed) == 0}
	e.markDelivered(leader)
	l.stored = len(l.epochs) - 1
	l.batches++
	return b, true
}

// between returns the ancestors of to that are not ancestors of from, in batch
// order.
func (l *Log) between(from, to history.Ref) []history.Ref {
	records := []history.Ref{to}
	found := map[history.Ref]bool{to: true}
	visit := func(ref history.Ref) {
		if ref != history.None && !found[ref] && !l.h.InPast(ref, from) {
			found[ref] = true
			records = append(records, ref)
		}
	}
	for i := 0; i < len(records); i++ {
		n := l.h.At(records[i])
		visit(n.Prev)
		for _, p := range n.Parents {
			visit(p)
		}
	}
	slices.SortFunc(records, func(a, b history.Ref) int {
		if l.h.Before(a, b) {
			return -1
		}
		return 1
	})
	return records
}

// revisableEpoch returns the epoch whose batches can still be reverted.
func (l *Log) revisableEpoch() *epoch { return l.epochs[l.stored] }

// TakenBack reports whether delivered batches were reverted, which takes more than
// f equivocating tellers. If so, to is the number of batches that remain, counted
// from the last one with [Batch.Opens] inclusive. [Log.Next] then delivers the
// replacements, and any later call of Seat is undone. To replay from the start of
// that epoch instead, call [Log.Rewind].
func (l *Log) TakenBack() (to int, ok bool) {
	e := l.revisableEpoch()
	if !e.isReverted() {
		return 0, false
	}
	l.forget(e.stay)
	return e.stay, true
}

// Rewind makes [Log.Next] deliver the batches again, starting with the last
// one with [Batch.Opens].
func (l *Log) Rewind() { l.PutBack(len(l.revisableEpoch().handed)) }

// PutBack makes [Log.Next] deliver the last n batches again, and undoes any
// later call of Seat. None of them may precede the last one with [Batch.Opens].
func (l *Log) PutBack(n int) {
	e := l.revisableEpoch()
	l.forget(len(e.handed) - n)
	e.planned = false
}

// forget marks all but the first n batches of the revisable epoch as undelivered.
func (l *Log) forget(n int) {
	e := l.revisableEpoch()
	l.epochs = l.epochs[:l.stored+1]
	l.batches -= len(e.handed) - n
	for _, ref := range e.handed[n:] {
		e.leaderOf(ref).place = 0
	}
	e.handed = slices.Clip(e.handed[:n]) // a later append must not write into a cache
}

// Last returns the leader of the last delivered batch. If there is none, it
// returns the founding record or the forced change's branch point.
func (l *Log) Last() history.Ref {
	e := l.top()
	if n := len(e.handed); n > 0 {
		return e.handed[n-1]
	}
	return e.from
}

// Committed reports whether a record is committed, that is, in a delivered batch.
// The founding record always is.
func (l *Log) Committed(ref history.Ref) bool { return l.h.InPast(ref, l.Last()) }

// Batches returns the number of delivered batches. A forced change counts as one.
func (l *Log) Batches() int { return l.batches }

// Counted returns the number of tellers' records added since [New] or [Open]. The
// result of [Log.LastWithout] can change only when this does.
func (l *Log) Counted() int { return l.counted }

// Epochs returns all epochs so far. The last may still be reverted while it has no
// batch.
func (l *Log) Epochs() []Epoch {
	return append(slices.Clone(l.base), l.ownEpochs()...)
}

func (l *Log) ownEpochs() []Epoch {
	var epochs []Epoch
	for _, e := range l.epochs {
		epochs = append(epochs, e.describe())
	}
	return epochs
}

func (e *epoch) describe() Epoch {
	return Epoch{Anchor: e.h.ID(e.anchor), Tellers: slices.Clone(e.tellers)}
}

// Anchors returns the stored anchors of epoch 1 and later, including a forced change
// once its epoch has a batch. A node must keep them permanently, separate from its
// caches, and pass them to [New] when it rebuilds the log. An invitation names
// them by their hash.
func (l *Log) Anchors() []record.ID {
	var anchors []record.ID
	for _, e := range l.base[min(1, len(l.base)):] {
		anchors = append(anchors, e.Anchor)
	}
	if l.base != nil && l.Begun() {
		anchors = append(anchors, l.h.ID(l.epochs[0].anchor))
	}
	return append(anchors, l.ownAnchors()...)
}

func (l *Log) ownAnchors() []record.ID {
	var anchors []record.ID
	for _, e := range l.epochs[1 : l.stored+1] {
		anchors = append(anchors, l.h.ID(e.anchor))
	}
	return append(anchors, l.anchors[min(l.stored, len(l.anchors)):]...)
}
