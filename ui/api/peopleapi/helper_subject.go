package peopleapi

import (
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/ui/api"
)

// HelperSubject returns the [api.Subject] for helpers' authorizations.
func HelperSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"helper/", "link/"}, Effects: []string{proposal.EffectDeviceless, proposal.EffectLinks},
		Tables: []api.SubjectTable{
			{Name: "helpers", Title: "Helpers", Like: Authorization{}, Read: helperRows,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for _, h := range p.People.Helped.All() {
						l.Count += len(h.Authorizations)
					}
					return l
				}},
		},
	}
}

func helperRows(pr *api.Presenter, p *api.RowPage) error {
	return api.EachInPage(p, pr.State.People.Helped, nil, func(owner record.ID, h member.Helped) error {
		for _, a := range h.Authorizations {
			p.Add(PresentAuthorization(pr, owner, a))
		}
		return nil
	})
}

func (a Authorization) Cells() []api.Cell {
	var limits, left []string
	for _, t := range a.Totals {
		limits, left = append(limits, t.Limit+" "+t.Unit), append(left, t.Left+" "+t.Unit)
	}
	return []api.Cell{
		api.PersonColumn.With(a.Owner), api.ColumnSpec{Name: "helper", Title: "Helper"}.With(a.Name),
		api.ForPrograms("may", strings.Join(a.May, " ")), api.ForPrograms("unlimited", a.Unlimited),
		api.ForPrograms("limit", strings.Join(limits, ", ")), api.ForPrograms("left", strings.Join(left, ", ")),
	}
}
