package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/sync/replica"
	"coop/sync/wire"
)

// offers returns a command that posts a listing.
func offers(title string) market.AddListing {
	kind := "offer"
	return market.AddListing{ListingFields: market.ListingFields{Kind: &kind, Title: &title}}
}

// TestPayableAmountFollowsTellerReach checks when a teller counts as reachable, and that the amount shown as payable
// follows it.
func TestPayableAmountFollowsTellerReach(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	pay := func(amount string) payments.Pay { return payments.Pay{Who: "Bo", Amount: amount} }
	sees := func(when string, reached bool, canPay int64) {
		t.Helper()
		lack := nodetest.Ask(chi, peers.OutOfReach)
		can := nodetest.Ask(chi, func(v *view.View) int64 {
			return payments.CanPay(v, ledger.AccountKey{Unit: "hour", Owner: v.Me.ID})
		})
		if reached != (lack == nil) || can != canPay {
			t.Errorf("%s: %v, can pay %d, want %d", when, lack, can, canPay)
		}
		if lack != nil && (lack.Code != "tellers/out-of-reach" || chi.Whose(lack.Args[0]) != "Ana") {
			t.Errorf("%s: %v, want Ana", when, lack)
		}
	}
	throughBo := func() {
		t.Helper()
		chi.Await("Ana is there, through Bo", func(*view.View) bool { return nodetest.Ask(chi, peers.TellersReachable) })
	}
	sees("with all there", true, 5000)
	chi.Sleep(3 * time.Minute) // makes its earlier records old
	street.Part(chi)
	chi.Does(offers("Pears"))
	ana.Does(offers("Apples"))
	street.Meet(bo, chi)
	nodetest.AwaitSame(ana, bo, chi) // Chi now has a recent teller record that does not acknowledge Chi's write
	sees("Ana is not known to be there", false, 1000)
	nodetest.Refuse(t, nodetest.Ask(chi, func(v *view.View) error { return payments.OfflineLimitError(v, "hour", 1001) }),
		"payment/offline", "tellers/out-of-reach")
	chi.Does(pay("6"))
	nodetest.AwaitSame(ana, bo, chi)
	throughBo()
	sees("Ana is there through Bo", true, 4400)
	if teller := nodetest.Ask(chi, tellers.Tellers)[0]; teller.Connected || !teller.Reached {
		t.Errorf("Ana is there through Bo: %+v", teller)
	}
	chi.Does(pay("20"))
	nodetest.AwaitSame(ana, bo, chi)
	for _, end := range []func(replica.SessionID){
		func(id replica.SessionID) { chi.Message(id, wire.Bye{Reason: *reason.New(replica.HandshakeLate)}) },
		func(replica.SessionID) { street.Part(ana) },
	} {
		street.Meet(ana, chi)
		var session replica.SessionID
		live := func(v *view.View) bool {
			i := slices.IndexFunc(v.Peers, func(p replica.Peer) bool { return p.Device == ana.DataDir.Device().Public() && p.Live })
			if i >= 0 {
				session = v.Peers[i].Session
			}
			return i >= 0
		}
		chi.Await("Ana", live)
		for _, h := range []*nodetest.House{chi, ana} {
			h.Does(offers("Plums"))
			nodetest.AwaitSame(ana, bo, chi)
		}
		end(session)
		chi.Await("Ana is gone", func(v *view.View) bool { return !live(v) })
		if nodetest.Ask(chi, peers.TellersReachable) {
			t.Error("Ana has just gone, and counts as reached by what she wrote before")
		}
	}
	street.Meet(ana, bo)
	chi.Sleep(time.Second) // a record from the millisecond of the parting does not count as later
	chi.Does(pay("1"))
	nodetest.AwaitSame(ana, bo, chi)
	throughBo()
	chi.Sleep(3 * time.Minute)
	sees("after a while", false, 1000)
}

// TestLastHeardIsLatestContactOrRecord checks that a member was last heard now if connected, and otherwise at their
// latest record or disconnection.
func TestLastHeardIsLatestContactOrRecord(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo := others[0]
	heard := func(of *nodetest.House) time.Duration {
		id := of.See().Me.ID
		return nodetest.Ask(ana, func(v *view.View) time.Duration {
			m, _ := v.State.People.Members.Get(id)
			return v.Now.Sub(peers.Heard(v, m)).Round(time.Hour)
		})
	}
	says := func(want ...any) {
		t.Helper()
		code := "people/heard"
		if want == nil {
			code = "people/heard-all"
		}
		if got := nodetest.Ask(ana, peers.ActivitySummary); got == nil || !got.Equal(*reason.New(code, want...)) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	alone := func() {
		street.Part(ana)
		ana.Await("nobody connected", func(v *view.View) bool { return len(v.Peers) == 0 })
	}
	bo.Does(offers("Pears"))
	nodetest.AwaitSame(ana, bo)
	says()
	alone()
	ana.Sleep(2 * day)
	says(0, 2)
	street.Meet(ana, bo)
	ana.Await("Bo", func(v *view.View) bool { return len(v.Peers) == 1 && v.Peers[0].Live })
	if got := heard(bo); got != 0 {
		t.Errorf("Bo is connected, and was heard %s ago", got)
	}
	says(1, 2)
	alone()
	ana.Sleep(20 * time.Hour)
	if got := heard(bo); got != 20*time.Hour { // his last record is two days older
		t.Errorf("Bo parted 20 hours ago, and was heard %s ago", got)
	}
	says(1, 2)
	ana.Sleep(5 * time.Hour)
	says(0, 2)
	ana.Reopen() // disconnection times survive a restart
	if got := heard(bo); got != 25*time.Hour {
		t.Errorf("Bo parted 25 hours ago, and was heard %s ago", got)
	}

	// A clock that is far ahead does not make its owner appear recently seen for that long.
	bo.Sleep(300 * day)
	street.Meet(ana, bo)
	bo.Does(offers("Plums"))
	nodetest.AwaitSame(ana, bo)
	alone()
	ana.Sleep(2 * day)
	says(0, 2)
}

// TestRecordIsHeldByDevicesThatBuiltOnIt checks that a record counts as held by devices that built on it or report the
// same records.
func TestRecordIsHeldByDevicesThatBuiltOnIt(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	reach := func(id record.ID) string {
		return nodetest.Ask(bo, func(v *view.View) string {
			r := peers.ReachOf(v, id)
			all := []string{"held by"}
			for _, id := range r.Held {
				all = append(all, view.NameOf(v.State, id))
			}
			slices.Sort(all[1:])
			if len(r.Held)+len(r.Unknown) != 3 {
				t.Errorf("%d and %d people, want 3", len(r.Held), len(r.Unknown))
			}
			return fmt.Sprint(strings.Join(all, " "), ", ", len(r.Tellers), " tellers")
		})
	}
	is := func(when string, id record.ID, want string) {
		t.Helper()
		if got := reach(id); got != want {
			t.Errorf("%s: got %s, want %s", when, got, want)
		}
	}
	street.Part(bo)
	bo.Await("nobody", func(v *view.View) bool { return len(v.Peers) == 0 })
	pears := bo.Does(offers("Pears"))
	is("alone", pears, "held by Bo, 0 tellers")
	street.Meet(bo, chi)
	nodetest.AwaitSame(ana, bo, chi)
	bo.Await("Chi says that she holds the same", func(v *view.View) bool { return len(v.Peers) == 1 && v.Peers[0].Equal })
	is("Chi is connected, and through her Ana, who wrote nothing", pears, "held by Bo Chi, 0 tellers")
	ana.Does(offers("Apples"))
	nodetest.AwaitSame(ana, bo, chi)
	street.Part(bo)
	bo.Await("nobody", func(v *view.View) bool { return len(v.Peers) == 0 })
	is("Ana wrote on top of it, and what Chi said is remembered", pears, "held by Ana Bo Chi, 1 tellers")
}
