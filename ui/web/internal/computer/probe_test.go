package computer_test

import (
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/sync/wire"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// probeCounter is a network without peers.
type probeCounter struct {
	node.Network
	probes atomic.Int64
}

func (c *probeCounter) Probe()                  { c.probes.Add(1) }
func (*probeCounter) Addrs() []string           { return nil }
func (*probeCounter) Relays() []string          { return nil }
func (*probeCounter) PassedOn([]wire.AddrTerms) {}
func (*probeCounter) Forget([]string)           {}
func (*probeCounter) Publish([]*record.Record)  {}
func (*probeCounter) Stop()                     {}

func TestPeersAreProbedOnlyForAPerson(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	user, network := webtest.OpenAsMember(t, ana), &probeCounter{}
	if err := ana.Attach(network); err != nil {
		t.Fatal(err)
	}
	awaitProbe := func(cause string) {
		t.Helper()
		for end := time.Now().Add(time.Minute); network.probes.Swap(0) == 0; time.Sleep(time.Millisecond) {
			if time.Now().After(end) {
				t.Fatalf("%s causes no probe", cause)
			}
		}
	}
	user.Get("/sync")
	awaitProbe("opening a page")
	client := api.Direct(allapi.New(ana.Node, words.English, api.Process{}))
	if _, err := api.Call(t.Context(), client, allapi.StatusRoute, allapi.StatusRequest{}); err != nil {
		t.Fatal(err)
	}
	awaitProbe("a command")

	const rounds = 10
	for range rounds {
		refresh, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, user.BaseURL+"/sync", nil)
		refresh.Header.Set("HX-Request", "true")
		resp, err := user.Client.Do(refresh)
		user.Read(resp, err, http.StatusOK)
		ana.See()
	}
	if got := network.probes.Load(); got > 1 { // a probe runs in the background, so an earlier one may be late
		t.Errorf("%d refreshes and reads cause %d probes", rounds, got)
	}
}
