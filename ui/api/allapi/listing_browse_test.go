package allapi_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/market"
	"coop/sync/replica"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/words"
)

// TestListingsAreSortedFilteredAndCounted checks the sort orders across pages, the filters, and the counts by category
// and owner.
func TestListingsAreSortedFilteredAndCounted(t *testing.T) {
	ana, bo := startPair(t)
	for _, l := range []struct {
		by                     *handlerEntry
		title, category, price string
	}{
		{ana, "Cake", "Bakery", "10 euro"}, {ana, "Bread", "Bakery", "2.5 euro"}, {bo, "Rolls", "bakery", "9 euro"},
		{bo, "Apples", "Fruit", "gift"}, {bo, "Drill", "", "swap"}, {ana, "Lesson", "", "1 hour"},
	} {
		l.by.do(t, market.AddListing{ListingFields: market.ListingFields{
			Kind: new("offer"), Title: &l.title, Category: &l.category, Price: &l.price,
		}})
		l.by.Sleep(time.Second) // so that no two have the same time
	}
	nodetest.AwaitSame(ana.House, bo.House)
	for q, want := range map[marketapi.ListingsRequest]string{
		{Sort: marketapi.SortPrice}:                     "Apples Bread Rolls Cake Lesson Drill",
		{Sort: marketapi.SortPrice, Category: "BAKERY"}: "Bread Rolls Cake",
		{Sort: marketapi.SortPrice, Owner: "Bo"}:        "Apples Rolls Drill",
		{Sort: marketapi.SortTitle}:                     "Apples Bread Cake Drill Lesson Rolls",
		{Sort: marketapi.SortNewest, Owner: "Ana"}:      "Lesson Bread Cake",
	} {
		var titles []string
		for q.Limit = 2; len(titles) < 10; {
			page := ask(t, ana, marketapi.ListingsRoute, q)
			for _, l := range page.Listings {
				titles = append(titles, l.Title)
			}
			if q.After = page.Next; page.Next == "" {
				break
			}
		}
		if got := strings.Join(titles, " "); got != want {
			t.Errorf("%+v: got %s, want %s", q, got, want)
		}
	}
	for q, want := range map[marketapi.ListingsRequest]string{
		{}:                               "6 [{Bakery 3} {Fruit 1}] Ana:3 Bo:3",
		{Category: "bakery"}:             "3 [{Bakery 3} {Fruit 1}] Ana:2 Bo:1",
		{Category: "Fruit", Owner: "Bo"}: "1 [{bakery 1} {Fruit 1}] Bo:1",
		{Search: "cake"}:                 "1 [{Bakery 1}] Ana:1",
		{Kind: "need"}:                   "0 []",
	} {
		facets := ask(t, ana, marketapi.FacetsRoute, q)
		got := fmt.Sprint(facets.Total, facets.Categories)
		for _, o := range facets.Owners {
			got += fmt.Sprintf(" %s:%d", o.Owner.Name, o.Count)
		}
		if got != want {
			t.Errorf("%+v: got %s, want %s", q, got, want)
		}
	}
	_, err := api.Call(t.Context(), ana.client, marketapi.ListingsRoute, marketapi.ListingsRequest{Sort: "size"})
	if statusOf(t, err) != words.Usage {
		t.Errorf("an unknown order: got %v", err)
	}
}

// TestSearchWarnsOnlyWhileReceiving checks that a search warns of missing results only while records are arriving.
func TestSearchWarnsOnlyWhileReceiving(t *testing.T) {
	_, bo := startPair(t)
	warns := func(search string, peer replica.Peer) bool {
		return viewIn(bo, words.English, func(pr *api.Presenter) bool {
			pr.Peers = []replica.Peer{peer}
			found, _ := marketapi.ListingsRoute.Answer(pr, marketapi.ListingsRequest{Search: search})
			return found.Incomplete != nil
		})
	}
	sending, idle := replica.Peer{Live: true, Left: 500}, replica.Peer{Live: true, Equal: true}
	if a, b, c := warns("rice", sending), warns("rice", idle), warns("", sending); !a || b || c {
		t.Errorf("warns while receiving: %v, when up to date: %v, without a search: %v", a, b, c)
	}
}

func TestPricesAreComparedForTheSameQuantity(t *testing.T) {
	ana, _ := startPair(t)
	for title, price := range map[string]string{
		"Tea": "1 euro/100 g", "Rice": "4 euro/kg", "Oats": "3 euro per 2,5 kg", "Salt": "2 euro/1000g",
		"Oil": "2 euro/250ml", "Milk": "3 euro/litre", "Cake": "9 euro", "Herbs": "5 euro/bunch",
		"Figs": "3 euro/500 grammes", "Juice": "5 euro/2 ltr",
	} {
		ana.do(t, market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: &title, Price: &price}})
	}
	var titles []string
	for _, l := range ask(t, ana, marketapi.ListingsRoute, marketapi.ListingsRequest{Sort: marketapi.SortPrice}).Listings {
		titles = append(titles, l.Title)
	}
	if got, want := strings.Join(titles, " "), "Herbs Cake Oats Salt Rice Figs Tea Juice Milk Oil"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
