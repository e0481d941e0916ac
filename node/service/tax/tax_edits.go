package tax

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// Edits merges edits of the tax that the co-op charges.
var Edits = edit.Declare(edit.Type[invoice.Tax]{
	Name: "tax", Kind: invoice.KindTax,
	Parts: []edit.Part[invoice.Tax]{
		edit.Plain[invoice.Tax]("Name", reason.New("edit/part-name")),
		edit.Shown(reason.New("edit/part-rates"), showRates, "Rates", "From"),
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[invoice.Tax] {
		return edit.One(edit.Key{}, edit.BodyOf[invoice.Tax](act))
	},
	Stored:  func(_ *view.View, a *coop.Acts, _ edit.Key) (invoice.Tax, bool) { return a.Invoices.Tax(), true },
	Initial: edit.StartsEmpty[invoice.Tax],
	Save: func(a *command.Author, all []edit.Merged[invoice.Tax]) ([]command.Unsigned, error) {
		return saveTax(a, all[0].Value)
	},
	MayEdit: edit.ByRole(member.Treasurer),
	Title:   func(*view.View, edit.Key, invoice.Tax) *reason.Reason { return reason.New("edit/of-tax") },
})

func showRates(_ *view.View, _ edit.Key, t invoice.Tax) []*reason.Reason {
	var rates []*reason.Reason
	for _, rate := range t.Rates {
		rates = append(rates, reason.New("edit/percent", category.Percent(rate)))
	}
	if len(rates) == 0 {
		return nil
	}
	return []*reason.Reason{reason.New("edit/from-day", rates, t.From.String())}
}
