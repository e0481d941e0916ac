package orders

import (
	"cmp"

	"coop/crdt/rules/sale"
	"coop/node/service/sales"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// storefrontPage shows what the public sees, and which of the user's offers are part of it.
type storefrontPage struct {
	ordersapi.StorefrontResponse
	Public, Private []marketapi.Listing // a page of the user's offers
	MayBuy          bool
	Next            string
}

func showStorefront(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	front, err := ordersapi.StorefrontRoute.Answer(pr, api.Nothing{})
	mine, listErr := marketapi.ListingsRoute.Answer(pr, marketapi.ListingsRequest{
		Mine: true, Kind: "offer", Page: api.Page{Limit: sale.MaxPublished, After: r.Query("after")},
	})
	d := storefrontPage{StorefrontResponse: front, Next: mine.Next, MayBuy: pr.State.People.MayBuy(pr.Me)}
	for _, l := range mine.Listings {
		if l.Public {
			d.Public = append(d.Public, l)
		} else {
			d.Private = append(d.Private, l)
		}
	}
	return kit.Page{Template: "storefront", Title: "Storefront", Data: d, Style: "sales"}, cmp.Or(err, listErr)
}

func showStorefrontForm(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	front, err := ordersapi.StorefrontRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "storefront-edit", Title: "Edit texts and logo", Data: front, Style: "sales"}, err
}

func editStorefront(r *kit.Request) (string, error) {
	cmd := sales.EditStorefront{
		Name: r.Edited("name"), Tagline: r.Edited("tagline"), Colour: r.Edited("colour"),
		Language: r.Edited("language"), Contact: r.Edited("contact"), Pickup: r.Edited("pickup"),
		Legal: r.Edited("legal"), Privacy: r.Edited("privacy"),
	}
	if len(r.Picture) > 0 || r.Typed("no-logo") != "" {
		cmd.Logo = new(append([]byte{}, r.Picture...)) // nil would be sent as no change
	}
	next, err := r.SignAndConfirm(cmd, r.Say("Saved. The storefront changes once this is confirmed."), storefrontPath)
	return next, kit.IgnoreUnchanged(err)
}

func setPrepay(r *kit.Request) (string, error) {
	next, err := r.Sign(sales.EditStorefront{Prepay: new(r.Typed("prepay") != "")})
	return next, kit.IgnoreUnchanged(err)
}
