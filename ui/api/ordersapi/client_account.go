package ordersapi

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/node/service/work"
	"coop/ui/api"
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
		Notes       string         `json:"notes,omitempty"`        // sealed to the planners and whoever is assigned
		NotesClosed *api.Localized `json:"notes_closed,omitempty"` // why the user cannot read them
		Jobs        []Job          `json:"jobs"`                   // those that have not ended
		MayPlan     bool           `json:"may_plan"`
		MayEdit     bool           `json:"may_edit"` // whether the user may change its terms and billing details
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
func clientItem(pr *api.Presenter, id record.ID) *api.Item {
	if c, ok := pr.State.Clients.Clients.Get(id); ok {
		return &api.Item{Kind: "client", ID: id, Title: c.Name}
	}
	return nil
}

func presentClientAccount(pr *api.Presenter, c client.Client) ClientAccount {
	d := work.ClientDetails(pr.View, c)
	out := ClientAccount{
		ID: c.ID, Name: c.Name, Unit: c.Unit, Days: c.Days, Language: c.Language, Archived: c.Archived,
		BillingName: d.Name, Address: d.Address, TaxNumber: d.TaxNumber, Email: d.Email, Reference: d.Reference,
		Rates: api.ConvertAll(c.Rates, func(r client.Rate) ClientRate {
			return ClientRate{dayUnlessOpen(r.From), pr.FormatAmount(r.Amount, c.Unit)}
		}),
	}
	if rate := c.RateOn(pr.Today()); rate != 0 {
		out.Rate = pr.FormatAmount(rate, c.Unit)
	}
	return out
}

func listClients(pr *api.Presenter, q ClientsRequest) (ClientsResponse, error) {
	out := ClientsResponse{Clients: []ClientAccount{}, MayPlan: client.MayPlan(pr.State.People, pr.Me)}
	for _, c := range work.Clients(pr.View) {
		if q.All || !c.Archived {
			out.Clients = append(out.Clients, presentClientAccount(pr, c))
		}
	}
	return out, nil
}

func getClient(pr *api.Presenter, q api.IDRequest) (out ClientResponse, err error) {
	c, err := work.FindClient(pr.View, q.ID)
	if err != nil {
		return out, err
	}
	jobs, err := listJobs(pr, JobsRequest{Client: c.ID.String()})
	out = ClientResponse{
		ClientAccount: presentClientAccount(pr, c), Jobs: jobs.Jobs, MayPlan: client.MayPlan(pr.State.People, pr.Me),
		MayEdit: client.MayEdit(pr.State.People, pr.Me),
	}
	if c.Notes != (record.ID{}) {
		var closed error
		if out.Notes, closed = pr.Unseal(c.Notes); closed != nil {
			out.NotesClosed = pr.Localize(reason.Of(closed))
		}
	}
	return out, err
}
