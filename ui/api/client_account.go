package api

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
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

	// ClientsQ selects clients.
	ClientsQ struct {
		All bool `json:"all,omitempty"` // include archived ones
	}

	// ClientsA lists clients by name.
	ClientsA struct {
		Clients []ClientAccount `json:"clients"`
		MayPlan bool            `json:"may_plan"` // whether the user may add clients and plan jobs
	}

	// ClientA is a client in full.
	ClientA struct {
		ClientAccount
		Notes       string `json:"notes,omitempty"`        // sealed to the planners and whoever is assigned
		NotesClosed *Said  `json:"notes_closed,omitempty"` // why the user cannot read them
		Jobs        []Job  `json:"jobs"`                   // those that have not ended
		MayPlan     bool   `json:"may_plan"`
		MayEdit     bool   `json:"may_edit"` // whether the user may change its terms and billing details
	}
)

// dayUnlessOpen formats a day, or returns "" for one that stands for no start or no end.
func dayUnlessOpen(day bank.Day) string {
	if day == 0 || day == bank.MaxDay {
		return ""
	}
	return day.String()
}

// clientThing returns a reference to a client, or nil for any other ID.
func (v *View) clientThing(id record.ID) *Thing {
	if c, ok := v.State.Clients.Clients.Get(id); ok {
		return &Thing{Kind: "client", ID: id, Title: c.Name}
	}
	return nil
}

func (v *View) clientAccount(c client.Client) ClientAccount {
	d := v.ClientDetails(c)
	out := ClientAccount{
		ID: c.ID, Name: c.Name, Unit: c.Unit, Days: c.Days, Language: c.Language, Archived: c.Archived,
		BillingName: d.Name, Address: d.Address, TaxNumber: d.TaxNumber, Email: d.Email, Reference: d.Reference,
		Rates: convertAll(c.Rates, func(r client.Rate) ClientRate {
			return ClientRate{dayUnlessOpen(r.From), v.amount(r.Amount, c.Unit)}
		}),
	}
	if rate := c.RateOn(v.Today()); rate != 0 {
		out.Rate = v.amount(rate, c.Unit)
	}
	return out
}

func listClients(v *View, q ClientsQ) (ClientsA, error) {
	out := ClientsA{Clients: []ClientAccount{}, MayPlan: client.MayPlan(v.State.People, v.Me)}
	for _, c := range v.Clients() {
		if q.All || !c.Archived {
			out.Clients = append(out.Clients, v.clientAccount(c))
		}
	}
	return out, nil
}

func getClient(v *View, q IDQ) (out ClientA, err error) {
	c, err := v.FindClient(q.ID)
	if err != nil {
		return out, err
	}
	jobs, err := listJobs(v, JobsQ{Client: c.ID.String()})
	out = ClientA{
		ClientAccount: v.clientAccount(c), Jobs: jobs.Jobs, MayPlan: client.MayPlan(v.State.People, v.Me),
		MayEdit: client.MayEdit(v.State.People, v.Me),
	}
	if c.Notes != (record.ID{}) {
		var closed error
		if out.Notes, closed = v.Unseal(c.Notes); closed != nil {
			out.NotesClosed = v.localize(reason.Of(closed))
		}
	}
	return out, err
}
