package people

import (
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

// registerPage is the data of the printable register of members.
type registerPage struct {
	peopleapi.RegisterResponse
	AsOf      string               // ID of the decision as of which the register is shown, or "" for now
	Decisions []decideapi.Proposal // the choices for AsOf
}

// showRegister shows the whole register on one page, because it is meant to be printed.
func showRegister(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d := registerPage{AsOf: r.Query("of")}
	d.RegisterResponse, err = peopleapi.RegisterRoute.Whole(pr, peopleapi.RegisterRequest{AsOf: d.AsOf})
	if err != nil {
		return out, err
	}
	passed, err := decideapi.ProposalsRoute.Answer(pr, decideapi.ProposalsRequest{Status: "passed"})
	d.Decisions = passed.Proposals
	return kit.Page{Template: "register", Title: "Register of members", Data: d}, err
}
