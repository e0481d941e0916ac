package networkapi

import (
	"cmp"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/ui/api"
)

// NetworkSubject returns the [api.Subject] for payments between co-ops.
func NetworkSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"network/", network.KindOnce}, Effects: []string{proposal.EffectNetwork},
		Tables: []api.SubjectTable{{
			Name: "books/network", Title: "Payments between co-ops", Like: NetworkPayment{},
			Read: func(pr *api.Presenter, page *api.RowPage) error {
				return api.EachInPage(page, pr.State.Network.Steps, nil, func(id record.ID, _ network.Step) error {
					p, _ := pr.State.Ledger.Payments.Get(id)
					page.Add(networkPayment(pr, p))
					return nil
				})
			},
			Successor: func(p api.Predecessor) api.LeftItems {
				return api.CountItems(p.Network.Steps.All(), func(s network.Step) bool { return !s.Finished })
			},
		}},
	}
}

func (p NetworkPayment) Cells() []api.Cell {
	return []api.Cell{
		api.TimeColumn.With(p.Time), api.PersonColumn.With(p.From), api.RecipientColumn.With(p.To),
		api.AmountColumn.With(p.Amount),
		api.UnitColumn.With(p.Unit),
		api.ColumnSpec{Name: "what", Title: "Status"}.With(cmp.Or(p.What, &api.Localized{}).Text),
		api.ForPrograms("status", p.Status), api.ForPrograms("refusal", p.Refusal), api.IDColumn.With(p.ID),
	}
}
