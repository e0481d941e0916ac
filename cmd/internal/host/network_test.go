package host

import (
	"testing"
	"time"

	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/networks"
	"coop/node/service/payments"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/api/networkapi"
)

// awaitNetwork polls a node's description of its network.
func awaitNetwork(t *testing.T, c *api.Client, is func(networkapi.NetworkResponse) bool) (a networkapi.NetworkResponse) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !is(a); time.Sleep(50 * time.Millisecond) {
		if a, _ = api.Call(t.Context(), c, networkapi.NetworkRoute, api.WhoRequest{}); time.Now().After(end) {
			t.Fatalf("the network stays at %+v", a)
		}
	}
	return a
}

func TestDelegatesCoopStartsAndStopsItsNetwork(t *testing.T) {
	tier.Long(t)
	h := newHost(t)
	valley := found(t, h, "Valley")
	ring, err := h.FreeDir()
	must(t, err)
	dataDir, err := OpenKeys(t.Context(), ring, nil)
	must(t, err)
	_, err = Fill(dataDir, h.founder(start.FoundAs{Name: "Ring", As: "Valley", Template: "network"}))
	dataDir.Close()
	must(t, err)
	hub, done, err := h.Connect(t.Context(), ring, nil)
	must(t, err)
	code := awaitNetwork(t, hub, func(a networkapi.NetworkResponse) bool { return a.Code != "" }).Code
	done()

	i, err := h.NewGroup(t.Context(), nil, nil).Start(valley, loopback, nil)
	must(t, err)
	defer func() {
		if i.Close(); IsRunning(ring) {
			t.Error("the network outlives the co-op")
		}
	}()
	made, err := i.Client().Do(t.Context(), networks.ProposeNetwork{Code: code, Limit: "5", Delegates: []string{"Ana"}})
	must(t, err)
	_, err = i.Client().Do(t.Context(), decide.Vote{Proposal: made.ID.String(), Option: "yes"})
	must(t, err)
	awaitNetwork(t, i.Client(), func(a networkapi.NetworkResponse) bool { return a.Address != "" })
}

func TestSampleNetworkPaysAndReturns(t *testing.T) {
	tier.Long(t)
	c, err := newHost(t).buildSample(t.Context(), t.TempDir(), "network", "en")
	defer c.close()
	must(t, err)
	alex := c.people[0].client
	shared, err := api.Call(t.Context(), alex, marketapi.ListingsRoute, marketapi.ListingsRequest{Owner: "City Hours"})
	if err != nil || len(shared.Listings) != 2 {
		t.Fatalf("the other bank shares %v: %v", shared.Listings, err)
	}
	for _, to := range []string{shared.Listings[0].Address, "Hill/00000"} {
		_, err = alex.Do(t.Context(), payments.Pay{Who: to, Amount: "1"})
		must(t, err)
	}
	awaitNetwork(t, alex, func(a networkapi.NetworkResponse) bool {
		return len(a.Payments) == 2 && a.Payments[0].Status == "returned" && a.Payments[1].Status == "paid"
	})
}
