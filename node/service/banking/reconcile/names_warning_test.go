package reconcile_test

import (
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/node/format/statement"
)

func TestImportWarnsIfItFindsNoNames(t *testing.T) {
	b := newBankers(t)
	for name, want := range map[string]bool{"": true, "North Mill": false} {
		in := b.table("Posted Transactions Date,Name,Amount|@13,"+name+",-3.00", statement.Layout{})
		in.Names = true
		all := b.plan(b.ana, in).Warnings
		if slices.ContainsFunc(all, func(w *reason.Reason) bool { return reason.Is(w, "bank/no-names") }) != want {
			t.Errorf("the name %q gives the warnings %v", name, all)
		}
	}
}
