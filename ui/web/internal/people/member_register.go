package people

import (
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// registerPage is the data of the printable register of members.
type registerPage struct {
	api.RegisterA
	AsOf      string         // ID of the decision as of which the register is shown, or "" for now
	Decisions []api.Proposal // the choices for AsOf
}

// showRegister shows the whole register on one page, because it is meant to be printed.
func showRegister(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	d := registerPage{AsOf: r.Query("of")}
	if d.RegisterA, err = api.RegisterR.Whole(v, api.RegisterQ{AsOf: d.AsOf}); err != nil {
		return out, err
	}
	passed, err := api.ProposalsR.Answer(v, api.ProposalsQ{Status: "passed"})
	d.Decisions = passed.Proposals
	return kit.Page{Template: "register", Title: "Register of members", Data: d}, err
}
