package coop

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Reason codes for bugs in this program. Those about a record have its ID and kind as arguments.
const (
	// BugFrozen means that a committed record panics. See [Coop.Frozen].
	BugFrozen = "bug/frozen"
	// BugTrial means that an unsigned act panics, and must not be signed. It names only the kind.
	BugTrial = "bug/trial"

	bugPending  = "bug/pending"  // a provisional act is left out
	bugDocument = "bug/document" // a document is left out
	bugTroubles = "bug/troubles" // the troubles are incomplete
	bugDue      = "bug/due"      // automatic records may be missing
)

// afterAct, if not nil, is called when the rules have run for an act. Only tests set it, to make
// a rule panic after it has changed the state.
var afterAct func(*Acts, *record.Record)

// bugs records the panics that a co-op has survived.
type bugs struct {
	frozen   *reason.Reason     // see [Coop.Frozen]
	warnings []*reason.Reason   // the first of each code, except for provisional acts
	unshown  map[record.ID]bool // the documents that are left out
	inexact  bool               // whether a panic left the state different from that of a fixed program
}

// Survive makes the co-op contain panics in its rules, as docs/protocol/state.md 11.1 specifies. Without it
// they reach the caller, so that tests and simulations fail.
//
// The co-op calls report with the value of each panic, while its stack is still intact. If the
// cause is not a bug, but for example a record that the [Source] cannot read, report must panic
// in turn.
func (c *Coop) Survive(report func(value any)) { c.report = report }

// panics calls do and reports whether it panicked.
func (c *Coop) panics(do func()) (panicked bool) {
	if c.report != nil {
		defer func() {
			if value := recover(); value != nil {
				c.report(value)
				panicked = true
			}
		}()
	}
	do()
	return false
}

// warn adds a warning, unless there is one with its code.
func (b *bugs) warn(why *reason.Reason) {
	if !slices.ContainsFunc(b.warnings, func(w *reason.Reason) bool { return w.Code == why.Code }) {
		b.warnings = append(b.warnings, why)
	}
}

// Frozen returns an error that names the record at which a bug has stopped the state machine, or
// nil. The state is then the one before that record's batch, without provisional acts. Records
// are still admitted, and a fixed program continues from them.
func (c *Coop) Frozen() error {
	if c.h.Len() == 0 {
		return nil
	}
	c.settleLog()
	if c.frozen != nil {
		return c.frozen
	}
	return nil
}

// ReadOnly returns why this program must sign nothing for the co-op, or nil. See [Coop.Outdated]
// and [Coop.Frozen].
func (c *Coop) ReadOnly() error { return cmp.Or(c.Outdated(), c.Frozen()) }

// Bugs returns a warning for each kind of panic that the co-op has survived without freezing.
func (c *Coop) Bugs() []*reason.Reason {
	if c.h.Len() == 0 {
		return nil
	}
	c.settle()
	c.showEdited()
	all := slices.Clone(c.warnings)
	if ids := c.cachedOutline().leftOut; len(ids) > 0 {
		all = append(all, reason.New(bugPending, ids[0], c.h.At(c.find(ids[0])).Kind))
	}
	return all
}

// Cacheable reports whether [Coop.SaveFold] can write a snapshot. It cannot after a panic that
// affected the committed state or a document, because a fixed program would inherit the result.
func (c *Coop) Cacheable() bool {
	c.settle()
	c.showEdited()
	anyStopped := slices.ContainsFunc(c.branches, func(l *branch) bool { return l.stopped != nil })
	return !c.inexact && c.frozen == nil && !anyStopped
}

// diagnose calls do, which works on the troubles. No rule reads them, so a panic only leaves
// them incomplete.
func (c *Coop) diagnose(do func()) {
	if c.panics(do) {
		c.inexact = true
		c.warn(reason.New(bugTroubles))
	}
}

// findDue calls do, which looks for automatic records and changes no state.
func (c *Coop) findDue(do func()) {
	if c.panics(do) {
		c.warn(reason.New(bugDue))
	}
}

// TryAutomatic returns [BugTrial] if a record that a device would write unasked panics, and nil
// otherwise. Nobody waits for the result of such a record, so it also adds a warning.
func (c *Coop) TryAutomatic(device record.Key, kind string, body []byte) error {
	if !isAct(kind) {
		return nil
	}
	if err := c.Try(device, kind, body); reason.Is(err, BugTrial) {
		c.warn(reason.New(bugDue))
		return err
	}
	return nil
}

// Incomplete returns why the state may differ from that of a program without bugs, or nil.
func (c *Coop) Incomplete() error {
	if err := c.Frozen(); err != nil {
		return err
	}
	for _, why := range c.Bugs() {
		if why.Code == bugPending || why.Code == bugDocument {
			return why
		}
	}
	return nil
}
