package web

import (
	"cmp"

	"coop/crdt/sale"
	"coop/node/wish"
	"coop/ui/api"
)

// storefrontPage shows what the public sees, and which of the user's offers are part of it.
type storefrontPage struct {
	api.StorefrontA
	Public, Private []api.Listing // a page of the user's offers
	Next            string
}

func showStorefront(v *api.View, r *visit) (pageResult, error) {
	front, err := api.StorefrontR.Answer(v, api.Nothing{})
	mine, listErr := api.ListingsR.Answer(v, api.ListingsQ{
		Mine: true, Kind: "offer", Page: api.Page{Limit: sale.MaxPublished, After: r.query("after")},
	})
	d := storefrontPage{StorefrontA: front, Next: mine.Next}
	for _, l := range mine.Listings {
		if l.Public {
			d.Public = append(d.Public, l)
		} else {
			d.Private = append(d.Private, l)
		}
	}
	return pageResult{file: "storefront", title: "Storefront", data: d, style: "sales"}, cmp.Or(err, listErr)
}

func publishListings(v *visit) (string, error) {
	w := wish.PublishListings{Listings: v.PostForm["listing"], Private: v.typed("do") == "unpublish"}
	return v.signAndConfirm(w, v.say("Saved. The storefront changes once this is confirmed."), "")
}

func showStorefrontForm(v *api.View, _ *visit) (pageResult, error) {
	front, err := api.StorefrontR.Answer(v, api.Nothing{})
	return pageResult{file: "storefront-edit", title: "Edit texts and logo", data: front, style: "sales"}, err
}

func editStorefront(v *visit) (string, error) {
	w := wish.EditStorefront{
		Name: new(v.typed("name")), Tagline: new(v.typed("tagline")), Colour: new(v.typed("colour")),
		Language: new(v.typed("language")), Contact: new(v.typed("contact")), Pickup: new(v.typed("pickup")),
		Legal: new(v.typed("legal")), Privacy: new(v.typed("privacy")),
	}
	if len(v.picture) > 0 || v.typed("no-logo") != "" {
		w.Logo = new(append([]byte{}, v.picture...)) // nil would be sent as no change
	}
	next, err := v.signAndConfirm(w, v.say("Saved. The storefront changes once this is confirmed."), storefrontPath)
	return next, ignoreUnchanged(err)
}
