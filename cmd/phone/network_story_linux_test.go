package main_test

import (
	"sync"
	"testing"

	"coop/cmd/internal/delegate"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/networks"
	"coop/node/start"
	"coop/node/view"
)

func TestPhonePaysForAnotherCoopsOffer(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	t.Parallel()
	ana := newShop(t)
	femi := joinNetwork(t, ana)
	offer := market.ListingFields{Kind: new("offer"), Title: new("Piano tuning"), Price: new("4 euro")}
	femi.Does(market.AddListing{ListingFields: offer, Shared: new(true)})
	bo := newPhone(t, newAppHost(t))
	bo.join(ana, "Bo")
	bo.dismissNotices()
	ana.decideAlone(decide.OpenProposal{Title: "Welcome Bo", Effects: []string{"members:Bo"}})
	bo.awaitSame(ana)
	bo.visit("/offers")
	bo.press("Piano tuning")
	bo.await("Offered by someone in Hill")
	bo.screenshot("shared-offer")
	bo.press("Send payment")
	bo.press("Review payment")
	bo.press("Send €4.00")
	bo.await("Paid to Hill/")
	bo.screenshot("network")
	femi.Await("the payment", func(v *view.View) bool {
		return v.State.Committed.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: v.Me.ID}).Balance == 400
	})
}

func (s *shop) decideAlone(cmd command.Command) {
	s.t.Helper()
	s.do(decide.Vote{Proposal: s.do(cmd).ID.String(), Option: "yes"})
}

// joinNetwork puts the shop's co-op into a network with Hill, runs both delegates, and returns someone in Hill.
func joinNetwork(t *testing.T, s *shop) *nodetest.House {
	street := nodetest.NewStreet()
	admit := func(by *nodetest.House, name string) *nodetest.House {
		h := nodetest.Join(t, street, by.Code(0), name)
		street.Meet(by, h)
		h.Await("joined", nodetest.Joined)
		return h
	}
	terms := func(seat *nodetest.House, who string) command.Command {
		return networks.ProposeNetwork{Code: "Ring/" + seat.See().Me.ID.String(), Limit: "20", Delegates: []string{who}}
	}
	euros := []string{"euro"}
	ring := nodetest.FoundWith(t, street, start.FoundAs{Name: "Ring", As: "Willow", Template: "network", Units: euros})
	hill := nodetest.FoundWith(t, street, start.FoundAs{Name: "Hill", As: "Edith", Units: euros})
	seat, femi := admit(ring, "Hill"), admit(hill, "Femi")
	s.decideAlone(terms(ring, "Ana"))
	hill.Votes(hill.Does(terms(seat, "Edith")), "yes")
	nodetest.AwaitSame(hill, femi)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	for _, c := range []*delegate.Carrier{delegate.New(s.Node, ring.Node), delegate.New(hill.Node, seat.Node)} {
		running.Go(func() { c.Run(t.Context(), func(err error) { t.Error(err) }) })
	}
	return femi
}
