package service_test

import (
	"io"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/filesync"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/node/view"
)

func deliveryOf(h *nodetest.House, id record.ID) peers.Delivery {
	return nodetest.Ask(h, func(v *view.View) peers.Delivery {
		ref, _ := v.Coop.History().Find(id)
		return peers.DeliveryOf(v, ref)
	})
}

func TestDeliveryClaimsOnlyWhatIsKnown(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	is := func(when string, h *nodetest.House, id record.ID, want peers.Delivery) {
		t.Helper()
		if got := deliveryOf(h, id); got != want {
			t.Errorf("%s: got %q, want %q", when, got, want)
		}
	}
	street.Part(bo)
	pears := bo.Does(offers("Pears"))
	bo.Reopen()
	is("offline", bo, pears, peers.DeliveryUnsent)
	if err := bo.FileSyncer().Write(t.Context(), io.Discard, filesync.Order{}, func(int) {}); err != nil {
		t.Fatal(err)
	}
	bo.Reopen()
	plums := bo.Does(offers("Plums"))
	is("on a drive", bo, pears, peers.DeliveryUnknown)
	is("written after the drive left", bo, plums, peers.DeliveryUnsent)
	street.Meet(ana, bo)
	bo.Await("delivery", func(*view.View) bool { return deliveryOf(bo, plums) == peers.DeliveryReached })
	is("someone else's", ana, plums, "")
	ana.Await("the arrival", func(v *view.View) bool { return v.Arrived[1]-v.Arrived[0] >= 2 })

	figs := bo.Does(offers("Figs"))
	street.Part(bo)
	if bo.Reopen(); deliveryOf(bo, figs) == peers.DeliveryUnsent {
		t.Error("a record that was written during a session is called unsent")
	}
	is("after a restart", bo, plums, peers.DeliveryReached)
	ana.Probe()
	ana.Await("the arrival has been told", func(v *view.View) bool {
		ana.Sleep(time.Minute)
		return v.Arrived == [2]int{}
	})
}

func TestOwnDeviceIsNotSomeoneElse(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true)
	second := nodetest.Join(t, street, ana.DeviceCode(0), "desk")
	street.Meet(ana, second)
	second.Await("joined", nodetest.Joined)
	pears := ana.Does(offers("Pears"))
	nodetest.AwaitSame(ana, second)
	second.Does(offers("Plums"))
	nodetest.AwaitSame(ana, second)
	if got := deliveryOf(ana, pears); got != peers.DeliverySaved {
		t.Errorf("a lone founder's listing is %q", got)
	}

	street.Part(second)
	second.Does(decide.OpenProposal{Title: "Sell the van"})
	if second.Sleep(3 * time.Minute); advice(second) != nil {
		t.Errorf("three minutes after her laptop was turned off, Ana is told %v", advice(second))
	}
}

func TestSilentSessionDoesNotLiftTheOfflineLimit(t *testing.T) {
	_, _, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	nodetest.Refuse(t, nodetest.Ask(bo, func(v *view.View) error {
		v.AskedAt = v.Now.Add(time.Millisecond)
		return payments.OfflineLimitError(v, "hour", 1200)
	}), "payment/offline")
	time.Sleep(300 * time.Millisecond) // so that the teller has to answer first
	bo.Does(payments.Pay{Who: "Ana", Amount: "12"})
}

func TestMoreTellersAreProposedOnlyIfComputersOftenMeet(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	all := append(others, ana)
	asked := func(*view.View) bool {
		return slices.ContainsFunc(nodetest.Ask(ana, service.Tasks),
			func(l view.TaskList) bool { return l.Kind == tellers.TaskMoreTellers })
	}
	meetAfter := func(pause time.Duration) {
		for _, h := range all {
			street.Part(h)
			h.Sleep(pause)
			h.Does(offers("Pears"))
		}
		ana.Reopen()
		street.Meet(all...)
		nodetest.AwaitSame(all...)
		ana.Await("both", func(v *view.View) bool { return len(v.Peers) == 2 && v.Peers[0].Equal && v.Peers[1].Equal })
	}
	for range 3 {
		if meetAfter(8 * day); asked(nil) {
			t.Fatal("a co-op that seldom meets is asked for more tellers")
		}
	}
	meetAfter(day)
	meetAfter(day)
	ana.Await("the task", asked)

	nodetest.Decide([]string{"tellers:Ana,Bo,Chi"}, ana, others[0])
	told := func(h *nodetest.House) bool {
		return nodetest.Ask(h, func(v *view.View) bool {
			notifications, _ := service.Notifications(v)
			return slices.ContainsFunc(notifications, func(n view.Notification) bool { return n.What.Code == "news/teller" })
		})
	}
	others[1].Await("the news that she is a teller", func(*view.View) bool { return told(others[1]) })
	if asked(nil) || told(ana) {
		t.Errorf("Ana is still asked (%t), or told that she is a new teller (%t)", asked(nil), told(ana))
	}
}
