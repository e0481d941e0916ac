package coop

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"coop/crdt/column"
	"coop/crdt/consensus"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// snapshotVersion must be raised whenever the format or meaning of a snapshot
// changes, including the memory layout of its columns. A snapshot of another
// version is discarded and rebuilt, unless it has one of the [earlierFormats].
const snapshotVersion = 66

// snapshotHead precedes the tables of a snapshot.
type snapshotHead struct {
	_       struct{} `cbor:",toarray"`
	Version uint64
	Rules   int64       // see [format]
	Sorted  string      // the collation of the catalog
	Records uint64      // number of records covered
	Some    []record.ID // a sample of their IDs; see sample
	Courses []record.ID // the forced change that started each branch of the log, or zero for the first
}

func (head snapshotHead) format() format { return format{head.Version, head.Rules} }

// fits reports whether the snapshot covers the first records of h, and means what this program would have written.
func (head snapshotHead) fits(h *history.History) bool {
	if len(head.Courses) == 0 || head.Records == 0 || head.Records > uint64(h.Len()) {
		return false
	}
	isReadable := head.Sorted == listing.Collation && head.format().isReadable(h, int(head.Records))
	return isReadable && slices.Equal(head.Some, sample(int(head.Records), h.ID))
}

// SaveFold writes a snapshot of the state machine, so that [Restore] need not
// apply every record again. It is only a cache and may be lost. The caller must
// check w for errors. It writes nothing unless the co-op is [Coop.Cacheable].
func (c *Coop) SaveFold(w io.Writer) {
	if !c.Cacheable() {
		return
	}
	head := snapshotHead{Version: snapshotVersion, Rules: member.Rules, Sorted: listing.Collation,
		Records: uint64(c.h.Len()), Some: sample(c.h.Len(), c.h.ID)}
	for _, l := range c.branches {
		head.Courses = append(head.Courses, l.id())
	}
	column.Write(w, record.Marshal(head))
	for _, l := range c.branches {
		l.log.Save(w) // first, because the tables after it break the alignment
	}
	w = table.Cache{Writer: w}
	for _, l := range c.branches {
		c.saveBranch(w, l)
	}
	table.Write(w, c.contents.tables())
	c.library.WriteTo(w)
}

// saveBranch writes a branch's states, including the older ones against which its
// forced changes are checked. Without those, every start would replay the whole
// branch.
func (c *Coop) saveBranch(w io.Writer, l *branch) {
	var earlier []history.Ref
	for _, r := range c.forcedChanges[l.id()] {
		earlier = append(earlier, r.judgedAt...)
	}
	slices.Sort(earlier)
	earlier = slices.DeleteFunc(slices.Compact(earlier), func(at history.Ref) bool { return at == l.log.Last() })
	saveActs(w, l.committed)
	saveActs(w, l.opening)
	write(w, l.voters)
	l.turnover.save(w, c.h)
	w.Write(record.Marshal(earlier))
	for _, leader := range earlier {
		saveActs(w, c.stateAt(l, leader))
	}
}

// readBranch reads what saveBranch wrote.
func (f format) readBranch(l *consensus.Log, b []byte, owner any) (other *branch, rest []byte, err error) {
	committed, b, err := f.readActs(b, owner)
	if err != nil {
		return nil, nil, err
	}
	other = newBranch(l, committed)
	other.voters = table.New[history.Ref, int]()
	var earlier []history.Ref
	if other.opening, b, err = f.readActs(b, owner); err == nil {
		b, err = other.voters.Read(b, owner)
	}
	if err == nil {
		b, err = other.turnover.read(b, owner)
	}
	if err == nil {
		b, err = record.UnmarshalFirst(b, &earlier)
	}
	for i := 0; err == nil && i < len(earlier); i++ {
		other.asOf[earlier[i]], b, err = f.readActs(b, owner)
	}
	return other, b, err
}

// SaveGraph writes a snapshot of the history, so that [Restore] need not read
// every record. See [Coop.SaveFold].
func (c *Coop) SaveGraph(w io.Writer) {
	c.settle()
	var headerOnly []history.Ref
	for e := range c.contents.headerOnly.All() {
		headerOnly = append(headerOnly, c.find(e.Record))
	}
	w.Write(currentFormat.graphHead())
	c.h.Save(w, headerOnly)
}

// Stored is the persistent data from which [Restore] rebuilds a co-op.
type Stored struct {
	Load    Source
	Records int         // number of stored records
	Anchors []record.ID // from [consensus.Log.Anchors]; unlike a cache, they must never be lost

	// Graph and Fold are the caches from [Coop.SaveGraph] and [Coop.SaveFold].
	// Either may be absent or stale. The caller guarantees that they are intact,
	// belong to these records, are 8-byte aligned and never change, because they
	// are read lazily and in place. Graph must be deleted before a stored record
	// gains or loses its body.
	Graph, Fold []byte

	// GraphPages and FoldPages are the bulks of those caches, or nil. See package column.
	GraphPages, FoldPages column.Pages

	// Owner represents the caches' memory and may be nil. After a later successful
	// Restore, only earlier snapshots of the state read that memory, and they keep
	// Owner reachable.
	Owner any

	Most int // maximum number of records to replay, all on the heap, or 0 for no limit
}

// ErrMany reports that the caches lack more records than [Stored.Most].
var ErrMany = errors.New("the caches lack too many records")

func (s Stored) lacksMany(covered int) bool { return s.Most > 0 && s.Records-covered > s.Most }

// graph returns the cached history if a sample of its records matches the store,
// and otherwise an empty one.
func (s Stored) graph() *history.History {
	f, cache := cutGraphHead(s.Graph)
	if !f.isKnown() {
		return history.New(admission)
	}
	h, err := history.Open(admission, cache, s.GraphPages)
	if err != nil || !f.isReadable(h, h.Len()) {
		return history.New(admission)
	}
	stored := func(ref history.Ref) record.ID { return s.Load(ref).ID }
	if h.Len() > s.Records || !slices.Equal(sample(h.Len(), stored), sample(h.Len(), h.ID)) {
		return history.New(admission)
	}
	return h
}

// sample returns the IDs of the last of the first records and of exponentially
// fewer before it, back to the founding record. Caches refer to records by index,
// so they are valid only for the same records in the same order.
func sample(records int, id func(history.Ref) record.ID) (ids []record.ID) {
	for back := 1; back < 2*records; back *= 2 {
		ids = append(ids, id(history.Ref(max(0, records-back))))
	}
	return ids
}

// Restore rebuilds a co-op from its store. It replays the records that the caches
// lack, or all records if the caches do not match. It returns how many records
// both caches cover, even with [ErrMany]. Any other error means that a stored
// record cannot be admitted.
func Restore(s Stored) (c *Coop, restored int, err error) {
	c = &Coop{}
	restored, err = c.Restore(s)
	return c, restored, err
}

// Restore reloads a fully stored co-op in place, so that the data covered by its
// caches no longer occupies the heap. Refs and earlier results of [Coop.State]
// stay valid. The history, log and library do not, nor do slices obtained from
// them. On failure, including a panic in Load, c is unchanged.
func (c *Coop) Restore(s Stored) (restored int, err error) {
	was := *c
	done := false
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
	load := s.Load
	anchors := s.Anchors
	graphed := c.h.Len()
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
		c.noteGrant(load(ref))
	}
	for _, ref := range c.h.OfKind(member.KindForcedChange) {
		c.noteForcedChange(ref)
	}
	restored, err = c.resume(s.Fold, s.FoldPages, s.Owner, anchors)
	if s.lacksMany(restored) {
		return restored, ErrMany
	} else if err != nil {
		if err := c.initActs(load(0), anchors); err != nil {
			return 0, err
		}
	}
	for ref := max(restored, 1); ref < c.h.Len(); ref++ {
		c.applyEdit(history.Ref(ref))
	}
	c.staleLog = true
	c.staleLayer = true
	return min(restored, graphed), nil
}

// resume loads the state machine from a snapshot. It rejects a snapshot that
// predates a stored anchor, which would let the log before that anchor be decided
// again.
func (c *Coop) resume(b []byte, pages column.Pages, owner any, anchors []record.ID) (restored int, err error) {
	if pages != nil {
		owner = &table.Paged{Pages: pages, Owner: owner}
	}
	var head snapshotHead
	if err = record.Unmarshal(column.Read[byte](&b), &head); err != nil {
		return 0, err
	}
	if !head.fits(c.h) {
		return 0, errors.New("snapshot of another version or of other records")
	}
	contents := EmptyContents()
	library := document.NewLibrary(c.h, c.body, schemas())
	branches, b, err := c.readBranches(head, b, pages, owner)
	if err != nil {
		return 0, err
	}
	known := branches[len(branches)-1].log.Anchors()
	if len(anchors) > len(known) || !slices.Equal(anchors, known[:len(anchors)]) {
		return 0, errors.New("snapshot from before an anchor was stored")
	}
	late := func(id record.ID) bool { r := c.findForcedChange(id); return r != nil && uint64(r.ref) >= head.Records }
	if slices.ContainsFunc(known, late) { // see reapplyActs
		return 0, errors.New("snapshot that took a re-seating for a change of tellers")
	}
	if b, err = table.Read(b, owner, contents.tables()); err != nil {
		return 0, err
	}
	if !contents.fitsBodies(c.h, int(head.Records)) {
		return 0, errors.New("snapshot from before a body came or went")
	}
	if head.format().missedSchema(contents) {
		return 0, errOutdatedWriter
	}
	if b, err = library.Read(b, owner); err != nil || len(b) > 0 {
		return 0, fmt.Errorf("snapshot of documents: %w", err)
	}
	c.branches = branches
	c.branch = branches[len(branches)-1]
	c.contents = contents
	c.library = library
	c.layer = c.committed
	c.rebuildBacklog()
	return int(head.Records), nil
}

// readBranches reads the branches of the log that follow the head of a snapshot.
func (c *Coop) readBranches(head snapshotHead, b []byte, pages column.Pages, owner any) (
	branches []*branch, rest []byte, err error,
) {
	by := head.Courses
	orders := make([]*consensus.Log, len(by))
	for i := range orders {
		if orders[i], b, err = consensus.Open(c.h, b, pages); err != nil {
			return nil, nil, err
		}
	}
	var below *branch
	for i, l := range orders {
		var other *branch
		if other, b, err = head.format().readBranch(l, b, owner); err != nil {
			return nil, nil, err
		}
		other.by = c.findForcedChange(by[i])
		other.below = below
		if other.by == nil && by[i] != (record.ID{}) {
			return nil, nil, errors.New("snapshot of a re-seating that is not held")
		}
		branches = append(branches, other)
		below = other
	}
	return branches, b, nil
}

// saveActs writes a state, followed by the indexes that its digest leaves out.
func saveActs(w io.Writer, a *Acts) {
	a.writeTo(w)
	table.Write(w, a.indexes())
}

// readActs reads what saveActs wrote.
func (f format) readActs(b []byte, owner any) (a *Acts, rest []byte, err error) {
	a = EmptyActs()
	for _, p := range a.parts() {
		if b, err = p.Read(b, owner); err != nil {
			return nil, nil, err
		}
	}
	if f.missedRules(a.People) { // the tables that follow are then not those of its rules
		return nil, nil, errOutdatedWriter
	}
	b, err = table.Read(b, owner, append(a.addedTables(), a.indexes()...))
	if err == nil {
		a.People.Recount() // added tables also decide who votes: a class may have no vote, or a link be unconfirmed
	}
	return a, b, err
}
