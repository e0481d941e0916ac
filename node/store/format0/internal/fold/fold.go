// Package fold is the format-0 state machine. It orders the records of a co-op
// and applies them, with the rules of release 3a2c32c.
package fold

import (
	"cmp"
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
	"coop/node/store/format0/internal/ledger"
	"coop/node/store/format0/internal/member"
	"coop/node/store/format0/internal/minutes"
	"coop/node/store/format0/internal/proposal"
)

// The record kinds that are not ordered operations.
const (
	KindAck    = "ack"
	KindCreate = "doc/create"
	KindEdit   = "doc/edit"
)

// IsContent reports whether records of a kind create or edit a document.
func IsContent(kind string) bool { return kind == KindCreate || kind == KindEdit }

// Problem says why a record has no effect, in the words of release 3a2c32c.
type Problem struct {
	Record record.ID
	Kind   string
	Device record.Key
	Reason string
}

func newProblems() table.Table[record.ID, Problem] { return table.New[record.ID, Problem]() }

// Coop holds the causal history of a co-op and the order of its operations.
type Coop struct {
	h       *history.History
	records []*record.Record // indexed by history.Ref

	*line                             // the branch of the committed log in force: the last of lines
	lines   []*line                   // one for the founding, and one for each re-seating in force
	reseats map[record.ID][]*reseat   // by the re-seating that they replace, sorted by ID
	unread  []Reseating               // re-seatings that cannot be decoded
	anchors map[record.ID][]record.ID // stored epoch anchors, by the re-seating that they follow
	holds   map[record.ID]record.ID   // for each of those re-seatings, the stored one that replaces it
}

// Result is the state of a co-op after all its records.
type Result struct {
	History    *history.History
	Committed  *Acts                  // the state after the committed log
	Latest     *Acts                  // the state after the pending operations as well
	Pending    []history.Ref          // the records that are not committed, in provisional order
	Leader     record.ID              // the last leader of the committed log
	Reseated   record.ID              // the re-seating in force, or zero
	Reseatings []Reseating            // all re-seatings, sorted by ID
	IsFinal    func(history.Ref) bool // reports whether a record is committed
}

// RecordError says that the record at a position breaks an admission rule.
type RecordError struct {
	Number int // the position, from 1
	Err    error
}

func (e *RecordError) Error() string { return e.Err.Error() }

// Run admits and applies records, which must not be empty and must list parents
// before children. Anchors are the epoch anchors that a node stored, or nil.
func Run(records []*record.Record, anchors []record.ID) (*Result, *RecordError) {
	c := &Coop{
		h: history.New(history.Rules{Introduces: introduces, Content: IsContent}), records: records,
		reseats: map[record.ID][]*reseat{}, anchors: map[record.ID][]record.ID{}, holds: map[record.ID]record.ID{},
	}
	for i, r := range records {
		if err := c.add(r, anchors); err != nil {
			return nil, &RecordError{i + 1, err}
		}
	}
	c.settleLines()
	out := &Result{
		History: c.h, Committed: c.minuted, Latest: c.minuted.clone(), Leader: c.h.ID(c.minutes.Last()),
		Reseated: c.line.id(), Reseatings: c.reseatings(), IsFinal: c.minutes.Minuted,
	}
	for ref := range history.Ref(c.h.Len()) {
		if !c.minutes.Minuted(ref) {
			out.Pending = append(out.Pending, ref)
		}
	}
	slices.SortFunc(out.Pending, c.compare)
	for _, ref := range out.Pending {
		out.Latest.apply(c.act(ref))
	}
	return out, nil
}

func (c *Coop) add(r *record.Record, anchors []record.ID) error {
	ref, fresh, err := c.h.Admit(r)
	switch {
	case err != nil || !fresh:
		return cmp.Or(err, errTwice)
	case ref == 0:
		return c.begin(r, anchors)
	}
	for _, l := range c.lines {
		l.minutes.Add(ref)
	}
	c.note(ref)
	return nil
}

var errTwice error = reason.New("evidence/twice")

// begin creates the state of the founding record.
func (c *Coop) begin(r *record.Record, anchors []record.ID) error {
	acts, err := founded(r)
	if err != nil {
		return err
	}
	c.keepStored(anchors)
	m := minutes.New(c.h, acts.People.Tellers, c.anchors[record.ID{}]...)
	c.holdStored(m, record.ID{})
	m.Add(0)
	c.line = newLine(m, acts)
	c.lines = []*line{c.line}
	return nil
}

func founded(r *record.Record) (*Acts, error) {
	people, err := member.Found(r)
	if err != nil {
		return nil, err
	}
	terms, err := member.ParseFounding(r.Body)
	if err != nil {
		return nil, err
	}
	return &Acts{people, proposal.New(), ledger.Found(r.ID, terms), newProblems()}, nil
}

func introduces(r *record.Record) []history.Introduction {
	if r.Kind == proposal.KindOpen {
		return proposal.Introduces(r)
	}
	return member.Introduces(r)
}

func (c *Coop) load(ref history.Ref) *record.Record { return c.records[ref] }

// compare is the provisional order.
func (c *Coop) compare(a, b history.Ref) int {
	switch {
	case a == b:
		return 0
	case c.h.Before(a, b):
		return -1
	}
	return 1
}
