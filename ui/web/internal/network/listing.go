package network

import (
	"net/url"

	"coop/crdt/amount"
	"coop/crdt/rules/listing"
	"coop/node/service/networks"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/api/networkapi"
	"coop/ui/web/internal/kit"
)

// listingPage shows a listing from another co-op.
type listingPage struct {
	marketapi.Listing
	Network networkapi.NetworkResponse
	PayLink string // empty unless it is an offer that costs something
}

func showListing(pr *api.Presenter, r *kit.Request) (_ kit.Page, err error) {
	var d listingPage
	d.Listing, err = marketapi.ListingRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if err != nil || d.Address == "" {
		return kit.Page{Redirect: "/offers/" + d.ID.String()}, err
	}
	d.Network, err = networkapi.NetworkRoute.Answer(pr, api.WhoRequest{})
	price, _ := listing.ParsePrice(d.Price, "")
	q := url.Values{"to": {d.Address}}
	switch typed := price.From + " " + price.Unit; {
	case price.Kind != listing.PriceAmount:
	case price.Unit == d.Network.Unit:
		q.Set("amount", r.AmountInput(price.From, price.Unit))
	case amount.DurationUnit(typed, []string{d.Network.Unit}) != "":
		q.Set("amount", typed)
	}
	if d.Kind == string(listing.Offer) && price.Kind != listing.PriceGift && price.Kind != listing.PriceBarter {
		d.PayLink = "/network/pay?" + q.Encode()
	}
	return kit.Page{Template: "network-listing", Title: "{0}", TitleArg: d.Title, Data: d}, err
}

func askAboutListing(r *kit.Request) (string, error) {
	return r.SignAndConfirm(networks.AskNetwork{Listing: r.PathValue("id"), Text: r.Typed("text")},
		r.Say("Your delegates will pass your question on."), r.URL.Path)
}
