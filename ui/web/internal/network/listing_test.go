package network_test

import (
	"fmt"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/outside"
	"coop/node/service/market"
	"coop/node/service/networks"
)

func TestListingsBeyondTheNetworksLimitAreAnnounced(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	nodetest.Decide([]string{"network:Ring/" + record.ID{1}.String() + ",20 hour,Ana"}, ana)
	shared := func(n int) market.ListingFields {
		return market.ListingFields{Kind: new("offer"), Title: new(fmt.Sprint("Lesson ", n)), Tags: &[]string{outside.SharedTag}}
	}
	var all market.BringListings
	for n := range outside.MaxShared {
		all.Listings = append(all.Listings, shared(n))
	}
	ana.Does(all)
	if got := nodetest.Ask(ana, networks.NetworkWarnings); len(got) != 0 {
		t.Errorf("at the limit, Ana is told %v", got)
	}
	ana.Does(market.AddListing{ListingFields: shared(outside.MaxShared)})
	if got := nodetest.Ask(ana, networks.NetworkWarnings); len(got) != 1 || got[0].Code != "task/network-unshared" {
		t.Errorf("beyond the limit, Ana is told %v", got)
	}
}
