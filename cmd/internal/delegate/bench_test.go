package delegate_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/node/outside"
	"coop/node/service/networks"
	"coop/node/service/payments"
	"coop/node/start"
	"coop/node/view"
)

// BenchmarkTargetArrival reports the time from signing a payment until it is confirmed in the payee's co-op, with two
// delegates of each online. The target is two seconds.
func BenchmarkTargetArrival(b *testing.B) {
	r := newRing(b, "Valley", "Hill")
	r.sleep(0)
	ctx, stop := context.WithCancel(b.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	valley, hill := r.banks[0], r.banks[1]
	for _, c := range slices.Concat(valley.delegates, hill.delegates) {
		running.Go(func() { c.Run(ctx, func(err error) { b.Error(err) }) })
	}
	for b.Loop() {
		payee := hill.person("Dan")
		before := hundredths(hill.officer, payee)
		valley.delegates[0].home.Does(payments.Pay{Who: hill.address("Dan"), Amount: "0.1"})
		hill.officer.Await("the payment", func(*view.View) bool { return hundredths(hill.officer, payee) > before })
		valley, hill = hill, valley
	}
	target.MeanTime(b, b.N, 2*time.Second)
}

// BenchmarkTargetStep reports the passes of a delegate in a network of 20 co-ops, with 2,000 shared listings and 50,000
// past payments, of which a tenth are its co-op's. The target is 50 ms, and an idle delegate must write nothing.
func BenchmarkTargetStep(b *testing.B) {
	c, payee := largeNetwork(b)
	step := func(b *testing.B, want int) (slowest time.Duration) {
		for {
			began := time.Now()
			signed, more, err := c.Step(b.Context())
			if signed != want || err != nil {
				b.Fatalf("signed %d records, want %d: %v", signed, want, err)
			}
			if slowest = max(slowest, time.Since(began)); signed > 0 || !more {
				return slowest
			}
		}
	}
	for _, change := range []struct {
		name   string
		signed int
		make   func()
	}{
		{"idle", 0, func() {}},
		{"payment", 1, func() { c.home.Does(payments.Pay{Who: payee, Amount: "0.01"}) }},
		{"listing", 1, func() { c.home.Does(offer("Soup", true)) }},
		{"restart", 0, func() { c.restart() }},
	} {
		b.Run(change.name, func(b *testing.B) {
			var slowest time.Duration
			for range b.N {
				b.StopTimer()
				change.make()
				c.home.Await("confirmation", isConfirmed)
				b.StartTimer()
				slowest += step(b, change.signed)
			}
			target.AtMost(b, 1000*slowest.Seconds()/float64(b.N), "ms/slowest-step", 50)
		})
	}
}

func isConfirmed(v *view.View) bool { return v.State.Provisional() == 0 }

// largeNetwork returns a delegate who is the teller on both sides, and an address. The other co-ops book by hand.
func largeNetwork(b *testing.B) (c *delegateComputer, payee string) {
	r := &ring{t: b, street: nodetest.NewStreet()}
	r.teller = nodetest.FoundWith(b, r.street, start.FoundAs{Name: "Ring", As: "Valley", Template: "network"})
	home := nodetest.FoundWith(b, r.street, start.FoundAs{Name: "Valley", As: "Dan", Bylaws: []string{"credit-limit/hour=99"}})
	pass(networks.ProposeNetwork{Code: networkOf(b, r.teller).Code, Limit: "99", Delegates: []string{"Dan"}}, home)
	c = (&delegateComputer{home: home, hub: r.teller}).restart()
	posters := []*house{home}
	for i := range 19 {
		posters = append(posters, r.admit(r.teller, fmt.Sprint("Bank ", i)))
		r.street.Part(posters[i+1])
	}
	for i, h := range posters {
		for j := range 100 {
			h.Does(offer(fmt.Sprint("Offer ", i, "-", j), true))
		}
		if i > 0 {
			r.drive(h, r.teller)
		}
		if i > 2 {
			h.Close()
		}
	}
	x, y := posters[1], posters[2]
	r.street.Meet(r.teller, x, y)
	nodetest.AwaitSame(r.teller, x, y)
	xID := x.See().Me.ID
	link, _ := home.See().State.Network.Link()
	first := record.Marshal(ledger.TransferBody{To: link.Account, Unit: "hour", Amount: 1, For: record.ID(outside.At(xID, "00000"))})
	finish := func(h *house) {
		id, all := h.See().Me.ID, signed{}
		h.Await("a batch", func(s *view.View) bool {
			all = nil
			for p := range s.State.Network.Open(s.State.Ledger, id) {
				if p.To == id {
					all = append(all, act(network.KindFinish, network.FinishBody{Payment: p.ID})...)
				}
			}
			must(b, c.Sync(b.Context()))
			return len(all) == 100 && isConfirmed(s)
		})
		h.Does(all)
	}
	from, to := x, y // they are guests without credit, so they pass the same money back and forth
	for batch := range 500 {
		if batch%10 == 0 {
			for _, h := range []*house{r.teller, x, y} { // years of payments exceed a day's quota
				must(b, h.Allow(b.Context(), x.See().Me.ID.String()))
				must(b, h.Allow(b.Context(), y.See().Me.ID.String()))
			}
			home.Does(slices.Repeat(signed{{Kind: ledger.KindTransfer, Body: first}}, 100))
			finish(x)
			continue
		}
		all, payer, payee := signed{}, from.See().Me.ID, to.See().Me.ID
		for i := range 100 {
			all = append(all, act(network.KindOnce,
				network.OnceBody{Key: ledger.PartyOf(batch, i), From: payer, To: payee, Unit: "hour", Amount: 1})...)
		}
		from.Await("confirmation", isConfirmed)
		from.Does(all)
		finish(to)
		from, to = to, from
	}
	nodetest.AwaitSame(r.teller, x, y)
	x.Close()
	y.Close()
	must(b, c.Sync(b.Context()))
	if s := r.teller.See().State; s.Network.Steps.Len() != 50_000 || home.See().State.Listings.Len() != 2000 {
		b.Fatalf("there are %d payments and %d listings", s.Network.Steps.Len(), home.See().State.Listings.Len())
	}
	return c, "Bank 0/00000"
}
