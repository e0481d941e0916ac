package booksapi

import (
	"coop/crdt/rules/allowance"
	"coop/ui/api"
)

// AllowanceSubject returns the [api.Subject] for what buyers cost the co-op.
func AllowanceSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"allowance/"},
		Tables: []api.SubjectTable{
			{Name: "books/costs", Title: "Costs of orders and refunds", Like: Cost{}, Read: costRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.CountItems(p.Allowances.Costs.All(), func(c allowance.Cost) bool {
						return c.Status.Open()
					})
				}},
		},
	}
}

func costRows(pr *api.Presenter, p *api.RowPage) error {
	rank, reviewers := func(c allowance.Cost) int64 { return c.Rank }, allowance.ReviewersOf(pr.State.People)
	return api.AddRows(p, pr.State.Allowances.Costs, rank, func(c allowance.Cost) Cost {
		return costRow(pr, reviewers, c)
	})
}

func (c Cost) Cells() []api.Cell {
	return []api.Cell{
		api.ByColumn.With(c.By), api.TimeColumn.With(c.Time), api.ForPrograms("what", c.What),
		api.FundColumn.With(c.Fund),
		api.RecipientColumn.With(c.To), api.AmountColumn.With(c.Amount), api.UnitColumn.With(c.Unit),
		api.StatusColumn.With(c.Status), api.ColumnSpec{Name: "reviewer", Title: "Reviewed by"}.With(c.Reviewer),
		api.IDColumn.With(c.ID),
	}
}
