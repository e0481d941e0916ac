package coop

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/record"
	"coop/crdt/table"
)

// snapshotVersion changes whenever the form or the meaning of a snapshot does:
// one of another version is folded anew.
const snapshotVersion = 18

// snapshotHead is what stands before the tables of a snapshot.
type snapshotHead struct {
	_       struct{} `cbor:",toarray"`
	Version uint64
	Rules   int64  // that the program had: it judged no act by later ones
	Records uint64 // how many records it covers
	Courses []snapshotCourse
}

type snapshotCourse struct {
	_       struct{}  `cbor:",toarray"`
	By      record.ID // the re-seating that began it; zero: the founding did
	Minutes minutes.Snapshot
}

// Snapshot returns the fold as bytes, for a cache: what Restore needs to go on
// without folding everything again. It is no ground state and may be lost.
func (c *Coop) Snapshot() []byte {
	c.settle()
	c.showEdited()
	var b bytes.Buffer
	head := snapshotHead{Version: snapshotVersion, Rules: member.Rules, Records: uint64(c.h.Len())}
	for _, l := range c.courses {
		head.Courses = append(head.Courses, snapshotCourse{By: l.id(), Minutes: l.minutes.Snapshot()})
	}
	b.Write(record.Marshal(head))
	for _, l := range c.courses {
		l.minuted.writeTo(&b)
		l.opening.writeTo(&b)
	}
	c.contents.writeTo(&b)
	c.library.WriteTo(&b)
	return b.Bytes()
}

// Restore rebuilds a co-op from a snapshot and the records of the store, in the
// order in which they were admitted; records may come without bodies where
// NeedsBody does not ask for them. With a snapshot that is damaged, or of other
// records, it folds everything anew. Restored are as many records as the
// snapshot covers. Anchors are those Minutes().Anchors() returned before; they
// are ground state, to be kept apart from caches.
func Restore(
	load Source, snapshot []byte, anchors []record.ID, graph func(admit func(*record.Record) error) error,
) (c *Coop, restored int, err error) {
	c = New(load)
	err = graph(func(r *record.Record) error {
		_, _, err := c.h.Admit(r)
		if err == nil {
			c.noteCard(r)
		}
		return err
	})
	if err != nil || c.h.Len() == 0 {
		return c, 0, err
	}
	for ref := range history.Ref(c.h.Len()) {
		c.note(ref)
	}
	if restored, err = c.resume(snapshot, anchors); err != nil {
		if err := c.begin(load(0), anchors); err != nil {
			return nil, 0, err
		}
		restored = 0
	}
	for ref := max(restored, 1); ref < c.h.Len(); ref++ {
		c.foldContent(history.Ref(ref))
	}
	c.staleMinutes, c.staleLayer = true, true
	return c, restored, nil
}

// resume takes the fold from a snapshot. One that does not know all stored anchors
// is of no use: what those decided would be decided anew.
func (c *Coop) resume(b []byte, anchors []record.ID) (restored int, err error) {
	var head snapshotHead
	if b, err = record.UnmarshalFirst(b, &head); err != nil {
		return 0, err
	}
	if head.Version != snapshotVersion || head.Rules != member.Rules || len(head.Courses) == 0 || head.Records == 0 ||
		head.Records > uint64(c.h.Len()) {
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
