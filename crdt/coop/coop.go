package coop

import (
	"slices"
	"time"

	"coop/crdt/consensus"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/table"
)

// Source returns an admitted record with its body from the node's own store. It
// has no error result: the program cannot continue if an admitted record is lost.
type Source func(history.Ref) *record.Record

// Coop is one node's copy of a co-op: its records and the state derived from them.
// Create one with [New] or [Restore]. It is not safe for concurrent use, but other
// goroutines may read the snapshots that [Coop.State] returns.
type Coop struct {
	bodies
	h        *history.History
	library  *document.Library
	contents Contents
	sorter   *listing.Sorter
	edited   map[record.ID]bool // documents edited since their rows in contents were computed
	erasures int                // number of final erasures at the last settleErased

	// Branches of the committed log. There is only one until a forced change.
	branches        []*branch
	*branch                                       // the current branch, which is the last of branches
	forcedChanges   map[record.ID][]*forcedChange // forced changes by the one that they replace, sorted by ID
	forcedChangesBy map[record.Key][]history.Ref  // forced changes by author device
	stored          []record.ID                   // the anchors passed to Restore
	anchors         map[record.ID][]record.ID     // the stored anchors, by the forced change that starts their branch
	holds           map[record.ID]record.ID       // the leader pinned on each branch; see restoreHold

	checkpointsAdded int             // number of added records that may be checkpoints
	checkpointed     checkpointQuery // the latest for which CheckpointDue found none due
	watch            reversalWatch

	backlog
	parties parties
	changed uint64 // see Changed
	work    Work
	shown   viewCache

	verdicts verdicts
	undoList table.Undo // kept, so that an act need not allocate one
	refusals refusals

	bugs
	report   func(value any)                  // see Survive
	findZone func(name string) *time.Location // see UseZones

	corrected        correctedTimes        // see CorrectTimes
	held, heldBefore map[heldKey]time.Time // results of HeldSince in the latest two calls of Due

	joinRequestOf map[record.Key]record.Key // for each self-added device, the root key that signed its device grant
	joinRequests  map[record.Key]int        // number of self-added devices per root key

	staleLog, staleLayer bool // whether the committed and the provisional state lag behind h

	adding   *record.Record // the record that Add is applying, which Source does not have yet
	addingAs history.Ref
}

// New returns an empty co-op. The first record added must be a founding record.
func New(load Source) *Coop { return new(Coop).reset(history.New(admission), load) }

var admission = history.Rules{Introduces: Introduces, Content: document.Erasable}

// reset makes c a co-op over h with no records applied. Its counters keep their
// values.
func (c *Coop) reset(h *history.History, load Source) *Coop {
	*c = Coop{
		changed: c.changed, work: c.Work(), report: c.report, bugs: bugs{unshown: map[record.ID]bool{}},
		bodies: bodies{source: load, unstored: map[history.Ref]*record.Record{}},
		h:      h, findZone: c.findZone, verdicts: c.verdicts, corrected: c.corrected, watch: c.watch,
		contents: EmptyContents(), sorter: listing.NewSorter(), edited: map[record.ID]bool{},
		joinRequestOf: map[record.Key]record.Key{}, joinRequests: map[record.Key]int{},
		branch: &branch{}, forcedChanges: map[record.ID][]*forcedChange{}, anchors: map[record.ID][]record.ID{},
		holds: map[record.ID]record.ID{}, forcedChangesBy: map[record.Key][]history.Ref{},
	}
	c.library = document.NewLibrary(c.h, c.body, schemas())
	return c
}

// schemas returns all document schemas. Snapshots refer to them by index.
func schemas() []document.Schema {
	all := []document.Schema{listing.Schema(), listing.CommentSchema(), proposal.TextSchema()}
	for _, sub := range subjects {
		all = append(all, sub.schemas()...)
	}
	return all
}

func (c *Coop) body(ref history.Ref) ([]byte, bool) {
	r := c.loadCurrent(ref)
	return r.Body, !r.HeaderOnly
}

// loadCurrent is like load, but also finds the record that is being added.
func (c *Coop) loadCurrent(ref history.Ref) *record.Record {
	if c.adding != nil && ref == c.addingAs {
		return c.adding
	}
	return c.load(ref)
}

// Record returns an admitted record, with its body unless it is [Coop.HeaderOnly].
func (c *Coop) Record(ref history.Ref) *record.Record { return c.load(ref) }

// History returns the record graph. The caller must not modify it.
func (c *Coop) History() *history.History { return c.h }

// Log returns the committed log. The caller must not modify it, and may use it
// only on the co-op's goroutine.
func (c *Coop) Log() *consensus.Log { return c.log }

// Library returns the documents. The caller must not modify them.
func (c *Coop) Library() *document.Library { return c.library }

// Add admits a record to the graph and schedules it for the state machine. It
// returns the record's local index and whether it was new. The errors are those of
// [history.History.Admit]; a record that only breaks a rule of the state machine
// is admitted and becomes a [Problem].
//
// The [Source] must return the record from the moment Add returns.
func (c *Coop) Add(r *record.Record) (ref history.Ref, fresh bool, err error) {
	if c.h.Len() == 0 && r.Founding() {
		return c.found(r)
	}
	ref, fresh, err = c.h.Admit(r)
	if fresh {
		c.adding, c.addingAs = r, ref
		c.applyRecord(ref)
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

// foundingActs returns the initial state that a founding record defines.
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

// initActs starts the state machine from the founding record, which must be in the
// history. The anchors are those that this node stored earlier; the log up to them
// is not decided again.
func (c *Coop) initActs(r *record.Record, anchors []record.ID) error {
	acts, err := foundingActs(r)
	if err != nil {
		return err
	}
	c.indexAnchors(anchors)
	l := consensus.New(c.h, acts.People.Tellers, c.anchors[record.ID{}]...)
	c.restoreHold(l, record.ID{})
	l.Add(history.Ref(c.h.Len() - 1))
	c.branch = newBranch(l, acts)
	c.branches = []*branch{c.branch}
	c.layer = c.committed
	c.rebuildBacklog()
	c.staleLog = true
	c.staleLayer = true
	return nil
}

// applyRecord passes a newly admitted record to the log, the documents and the backlog.
func (c *Coop) applyRecord(ref history.Ref) {
	for _, l := range c.branches {
		l.log.Add(ref)
	}
	c.noteForcedChange(ref)
	if mayBeCheckpoint(c.h.At(ref)) {
		c.checkpointsAdded++
	}
	c.noteGrant(c.adding)
	c.applyEdit(ref)
	c.enqueueAdded(ref)
	c.staleLog = true
	c.staleLayer = true
	if c.adding.Kind == member.KindForcedChange && slices.Contains(c.stored, c.adding.ID) {
		c.reapplyActs()
	}
}

// reapplyActs discards the state of acts and starts again from the founding
// record.
//
// A store that is being refilled may lack the record of a stored anchor. Only that
// record shows that the anchor is a forced change. Until it arrives, the log takes it
// for an ordinary change of tellers and waits for it.
func (c *Coop) reapplyActs() {
	c.erasures = -1 // makes settleErased process all erasures again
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

// settle brings the committed and provisional states up to date with the records
// added so far.
func (c *Coop) settle() {
	if !c.staleLayer {
		return
	}
	c.settleLog()
	c.staleLayer = false
	c.changed++
	c.shown.state = nil
	c.shown.troubles = nil
	c.settlePending()
}

// settleLog updates only the committed state. Its cost is proportional to the
// newly committed records, whereas settle may have to reapply every provisional
// act.
func (c *Coop) settleLog() {
	if !c.staleLog {
		return
	}
	c.staleLog = false
	persons := c.committed.People.Persons.Len()
	rules := c.committed.People.Rules
	switch moved, rewritten := c.settleBranches(); {
	case rewritten || rules != c.committed.People.Rules: // weights depend on the rules
		c.rebuildBacklog()
		if c.careful { // the provisional state may be a committed one that a panic left half changed
			c.checkpoint = checkpoint{layer: c.committed}
		}
	case moved:
		c.dequeueCommitted(persons != c.committed.People.Persons.Len())
	}
}

// Work counts the operations that a co-op has performed since it was created. The
// counts do not depend on the machine, so tests use them to bound the work that a
// peer can cause.
type Work struct {
	Folded uint64 // records applied to a state
	Copies uint64 // copies of a state made by the state machine
	Judged uint64 // recounts of open proposals
	Steps  uint64 // see [history.History.Steps]
	Edits  uint64 // edits run while replaying documents
}

// Work returns the current counts.
func (c *Coop) Work() Work {
	w := c.work
	if c.h != nil {
		w.Steps += c.h.Steps()
		w.Edits += c.library.Runs()
	}
	return w
}
