//go:build cgo

package document

import (
	"cmp"
	"encoding/hex"
	"runtime"
	"slices"
	"time"

	"github.com/automerge/automerge-go"

	"coop/crdt/record"
)

// This is the only file that calls Automerge. Automerge aborts the process on unexpected input, so
// it receives only validated ops and the changes that this process made from them. Its memory is
// freed by finalizers and its documents lock each other, so all work stays on the calling
// goroutine.

// HasAutomerge reports whether this build includes the Automerge library, which requires cgo.
const HasAutomerge = true

// Memory limits for building a document in Automerge.
const (
	// maxBranches is the number of old versions kept open: one for each concurrently writing
	// device, and their common base. minBranches are kept whatever their size, since with fewer
	// every edit would need a fork.
	maxBranches = 32
	minBranches = 2
	// maxBuildBytes limits the estimated total size of the open versions.
	maxBuildBytes = 64 << 20
	// maxUncollectedBytes is the estimated memory that a build may leave to a later garbage
	// collection. A collection takes far longer than building a small document.
	maxUncollectedBytes = 1 << 20

	// Measured memory use in Automerge, per edit and per character.
	editBytes = 1536
	charBytes = 420
)

// Measured costs of reaching an old version, in microseconds. Cloning and forking are per edit or
// per three characters in the document. Applying is per additional edit.
const (
	cloneCost = 2
	forkCost  = 12
	applyCost = 40
)

// schemaKey is the Automerge key that holds the schema's name. No field has this name.
const schemaKey = "@schema"

// build is a document under construction in Automerge (docs/protocol/documents.md 10.4). Besides the edits so far,
// it keeps old versions on which the next concurrent edit is likely to be based.
type build struct {
	g        *edits
	schema   *Schema
	main     branch
	branches []*branch // most recently used first
	hashes   []automerge.ChangeHash
	chars    int // total characters inserted and deleted
}

// branch is an Automerge document and the version that it holds.
type branch struct {
	am   *automerge.Doc
	seen clock
	own  bool // an edit was made on it, so its author's next edit probably will be too
}

func newBuild(s Steps) *build {
	return &build{g: s.graph(), schema: &s.Schema, main: branch{am: automerge.New()}}
}

func (s Steps) build() Built {
	b := newBuild(s)
	defer func() { // the collector cannot see Automerge's memory and would run too late
		if (1+len(b.branches))*b.versionBytes() > maxUncollectedBytes {
			runtime.GC()
		}
	}()
	for _, e := range s.Edits {
		b.run(e.ID, e.Ops)
	}
	v := newValue(b.schema, record.ID{}, 0)
	b.main.read(v)
	return Built{File: b.main.am.Save(), Shown: v.shown()}
}

func (p Page) build() []byte {
	defer runtime.GC()
	b := branch{am: automerge.New()}
	for _, line := range p {
		must(b.am.SetActorID(hex.EncodeToString(line.Actor[:])))
		for _, puts := range line.Puts {
			into := mapIn(b.am.RootMap(), puts.In)
			for i := range puts.Ops {
				runOp(into, &puts.Ops[i])
			}
			runtime.KeepAlive(into)
		}
		b.end(line.Names)
	}
	return b.am.Save()
}

// mapIn returns the nested map at the path keys, creating missing maps.
func mapIn(in *automerge.Map, keys []string) *automerge.Map {
	for _, key := range keys {
		v := get(in, key)
		if !v.IsVoid() {
			in = v.Map()
			continue
		}
		below := automerge.NewMap()
		must(in.Set(key, below))
		in = below
	}
	return in
}

// run applies the next edit to the version on which it was made. The resulting change depends only
// on the edit and its ancestors, so every implementation gets the same one.
func (b *build) run(id record.ID, ops []Op) {
	e := int32(len(b.hashes))
	past := b.g.before(e)
	on := b.at(past)
	if on != &b.main && !on.own { // other edits may be based on this version too
		am, err := on.am.Fork()
		must(err)
		on = b.keep(&branch{am: am, own: true})
	}
	b.hashes = append(b.hashes, on.commit(b.schema, id, ops))
	if on != &b.main {
		on.seen = b.g.after(e)
		_, err := b.main.am.Merge(on.am)
		must(err)
	}
	b.chars += sizeOf(nil, ops).chars
}

// at returns a branch that holds the version want, all of whose edits must have run. That is the
// main branch for the latest version. Otherwise at forks a new branch or advances an existing one,
// whichever is cheaper. The result is valid until the next call.
func (b *build) at(want clock) *branch {
	n := want.count()
	if n == len(b.hashes) {
		return &b.main
	}
	deepest := slices.MaxFunc(b.g.ends(want), func(x, y int32) int {
		return cmp.Compare(b.g.after(x).count(), b.g.after(y).count())
	})
	forked := b.g.after(deepest)
	cost := forkCost*(forked.count()+b.chars/3) + applyCost*(n-forked.count())
	var to *branch
	for _, old := range b.branches {
		c := applyCost * (n - old.seen.count())
		if !old.own {
			c += cloneCost * (n + b.chars/3)
		}
		if old.seen.common(want) == old.seen.count() && c < cost {
			to = old
			cost = c
		}
	}
	if to == nil {
		// Fork at a single head. With several, the binding may free memory that it still reads.
		am, err := b.main.am.Fork(b.hashes[deepest])
		must(err)
		to = &branch{am: am, seen: forked}
	}
	b.keep(to)
	for _, e := range b.g.between(to.seen, want) {
		// Fetch changes singly, because a change from a list retains the whole list.
		change, err := b.main.am.Change(b.hashes[e])
		must(err)
		must(to.am.Apply(change))
	}
	to.seen = slices.Clone(want)
	return to
}

// keep marks to as most recently used, and evicts the least recently used branches until the limits
// are met.
func (b *build) keep(to *branch) *branch {
	b.branches = slices.DeleteFunc(b.branches, func(old *branch) bool { return old == to })
	b.branches = slices.Insert(b.branches, 0, to)
	each := b.versionBytes()
	for n := len(b.branches); n > maxBranches || (n > minBranches && (n+1)*each > maxBuildBytes); n-- {
		b.branches = slices.Delete(b.branches, n-1, n)
	}
	return to
}

// versionBytes estimates the memory that Automerge needs for one open version.
func (b *build) versionBytes() int { return editBytes*len(b.hashes) + charBytes*b.chars }

// commit applies the ops of one edit as one Automerge change.
func (b *branch) commit(s *Schema, id record.ID, ops []Op) automerge.ChangeHash {
	actor := Actor(id)
	must(b.am.SetActorID(hex.EncodeToString(actor[:])))
	root := b.am.RootMap()
	if len(b.am.Heads()) == 0 {
		layOut(root, s)
	}
	for i := range ops {
		runOp(root, &ops[i])
	}
	return b.end(id)
}

// end commits the pending change, with the record ID as its message.
func (b *branch) end(id record.ID) automerge.ChangeHash {
	zero := time.Unix(0, 0)
	hash, err := b.am.Commit(id.String(), automerge.CommitOptions{Time: &zero, AllowEmpty: true})
	must(err)
	return hash
}

// layOut creates the Text and StringList objects of a new document, so that concurrent edits never
// create competing ones.
func layOut(root *automerge.Map, s *Schema) {
	must(root.Set(schemaKey, s.Name))
	for _, f := range s.Fields {
		switch f.Type {
		case Text:
			text := automerge.NewText("")
			must(root.Set(f.Name, text))
			runtime.KeepAlive(text)
		case StringList:
			must(root.Set(f.Name, automerge.NewList()))
		}
	}
}

func runOp(root *automerge.Map, op *Op) {
	switch op.Verb {
	case VerbPutString:
		must(root.Set(op.Field, op.Text))
	case VerbPutInt:
		must(root.Set(op.Field, op.Int))
	case VerbPutBool:
		must(root.Set(op.Field, op.Int == 1))
	case VerbDelete:
		must(root.Delete(op.Field))
	case VerbListInsert:
		must(get(root, op.Field).List().Insert(int(op.At), op.Text))
	case VerbListDelete:
		must(get(root, op.Field).List().Delete(int(op.At)))
	case VerbSplice:
		text := get(root, op.Field).Text()
		must(text.Splice(int(op.At), int(op.Del), op.Text))
		runtime.KeepAlive(text) // the binding does not keep it alive
	}
}

func get(root *automerge.Map, field string) *automerge.Value {
	v, err := root.Get(field)
	must(err)
	return v
}

// read fills the cells of v from the Automerge document.
func (b *branch) read(v Value) {
	root := b.am.RootMap()
	for i, f := range v.schema.Fields {
		v.cells[i] = readCell(get(root, f.Name), f.Type)
	}
}

func readCell(v *automerge.Value, t Type) (c cell) {
	if v.IsVoid() {
		return c
	}
	switch t {
	case String:
		c = cell{set: true, text: v.Str()}
	case Int:
		c = cell{set: true, num: v.Int64()}
	case Bool:
		c.set = true
		if v.Bool() {
			c.num = 1
		}
	case Text:
		text := v.Text()
		s, err := text.Get()
		must(err)
		runtime.KeepAlive(text)
		c.text = s
	case StringList:
		items, err := v.List().Values()
		must(err)
		for _, item := range items {
			c.items = append(c.items, item.Str())
		}
	}
	return c
}

// must panics if Automerge rejects an operation that passed validation.
func must(err error) {
	if err != nil {
		panic("document: automerge: " + err.Error())
	}
}
