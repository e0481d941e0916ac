package service_test

import (
	"slices"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/view"
	"coop/sync/fromhome/reach"
)

func TestSyncFromHomeIsOfferedAfterADayAlone(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo")
	bo := others[0]
	const wifi, loopback = "/ip4/192.168.1.5/tcp/4001", "/ip4/127.0.0.1/tcp/4001"
	wantOffer := func(when, address string, want bool) {
		t.Helper()
		got := nodetest.Ask(bo, func(v *view.View) bool {
			v.Addrs = func() []string { return []string{address} }
			return slices.ContainsFunc(service.Tasks(v), func(l view.TaskList) bool { return l.Kind == computer.TaskSyncFromHome })
		})
		if got != want {
			t.Errorf("%s: the offer is made: %t", when, got)
		}
	}
	choose := func(on bool) {
		t.Helper()
		if err := bo.SetFromHome(t.Context(), reach.Choice{On: on}); err != nil {
			t.Fatal(err)
		}
	}
	street.Part(bo)
	bo.Await("no peer", func(v *view.View) bool { return len(v.Peers) == 0 })
	bo.Does(offers("Pears"))
	bo.Sleep(23 * time.Hour)
	bo.Does(offers("Plums"))
	wantOffer("after 23 hours", wifi, false)
	bo.Sleep(time.Hour)
	wantOffer("after a day", wifi, true)
	wantOffer("without a network", loopback, false)
	choose(true)
	wantOffer("with the switch on", wifi, false)
	choose(false)
	ana.Sleep(day)
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	wantOffer("after a sync", wifi, false)
}
