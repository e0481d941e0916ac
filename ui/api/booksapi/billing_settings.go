package booksapi

import (
	"cmp"

	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/node/service/billing"
	"coop/node/service/work"
	"coop/ui/api"
)

type (
	// BillingSetup holds the details that the co-op prints on its invoices, and its tax.
	BillingSetup struct {
		InvoiceParty
		Footer    string   `json:"footer,omitempty"`
		Exemption string   `json:"exemption,omitempty"`
		Next      string   `json:"next"`  // the number that an invoice of today would get
		Paper     string   `json:"paper"` // a4 or letter
		TaxName   string   `json:"tax_name,omitempty"`
		TaxFrom   string   `json:"tax_from,omitempty"`  // absent if the co-op never charged tax
		TaxRates  []string `json:"tax_rates,omitempty"` // percentages, the usual one first
	}

	// BillingTerms says how one client is billed, apart from their hourly rate.
	BillingTerms struct {
		Client    api.Who       `json:"client"`
		Unit      string        `json:"unit"`
		Service   string        `json:"service,omitempty"` // the description of their hours
		Tax       string        `json:"tax,omitempty"`     // a percentage; absent for the usual rate
		Inclusive bool          `json:"inclusive"`         // whether their prices include tax
		Exemption string        `json:"exemption,omitempty"`
		Prices    []ClientPrice `json:"prices"`
	}

	// ClientPrice is a monthly fee, an hourly rate or a price by quantity, until a later one has the same text.
	ClientPrice struct {
		Text   string `json:"text"`
		Amount string `json:"amount"` // 0 ends it
		// each, hour, month, or retainer for a monthly fee that covers the hours
		Per  string    `json:"per"`
		From string    `json:"from,omitempty"` // the first day of a month; absent if it always applied
		Tax  string    `json:"tax,omitempty"`  // a percentage; absent for the client's rate
		Who  []api.Who `json:"who,omitempty"`  // the people whose hourly rate it is
	}
)

// GetBillingSetup returns what the co-op prints on its invoices, and its tax rates. It is the handler of
// [BillingSetupRoute].
func GetBillingSetup(pr *api.Presenter, _ api.Nothing) (BillingSetup, error) {
	s, tax := pr.State.Invoices.Setup(), pr.State.Invoices.Tax()
	out := BillingSetup{
		InvoiceParty: InvoiceParty{cmp.Or(s.Name, pr.State.People.Name), s.Address, s.TaxNumber}, Footer: s.Footer,
		Exemption: s.Exemption, Paper: "a4", TaxName: tax.Name, TaxRates: api.ConvertAll(tax.Rates, category.Percent),
	}
	// issuing says why there is none
	out.Next, _, _ = pr.State.Invoices.NextNumber(billing.InvoiceSeries(pr.View, pr.Today()))
	if s.Letter {
		out.Paper = "letter"
	}
	if tax.From != 0 {
		out.TaxFrom = tax.From.String()
	}
	return out, nil
}

func getBillingTerms(pr *api.Presenter, q api.IDRequest) (BillingTerms, error) {
	c, err := work.FindClient(pr.View, q.ID)
	t, _ := pr.State.Invoices.Terms.Get(c.ID)
	t.Client = c.ID
	return billingTerms(pr, t), err
}

func billingTerms(pr *api.Presenter, t invoice.Terms) BillingTerms {
	percent := func(choice category.Code) string {
		if rate, ok := choice.TaxRate(); ok {
			return category.Percent(rate)
		}
		return ""
	}
	account, _ := pr.State.Ledger.Owners.Get(t.Client)
	out := BillingTerms{
		pr.Who(t.Client), account.Unit, t.Service, percent(t.Tax), t.Inclusive, t.Exemption, []ClientPrice{},
	}
	for _, p := range t.Prices {
		row := ClientPrice{
			Text: p.Text, Amount: unitPrice(pr, p.Amount, p.Fine, account.Unit), Per: "each", Tax: percent(p.Tax),
		}
		if p.Covers {
			row.Per = "retainer"
		} else if p.Monthly {
			row.Per = "month"
		} else if p.Hourly {
			row.Per, row.Who = "hour", pr.Whos(p.Workers)
		}
		if p.From > 1 {
			row.From = p.From.String()
		}
		out.Prices = append(out.Prices, row)
	}
	return out
}
