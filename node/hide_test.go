package node_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
)

// TestHiddenItemsPersistAndAreBounded checks that hidden items stay hidden after a restart, and that their
// number is limited.
func TestHiddenItemsPersistAndAreBounded(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	pills, eggs := ana.Does(offers("Pills")), ana.Does(offers("Eggs"))
	hide := func(id record.ID, hide bool) error { return ana.Hide(t.Context(), id.String(), hide) }
	hidden := func(want ...record.ID) {
		t.Helper()
		if got := ana.See().Hidden; !slices.Equal(got, want) {
			t.Errorf("%d are hidden, want %d", len(got), len(want))
		}
	}
	nodetest.Refuse(t, hide(record.ID{1}, true), "content/none")
	if err := hide(pills, true); err != nil {
		t.Fatal(err)
	}
	nodetest.Refuse(t, hide(pills, true), "hide/hidden-here")
	ana.Reopen()
	hidden(pills)
	if err := hide(pills, false); err != nil {
		t.Fatal(err)
	}
	nodetest.Refuse(t, hide(pills, false), "hide/not-hidden-here")
	ana.Reopen()
	hidden()

	many := make([]record.ID, 4096)
	if err := ana.Store.SetSmall("hidden", record.Marshal(many)); err != nil {
		t.Fatal(err)
	}
	ana.Reopen()
	nodetest.Refuse(t, hide(eggs, true), "hide/many", "4096")
}
