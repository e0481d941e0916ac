package document_test

import (
	"math/rand/v2"
	"testing"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/internal/lab/tier"
)

// TestEditsConvergeInAnyOrder has several devices edit at random and sync occasionally. Every arrival order, with
// or without dropped caches, must give byte-identical documents that match Automerge.
func TestEditsConvergeInAnyOrder(t *testing.T) {
	tier.Long(t)
	worlds := 40
	if testing.Short() {
		worlds = 10
	}
	voids, concurrent, stood := 0, 0, 0
	for seed := range uint64(worlds) {
		rng := rand.New(rand.NewPCG(seed, 1))
		w, docs := randomWorld(t, rng)
		want := w.nodes[0].observed(docs)
		for i, n := range w.nodes {
			if got := n.observed(docs); got != want {
				t.Fatalf("seed %d: device %d says\n%s\nand device 0\n%s", seed, i, got, want)
			}
		}
		for range 3 {
			r := newReplica(t, w.keys, w.founding)
			for _, rec := range shuffled(rng, w.nodes[0].records) {
				r.add(rec)
				disturb(rng, r, docs)
			}
			if got := r.observed(docs); got != want {
				t.Fatalf("seed %d: in another order\n%s\nwant\n%s", seed, got, want)
			}
		}
		voids += len(w.nodes[0].errs)
		for _, doc := range docs {
			stood += len(w.nodes[0].lib.History(doc))
			if len(w.nodes[0].lib.Conflicts(doc)) > 0 {
				concurrent++
			}
			sameAsAutomerge(t, w.nodes[0], doc)
			versions(t, w, doc)
		}
	}
	t.Logf("%d edits stood, %d void, %d documents with conflicts", stood, voids, concurrent)
	if voids == 0 || concurrent == 0 {
		t.Errorf("the worlds are too tame: %d void, %d with conflicts", voids, concurrent)
	}
}

// randomWorld returns a fully synced world with up to five devices and three documents, whose texts
// have many blocks.
func randomWorld(t *testing.T, rng *rand.Rand) (*world, []record.ID) {
	document.SetMaxRuns(4)
	t.Cleanup(func() { document.SetMaxRuns(64) })
	w := newWorld(t, 2+rng.IntN(4))
	var docs []record.ID
	for range 1 + rng.IntN(3) {
		docs = append(docs, w.create(rng.IntN(len(w.nodes)), document.Splice("text", 0, 0, "start"), document.Put("place", "here")))
	}
	w.sync()
	was := map[record.ID][]record.ID{} // a version that somebody may still have open
	for range 40 {
		n := rng.IntN(len(w.nodes))
		if rng.IntN(4) == 0 {
			w.nodes[n].pull(w.nodes[rng.IntN(len(w.nodes))])
		}
		doc := docs[rng.IntN(len(docs))]
		v := w.value(n, doc)
		var ops []document.Op
		for range 1 + rng.IntN(2) {
			ops = append(ops, randomOp(rng, v))
		}
		if rng.IntN(3) == 0 {
			was[doc] = w.nodes[n].lib.Version(doc)
		}
		if rng.IntN(4) == 0 {
			w.editOn(n, doc, was[doc], ops...)
		} else {
			w.edit(n, doc, ops...)
		}
		disturb(rng, w.nodes[n], docs)
	}
	w.sync()
	return w, docs
}

// disturb performs operations that must have no visible effect.
func disturb(rng *rand.Rand, r *replica, docs []record.ID) {
	doc := docs[rng.IntN(len(docs))]
	switch rng.IntN(8) {
	case 0:
		r.lib.DropCaches()
	case 1:
		r.lib.DropOldest()
	case 2:
		r.lib.Conflicts(doc)
	case 3:
		r.lib.Value(doc)
	}
}

// versions checks that every version that one device ever had reads the same on another.
func versions(t *testing.T, w *world, doc record.ID) {
	t.Helper()
	r := newReplica(t, w.keys, w.founding)
	last := w.nodes[len(w.nodes)-1].lib
	for i, rec := range w.nodes[0].records[1:] {
		r.add(rec)
		now, ok := r.lib.Value(doc)
		if !ok || i%3 > 0 {
			continue
		}
		was, err := last.ValueAt(doc, r.lib.Version(doc))
		if err != nil {
			t.Fatal(err)
		}
		if string(was.Encode()) != string(now.Encode()) {
			t.Fatalf("version %v read later says %+v, then it said %+v", r.lib.Version(doc), was, now)
		}
		if a, b := r.h.ID(now.Edited), w.nodes[len(w.nodes)-1].h.ID(was.Edited); a != b {
			t.Fatalf("edited last by %s, then by %s", b.Short(), a.Short())
		}
	}
}

// TestLinearHistoryIsNotReplayed checks that documents without concurrent edits are read without a replay,
// and that a replay gives the same values.
func TestLinearHistoryIsNotReplayed(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(30) {
		rng := rand.New(rand.NewPCG(seed, 2))
		w := newWorld(t, 2)
		doc := w.create(0, document.Put("title", "a\x00b"), document.ListInsert("tags", 0, ""))
		sameAsAutomerge(t, w.nodes[0], doc)
		for i := range 30 {
			w.sync()
			w.edit(i%2, doc, randomOp(rng, w.value(i%2, doc)), randomOp(rng, w.value(i%2, doc)))
			if ref, _ := w.nodes[i%2].h.Find(doc); w.nodes[i%2].lib.IsReplayed(ref) {
				t.Fatalf("seed %d: a document that nobody edited at the same time is replayed", seed)
			}
		}
		w.sync()
		want := w.value(0, doc).Encode()
		w.nodes[0].lib.DropCaches()
		if got := w.value(0, doc).Encode(); string(got) != string(want) {
			t.Fatalf("seed %d: replayed it says %x, not %x", seed, got, want)
		}
		sameAsAutomerge(t, w.nodes[0], doc)
	}
}

// TestEquivocatedBranchesMerge checks that the two branches of an equivocating device merge like edits of two
// devices, since others may have built on either.
func TestEquivocatedBranchesMerge(t *testing.T) {
	w := newWorld(t, 3)
	doc := w.create(0, document.Splice("text", 0, 0, "ab"))
	w.sync()
	heads := w.nodes[1].h.Heads()
	body := func(s string) []byte {
		return document.Edit{Doc: doc, Ops: []document.Op{document.Splice("text", 1, 0, s)}}.Encode()
	}
	one := w.signOn(1, heads, document.KindEdit, body("1"))
	two := w.signOn(1, heads, document.KindEdit, body("2"))
	w.nodes[0].add(one)
	w.nodes[2].add(two)
	w.mustEdit(0, doc, document.Splice("text", 2, 0, "x"))
	w.mustEdit(2, doc, document.Splice("text", 2, 0, "y"))
	w.sync()
	want := w.nodes[0].observed([]record.ID{doc})
	for i, n := range w.nodes {
		n.lib.DropCaches()
		if got := n.observed([]record.ID{doc}); got != want {
			t.Errorf("device %d says\n%s\nwant\n%s", i, got, want)
		}
	}
	if got := len(w.nodes[0].lib.History(doc)); got != 5 {
		t.Errorf("%d edits stand, want 5", got)
	}
}
