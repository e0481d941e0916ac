package booksapi

import (
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/ui/api"
)

// YearSubject returns the [api.Subject] for financial years.
func YearSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"year/"}, Effects: []string{proposal.EffectAccounts, proposal.EffectOpening},
		Events: []api.EventSource{{Place: 1, Write: writeYearEvents}},
		Tables: []api.SubjectTable{{
			Name: "books/years", Title: "Financial years", Like: FinancialYear{}, Read: yearRows,
			Successor: func(p api.Predecessor) api.LeftItems { return api.LeftItems{Count: len(p.Years.Signed())} },
		}},
	}
}

func yearRows(pr *api.Presenter, p *api.RowPage) error {
	return api.AddPage(p, api.ConvertAll(pr.State.Years.Signed(),
		func(y year.Year) FinancialYear { return presentFinancialYear(pr, y) }), "", nil)
}

func (y FinancialYear) Cells() []api.Cell {
	var auditors []api.Who
	for _, s := range y.Signatures {
		auditors = append(auditors, s.Auditor)
	}
	return []api.Cell{
		api.NameColumn.With(y.Name), api.ColumnSpec{Name: "from", Title: "Start date"}.With(y.First),
		api.ColumnSpec{Name: "to", Title: "End date"}.With(y.Last), api.ForPrograms("status", y.Status),
		api.SignersColumn.With(auditors), api.DecisionColumn.With(y.Decision),
	}
}
