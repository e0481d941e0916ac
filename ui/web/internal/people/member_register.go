package people

import (
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

// registerPage is the data of the printable register of members.
type registerPage struct {
	peopleapi.RegisterResponse
	AsOf      string               // ID of the decision as of which the register is shown, or "" for now
	Decisions []decideapi.Proposal // the choices for AsOf
	Rows      []registerRow
}

// registerRow is one person in the register.
type registerRow struct {
	peopleapi.Registered
	Label           string // their name, told apart from any namesake's
	ShowsSettlement bool   // whether they are a former member whose account the user may see
	IsUnsettled     bool   // whether Former members lists them
}

// loadRows fills in Rows. Only the present register says who is settled with.
func (d *registerPage) loadRows(pr *api.Presenter) {
	for _, p := range d.People {
		row := registerRow{Registered: p, Label: pr.Names.Name(p.ID)}
		row.ShowsSettlement = d.AsOf == "" && view.IsFormer(pr.State.People, p.ID) && pr.SeesBalance(p.ID)
		row.IsUnsettled = row.ShowsSettlement && booksapi.IsUnsettled(pr, p.ID)
		d.Rows = append(d.Rows, row)
	}
}

// showRegister shows the whole register on one page, because it is meant to be printed.
func showRegister(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d := registerPage{AsOf: r.Query("of")}
	d.RegisterResponse, err = peopleapi.RegisterRoute.Whole(pr, peopleapi.RegisterRequest{AsOf: d.AsOf})
	if err != nil {
		return out, err
	}
	d.loadRows(pr)
	passed, err := decideapi.ListProposalTitles(pr, decideapi.ProposalsRequest{Status: "passed"})
	d.Decisions = passed.Proposals
	return kit.Page{Template: "register", Title: "Register of members", Data: d}, err
}
