package document

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Steps are all that Automerge needs to build a document (PROTOCOL.md 10.4), and what this program says of it. They are
// plain values, so that another process can build it: Automerge ends the one it runs in when it meets what it does not
// expect.
type Steps struct {
	Doc    record.ID
	Schema Schema
	Edits  []Step // parents first
	Shown  []Shown
}

// Step is an edit.
type Step struct {
	ID    record.ID
	Chain int32   // the edits of a chain have those before them in their past
	On    []int32 // with which edits the version ends that it was made on: their places in Edits
	Ops   []Op
}

// Shown is what a field says.
type Shown struct {
	Field string
	Set   bool   // of a scalar
	Text  string // also of a number and a boolean
	Items []string
}

func (s Shown) equal(o Shown) bool {
	return s.Field == o.Field && s.Set == o.Set && s.Text == o.Text && slices.Equal(s.Items, o.Items)
}

// String is for people to compare. What is set and empty, and each item of a list, is in quotes.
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

// Steps returns how a document is built.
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

// graph returns the edits as the library has them, but without their history.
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
		to.edits, g.named[int32(e)] = append(to.edits, int32(e)), on
	}
	return g
}

// Built is what Automerge made of a document.
type Built struct {
	File  []byte // in its own format, with the whole history
	Shown []Shown
}

// Build has Automerge build a document. The message of each change is the id of the record that it was made from. It is
// an error if this program has no Automerge. Steps that no library returned can end the process.
func (s Steps) Build() (Built, error) {
	if !HasAutomerge {
		return Built{}, reason.New("document/no-automerge", s.Doc)
	}
	return s.build(), nil
}

// Mismatch is a field of which Automerge says something else than this program.
type Mismatch struct {
	_           struct{} `cbor:",toarray"`
	Field       string
	Here, There string // long texts as far as they are near the first character that differs
}

// Mismatches compares what Automerge made of a document with what this program shows.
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
	maxExcerptLen = 2000 // characters that are kept of a text that differs
	excerptLead   = 100  // and of them before the first that does
)

// near cuts two long texts to what is near the first character by which they differ.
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

// Page is what people do not edit, and other programs may want to read as an Automerge document. It grows: a later page
// begins with the lines of an earlier one, but for the last.
type Page []Line

// Line makes one change, on top of the one before.
type Line struct {
	Names record.ID // the message of the change
	Actor [16]byte  // of the change. Of two values that were put apart with the same number, that of the greater shows
	Puts  []Puts
}

// Puts puts scalars into a map.
type Puts struct {
	In  []string // from the root on; a map that is not there is made
	Ops []Op
}

// Actor is that of a change of which there is one for a record.
func Actor(id record.ID) [16]byte {
	actor := record.DomainActor.Hash(id[:])
	return [16]byte(actor[:16])
}

// Build has Automerge write a page, which has a line.
func (p Page) Build() ([]byte, error) {
	if !HasAutomerge {
		return nil, reason.New("document/no-automerge", p[0].Names)
	}
	return p.build(), nil
}
