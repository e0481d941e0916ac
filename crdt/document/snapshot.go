package document

import (
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// maxUncachedEdits is the number of edits that replay in negligible time. For a document with more,
// the cache also stores the value.
const maxUncachedEdits = 64

// maxListed is the maximum length of a list in the cache. The decoder rejects lists longer than a
// record could hold.
const maxListed = 1 << 15

// saved is the cached form of an edited document: its accepted records, by their index in this
// node's order of admission, and their sizes.
type saved struct {
	_       struct{} `cbor:",toarray"`
	Created history.Ref
	Edits   []byte      // the edits after the creation, encoded by [savedEdit.append]
	Linear  bool        // see [edits].linear
	Heads   []bool      // indexed by chain
	Says    []savedCell // indexed by field; only if there are many edits and the value was in memory
}

// savedCell is the cached value of a field, with its passages if it is a Text with concurrent
// edits.
type savedCell struct {
	_     struct{} `cbor:",toarray"`
	Set   bool
	Num   int64
	Text  string
	Items []string
	Reads []savedPassage
}

type savedPassage struct {
	_      struct{} `cbor:",toarray"`
	Text   string
	Sides  []Side
	Merged string
}

// savedEdit is the cached form of one edit. It uses varints, because decoding ten thousand edits
// from CBOR would dominate the time to open a document.
type savedEdit struct {
	ref   history.Ref
	size  size
	named clock // the explicit base version, or nil
}

func (e savedEdit) append(b []byte) []byte {
	head := []int32{int32(e.ref), int32(e.size.lenBytes), int32(e.size.chars), int32(len(e.named))}
	for _, n := range append(head, e.named...) {
		b = binary.AppendUvarint(b, uint64(n))
	}
	return b
}

// cutEdit decodes the first edit in b and returns the remaining bytes.
func (l *Library) cutEdit(b []byte) (e savedEdit, rest []byte, err error) {
	whole := true
	next := func() int {
		n, read := binary.Uvarint(b)
		whole = whole && read > 0 && n <= math.MaxInt32
		if !whole {
			return 0
		}
		b = b[read:]
		return int(n)
	}
	e.ref = history.Ref(next())
	e.size = size{1, next(), next()}
	for left := next(); left > 0 && whole; left-- {
		e.named = append(e.named, int32(next()))
	}
	if !whole || int(e.ref) >= l.h.Len() || !Edits(l.h.At(e.ref).Kind) {
		return e, nil, fmt.Errorf("documents: record %d is of another kind", e.ref)
	}
	return e, b, nil
}

// WriteTo writes a cache of which records each document has accepted, so that [Library.Read] need
// not validate them again. The output is valid only on this node and with the same schemas.
func (l *Library) WriteTo(w io.Writer) (n int64, err error) {
	write := func(v any) bool {
		var k int
		k, err = w.Write(record.Marshal(v))
		n += int64(k)
		return err == nil
	}
	if n, err = l.docs.WriteTo(w); err != nil || !write(uint64(len(l.edited))) {
		return n, err
	}
	for _, created := range slices.Sorted(maps.Keys(l.edited)) {
		if !write(l.save(created)) {
			return n, err
		}
	}
	return n, nil
}

func (l *Library) save(created history.Ref) saved {
	edits := l.edited[created]
	s := saved{Created: created, Linear: edits.linear}
	for _, c := range edits.chains {
		s.Heads = append(s.Heads, c.head)
	}
	for i, e := range edits.all[1:] {
		of := edits.chains[e.chain].upTo
		own := of[e.pos]
		if e.pos > 0 {
			own = own.minus(of[e.pos-1])
		}
		s.Edits = savedEdit{e.ref, own, edits.named[int32(i+1)]}.append(s.Edits)
	}
	if v, ok := l.values.Peek(created); ok && len(edits.all) > maxUncachedEdits {
		views, _ := l.views.Peek(created)
		s.Says = v.save(views)
	}
	return s
}

func (v Value) save(views map[string][]Passage) (all []savedCell) {
	for i, c := range v.cells {
		cell := savedCell{Set: c.set, Num: c.num, Text: c.text, Items: c.items}
		reads := views[v.schema.Fields[i].Name]
		if len(reads) > maxListed {
			reads = nil
		}
		for _, p := range reads {
			cell.Reads = append(cell.Reads, savedPassage{Text: p.Text, Sides: p.Sides, Merged: p.merged})
		}
		all = append(all, cell)
	}
	return all
}

// Read fills an empty library from the output of [Library.WriteTo] and returns the remaining bytes.
// The library's history must already hold the records. After an error, the cache is damaged or
// belongs to other records, and must be discarded. Only edited documents are decoded eagerly: see
// [table.Table.Read].
func (l *Library) Read(b []byte, owner any) (rest []byte, err error) {
	var n uint64
	if b, err = l.docs.Read(b, owner); err == nil {
		b, err = record.UnmarshalFirst(b, &n)
	}
	if err != nil {
		return nil, fmt.Errorf("documents: %w", err)
	}
	for range n {
		var s saved
		if b, err = record.UnmarshalFirst(b, &s); err != nil {
			return nil, fmt.Errorf("documents: %w", err)
		}
		if err := l.load(s); err != nil {
			return nil, err
		}
	}
	return b, nil
}

func (l *Library) load(s saved) error {
	k, ok := l.docs.Get(s.Created)
	isRecord := s.Created >= 0 && int(s.Created) < l.h.Len()
	isSchema := k.Schema >= 0 && int(k.Schema) < len(l.schemas)
	if !ok || !isRecord || !isSchema {
		return fmt.Errorf("documents: record %d made none", s.Created)
	}
	edits := newEdits(l.h, s.Created, k.size())
	l.edited[s.Created] = edits
	if err := l.loadEdits(edits, s); err != nil || len(s.Says) == 0 {
		return err
	}
	return l.loadValue(document{s.Created, &l.schemas[k.Schema], edits}, s.Says)
}

// loadEdits rebuilds a document's edit graph. It takes linearity and heads from the cache instead
// of computing each edit's ancestors.
func (l *Library) loadEdits(g *edits, s saved) error {
	for b := s.Edits; len(b) > 0; {
		e, rest, err := l.cutEdit(b)
		if err != nil {
			return err
		}
		if e.named != nil && e.named.common(g.past(e.ref)) != e.named.count() {
			return fmt.Errorf("documents: edit %d names what it had not seen", e.ref)
		}
		g.add(e.ref, e.named, e.named != nil, e.size)
		b = rest
	}
	g.linear = s.Linear
	if len(s.Heads) != len(g.chains) {
		return fmt.Errorf("documents: %d chains of edits, not %d", len(g.chains), len(s.Heads))
	}
	for no, head := range s.Heads {
		g.chains[no].head = head
	}
	return nil
}

// loadValue restores a document's cached value, so that no replay is needed until its next edit.
func (l *Library) loadValue(d document, says []savedCell) error {
	v := newValue(d.schema, l.h.At(d.created).Owner, d.created)
	views := map[string][]Passage{}
	if len(says) != len(v.cells) {
		return fmt.Errorf("documents: record %d made one of %d fields, not %d", d.created, len(v.cells), len(says))
	}
	v.Edited = d.last(d.now())
	for i, c := range says {
		v.cells[i] = cell{set: c.Set, num: c.Num, text: c.Text, items: c.Items}
		var reads []Passage
		for _, p := range c.Reads {
			if len(p.Sides) == 0 {
				p.Sides = nil
			}
			reads = append(reads, Passage{Text: p.Text, Sides: p.Sides, merged: p.Merged})
		}
		if reads != nil {
			views[d.schema.Fields[i].Name] = reads
		}
	}
	l.values.Add(d.created, v)
	if len(views) > 0 {
		l.views.Add(d.created, views)
	}
	return nil
}
