package node_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/node/service/people"
	"coop/node/view"
)

// TestAddressesAreLearnedThroughOnePeer checks that a node with a single peer learns the addresses of all
// nodes, recovers them after a restart with a damaged file, and forgets those of
// a member who has left.
func TestAddressesAreLearnedThroughOnePeer(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana", "hour")
	var others []*nodetest.House
	for _, who := range []string{"Bo", "Chi", "Dora"} {
		h := nodetest.Join(t, street, ana.Code(0), who)
		street.Meet(ana, h) // the only meeting that is ever arranged
		h.Await("joined", nodetest.Joined)
		others = append(others, h)
	}
	bo, chi, dora := others[0], others[1], others[2]
	knows := func(h, who *nodetest.House, want string) {
		t.Helper()
		device := who.DataDir.Device().Public()
		h.Await("where "+who.Name+" is: "+want, func(*view.View) bool {
			told := h.Told()[device]
			return want == "" && len(told) == 0 || len(told) == 1 && told[0] == want
		})
	}
	for _, h := range others {
		for _, o := range others {
			if h != o {
				knows(h, o, "/street/"+o.Name)
			}
		}
	}
	if got, own := bo.Told(), bo.DataDir.Device().Public(); len(got) != 3 || got[own] != nil {
		t.Errorf("Bo's network is told of %v, want all others", got)
	}
	street.Part(bo)
	bo.Reopen()
	knows(bo, dora, "/street/Dora")

	// An unlisted node is forgotten by the others, but still learns their
	// addresses.
	dora.Unlisted = true
	dora.Reopen()
	street.Meet(ana, dora)
	knows(chi, dora, "")
	knows(dora, chi, "/street/Chi")

	chi.Does(people.Leave{Coop: "Willow Street"})
	knows(dora, chi, "")

	bo.Close()
	file := filepath.Join(filepath.Dir(bo.DataDir.StoreDir()), "addresses")
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	b[len(b)/2] ^= 1
	if err := os.WriteFile(file, b, 0o600); err != nil {
		t.Fatal(err)
	}
	bo.Reopen()
	street.Meet(ana, bo)
	knows(bo, ana, "/street/Ana")
}

// TestExpelledIsForgotten checks that an expelled member is no longer dialed,
// even one who invited everyone and was offline at the time. When that member
// returns, they are rejected and stay forgotten.
func TestExpelledIsForgotten(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dora")
	nodetest.Decide([]string{"tellers:Bo,Chi,Dora"}, append(others, ana)...)
	ana.Code(0) // gives the new tellers something to commit
	nodetest.AwaitSame(append(others, ana)...)
	calls := func(h *nodetest.House) bool {
		return slices.ContainsFunc(h.KnownAddrs(), func(a string) bool { return strings.HasSuffix(a, "/p2p/Ana") })
	}
	for _, h := range others {
		if !calls(h) {
			t.Fatalf("%s never knew where Ana is: %v", h.Name, h.KnownAddrs())
		}
	}
	ana.Close()
	nodetest.Expel("Ana", others...)
	forgotten := func(h *nodetest.House) {
		t.Helper()
		h.Await("Ana is forgotten", func(*view.View) bool { return !calls(h) })
		if len(h.KnownAddrs()) == 0 {
			t.Errorf("%s has forgotten the others too", h.Name)
		}
	}
	for _, h := range others {
		forgotten(h)
	}
	ana.Reopen()
	street.Meet(ana, others[0])
	ana.Await("she is told", func(v *view.View) bool { return v.ShutOut != nil })
	others[0].Reopen()
	forgotten(others[0])
	street.Meet(ana, others[0])
	others[0].Await("its network forgets who knocks", func(*view.View) bool { return len(others[0].Forgot()) > 0 })
}

// TestJoiningNodesAddressIsNotRemembered checks that a joining node's address is not
// remembered merely because it welcomes any peer that accepts it.
func TestJoiningNodesAddressIsNotRemembered(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana", "hour")
	code := must[node.Invited](t)(ana.Invite(t.Context(), 1, 0, true)).Code
	bo := nodetest.Join(t, street, code, "Bo")
	street.Meet(ana, bo)
	bo.Await("he waits", func(v *view.View) bool { return v.Waits != nil })
	if got := ana.KnownAddrs(); len(got) != 0 {
		t.Errorf("Ana's node remembers %q", got)
	}
	if got := bo.KnownAddrs(); !slices.Contains(got, "/street/Ana/p2p/Ana") {
		t.Errorf("Bo's node has only %q to call", got)
	}
}
