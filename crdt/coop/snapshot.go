package coop

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"coop/crdt/column"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/record"
	"coop/crdt/table"
)

// snapshotVersion changes whenever the form or the meaning of a snapshot does, also of what lies in it as in
// memory: one of another version is folded anew.
const snapshotVersion = 21

// snapshotHead is what stands before the tables of a snapshot.
type snapshotHead struct {
	_       struct{} `cbor:",toarray"`
	Version uint64
	Rules   int64       // that the program had: it judged no act by later ones
	Sorted  string      // by which its catalog is
	Records uint64      // how many records it covers
	Some    []record.ID // of them, see sample
	Courses []record.ID // the re-seating that began each; zero: the founding did
}

// SaveFold writes the fold for a cache: what Restore needs to go on without folding everything again. It is no ground
// state and may be lost. Errors of w are for its owner to notice.
func (c *Coop) SaveFold(w io.Writer) {
	c.settle()
	c.showEdited()
	head := snapshotHead{Version: snapshotVersion, Rules: member.Rules, Sorted: listing.Collation,
		Records: uint64(c.h.Len()), Some: sample(c.h.Len(), c.h.ID)}
	for _, l := range c.courses {
		head.Courses = append(head.Courses, l.id())
	}
	column.Write(w, record.Marshal(head))
	for _, l := range c.courses {
		l.minutes.Save(w) // before all that has any length
	}
	w = table.Cache{Writer: w}
	for _, l := range c.courses {
		c.saveCourse(w, l)
	}
	table.Write(w, c.contents.tables())
	c.library.WriteTo(w)
}

// saveCourse writes the states of a course, and all that its re-seatings are judged by: else each start would fold the
// course again from its beginning.
func (c *Coop) saveCourse(w io.Writer, l *course) {
	var earlier []history.Ref
	for _, r := range c.reseats[l.id()] {
		earlier = append(earlier, r.judgedAt...)
	}
	slices.Sort(earlier)
	earlier = slices.DeleteFunc(slices.Compact(earlier), func(at history.Ref) bool { return at == l.minutes.Last() })
	l.minuted.writeTo(w)
	l.opening.writeTo(w)
	write(w, l.voters)
	w.Write(record.Marshal(earlier))
	for _, leader := range earlier {
		c.stateAt(l, leader).writeTo(w)
	}
}

// readCourse reads what saveCourse wrote.
func readCourse(m *minutes.Minutes, b []byte, owner any) (l *course, rest []byte, err error) {
	minuted, b, err := readActs(b, owner)
	if err != nil {
		return nil, nil, err
	}
	l = newCourse(m, minuted)
	l.voters = table.New[history.Ref, int]()
	var earlier []history.Ref
	if l.opening, b, err = readActs(b, owner); err == nil {
		b, err = l.voters.Read(b, owner)
	}
	if err == nil {
		b, err = record.UnmarshalFirst(b, &earlier)
	}
	for i := 0; err == nil && i < len(earlier); i++ {
		l.asOf[earlier[i]], b, err = readActs(b, owner)
	}
	return l, b, err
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
	// and never change: much of them is read where it lies, when it is needed. Each begins at a multiple of 8 in
	// memory. The graph must be dropped before a stored body comes or goes.
	Graph, Fold []byte

	// Owner stands for the memory of the caches; it may be nil. Once another Restore has succeeded, only states that
	// were handed out read them, and these hold on to it.
	Owner any

	Most int // records that may be admitted or folded anew, all in the heap; 0: any number
}

// ErrMany says that the caches lack more records than Stored.Most.
var ErrMany = errors.New("the caches lack too many records")

func (s Stored) lacksMany(covered int) bool { return s.Most > 0 && s.Records-covered > s.Most }

// graph returns the history of the cache if some of its records are those of the store, else an empty one.
func (s Stored) graph() *history.History {
	cache, ours := bytes.CutPrefix(s.Graph, graphHead())
	h, err := history.Open(admission, cache)
	stored := func(ref history.Ref) record.ID { return s.Load(ref).ID }
	if !ours || err != nil || h.Len() > s.Records || !slices.Equal(sample(h.Len(), stored), sample(h.Len(), h.ID)) {
		return history.New(admission)
	}
	return h
}

// sample returns the ids of some of the first records: the last, and ever fewer back to the founding record. Caches
// name records by their places, which mean nothing beside others.
func sample(records int, id func(history.Ref) record.ID) (ids []record.ID) {
	for back := 1; back < 2*records; back *= 2 {
		ids = append(ids, id(history.Ref(max(0, records-back))))
	}
	return ids
}

// Restore rebuilds a co-op. What the caches lack, or all where they are seen not to fit, is admitted and folded anew.
// Restored are as many records as both cover, also with ErrMany. Another error is that of a record which cannot be
// admitted.
func Restore(s Stored) (c *Coop, restored int, err error) {
	c = &Coop{}
	restored, err = c.Restore(s)
	return c, restored, err
}

// Restore has a co-op of which all is stored go on as after a start: what its caches have then takes no heap. Places of
// records stay valid, and so do states that it handed out; its history, minutes and library do not, nor do lists
// that these returned. Where it fails, also by a panic of Load, the co-op is as it was.
func (c *Coop) Restore(s Stored) (restored int, err error) {
	was, done := *c, false
	defer func() {
		if !done {
			*c = was
		}
	}()
	restored, err = c.restore(s)
	done = err == nil
	return restored, err
}

func (c *Coop) restore(s Stored) (restored int, err error) {
	c.reset(s.graph(), s.Load)
	load, anchors, graphed := s.Load, s.Anchors, c.h.Len()
	for ref := graphed; ref < s.Records && !s.lacksMany(graphed); ref++ {
		if _, _, err := c.h.Admit(load(history.Ref(ref))); err != nil {
			return 0, err
		}
	}
	if c.h.Len() == 0 && s.lacksMany(0) {
		return 0, ErrMany
	} else if c.h.Len() == 0 {
		return 0, nil
	}
	c.stored = anchors
	for _, ref := range c.h.OfKind(member.KindDeviceAdd) {
		c.noteCard(load(ref))
	}
	for _, ref := range c.h.OfKind(member.KindReseat) {
		c.noteReseat(ref)
	}
	if restored, err = c.resume(s.Fold, s.Owner, anchors); s.lacksMany(restored) {
		return restored, ErrMany
	} else if err != nil {
		if err := c.initActs(load(0), anchors); err != nil {
			return 0, err
		}
	}
	for ref := max(restored, 1); ref < c.h.Len(); ref++ {
		c.foldContent(history.Ref(ref))
	}
	c.staleMinutes, c.staleLayer = true, true
	return min(restored, graphed), nil
}

// resume takes the fold from a snapshot. One that does not know all stored anchors
// is of no use: what those decided would be decided anew.
func (c *Coop) resume(b []byte, owner any, anchors []record.ID) (restored int, err error) {
	var head snapshotHead
	if err = record.Unmarshal(column.Read[byte](&b), &head); err != nil {
		return 0, err
	}
	if head.Version != snapshotVersion || head.Rules != member.Rules || len(head.Courses) == 0 || head.Records == 0 ||
		head.Sorted != listing.Collation || head.Records > uint64(c.h.Len()) ||
		!slices.Equal(head.Some, sample(int(head.Records), c.h.ID)) {
		return 0, errors.New("snapshot of another version or of other records")
	}
	contents, library := newContents(), document.NewLibrary(c.h, c.body, schemas())
	courses, b, err := c.readCourses(head.Courses, b, owner)
	if err != nil {
		return 0, err
	}
	known := courses[len(courses)-1].minutes.Anchors()
	if len(anchors) > len(known) || !slices.Equal(anchors, known[:len(anchors)]) {
		return 0, errors.New("snapshot from before an anchor was stored")
	}
	late := func(id record.ID) bool { r := c.findReseat(id); return r != nil && uint64(r.ref) >= head.Records }
	if slices.ContainsFunc(known, late) { // see beginAnew
		return 0, errors.New("snapshot that took a re-seating for a change of tellers")
	}
	if b, err = table.Read(b, owner, contents.tables()); err != nil {
		return 0, err
	}
	if !contents.fitsBodies(c.h, int(head.Records)) {
		return 0, errors.New("snapshot from before a body came or went")
	}
	if b, err = library.Read(b, owner); err != nil || len(b) > 0 {
		return 0, fmt.Errorf("snapshot of documents: %w", err)
	}
	c.courses, c.course, c.contents, c.library = courses, courses[len(courses)-1], contents, library
	c.layer = c.minuted
	c.rebuildBacklog()
	return int(head.Records), nil
}

// readCourses reads those that some re-seatings began.
func (c *Coop) readCourses(by []record.ID, b []byte, owner any) (courses []*course, rest []byte, err error) {
	orders := make([]*minutes.Minutes, len(by))
	for i := range orders {
		if orders[i], b, err = minutes.Open(c.h, b); err != nil {
			return nil, nil, err
		}
	}
	var below *course
	for i, m := range orders {
		var l *course
		if l, b, err = readCourse(m, b, owner); err != nil {
			return nil, nil, err
		}
		if l.by, l.below = c.findReseat(by[i]), below; l.by == nil && by[i] != (record.ID{}) {
			return nil, nil, errors.New("snapshot of a re-seating that is not held")
		}
		courses, below = append(courses, l), l
	}
	return courses, b, nil
}

func readActs(b []byte, owner any) (a *Acts, rest []byte, err error) {
	a = newActs(member.New(), ledger.New())
	for _, p := range a.parts() {
		if b, err = p.Read(b, owner); err != nil {
			return nil, nil, err
		}
	}
	return a, b, nil
}
