//go:build cgo

package engine

import (
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"

	"github.com/automerge/automerge-go"

	"coop/crdt/document"
	"coop/crdt/record"
)

const (
	// ownActorPrefix starts the actor of each change that the engine makes. It is "coop/app" in hexadecimal.
	ownActorPrefix = "636f6f702f617070"

	maxRuns     = 128     // in one reply
	maxRunBytes = 4 << 20 // of the texts in one reply, which the node's loop must check
	maxFormats  = 20      // of one run
	maxBranches = 4       // older versions that a document keeps open
)

// doc is an Automerge document with the graph of its changes.
type doc struct {
	am       *automerge.Doc
	exported bool   // whether it is an exported file, in which each record has a checkpoint
	actor    string // for new checkpoints
	peers    map[int]*automerge.SyncState

	changes  []change // parents first
	byHash   map[automerge.ChangeHash]int
	indexed  []automerge.ChangeHash // the heads of changes
	branches map[string]*branch     // by the actor whose view they follow
	shown    Fields                 // the content of am without its text, or nil if it must be read

	texts   *texts
	pending *view // the text after the runs that were typed since it was last shown, or nil
	untyped *view // the text before the last runs that were typed, or nil
}

type change struct {
	hash       automerge.ChangeHash
	actor      string
	parents    []int
	checkpoint bool
	label      Label // of a checkpoint

	hasFields bool      // whether it does more than edit the characters of the text
	formats   []*Format // what it adds to the text besides characters
}

// branch is an older version of a document. Advancing one is much cheaper than making another.
type branch struct {
	am  *automerge.Doc
	has []bool // by position in doc.changes
}

func load(data []byte, exported bool) *doc {
	d := &doc{
		am: automerge.New(), exported: exported, actor: ownActorPrefix + automerge.NewActorID()[:16],
		peers: map[int]*automerge.SyncState{}, byHash: map[automerge.ChangeHash]int{}, branches: map[string]*branch{},
		texts: newTexts(),
	}
	if len(data) > 0 {
		d.am = must(automerge.Load(data))
	}
	d.index()
	return d
}

func (d *doc) peer(id int) *automerge.SyncState {
	if d.peers[id] == nil {
		d.peers[id] = automerge.NewSyncState(d.am)
	}
	return d.peers[id]
}

// index adds the new changes to the graph. It returns their encoding, and whether there is a checkpoint among them.
func (d *doc) index() (encoded []byte, anyCheckpoint bool) {
	heads := d.am.Heads()
	if slices.Equal(heads, d.indexed) {
		return nil, false
	}
	for _, from := range must(d.am.Changes(d.indexed...)) {
		c := change{hash: from.Hash(), actor: from.ActorID()}
		for _, parent := range from.Dependencies() {
			c.parents = append(c.parents, d.byHash[parent])
		}
		c.label, c.checkpoint = d.readLabel(c.actor, from.Message())
		raw := from.Save()
		d.texts.add(&c, len(d.changes), raw)
		if c.hasFields {
			d.shown = nil
		}
		d.byHash[c.hash] = len(d.changes)
		d.changes = append(d.changes, c)
		encoded = append(encoded, raw...)
		anyCheckpoint = anyCheckpoint || c.checkpoint
	}
	d.indexed = heads
	return encoded, anyCheckpoint
}

// readLabel reports whether a change is a checkpoint, and returns its label.
func (d *doc) readLabel(actor, message string) (l Label, checkpoint bool) {
	if strings.HasPrefix(actor, ownActorPrefix) {
		_ = json.Unmarshal([]byte(message), &l) // an annotation has no label
		return l, true
	}
	if id, err := record.ParseID(message); err == nil && d.exported {
		if own := document.Actor(id); actor == hex.EncodeToString(own[:]) {
			return Label{Version: []record.ID{id}}, true
		}
	}
	return l, false
}

// root returns the record of an exported file's first change, or zero if the file is no export.
func (d *doc) root() record.ID {
	if len(d.changes) == 0 || !d.changes[0].checkpoint || strings.HasPrefix(d.changes[0].actor, ownActorPrefix) {
		return record.ID{}
	}
	return d.changes[0].label.Version[0]
}

// find returns the position of a change that the document must have.
func (d *doc) find(hash string) int {
	i, ok := d.byHash[must(automerge.NewChangeHash(hash))]
	if !ok {
		panic("the change " + hash + " is missing")
	}
	return i
}

// ancestors returns the set of heads and their ancestors.
func (d *doc) ancestors(heads ...int) []bool {
	in := make([]bool, len(d.changes))
	for _, i := range heads {
		in[i] = true
	}
	for i := len(in) - 1; i >= 0; i-- {
		for _, parent := range d.changes[i].parents {
			in[parent] = in[parent] || in[i]
		}
	}
	return in
}

// settled returns the set of the checkpoints, the given changes and their ancestors. It ignores unknown hashes.
func (d *doc) settled(hashes []string) []bool {
	var heads []int
	for i := range d.changes {
		if d.changes[i].checkpoint {
			heads = append(heads, i)
		}
	}
	for _, hash := range hashes {
		if i, ok := d.byHash[must(automerge.NewChangeHash(hash))]; ok {
			heads = append(heads, i)
		}
	}
	return d.ancestors(heads...)
}

// versionOf returns the version that the latest checkpoints in a set stand for.
func (d *doc) versionOf(in []bool) (version []record.ID) {
	covered := make([]bool, len(in))
	for i := len(in) - 1; i >= 0; i-- {
		c := &d.changes[i]
		if in[i] && !covered[i] && c.label.Version != nil {
			version = append(version, c.label.Version...)
			covered[i] = true
		}
		for _, parent := range c.parents {
			covered[parent] = covered[parent] || covered[i]
		}
	}
	return version
}

// at returns a document with exactly the wanted changes. What one actor has seen only grows, so its branch is reused.
func (d *doc) at(actor string, want []bool) *automerge.Doc {
	if !slices.Contains(want, false) {
		return d.am
	}
	b := d.branches[actor]
	if b == nil || !isSubset(b.has, want) {
		if len(d.branches) >= maxBranches {
			clear(d.branches)
		}
		b = &branch{am: automerge.New()}
		d.branches[actor] = b
	}
	for i, wanted := range want {
		if wanted && (i >= len(b.has) || !b.has[i]) {
			check(b.am.Apply(must(d.am.Change(d.changes[i].hash))))
		}
	}
	b.has = want
	return b.am
}

func isSubset(part, whole []bool) bool {
	for i, in := range part {
		if in && !whole[i] {
			return false
		}
	}
	return true
}

// runs returns the oldest runs, each after those on which it builds.
func (d *doc) runs(settled []string) (runs []Run, more bool) {
	var spans [][]int          // the changes of each run
	latest := map[string]int{} // the last span of each actor
	for i, done := range d.settled(settled) {
		c := &d.changes[i]
		if done {
			continue
		}
		n, ok := latest[c.actor]
		if ok && slices.Equal(c.parents, spans[n][len(spans[n])-1:]) {
			spans[n] = append(spans[n], i)
		} else {
			latest[c.actor] = len(spans)
			spans = append(spans, []int{i})
		}
	}
	for lenBytes := 0; len(runs) < min(len(spans), maxRuns) && lenBytes < maxRunBytes; {
		r := d.describe(spans[len(runs)])
		runs = append(runs, r)
		lenBytes += len(must(json.Marshal(r)))
	}
	return runs, len(spans) > len(runs)
}

// describe returns the run that consists of the given changes.
func (d *doc) describe(span []int) Run {
	first := d.changes[span[0]]
	last := span[len(span)-1]
	seen := d.ancestors(first.parents...)
	made := d.ancestors(last)
	r := Run{Span: Span{First: first.hash.String(), Head: d.changes[last].hash.String()}, Version: d.versionOf(seen)}
	hasFields := false
	for _, i := range span {
		hasFields = hasFields || d.changes[i].hasFields
		for _, f := range d.changes[i].formats {
			if !f.isPlain() && len(r.Formats) < maxFormats && !slices.Contains(r.Formats, *f) {
				r.Formats = append(r.Formats, *f)
			}
		}
	}
	content := func(in []bool) Fields {
		fields := Fields{}
		if hasFields {
			fields = read(d.at(first.actor, in))
		}
		if text := d.texts.at(in); text.isString() {
			fields[textField] = text.String()
		}
		return fields
	}
	r.Before, r.After = difference(content(seen), content(made))
	return r
}
