package people

import (
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// registerPage is the data of the printable register of members.
type registerPage struct {
	api.RegisterResponse
	AsOf      string         // ID of the decision as of which the register is shown, or "" for now
	Decisions []api.Proposal // the choices for AsOf
}

// showRegister shows the whole register on one page, because it is meant to be printed.
func showRegister(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d := registerPage{AsOf: r.Query("of")}
	if d.RegisterResponse, err = api.RegisterRoute.Whole(pr, api.RegisterRequest{AsOf: d.AsOf}); err != nil {
		return out, err
	}
	passed, err := api.ProposalsRoute.Answer(pr, api.ProposalsRequest{Status: "passed"})
	d.Decisions = passed.Proposals
	return kit.Page{Template: "register", Title: "Register of members", Data: d}, err
}
