package allapi_test

import (
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/market"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

// share lets both members pass on their customers until nothing changes, and returns how many copies remain.
func (c sellers) share() int {
	for range 2 {
		for _, h := range []*nodetest.House{c.ana, c.bo} {
			h.ShareCustomers()
			nodetest.AwaitSame(c.ana, c.bo)
		}
	}
	s, copies := c.ana.See().State, 0
	for range s.SealedAbout("customer", s.People.Coop) {
		copies++
	}
	return copies
}

func TestSellersShareCorrectAndForgetCustomers(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	askBank(ana, ordersapi.DeclineRequestRoute, h.order(1, "spam@example.org"))
	ana.shows("0", h.share())

	sold := h.do(h.ana, sellOne("Oil"))
	id := api.IDRequest{ID: ana.sale(sold).Reference}
	askBank(ana, ordersapi.SetCustomerRoute, ordersapi.SetCustomerRequest{Sale: sold, Customer: ordersapi.Customer{Name: "Jose Marigold"}})
	bo.shows("1 Jose Marigold", h.share(), askBank(bo, ordersapi.RequestRoute, id).Customer.Name)
	askBank(bo, ordersapi.SetCustomerRoute, ordersapi.SetCustomerRequest{Sale: sold, Customer: ordersapi.Customer{Name: "José Marigold"}})
	ana.shows("1 José Marigold", h.share(), askBank(ana, ordersapi.RequestRoute, id).Customer.Name)

	askBank(ana, ordersapi.PurgeCustomerRoute, id)
	ana.shows("1 [] []", h.share(), ana.FilesWith([]byte("Marigold")), bo.FilesWith([]byte("Marigold")))
	h.do(h.ana, sales.CloseSale{Sale: sold})
	ana.street.Part(h.bo)
	ana.Sleep(91 * 24 * time.Hour)
	bo.Sleep(91 * 24 * time.Hour)
	ana.street.Meet(h.ana, h.bo)
	ana.shows("0", h.share())
}

func TestMembersAndCustomersPayTheSameForABooking(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	for per, want := range map[string]string{"night": "300 3.00 0 0", "day": "400 4.00 0 0", "weekend": "100 1.00 1 1"} {
		id := c.do(c.ana, market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: &per, Price: new("1 euro/" + per)}})
		c.do(c.ana, market.SetStock{Listing: id, Mode: "bookable"})
		c.do(c.ana, sales.PublishListings{Listings: []string{id}})
		asked, refused := bo.client.Do(t.Context(), market.RequestDeal{Listing: id, From: "2090-05-10", Until: "2090-05-13"})
		room := sales.Product{Key: per, Measure: per, Bookable: true}
		item, _ := sales.ReadSaleItem(room, "1", "2090-05-10", "2090-05-13", ana.Now())
		sold, err := ana.client.Do(t.Context(), sales.OpenSale{Items: []view.SaleItem{item}})
		if refused != nil || err != nil {
			t.Fatal(refused, err)
		}
		x, _ := bo.See().State.Deals.Deals.Get(asked.ID)
		ana.shows(want, x.Amount, ana.sale(sold.ID.String()).Amount, len(asked.Warnings), len(sold.Warnings))
	}
}

func TestRepeatedOrderNeedsASeparateAnswer(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	h.order(1, "zelda@example.org")
	ana.Sleep(time.Second)
	h.order(1, "zelda@example.org")
	all := askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{}).Requests
	ana.shows("accepted waiting request/repeated", all[0].Status, all[1].Status, all[1].Notes[0].Code)
}
