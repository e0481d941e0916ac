// Package coop folds the history of one co-op into its state: what people see.
//
// Contents (listings, comments, texts) need no order: each is recomputed from
// its own records when one of them arrives. Acts (joining, deciding, paying)
// are applied one after the other: first those in the minutes, which are
// final; then, on a copy, those that are not minuted yet, in a provisional
// order. The state is a function of the set of records and bodies held and of
// nothing else, so two nodes that hold the same records show the same state.
//
// The fold never fails. A record without effect leaves a Problem that says why.
//
// Here is also what crosses the subjects: a decision that passes takes effect
// where it passes, on members, offices, limits and budgets.
package coop

import (
	"slices"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/proposal"
	"coop/crdt/record"
)

// Source returns an admitted record with its body. It is this program's own
// store: a record that was admitted is there, or the program cannot go on.
type Source func(history.Ref) *record.Record

// Coop is one co-op as this node holds it. One goroutine uses it; the states
// it hands out may be read by others.
type Coop struct {
	bodies
	h        *history.History
	library  *document.Library
	contents Contents
	sorter   *listing.Sorter
	edited   map[record.ID]bool // documents whose rows in contents are older than their last edit
	erasures int                // how many the courses had when contents last followed them

	courses   []*course
	*course                                // the last of courses
	reseats   map[record.ID][]*reseat      // that are held, by what they replace; sorted by id
	reseatsBy map[record.Key][]history.Ref // the same, by device
	stored    []record.ID                  // the anchors with which it was restored
	anchors   map[record.ID][]record.ID    // the same, by the re-seating after which they come
	holds     map[record.ID]record.ID      // what is held behind such a one

	backlog
	parties parties
	changed uint64 // counts what moved the fold
	work    Work
	shown   shown

	heldProposals map[heldKey]time.Time // caches HeldSince for the open proposals

	cardOf map[record.Key]record.Key // devices that came by a card of their own, to the root that signed it
	cards  map[record.Key]int        // how many came so, by root

	staleMinutes, staleLayer bool // something was added that they do not reflect

	adding   *record.Record // being folded: Source does not have it yet
	addingAs history.Ref
}

// New returns an empty co-op. The first record added must found it.
func New(load Source) *Coop { return new(Coop).reset(history.New(admission), load) }

var admission = history.Rules{Introduces: Introduces, Content: document.Erasable}

// on makes this a co-op that has folded nothing of a history. Its counts go on.
func (c *Coop) reset(h *history.History, load Source) *Coop {
	*c = Coop{
		changed: c.changed, work: c.Work(),
		bodies:   bodies{source: load, unstored: map[history.Ref]*record.Record{}},
		h:        h,
		contents: newContents(), sorter: listing.NewSorter(), edited: map[record.ID]bool{},
		cardOf: map[record.Key]record.Key{}, cards: map[record.Key]int{},
		course: &course{}, reseats: map[record.ID][]*reseat{}, anchors: map[record.ID][]record.ID{},
		holds: map[record.ID]record.ID{}, reseatsBy: map[record.Key][]history.Ref{},
	}
	c.library = document.NewLibrary(c.h, c.body, schemas())
	return c
}

// schemas returns all. A cached fold names them by their places here.
func schemas() []document.Schema {
	return []document.Schema{listing.Schema(), listing.CommentSchema(), proposal.TextSchema()}
}

func (c *Coop) body(ref history.Ref) ([]byte, bool) {
	r := c.loadCurrent(ref)
	return r.Body, !r.Hollow
}

// folding is load for a record that may be the one that is being added.
func (c *Coop) loadCurrent(ref history.Ref) *record.Record {
	if c.adding != nil && ref == c.addingAs {
		return c.adding
	}
	return c.load(ref)
}

// Record returns a record that is held, with its body.
func (c *Coop) Record(ref history.Ref) *record.Record { return c.load(ref) }

// History returns the graph of the records. It must only be read.
func (c *Coop) History() *history.History { return c.h }

// Minutes returns the order of acts. It must only be read, by the goroutine of the co-op.
func (c *Coop) Minutes() *minutes.Minutes { return c.minutes }

// Library returns the documents. It must only be read.
func (c *Coop) Library() *document.Library { return c.library }

// Add admits a record and folds it. Errors are those of history.Admit; the
// record must be where Source finds it as soon as Add has returned.
func (c *Coop) Add(r *record.Record) (ref history.Ref, fresh bool, err error) {
	if c.h.Len() == 0 && r.Founding() {
		return c.found(r)
	}
	ref, fresh, err = c.h.Admit(r)
	if fresh {
		c.adding, c.addingAs = r, ref
		c.fold(ref)
		c.adding = nil
	}
	return ref, fresh, err
}

func (c *Coop) found(r *record.Record) (history.Ref, bool, error) {
	if _, err := member.Found(r); err != nil {
		return history.None, false, &history.Refused{Rule: "A8", Why: err}
	}
	ref, fresh, err := c.h.Admit(r)
	if err != nil {
		return ref, fresh, err
	}
	return ref, true, c.initActs(r, nil)
}

// founded returns what the founding record makes of the co-op.
func foundingActs(r *record.Record) (*Acts, error) {
	people, err := member.Found(r)
	if err != nil {
		return nil, err
	}
	terms, err := member.ParseFounding(r.Body)
	if err != nil {
		return nil, err
	}
	return newActs(people, ledger.Found(r.ID, terms)), nil
}

// begin makes the state of the founding record, which the history holds. Anchors
// are those this node stored: what they decided is not decided anew.
func (c *Coop) initActs(r *record.Record, anchors []record.ID) error {
	acts, err := foundingActs(r)
	if err != nil {
		return err
	}
	c.indexAnchors(anchors)
	m := minutes.New(c.h, acts.People.Tellers, c.anchors[record.ID{}]...)
	c.restoreHold(m, record.ID{})
	m.Add(history.Ref(c.h.Len() - 1))
	c.course = newCourse(m, acts)
	c.courses = []*course{c.course}
	c.layer = c.minuted
	c.rebuildBacklog()
	c.staleMinutes, c.staleLayer = true, true
	return nil
}

// fold gives one more record to the contents or the acts.
func (c *Coop) fold(ref history.Ref) {
	for _, l := range c.courses {
		l.minutes.Add(ref)
	}
	c.noteReseat(ref)
	c.noteCard(c.adding)
	c.foldContent(ref)
	c.enqueueAdded(ref)
	c.staleMinutes, c.staleLayer = true, true
	if c.adding.Kind == member.KindReseat && slices.Contains(c.stored, c.adding.ID) {
		c.reapplyActs()
	}
}

// beginAnew folds all acts again. A store that is being filled again may lack a stored anchor at a start, and only the
// record tells that this is a re-seating: until then the minutes took it for a change of tellers, and waited for it.
func (c *Coop) reapplyActs() {
	c.erasures = -1 // the contents follow them all
	if err := c.initActs(c.load(0), c.stored); err != nil {
		panic("coop: the founding record was admitted and founds nothing: " + err.Error())
	}
}

func (c *Coop) compare(a, b history.Ref) int {
	switch {
	case a == b:
		return 0
	case c.h.Before(a, b):
		return -1
	}
	return 1
}

// settle lets the fold catch up with what was added.
func (c *Coop) settle() {
	if !c.staleLayer {
		return
	}
	c.settleMinutes()
	c.staleLayer = false
	c.changed++
	c.shown.state, c.shown.troubles = nil, nil
	c.foldPending()
	c.layer.Ledger.CheckZero()
}

// settleMinutes lets only the minutes catch up. It costs what was minuted,
// where the provisional layer may have to be folded anew from its start.
func (c *Coop) settleMinutes() {
	if !c.staleMinutes {
		return
	}
	c.staleMinutes = false
	persons := c.minuted.People.Persons.Len()
	switch moved, anew := c.settleCourses(); {
	case anew:
		c.rebuildBacklog()
	case moved:
		c.dequeueCommitted(persons != c.minuted.People.Persons.Len())
	}
}

// Work is what a co-op has cost since it was made, in counts that no machine changes. Tests hold by it what a peer
// can make a node do.
type Work struct {
	Folded uint64 // records that were applied to a state
	Copies uint64 // of a state, by the fold
	Judged uint64 // proposals that were judged again
	Steps  uint64 // see history.History.Steps
	Edits  uint64 // that were run on a replayed document
}

// Work returns what the co-op has cost so far.
func (c *Coop) Work() Work {
	w := c.work
	if c.h != nil {
		w.Steps, w.Edits = w.Steps+c.h.Steps(), w.Edits+c.library.Runs()
	}
	return w
}
