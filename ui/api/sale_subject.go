package api

import (
	"slices"
	"strings"

	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sale"
)

func saleSubject() subject {
	return subject{
		kinds:   []string{"sale/", sale.KindEdit, sale.KindPublish},
		effects: []string{proposal.EffectStorefront},
		events:  []eventSource{{4, writeSaleEvents}},
		tables: []subjectTable{
			{name: "storefront", title: "Storefront", like: StorefrontResponse{}, read: storefrontRows,
				successor: storefrontLeft},
			{name: "sales", title: "Sales", like: Sale{}, read: saleRows, successor: salesLeft},
		},
	}
}

func storefrontLeft(p Predecessor) leftItems {
	if _, open := p.Sales.Storefront(); open {
		return leftItems{count: 1, open: 1}
	}
	return leftItems{}
}

func salesLeft(p Predecessor) leftItems {
	return leftItems{count: p.Sales.Sales.Len(), open: len(slices.Collect(p.Sales.Unfinished()))}
}

func storefrontRows(pr *Presenter, p *rowPage) error {
	f, err := getStorefront(pr, Nothing{})
	if f.Open {
		p.add(f)
	}
	return err
}

func (f StorefrontResponse) cells() []cell {
	return []cell{nameColumn.with(f.Name), forPrograms("address", f.Address), textColumn.with(f.Legal)}
}

func saleRows(pr *Presenter, p *rowPage) error {
	rank := func(x sale.Sale) int64 { return x.Number }
	return addRows(p, pr.State.Sales.Sales, rank, pr.sale)
}

func (x Sale) cells() []cell {
	var items []string
	for _, l := range x.Lines {
		items = append(items, l.Quantity+" × "+l.Name())
	}
	return []cell{
		timeColumn.with(x.Time), column{name: "reference", title: "Reference"}.with(x.Reference), byColumn.with(x.By),
		itemsColumn.with(strings.Join(items, "; ")), amountColumn.with(x.Amount),
		column{name: "paid", title: "Paid", kind: ColumnNumber}.with(x.Paid), unitColumn.with(x.Unit),
		statusColumn.with(x.Status), forPrograms("payee", x.Payee), idColumn.with(x.ID),
	}
}
