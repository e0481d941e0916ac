package people

import (
	"coop/crdt/coop"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// privateDetailsPage shows one person's private details.
type privateDetailsPage struct {
	api.PersonDetailsA
	MayEdit bool // a helper can only read them
}

func showPrivateDetails(v *api.View, r *kit.Visit) (kit.Page, error) {
	details, err := api.PrivateDetailsR.Answer(v, api.WhoQ{Who: r.PathValue("id")})
	d := privateDetailsPage{details, coop.CheckSetsDetails(v.Me, details.Who.ID) == nil}
	return kit.Page{Template: "private-details", Title: "Private details", Data: d, Style: "messages"}, err
}

func savePrivateDetails(v *kit.Visit) (string, error) {
	next, err := v.SignAndConfirm(wish.SavePrivateDetails{
		Who: v.PathValue("id"), LegalName: v.Edited("legal-name"), Address: v.Edited("address"),
		Phone: v.Edited("phone"), Email: v.Edited("email"), Notes: v.Edited("notes"),
	}, v.Say("The private details are saved."), "")
	return next, kit.IgnoreUnchanged(err)
}

func listPrivateDetails(v *api.View, r *kit.Visit) (kit.Page, error) {
	const perPage = 50
	if r.Query("save") != "" {
		all, err := api.PrivateRegisterR.Whole(v, api.PrivateRegisterQ{})
		return kit.Page{Download: &kit.Download{Name: "register-private.csv", Body: all.CSV()}}, err
	}
	page := api.Page{After: r.Query("after"), Limit: perPage}
	d, err := api.PrivateRegisterR.Answer(v, api.PrivateRegisterQ{Page: page})
	return kit.Page{Template: "private-register", Title: "Private details", Data: d, Style: "messages",
		Live: "details"}, err
}
