package photos

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/sync/replica"
)

// Sought is what a node without any photos fetches for somebody.
func Sought(t *testing.T, s *coop.State, me record.ID) []replica.Sought {
	t.Helper()
	p, err := Open(t.TempDir(), 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	return p.choose((&Names{State: s, Me: me}).renditions(), true)
}

// SoughtAfter is what a node fetches once something else is named, after a peer gave what is no photo as it was named
// before.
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
