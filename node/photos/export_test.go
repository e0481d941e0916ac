package photos

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/sync/replica"
)

// Sought returns what a node without photos would fetch for the member me.
func Sought(t *testing.T, s *coop.State, me record.ID) []replica.Sought {
	t.Helper()
	p, err := Open(t.TempDir(), 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	return p.choose((&Names{State: s, Me: me}).renditions(), true)
}

// SoughtAfter returns what a node would fetch after it has rejected the blob
// came, and then has changed the listings.
func SoughtAfter(t *testing.T, s *coop.State, me record.ID, came replica.Blob, then func()) []replica.Sought {
	t.Helper()
	p, err := Open(t.TempDir(), 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	names := &Names{State: s, Me: me}
	p.choose(names.renditions(), true)
	if p.keep(came) == nil {
		t.Fatal("it is kept")
	}
	if len(p.choose(names.renditions(), true)) != 0 {
		t.Error("what is no photo is fetched again")
	}
	then()
	return p.choose(names.renditions(), true)
}
