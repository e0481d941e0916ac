package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/order"
)

// correctionSubject has the tables of corrections to orders. [orderSubject] claims their kinds of record.
func correctionSubject() subject {
	return subject{
		tables: []subjectTable{
			{name: "order-debts", title: "Owed amounts", like: OrderDebt{}, read: debtRows,
				successor: func(p Predecessor) leftItems {
					return countItems(p.Orders.Debts.All(), func(d order.Debt) bool { return d.Status.Unpaid() })
				}},
			{name: "order-adjustments", title: "Later refunds and charges", like: Adjustment{},
				read: adjustmentRows, successor: countedWithParent},
		},
	}
}

func debtRows(pr *Presenter, p *rowPage) error {
	rank := func(d order.Debt) int64 { return d.Rank }
	return addRows(p, pr.State.Orders.Debts, rank, pr.debt)
}

func (d OrderDebt) cells() []cell {
	return []cell{
		titleColumn.with(d.Title), personColumn.with(d.Who), timeColumn.with(d.Time), amountColumn.with(d.Amount),
		unitColumn.with(d.Unit), statusColumn.with(d.Status), noteColumn.with(d.Reason), byColumn.with(d.By),
		forPrograms("answer", d.Answer), forPrograms("order_id", d.Order), forPrograms("person_id", d.Who.ID),
		idColumn.with(d.ID),
	}
}

func adjustmentRows(pr *Presenter, p *rowPage) error {
	number := func(o order.Order) int64 { return o.Number }
	return eachInPage(p.limitSize(maxLongItems), pr.State.Orders.Orders, number,
		func(_ record.ID, o order.Order) error {
			for _, a := range pr.adjustments(o) {
				p.add(a)
			}
			return nil
		})
}

func (a Adjustment) cells() []cell {
	return []cell{
		titleColumn.with(a.Title), personColumn.with(a.Who), timeColumn.with(a.Time), amountColumn.with(a.Amount),
		column{name: "owed", kind: ColumnNumber}.with(a.Owed), unitColumn.with(a.Unit), noteColumn.with(a.Reason),
		byColumn.with(a.By), forPrograms("held", a.Held), forPrograms("order_id", a.Order),
		forPrograms("person_id", a.Who.ID),
	}
}
