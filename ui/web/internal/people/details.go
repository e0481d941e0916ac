package people

import (
	"coop/crdt/coop"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

// privateDetailsPage shows one person's private details.
type privateDetailsPage struct {
	peopleapi.PersonDetailsResponse
	MayEdit bool // a helper can only read them
}

func showPrivateDetails(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	details, err := peopleapi.PrivateDetailsRoute.Answer(pr, api.WhoRequest{Who: r.PathValue("id")})
	d := privateDetailsPage{details, coop.CheckSetsDetails(pr.Me, details.Who.ID) == nil}
	return kit.Page{Template: "private-details", Title: "Private details", Data: d, Style: "messages"}, err
}

func savePrivateDetails(r *kit.Request) (string, error) {
	next, err := r.SignAndConfirm(people.SavePrivateDetails{
		Who: r.PathValue("id"), LegalName: r.Edited("legal-name"), Address: r.Edited("address"),
		Phone: r.Edited("phone"), Email: r.Edited("email"), Notes: r.Edited("notes"),
	}, r.Say("The private details are saved."), "")
	return next, kit.IgnoreUnchanged(err)
}

func listPrivateDetails(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	const perPage = 50
	if r.Query("save") != "" {
		all, err := peopleapi.PrivateRegisterRoute.Whole(pr, peopleapi.PrivateRegisterRequest{})
		return kit.Page{Download: &kit.Download{Name: "register-private.csv", Body: all.CSV()}}, err
	}
	page := api.Page{After: r.Query("after"), Limit: perPage}
	d, err := peopleapi.PrivateRegisterRoute.Answer(pr, peopleapi.PrivateRegisterRequest{Page: page})
	return kit.Page{Template: "private-register", Title: "Private details", Data: d, Style: "messages",
		Live: "details"}, err
}
