package api

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/node/service/work"
)

type (
	// ClientAccount is someone whom the co-op bills for work.
	ClientAccount struct {
		ID       record.ID    `json:"id"`
		Name     string       `json:"name"`
		Unit     string       `json:"unit"`
		Rate     string       `json:"rate"`  // today's price of an hour; empty if there is none
		Rates    []ClientRate `json:"rates"` // earliest first
		Days     int64        `json:"days"`  // to pay
		Language string       `json:"language"`
		Archived bool         `json:"archived"`

		BillingName string `json:"billing_name"`
		Address     string `json:"address"`
		TaxNumber   string `json:"tax_number"`
		Email       string `json:"email"`
		Reference   string `json:"reference"`
	}

	// ClientRate is the price of an hour from one day on.
	ClientRate struct {
		From   string `json:"from"` // YYYY-MM-DD; empty if it applies from the start
		Amount string `json:"amount"`
	}

	// ClientsRequest selects clients.
	ClientsRequest struct {
		All bool `json:"all,omitempty"` // include archived ones
	}

	// ClientsResponse lists clients by name.
	ClientsResponse struct {
		Clients []ClientAccount `json:"clients"`
		MayPlan bool            `json:"may_plan"` // whether the user may add clients and plan jobs
	}

	// ClientResponse is a client in full.
	ClientResponse struct {
		ClientAccount
		Notes       string     `json:"notes,omitempty"`        // sealed to the planners and whoever is assigned
		NotesClosed *Localized `json:"notes_closed,omitempty"` // why the user cannot read them
		Jobs        []Job      `json:"jobs"`                   // those that have not ended
		MayPlan     bool       `json:"may_plan"`
		MayEdit     bool       `json:"may_edit"` // whether the user may change its terms and billing details
	}
)

// dayUnlessOpen formats a day, or returns "" for one that stands for no start or no end.
func dayUnlessOpen(day bank.Day) string {
	if day == 0 || day == bank.MaxDay {
		return ""
	}
	return day.String()
}

// clientItem returns a reference to a client, or nil for any other ID.
func (pr *Presenter) clientItem(id record.ID) *Item {
	if c, ok := pr.State.Clients.Clients.Get(id); ok {
		return &Item{Kind: "client", ID: id, Title: c.Name}
	}
	return nil
}

func (pr *Presenter) clientAccount(c client.Client) ClientAccount {
	d := work.ClientDetails(pr.View, c)
	out := ClientAccount{
		ID: c.ID, Name: c.Name, Unit: c.Unit, Days: c.Days, Language: c.Language, Archived: c.Archived,
		BillingName: d.Name, Address: d.Address, TaxNumber: d.TaxNumber, Email: d.Email, Reference: d.Reference,
		Rates: convertAll(c.Rates, func(r client.Rate) ClientRate {
			return ClientRate{dayUnlessOpen(r.From), pr.amount(r.Amount, c.Unit)}
		}),
	}
	if rate := c.RateOn(pr.Today()); rate != 0 {
		out.Rate = pr.amount(rate, c.Unit)
	}
	return out
}

func listClients(pr *Presenter, q ClientsRequest) (ClientsResponse, error) {
	out := ClientsResponse{Clients: []ClientAccount{}, MayPlan: client.MayPlan(pr.State.People, pr.Me)}
	for _, c := range work.Clients(pr.View) {
		if q.All || !c.Archived {
			out.Clients = append(out.Clients, pr.clientAccount(c))
		}
	}
	return out, nil
}

func getClient(pr *Presenter, q IDRequest) (out ClientResponse, err error) {
	c, err := work.FindClient(pr.View, q.ID)
	if err != nil {
		return out, err
	}
	jobs, err := listJobs(pr, JobsRequest{Client: c.ID.String()})
	out = ClientResponse{
		ClientAccount: pr.clientAccount(c), Jobs: jobs.Jobs, MayPlan: client.MayPlan(pr.State.People, pr.Me),
		MayEdit: client.MayEdit(pr.State.People, pr.Me),
	}
	if c.Notes != (record.ID{}) {
		var closed error
		if out.Notes, closed = pr.Unseal(c.Notes); closed != nil {
			out.NotesClosed = pr.localize(reason.Of(closed))
		}
	}
	return out, err
}
