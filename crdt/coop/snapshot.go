package coop

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/record"
	"coop/crdt/table"
)

// snapshotVersion changes whenever the form or the meaning of a snapshot does:
// one of another version is folded anew.
const snapshotVersion = 19

// snapshotHead is what stands before the tables of a snapshot.
type snapshotHead struct {
	_       struct{} `cbor:",toarray"`
	Version uint64
	Rules   int64  // that the program had: it judged no act by later ones
	Sorted  string // by which its catalog is
	Records uint64 // how many records it covers
	Courses []snapshotCourse
}

type snapshotCourse struct {
	_       struct{}  `cbor:",toarray"`
	By      record.ID // the re-seating that began it; zero: the founding did
	Minutes minutes.Snapshot
}

// SaveFold writes the fold for a cache: what Restore needs to go on without folding everything again. It is no ground
// state and may be lost. Errors of w are for its owner to notice.
func (c *Coop) SaveFold(w io.Writer) {
	c.settle()
	c.showEdited()
	w = table.Cache{Writer: w}
	head := snapshotHead{Version: snapshotVersion, Rules: member.Rules, Sorted: listing.Collation,
		Records: uint64(c.h.Len())}
	for _, l := range c.courses {
		head.Courses = append(head.Courses, snapshotCourse{By: l.id(), Minutes: l.minutes.Snapshot()})
	}
	w.Write(record.Marshal(head))
	for _, l := range c.courses {
		l.minuted.writeTo(w)
		l.opening.writeTo(w)
	}
	table.Write(w, c.contents.tables())
	c.library.WriteTo(w)
}

// SaveGraph is SaveFold for the history: with that, Restore need not read every record.
func (c *Coop) SaveGraph(w io.Writer) {
	c.settle()
	var hollow []history.Ref
	for e := range c.contents.hollow.All() {
		hollow = append(hollow, c.find(e.Record))
	}
	w.Write(graphHead())
	c.h.Save(w, hollow)
}

// graphHead begins a cached graph: a program with other kinds of record may admit otherwise. It has 8 bytes.
func graphHead() []byte {
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, snapshotVersion), uint32(member.Rules))
}

// Stored is what a node keeps of a co-op.
type Stored struct {
	Load    Source
	Records int         // how many there are
	Anchors []record.ID // that Minutes().Anchors() returned before; they are ground state, and kept apart from caches

	// Either cache may be absent or old. Whoever stores them answers for it that they are whole and of these records,
	// and never change: much of them is read where it lies, when it is needed. The graph must be dropped before a
	// stored body comes or goes.
	Graph, Fold []byte
}

// graph returns the history of the cache if some of its records are those of the store, else an empty one.
func (s Stored) graph() *history.History {
	cache, ours := bytes.CutPrefix(s.Graph, graphHead())
	h, err := history.Open(admission, cache)
	if !ours || err != nil || h.Len() > s.Records {
		return history.New(admission)
	}
	for back := 1; back < 2*h.Len(); back *= 2 {
		if ref := history.Ref(max(0, h.Len()-back)); s.Load(ref).ID != h.ID(ref) {
			return history.New(admission)
		}
	}
	return h
}

// Restore rebuilds a co-op. What the caches lack, or all where they are seen not to fit, is admitted and folded anew.
// Restored are as many records as both cover. An error is that of a record which cannot be admitted.
func Restore(s Stored) (c *Coop, restored int, err error) {
	c = on(s.graph(), s.Load)
	load, anchors, graphed := s.Load, s.Anchors, c.h.Len()
	for ref := graphed; ref < s.Records; ref++ {
		if _, _, err := c.h.Admit(load(history.Ref(ref))); err != nil {
			return c, 0, err
		}
	}
	if c.h.Len() == 0 {
		return c, 0, nil
	}
	for _, ref := range c.h.OfKind(member.KindDeviceAdd) {
		c.noteCard(load(ref))
	}
	for _, ref := range c.h.OfKind(member.KindReseat) {
		c.note(ref)
	}
	if restored, err = c.resume(s.Fold, anchors); err != nil {
		if err := c.begin(load(0), anchors); err != nil {
			return nil, 0, err
		}
		restored = 0
	}
	for ref := max(restored, 1); ref < c.h.Len(); ref++ {
		c.foldContent(history.Ref(ref))
	}
	c.staleMinutes, c.staleLayer = true, true
	return c, min(restored, graphed), nil
}

// resume takes the fold from a snapshot. One that does not know all stored anchors
// is of no use: what those decided would be decided anew.
func (c *Coop) resume(b []byte, anchors []record.ID) (restored int, err error) {
	var head snapshotHead
	if b, err = record.UnmarshalFirst(b, &head); err != nil {
		return 0, err
	}
	if head.Version != snapshotVersion || head.Rules != member.Rules || len(head.Courses) == 0 || head.Records == 0 ||
		head.Sorted != listing.Collation || head.Records > uint64(c.h.Len()) {
		return 0, errors.New("snapshot of another version or of other records")
	}
	contents, library := newContents(), document.NewLibrary(c.h, c.body, schemas())
	var courses []*course
	for i, h := range head.Courses {
		var l *course
		if l, b, err = c.readCourse(h, b); err != nil {
			return 0, err
		}
		if i > 0 {
			l.below = courses[i-1]
		}
		courses = append(courses, l)
	}
	known := courses[len(courses)-1].minutes.Anchors()
	if len(anchors) > len(known) || !slices.Equal(anchors, known[:len(anchors)]) {
		return 0, errors.New("snapshot from before an anchor was stored")
	}
	if b, err = table.Read(b, contents.tables()); err != nil {
		return 0, err
	}
	if !contents.fitsBodies(c.h, int(head.Records)) {
		return 0, errors.New("snapshot from before a body came or went")
	}
	if b, err = library.Read(b); err != nil || len(b) > 0 {
		return 0, fmt.Errorf("snapshot of documents: %w", err)
	}
	c.courses, c.course, c.contents, c.library = courses, courses[len(courses)-1], contents, library
	c.layer = c.minuted
	c.pendAnew()
	return int(head.Records), nil
}

// readCourse reads one course, without the one below.
func (c *Coop) readCourse(head snapshotCourse, b []byte) (l *course, rest []byte, err error) {
	m, err := minutes.Restore(c.h, head.Minutes)
	if err != nil {
		return nil, nil, err
	}
	minuted, b, err := readActs(b)
	if err != nil {
		return nil, nil, err
	}
	l = newCourse(m, minuted)
	if l.opening, b, err = readActs(b); err != nil {
		return nil, nil, err
	}
	if l.by = c.reseat(head.By); l.by == nil && head.By != (record.ID{}) {
		return nil, nil, errors.New("snapshot of a re-seating that is not held")
	}
	return l, b, nil
}

func readActs(b []byte) (a *Acts, rest []byte, err error) {
	a = newActs(member.New(), ledger.New())
	for _, p := range a.parts() {
		if b, err = p.Read(b); err != nil {
			return nil, nil, err
		}
	}
	return a, b, nil
}
