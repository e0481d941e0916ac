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
	base    []Epoch             // the epochs before the re-seating that started this log, or nil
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
	m := empty(h, anchors)
	m.openEpoch(0, tellers)
	return m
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
func (m *Log) openEpoch(anchor history.Ref, tellers []record.Key) *epoch {
	if err := checkTellers(tellers); err != nil {
		panic("minutes: " + err.Error())
	}
	e := newEpoch(m.h, anchor, tellers)
	n := len(m.epochs)
	if n > 0 {
		e.before = m.epochs[n-1]
	}
	if n < len(m.anchors) {
		e.until = m.anchors[n]
	}
	if n <= len(m.anchors) {
		m.stored = n
	}
	if n == m.holdIn {
		e.hold = m.hold
	}
	for _, t := range tellers {
		m.sat[t] = true
	}
	m.epochs = append(m.epochs, e)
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

func (m *Log) top() *epoch { return m.epochs[len(m.epochs)-1] }

// Add processes the history's records up to and including ref, skipping those
// already added. Call it for every admitted record, in order of admission.
func (m *Log) Add(ref history.Ref) {
	for ; m.added <= ref; m.added++ {
		if n := m.h.At(m.added); m.sat[n.Device] {
			m.counted++
			m.count(m.added, n)
		}
	}
}

// count adds a record to the epochs in which it is a block. Once a device has a
// block in the stored epoch, earlier epochs skip its records, which could prove
// nothing new there.
func (m *Log) count(ref history.Ref, n history.Vertex) {
	from := m.stored
	for from > 0 && m.epochs[from].block(n.Prev) == nil {
		from--
	}
	for _, e := range m.epochs[from:] {
		e.add(ref, n)
	}
}

// Seat starts a new epoch whose anchor is the leader of the last batch from
// [Log.Next]. The state machine calls it when that batch changed the list of
// tellers. It panics unless there are 1 to [MaxTellers] distinct tellers.
func (m *Log) Seat(tellers []record.Key) {
	anchor := m.Last()
	if n := len(m.epochs) - 1; n < len(m.anchors) && m.anchors[n] != m.h.ID(anchor) {
		m.anchors = m.anchors[:n] // the given anchors contradict the batches that led here
	}
	e := m.openEpoch(anchor, tellers)
	var refs []history.Ref
	for _, t := range tellers {
		refs = append(refs, m.h.Wrote(t, anchor+1, m.added)...)
	}
	slices.Sort(refs)
	for _, ref := range refs {
		e.add(ref, m.h.At(ref))
	}
}

// Next delivers the next committed batch. It returns false if there is none, or if
// delivered batches were reverted; see [Log.TakenBack].
func (m *Log) Next() (Batch, bool) {
	e := m.top()
	e.plan()
	if len(e.ahead) == 0 || m.revisableEpoch().isReverted() {
		return Batch{}, false
	}
	l := e.ahead[0]
	b := Batch{Leader: l.ref, Records: m.between(m.Last(), l.ref), Opens: len(e.handed) == 0}
	e.markDelivered(l)
	m.stored = len(m.epochs) - 1
	m.batches++
	return b, true
}

// between returns the ancestors of to that are not ancestors of from, in batch
// order.
func (m *Log) between(from, to history.Ref) []history.Ref {
	records := []history.Ref{to}
	found := map[history.Ref]bool{to: true}
	visit := func(ref history.Ref) {
		if ref != history.None && !found[ref] && !m.h.InPast(ref, from) {
			found[ref] = true
			records = append(records, ref)
		}
	}
	for i := 0; i < len(records); i++ {
		n := m.h.At(records[i])
		visit(n.Prev)
		for _, p := range n.Parents {
			visit(p)
		}
	}
	slices.SortFunc(records, func(a, b history.Ref) int {
		if m.h.Before(a, b) {
			return -1
		}
		return 1
	})
	return records
}

// revisableEpoch returns the epoch whose batches can still be reverted.
func (m *Log) revisableEpoch() *epoch { return m.epochs[m.stored] }

// TakenBack reports whether delivered batches were reverted, which takes more than
// f equivocating tellers. If so, to is the number of batches that remain, counted
// from the last one with [Batch.Opens] inclusive. [Log.Next] then delivers the
// replacements, and any later call of Seat is undone. To replay from the start of
// that epoch instead, call [Log.Rewind].
func (m *Log) TakenBack() (to int, ok bool) {
	e := m.revisableEpoch()
	if !e.isReverted() {
		return 0, false
	}
	m.forget(e.stay)
	return e.stay, true
}

// Rewind makes [Log.Next] deliver the batches again, starting with the last
// one with [Batch.Opens].
func (m *Log) Rewind() { m.PutBack(len(m.revisableEpoch().handed)) }

// PutBack makes [Log.Next] deliver the last n batches again, and undoes any
// later call of Seat. None of them may precede the last one with [Batch.Opens].
func (m *Log) PutBack(n int) {
	e := m.revisableEpoch()
	m.forget(len(e.handed) - n)
	e.planned = false
}

// forget marks all but the first n batches of the revisable epoch as undelivered.
func (m *Log) forget(n int) {
	e := m.revisableEpoch()
	m.epochs = m.epochs[:m.stored+1]
	m.batches -= len(e.handed) - n
	for _, ref := range e.handed[n:] {
		e.leaderOf(ref).place = 0
	}
	e.handed = slices.Clip(e.handed[:n]) // a later append must not write into a cache
}

// Last returns the leader of the last delivered batch. If there is none, it
// returns the founding record or the re-seating's branch point.
func (m *Log) Last() history.Ref {
	e := m.top()
	if n := len(e.handed); n > 0 {
		return e.handed[n-1]
	}
	return e.from
}

// Committed reports whether a record is committed, that is, in a delivered batch.
// The founding record always is.
func (m *Log) Committed(ref history.Ref) bool { return m.h.InPast(ref, m.Last()) }

// Batches returns the number of delivered batches. A re-seating counts as one.
func (m *Log) Batches() int { return m.batches }

// Counted returns the number of tellers' records added since [New] or [Open]. The
// result of [Log.LastWithout] can change only when this does.
func (m *Log) Counted() int { return m.counted }

// Epochs returns all epochs so far. The last may still be reverted while it has no
// batch.
func (m *Log) Epochs() []Epoch {
	return append(slices.Clone(m.base), m.ownEpochs()...)
}

func (m *Log) ownEpochs() []Epoch {
	var epochs []Epoch
	for _, e := range m.epochs {
		epochs = append(epochs, e.describe())
	}
	return epochs
}

func (e *epoch) describe() Epoch {
	return Epoch{Anchor: e.h.ID(e.anchor), Tellers: slices.Clone(e.tellers)}
}

// Anchors returns the stored anchors of epoch 1 and later, including a re-seating
// once its epoch has a batch. A node must keep them permanently, separate from its
// caches, and pass them to [New] when it rebuilds the log. An invitation names
// them by their hash.
func (m *Log) Anchors() []record.ID {
	var anchors []record.ID
	for _, e := range m.base[min(1, len(m.base)):] {
		anchors = append(anchors, e.Anchor)
	}
	if m.base != nil && m.Begun() {
		anchors = append(anchors, m.h.ID(m.epochs[0].anchor))
	}
	return append(anchors, m.ownAnchors()...)
}

func (m *Log) ownAnchors() []record.ID {
	var anchors []record.ID
	for _, e := range m.epochs[1 : m.stored+1] {
		anchors = append(anchors, m.h.ID(e.anchor))
	}
	return append(anchors, m.anchors[min(m.stored, len(m.anchors)):]...)
}
