package billing

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// SetupEdits merges edits of what the co-op prints on its invoices.
var SetupEdits = edit.Declare(edit.Type[invoice.Setup]{
	Name: "invoice-settings", Kind: invoice.KindSetup,
	Parts: []edit.Part[invoice.Setup]{
		edit.Plain[invoice.Setup]("Name", reason.New("edit/part-legal-name")),
		edit.Plain[invoice.Setup]("Address", reason.New("edit/part-address")),
		edit.Plain[invoice.Setup]("TaxNumber", reason.New("edit/part-tax-number")),
		edit.Plain[invoice.Setup]("Footer", reason.New("edit/part-footer")),
		edit.Plain[invoice.Setup]("Exemption", reason.New("edit/part-exemption")),
		edit.Plain[invoice.Setup]("Series", reason.New("edit/part-next-number")),
		edit.Plain[invoice.Setup]("Letter", reason.New("edit/part-letter")),
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[invoice.Setup] {
		return edit.One(edit.Key{}, edit.BodyOf[invoice.Setup](act))
	},
	Stored:  func(_ *view.View, a *coop.Acts, _ edit.Key) (invoice.Setup, bool) { return a.Invoices.Setup(), true },
	Initial: edit.StartsEmpty[invoice.Setup],
	Save:    edit.SaveBody[invoice.Setup](invoice.KindSetup),
	MayEdit: edit.ByRole(member.Treasurer),
	Title: func(*view.View, edit.Key, invoice.Setup) *reason.Reason {
		return reason.New("edit/of-invoice-settings")
	},
})

// clientTerms is an [invoice.Terms] whose prices are grouped by their text.
type clientTerms struct {
	Service   string
	Tax       category.Code
	Inclusive bool
	Exemption string
	Prices    map[string][]invoice.Price
}

func splitTerms(t invoice.Terms) clientTerms {
	out := clientTerms{t.Service, t.Tax, t.Inclusive, t.Exemption, map[string][]invoice.Price{}}
	for _, p := range t.Prices {
		out.Prices[text.Fold(p.Text)] = append(out.Prices[text.Fold(p.Text)], p)
	}
	return out
}

// TermsEdits merges edits of how a client is billed. What a price means depends on whether it includes tax.
var TermsEdits = edit.Declare(edit.Type[clientTerms]{
	Name: "prices", Kind: invoice.KindTerms,
	Parts: []edit.Part[clientTerms]{
		edit.Plain[clientTerms]("Service", reason.New("edit/part-service")),
		{Fields: []string{"Tax"}, With: []string{"Prices"}, Label: reason.New("edit/part-tax"), Show: showClientTax},
		{Fields: []string{"Inclusive"}, With: []string{"Prices"}, Label: reason.New("edit/part-inclusive")},
		edit.Plain[clientTerms]("Exemption", reason.New("edit/part-exemption")),
		{Fields: []string{"Prices"}, With: []string{"Tax", "Inclusive"}, Show: showPrices,
			LabelOf: func(_ *view.View, t clientTerms, key string) *reason.Reason {
				return edit.Value(t.Prices[key][0].Text)[0]
			}},
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[clientTerms] {
		t := edit.BodyOf[invoice.Terms](act)
		return edit.One(edit.Key{In: t.Client}, splitTerms(t))
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (clientTerms, bool) {
		t, _ := a.Invoices.Terms.Get(key.In)
		return splitTerms(t), true
	},
	Initial: edit.StartsEmpty[clientTerms],
	Save:    saveMergedTerms,
	MayEdit: edit.ByRole(member.Treasurer),
	Title: func(v *view.View, key edit.Key, _ clientTerms) *reason.Reason {
		return reason.New("edit/of-prices", view.NameOf(v.State, key.In))
	},
})

func saveMergedTerms(a *command.Author, all []edit.Merged[clientTerms]) ([]command.Unsigned, error) {
	m := all[0].Value
	t := invoice.Terms{
		Client: all[0].Key.In, Service: m.Service, Tax: m.Tax, Inclusive: m.Inclusive, Exemption: m.Exemption,
	}
	for _, key := range slices.Sorted(maps.Keys(m.Prices)) {
		for _, p := range m.Prices[key] {
			isKept := slices.ContainsFunc(all[0].Present.Prices[key], func(o invoice.Price) bool {
				return reflect.DeepEqual(o, p)
			})
			if err := checkUnbilled(a, t.Client, p); err != nil && !isKept {
				return nil, err
			}
			t.Prices = append(t.Prices, p)
		}
	}
	return saveTerms(t), nil
}

func showClientTax(_ *view.View, _ edit.Key, t clientTerms, _ string) []*reason.Reason {
	return []*reason.Reason{describeClientTax(t.Tax, t.Inclusive)}
}

func describeClientTax(tax category.Code, inclusive bool) *reason.Reason {
	what := reason.New("edit/usual-tax")
	if rate, ok := tax.TaxRate(); ok {
		what = reason.New("edit/tax-at", category.Percent(rate))
	}
	if inclusive {
		return reason.New("edit/tax-included", what)
	}
	return reason.New("edit/tax-added", what)
}

func showPrices(v *view.View, key edit.Key, t clientTerms, name string) (all []*reason.Reason) {
	account, _ := v.State.Ledger.Owners.Get(key.In)
	for _, p := range t.Prices[name] {
		amount := reason.Amount{N: p.Amount, Unit: account.Unit}
		var what *reason.Reason
		switch {
		case p.Fine: // hundredths of a minor unit, so that this is the price of a hundred
			what = reason.New("edit/price-per-hundred", amount)
		case p.Covers:
			what = reason.New("edit/price-retainer", amount)
		case p.Monthly:
			what = reason.New("edit/price-monthly", amount)
		case p.Hourly:
			what = reason.New("edit/price-hourly", amount)
		default:
			what = reason.New("edit/price-each", amount)
		}
		if p.From > 1 {
			what = reason.New("edit/from-day", what, p.From.String())
		}
		all = append(all, what)
		if len(v.State.Invoices.Tax().Rates) > 0 {
			all = append(all, describeClientTax(cmp.Or(p.Tax, t.Tax), t.Inclusive))
		}
		if len(p.Workers) > 0 {
			all = append(all, edit.Value(p.Workers)...)
		}
	}
	return all
}
