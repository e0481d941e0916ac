package ordersapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/ui/api"
)

// CorrectionSubject has the tables of corrections to orders. [OrderSubject] claims their kinds of record.
func CorrectionSubject() api.Subject {
	return api.Subject{
		Tables: []api.SubjectTable{
			{Name: "order-debts", Title: "Owed amounts", Like: OrderDebt{}, Read: debtRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.CountItems(p.Orders.Debts.All(), func(d order.Debt) bool { return d.Status.Unpaid() })
				}},
			{Name: "order-adjustments", Title: "Later refunds and charges", Like: Adjustment{},
				Read: adjustmentRows, Successor: api.CountedWithParent},
		},
	}
}

func debtRows(pr *api.Presenter, p *api.RowPage) error {
	rank := func(d order.Debt) int64 { return d.Rank }
	return api.AddRows(p, pr.State.Orders.Debts, rank, func(d order.Debt) OrderDebt { return presentDebt(pr, d) })
}

func (d OrderDebt) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(d.Title), api.PersonColumn.With(d.Who), api.TimeColumn.With(d.Time),
		api.AmountColumn.With(d.Amount),
		api.UnitColumn.With(d.Unit), api.StatusColumn.With(d.Status), api.NoteColumn.With(d.Reason),
		api.ByColumn.With(d.By),
		api.ForPrograms("answer", d.Answer), api.ForPrograms("order_id", d.Order),
		api.ForPrograms("person_id", d.Who.ID),
		api.IDColumn.With(d.ID),
	}
}

func adjustmentRows(pr *api.Presenter, p *api.RowPage) error {
	number := func(o order.Order) int64 { return o.Number }
	return api.EachInPage(p.LimitSize(api.MaxLongItems), pr.State.Orders.Orders, number,
		func(_ record.ID, o order.Order) error {
			for _, a := range adjustments(pr, o) {
				p.Add(a)
			}
			return nil
		})
}

func (a Adjustment) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(a.Title), api.PersonColumn.With(a.Who), api.TimeColumn.With(a.Time),
		api.AmountColumn.With(a.Amount),
		api.ColumnSpec{Name: "owed", Kind: api.ColumnNumber}.With(a.Owed), api.UnitColumn.With(a.Unit),
		api.NoteColumn.With(a.Reason),
		api.ByColumn.With(a.By), api.ForPrograms("held", a.Held), api.ForPrograms("order_id", a.Order),
		api.ForPrograms("person_id", a.Who.ID),
	}
}
