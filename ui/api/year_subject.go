package api

import "coop/crdt/rules/proposal"

func yearSubject() subject {
	return subject{
		kinds: []string{"year/"}, effects: []string{proposal.EffectAccounts, proposal.EffectOpening},
		events: []eventSource{{1, writeYearEvents}},
		tables: []subjectTable{{
			name: "books/years", title: "Financial years", like: FinancialYear{}, read: yearRows,
			successor: func(p Predecessor) leftItems { return leftItems{count: len(p.Years.Signed())} },
		}},
	}
}

func yearRows(pr *Presenter, p *rowPage) error {
	return addPage(p, convertAll(pr.State.Years.Signed(), pr.financialYear), "", nil)
}

func (y FinancialYear) cells() []cell {
	var auditors []Who
	for _, s := range y.Signatures {
		auditors = append(auditors, s.Auditor)
	}
	return []cell{
		nameColumn.with(y.Name), column{name: "from", title: "Start date"}.with(y.First),
		column{name: "to", title: "End date"}.with(y.Last), forPrograms("status", y.Status),
		signersColumn.with(auditors), decisionColumn.with(y.Decision),
	}
}
