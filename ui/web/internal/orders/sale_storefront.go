package orders

import (
	"cmp"

	"coop/crdt/rules/sale"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// storefrontPage shows what the public sees, and which of the user's offers are part of it.
type storefrontPage struct {
	api.StorefrontA
	Public, Private []api.Listing // a page of the user's offers
	MayBuy          bool
	Next            string
}

func showStorefront(v *api.View, r *kit.Visit) (kit.Page, error) {
	front, err := api.StorefrontR.Answer(v, api.Nothing{})
	mine, listErr := api.ListingsR.Answer(v, api.ListingsQ{
		Mine: true, Kind: "offer", Page: api.Page{Limit: sale.MaxPublished, After: r.Query("after")},
	})
	d := storefrontPage{StorefrontA: front, Next: mine.Next, MayBuy: v.State.People.MayBuy(v.Me)}
	for _, l := range mine.Listings {
		if l.Public {
			d.Public = append(d.Public, l)
		} else {
			d.Private = append(d.Private, l)
		}
	}
	return kit.Page{Template: "storefront", Title: "Storefront", Data: d, Style: "sales"}, cmp.Or(err, listErr)
}

func showStorefrontForm(v *api.View, _ *kit.Visit) (kit.Page, error) {
	front, err := api.StorefrontR.Answer(v, api.Nothing{})
	return kit.Page{Template: "storefront-edit", Title: "Edit texts and logo", Data: front, Style: "sales"}, err
}

func editStorefront(v *kit.Visit) (string, error) {
	w := wish.EditStorefront{
		Name: v.Edited("name"), Tagline: v.Edited("tagline"), Colour: v.Edited("colour"),
		Language: v.Edited("language"), Contact: v.Edited("contact"), Pickup: v.Edited("pickup"),
		Legal: v.Edited("legal"), Privacy: v.Edited("privacy"),
	}
	if len(v.Picture) > 0 || v.Typed("no-logo") != "" {
		w.Logo = new(append([]byte{}, v.Picture...)) // nil would be sent as no change
	}
	next, err := v.SignAndConfirm(w, v.Say("Saved. The storefront changes once this is confirmed."), storefrontPath)
	return next, kit.IgnoreUnchanged(err)
}

func setPrepay(v *kit.Visit) (string, error) {
	next, err := v.Sign(wish.EditStorefront{Prepay: new(v.Typed("prepay") != "")})
	return next, kit.IgnoreUnchanged(err)
}
