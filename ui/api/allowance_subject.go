package api

import "coop/crdt/rules/allowance"

func allowanceSubject() subject {
	return subject{
		kinds: []string{"allowance/"},
		tables: []subjectTable{
			{name: "books/costs", title: "Costs of orders and refunds", like: Cost{}, read: costRows,
				successor: func(p Predecessor) leftItems {
					return countItems(p.Allowances.Costs.All(), func(c allowance.Cost) bool { return c.Status.Open() })
				}},
		},
	}
}

func costRows(pr *Presenter, p *rowPage) error {
	rank, reviewers := func(c allowance.Cost) int64 { return c.Rank }, allowance.ReviewersOf(pr.State.People)
	return addRows(p, pr.State.Allowances.Costs, rank, func(c allowance.Cost) Cost { return costRow(pr, reviewers, c) })
}

func (c Cost) cells() []cell {
	return []cell{
		byColumn.with(c.By), timeColumn.with(c.Time), forPrograms("what", c.What), fundColumn.with(c.Fund),
		recipientColumn.with(c.To), amountColumn.with(c.Amount), unitColumn.with(c.Unit),
		statusColumn.with(c.Status), column{name: "reviewer", title: "Reviewed by"}.with(c.Reviewer),
		idColumn.with(c.ID),
	}
}
