//go:build !cgo

package document_test

import (
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// sameAsAutomerge checks that a build without Automerge reports its absence.
func sameAsAutomerge(t testing.TB, r *replica, doc record.ID) int {
	t.Helper()
	steps, err := r.lib.Steps(doc)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := steps.Build(); !reason.Is(err, "document/no-automerge") {
		t.Fatalf("a document was built without Automerge: %v", err)
	}
	return 0
}
