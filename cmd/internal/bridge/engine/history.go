//go:build cgo

package engine

import (
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/automerge/automerge-go"

	"coop/crdt/document"
	"coop/crdt/record"
)

const (
	// ownActorPrefix starts the actor of each change that the engine makes. It is "coop/app" in hexadecimal.
	ownActorPrefix = "636f6f702f617070"

	maxRuns     = 128     // in one reply
	maxRunBytes = 4 << 20 // of the texts in one reply, which the node's loop must merge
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
	shown    Fields                 // the content of am, or nil if it must be read
}

type change struct {
	hash       automerge.ChangeHash
	actor      string
	parents    []int
	checkpoint bool
	version    []record.ID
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
		c.version, c.checkpoint = d.readLabel(c.actor, from.Message())
		d.byHash[c.hash], d.changes = len(d.changes), append(d.changes, c)
		encoded, anyCheckpoint = append(encoded, from.Save()...), anyCheckpoint || c.checkpoint
	}
	d.indexed, d.shown = heads, nil
	return encoded, anyCheckpoint
}

// readLabel reports whether a change is a checkpoint, and returns the version that it names.
func (d *doc) readLabel(actor, message string) (version []record.ID, checkpoint bool) {
	if strings.HasPrefix(actor, ownActorPrefix) {
		var l Label
		_ = json.Unmarshal([]byte(message), &l) // an annotation has no label
		return l.Version, true
	}
	if id, err := record.ParseID(message); err == nil && d.exported {
		if own := document.Actor(id); actor == hex.EncodeToString(own[:]) {
			return []record.ID{id}, true
		}
	}
	return nil, false
}

// root returns the record of an exported file's first change, or zero if the file is no export.
func (d *doc) root() record.ID {
	if len(d.changes) == 0 || d.changes[0].version == nil || strings.HasPrefix(d.changes[0].actor, ownActorPrefix) {
		return record.ID{}
	}
	return d.changes[0].version[0]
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
		if in[i] && !covered[i] && c.version != nil {
			version, covered[i] = append(version, c.version...), true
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
	type span struct{ first, last int }
	var spans []*span
	latest := map[string]*span{}
	for i, done := range d.settled(settled) {
		c := &d.changes[i]
		if done {
			continue
		} else if s := latest[c.actor]; s != nil && slices.Equal(c.parents, []int{s.last}) {
			s.last = i
		} else {
			latest[c.actor] = &span{i, i}
			spans = append(spans, latest[c.actor])
		}
	}
	for lenBytes := 0; len(runs) < min(len(spans), maxRuns) && lenBytes < maxRunBytes; {
		s := spans[len(runs)]
		first := d.changes[s.first]
		base := d.ancestors(first.parents...)
		r := Run{Head: d.changes[s.last].hash.String(), Version: d.versionOf(base)}
		before := read(d.at(first.actor, base))
		r.Before, r.After = difference(before, read(d.at(first.actor, d.ancestors(s.last))))
		runs, lenBytes = append(runs, r), lenBytes+len(must(json.Marshal(r)))
	}
	return runs, len(spans) > len(runs)
}

// show makes a checkpoint on the settled changes, unless the latest one already has them all and these fields.
func (d *doc) show(settled []string, fields Fields, label Label) (encoded []byte) {
	on, was := d.at(d.actor, d.settled(settled)), d.shown
	if was == nil || on != d.am {
		was = read(on)
	}
	if heads := on.Heads(); len(heads) != 1 || !d.changes[d.byHash[heads[0]]].checkpoint || !equal(was, fields) {
		check(on.SetActorID(d.actor))
		updateMap(on.RootMap(), was, fields, true)
		c := commit(on, string(must(json.Marshal(label))), label.Time)
		if on != d.am {
			check(d.am.Apply(c))
		}
		encoded, _ = d.index()
	}
	if on == d.am {
		d.shown = fields
	}
	return encoded
}

func commit(am *automerge.Doc, message string, unixSeconds int64) *automerge.Change {
	at := time.UnixMilli(unixSeconds) // the binding writes milliseconds where other libraries read seconds
	return must(am.Change(must(am.Commit(message, automerge.CommitOptions{Time: &at, AllowEmpty: true}))))
}
