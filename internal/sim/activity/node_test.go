package activity_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
)

// node is a copy of a co-op with a store in memory.
type node struct {
	*coop.Coop
	stored []*record.Record
}

func newNode() *node {
	n := &node{}
	n.Coop = coop.New(n.load)
	return n
}

func (n *node) load(ref history.Ref) *record.Record { return n.stored[ref] }

func (n *node) add(r *record.Record) error {
	_, fresh, err := n.Add(r)
	if fresh {
		n.stored = append(n.stored, r)
	}
	return err
}

// caches drops the erased bodies from the store, and returns the caches that the node would write now.
func (n *node) caches() coop.Stored {
	n.State()
	_ = n.StoreBodies(func(changed map[history.Ref]*record.Record) error {
		for ref, r := range changed {
			n.stored[ref] = r
		}
		return nil
	})
	var graph, fold bytes.Buffer
	n.SaveGraph(&graph)
	n.SaveFold(&fold)
	return coop.Stored{Graph: graph.Bytes(), Fold: fold.Bytes()}
}

// restart continues from the store and the caches, if there are any. It fails if that changes the state.
func (n *node) restart(from coop.Stored) error {
	want := n.State().Digest()
	from.Load, from.Records, from.Anchors = n.load, len(n.stored), n.Log().Anchors()
	restored, cached, err := coop.Restore(from)
	switch {
	case err != nil:
		return err
	case from.Fold != nil && cached != len(n.stored):
		return fmt.Errorf("the caches restored only %d of %d records", cached, len(n.stored))
	case restored.State().Digest() != want:
		return fmt.Errorf("a restart with %d cached records gives another state", cached)
	case !slices.Equal(restored.People().Voters(), n.People().Voters()): // the digest leaves them out
		return fmt.Errorf("a restart with %d cached records gives other voters", cached)
	}
	n.Coop = restored
	return nil
}

// replay returns a node that received the records in a random causal order, and read its state now and then.
func replay(random *rand.Rand, records []*record.Record) (*node, error) {
	missing, children := map[record.ID]int{}, map[record.ID][]*record.Record{}
	for _, r := range records[1:] {
		for _, parent := range append(slices.Clip(r.Parents), r.Prev) {
			if parent != (record.ID{}) {
				missing[r.ID]++
				children[parent] = append(children[parent], r)
			}
		}
	}
	n, ready := newNode(), []*record.Record{records[0]}
	for len(ready) > 0 {
		at := random.IntN(len(ready))
		r := ready[at]
		if random.IntN(50) == 0 && len(n.stored) > 0 {
			n.State()
		}
		if err := n.add(r); err != nil {
			return nil, fmt.Errorf("in another order, a %s is refused: %w", r.Kind, err)
		}
		ready = slices.Delete(ready, at, at+1)
		for _, child := range children[r.ID] {
			if missing[child.ID]--; missing[child.ID] == 0 {
				ready = append(ready, child)
			}
		}
	}
	return n, nil
}
