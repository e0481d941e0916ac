package document

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Steps holds everything that Automerge needs to build a document (docs/protocol/documents.md 10.4), and this
// program's result for comparison. It consists of plain values so that it can be sent to a child
// process, because Automerge aborts its process on unexpected input.
type Steps struct {
	Doc    record.ID
	Schema Schema
	Edits  []Step // parents first
	Shown  []Shown
}

// Step is one edit in [Steps].
type Step struct {
	ID    record.ID
	Chain int32   // each edit of a chain descends from the earlier ones
	On    []int32 // the last edit of each chain in its base version, as indexes into Edits
	Ops   []Op
}

// Shown is the value of one field, in a form for comparison.
type Shown struct {
	Field string
	Set   bool   // whether a scalar is set
	Text  string // numbers and booleans are formatted as text
	Items []string
}

func (s Shown) equal(o Shown) bool {
	return s.Field == o.Field && s.Set == o.Set && s.Text == o.Text && slices.Equal(s.Items, o.Items)
}

// String formats s for people to compare. List items, and a string that is set but empty, are
// quoted.
func (s Shown) String() string {
	if s.Set && s.Text == "" {
		return `""`
	}
	var items []string
	for _, item := range s.Items {
		items = append(items, strconv.Quote(item))
	}
	return s.Text + strings.Join(items, ", ")
}

func (v Value) shown() (all []Shown) {
	for i, f := range v.schema.Fields {
		c := v.cells[i]
		s := Shown{Field: f.Name, Set: c.set, Text: c.text, Items: c.items}
		if f.Type.scalar() {
			s.Text = c.format(f.Type)
		}
		all = append(all, s)
	}
	return all
}

// Steps returns the steps that build the document doc.
func (l *Library) Steps(doc record.ID) (Steps, error) {
	d, ok := l.find(doc)
	if !ok {
		return Steps{}, unknown(doc)
	}
	s := Steps{Doc: doc, Schema: *d.schema, Shown: l.value(d).shown()}
	for e, at := range d.all {
		s.Edits = append(s.Edits, Step{l.h.ID(at.ref), at.chain, d.ends(d.before(int32(e))), l.ops(at.ref)})
	}
	return s, nil
}

// graph rebuilds the edit graph from s. The result has no [history.History].
func (s Steps) graph() *edits {
	g := &edits{named: map[int32]clock{}}
	for e, step := range s.Edits {
		var on clock
		for _, end := range step.On {
			on = on.join(g.after(end))
		}
		for int(step.Chain) >= len(g.chains) {
			g.chains = append(g.chains, chain{})
		}
		to := &g.chains[step.Chain]
		g.all = append(g.all, edit{chain: step.Chain, pos: int32(len(to.edits))})
		to.edits = append(to.edits, int32(e))
		g.named[int32(e)] = on
	}
	return g
}

// Built is the result of building a document in Automerge.
type Built struct {
	File  []byte // the document and its whole history, in Automerge's format
	Shown []Shown
}

// Build builds the document in Automerge. Each change's message is the ID of its record. Build
// returns an error if [HasAutomerge] is false. It can abort the process if s did not come from
// [Library.Steps].
func (s Steps) Build() (Built, error) {
	if !HasAutomerge {
		return Built{}, reason.New("document/no-automerge", s.Doc)
	}
	return s.build(), nil
}

// Mismatch is a field on which Automerge and this program disagree.
type Mismatch struct {
	_           struct{} `cbor:",toarray"`
	Field       string
	Here, There string // this program's value and Automerge's; long ones are cut around the first difference
}

// Mismatches returns the fields in which b differs from this program's result.
func (s Steps) Mismatches(b Built) (all []Mismatch) {
	for i, here := range s.Shown {
		there := Shown{}
		if i < len(b.Shown) {
			there = b.Shown[i]
		}
		if !here.equal(there) {
			a, b := excerpts(here.String(), there.String())
			all = append(all, Mismatch{Field: here.Field, Here: a, There: b})
		}
	}
	return all
}

const (
	maxExcerptLen = 2000 // characters kept of a mismatching text
	excerptLead   = 100  // how many of them precede the first difference
)

// excerpts cuts two long texts down to the area around their first difference.
func excerpts(a, b string) (string, string) {
	x, y := []rune(a), []rune(b)
	if max(len(x), len(y)) <= maxExcerptLen {
		return a, b
	}
	same := 0
	for same < min(len(x), len(y)) && x[same] == y[same] {
		same++
	}
	from := max(0, same-excerptLead)
	cut := func(of []rune) string {
		to := min(len(of), from+maxExcerptLen)
		return dots(from > 0) + string(of[from:to]) + dots(to < len(of))
	}
	return cut(x), cut(y)
}

func dots(left bool) string {
	if left {
		return "…"
	}
	return ""
}

// Page describes data that people do not edit, such as the ledger, for export as an Automerge
// document. It only grows: a later Page begins with all but the last line of an earlier one.
type Page []Line

// Line describes one Automerge change, which builds on the previous line's.
type Line struct {
	Names record.ID // the change's message
	Actor [16]byte  // the change's actor; among concurrent puts with equal counters, the greatest wins
	Puts  []Puts
}

// Puts assigns scalars in one nested map.
type Puts struct {
	In  []string // the path from the root; missing maps are created
	Ops []Op
}

// Actor returns the Automerge actor for the single change that the record id produces.
func Actor(id record.ID) [16]byte {
	actor := record.DomainActor.Hash(id[:])
	return [16]byte(actor[:16])
}

// Build returns p as an Automerge file. p must not be empty.
func (p Page) Build() ([]byte, error) {
	if !HasAutomerge {
		return nil, reason.New("document/no-automerge", p[0].Names)
	}
	return p.build(), nil
}
