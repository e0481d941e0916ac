package ordersapi

import (
	"slices"
	"strings"

	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sale"
	"coop/ui/api"
)

// SaleSubject returns the [api.Subject] for the storefront and its sales.
func SaleSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{"sale/", sale.KindEdit, sale.KindPublish},
		Effects: []string{proposal.EffectStorefront},
		Events:  []api.EventSource{{Place: 4, Write: writeSaleEvents}},
		Tables: []api.SubjectTable{
			{Name: "storefront", Title: "Storefront", Like: StorefrontResponse{}, Read: storefrontRows,
				Successor: storefrontLeft},
			{Name: "sales", Title: "Sales", Like: Sale{}, Read: saleRows, Successor: salesLeft},
		},
	}
}

func storefrontLeft(p api.Predecessor) api.LeftItems {
	if _, open := p.Sales.Storefront(); open {
		return api.LeftItems{Count: 1, Open: 1}
	}
	return api.LeftItems{}
}

func salesLeft(p api.Predecessor) api.LeftItems {
	return api.LeftItems{Count: p.Sales.Sales.Len(), Open: len(slices.Collect(p.Sales.Unfinished()))}
}

func storefrontRows(pr *api.Presenter, p *api.RowPage) error {
	f, err := getStorefront(pr, api.Nothing{})
	if f.Open {
		p.Add(f)
	}
	return err
}

func (f StorefrontResponse) Cells() []api.Cell {
	return []api.Cell{api.NameColumn.With(f.Name), api.ForPrograms("address", f.Address), api.TextColumn.With(f.Legal)}
}

func saleRows(pr *api.Presenter, p *api.RowPage) error {
	rank := func(x sale.Sale) int64 { return x.Number }
	return api.AddRows(p, pr.State.Sales.Sales, rank, func(x sale.Sale) Sale { return presentSale(pr, x) })
}

func (x Sale) Cells() []api.Cell {
	var items []string
	for _, l := range x.Lines {
		items = append(items, l.Quantity+" × "+l.Name())
	}
	return []api.Cell{
		api.TimeColumn.With(x.Time), api.ColumnSpec{Name: "reference", Title: "Reference"}.With(x.Reference),
		api.ByColumn.With(x.By),
		api.ItemsColumn.With(strings.Join(items, "; ")), api.AmountColumn.With(x.Amount),
		api.ColumnSpec{Name: "paid", Title: "Paid", Kind: api.ColumnNumber}.With(x.Paid), api.UnitColumn.With(x.Unit),
		api.StatusColumn.With(x.Status), api.ForPrograms("payee", x.Payee), api.IDColumn.With(x.ID),
	}
}
