// Package minutes holds the frozen format-0 rules for the committed log ("the minutes"), which the
// validators ("tellers") produce.
package minutes

import (
	"fmt"
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

const MaxTellers = 10

// Batch is the records that one final leader commits.
type Batch struct {
	Leader  history.Ref
	Records []history.Ref
	Opens   bool
}

type Epoch struct {
	_       struct{} `cbor:",toarray"`
	Anchor  record.ID
	Tellers []record.Key
}

// Minutes computes the committed log from the tellers' records.
type Minutes struct {
	h       *history.History
	added   history.Ref
	wrote   map[record.Key][]history.Ref
	sat     map[record.Key]bool
	base    []Epoch
	epochs  []*epoch
	stored  int
	anchors []record.ID
	hold    history.Ref
	holdIn  int
	batches int
}

func New(h *history.History, tellers []record.Key, anchors ...record.ID) *Minutes {
	m := empty(h, anchors)
	m.open(0, tellers)
	return m
}

func empty(h *history.History, anchors []record.ID) *Minutes {
	return &Minutes{
		h:       h,
		wrote:   map[record.Key][]history.Ref{},
		sat:     map[record.Key]bool{},
		anchors: slices.Clone(anchors),
		hold:    history.None,
	}
}

func (m *Minutes) open(anchor history.Ref, tellers []record.Key) *epoch {
	if err := checkTellers(tellers); err != nil {
		panic("minutes: " + err.Error())
	}
	e := newEpoch(m.h, anchor, tellers)
	if n := len(m.epochs); n > 0 {
		e.before = m.epochs[n-1]
	}
	if n := len(m.epochs); n < len(m.anchors) {
		e.until = m.anchors[n]
	}
	if n := len(m.epochs); n <= len(m.anchors) {
		m.stored = n
	}
	if len(m.epochs) == m.holdIn {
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

func (m *Minutes) top() *epoch { return m.epochs[len(m.epochs)-1] }

// Add takes in a record that the history has just admitted.
func (m *Minutes) Add(ref history.Ref) {
	for ; m.added <= ref; m.added++ {
		n := m.h.At(m.added)
		m.wrote[n.Device] = append(m.wrote[n.Device], m.added)
		if m.sat[n.Device] {
			m.count(m.added, n)
		}
	}
}

func (m *Minutes) count(ref history.Ref, n history.Vertex) {
	from := m.stored
	for from > 0 && m.epochs[from].blocks[n.Prev] == nil {
		from--
	}
	for _, e := range m.epochs[from:] {
		e.add(ref, n)
	}
}

func (m *Minutes) Seat(tellers []record.Key) {
	anchor := m.Last()
	if n := len(m.epochs) - 1; n < len(m.anchors) && m.anchors[n] != m.h.ID(anchor) {
		m.anchors = m.anchors[:n]
	}
	e := m.open(anchor, tellers)
	var refs []history.Ref
	for _, t := range tellers {
		wrote := m.wrote[t]
		after, _ := slices.BinarySearch(wrote, anchor+1)
		refs = append(refs, wrote[after:]...)
	}
	slices.Sort(refs)
	for _, ref := range refs {
		e.add(ref, m.h.At(ref))
	}
}

// Next returns the next committed batch, if there is one.
func (m *Minutes) Next() (Batch, bool) {
	e := m.top()
	e.plan()
	if len(e.ahead) == 0 || m.decided().brokenOff() {
		return Batch{}, false
	}
	l := e.ahead[0]
	b := Batch{Leader: l.ref, Records: m.between(m.Last(), l.ref), Opens: len(e.handed) == 0}
	e.hand(l)
	m.stored = len(m.epochs) - 1
	m.batches++
	return b, true
}

func (m *Minutes) between(from, to history.Ref) []history.Ref {
	records, found := []history.Ref{to}, map[history.Ref]bool{to: true}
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

func (m *Minutes) decided() *epoch { return m.epochs[m.stored] }

// TakenBack reports whether equivocating tellers have undone committed batches.
func (m *Minutes) TakenBack() (to int, ok bool) {
	e := m.decided()
	if !e.brokenOff() {
		return 0, false
	}
	m.forget(e.stay)
	return e.stay, true
}

func (m *Minutes) Rewind() {
	m.forget(0)
	m.decided().planned = false
}

func (m *Minutes) forget(n int) {
	e := m.decided()
	m.epochs = m.epochs[:m.stored+1]
	m.batches -= len(e.handed) - n
	for _, l := range e.handed[n:] {
		l.place = 0
	}
	e.handed = e.handed[:n]
}

func (m *Minutes) Last() history.Ref {
	e := m.top()
	if n := len(e.handed); n > 0 {
		return e.handed[n-1].ref
	}
	return e.from
}

// Minuted reports whether a record is committed.
func (m *Minutes) Minuted(ref history.Ref) bool { return m.h.InPast(ref, m.Last()) }

func (e *epoch) told() Epoch {
	return Epoch{Anchor: e.h.ID(e.anchor), Tellers: slices.Clone(e.tellers)}
}

func (m *Minutes) ownAnchors() []record.ID {
	var anchors []record.ID
	for _, e := range m.epochs[1 : m.stored+1] {
		anchors = append(anchors, m.h.ID(e.anchor))
	}
	return append(anchors, m.anchors[min(m.stored, len(m.anchors)):]...)
}
