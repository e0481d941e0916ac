package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/rules/listing"
)

// TestSearchIndexFollowsEdits checks that neither a replaced title nor an erased listing can be found.
func TestSearchIndexFollowsEdits(t *testing.T) {
	_, ds := found(t, "Ana")
	ana := ds[0]
	edited, erased := ana.offer("Zucchini"), ana.offer("Eggs")
	ana.act(document.KindEdit, document.Edit{Doc: edited, Ops: []document.Op{document.Put("title", "Leeks")}}.Encode())
	ana.act(coop.KindErase, erasing(erased))
	for word, want := range map[string]int{"zucchini": 0, "eggs": 0, "leeks": 1} {
		hits := 0
		ana.c.State().Index.Search(listing.NewQuery(word, ""), func(*listing.Hit) { hits++ })
		equal(t, word, hits, want)
	}
}
