package api

import (
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

func helperSubject() subject {
	return subject{
		kinds: []string{"helper/", "link/"}, effects: []string{proposal.EffectDeviceless, proposal.EffectLinks},
		tables: []subjectTable{
			{name: "helpers", title: "Helpers", like: Authorization{}, read: helperRows,
				successor: func(p Predecessor) (l leftItems) {
					for _, h := range p.People.Helped.All() {
						l.count += len(h.Authorizations)
					}
					return l
				}},
		},
	}
}

func helperRows(pr *Presenter, p *rowPage) error {
	return eachInPage(p, pr.State.People.Helped, nil, func(owner record.ID, h member.Helped) error {
		for _, a := range h.Authorizations {
			p.add(pr.Authorization(owner, a))
		}
		return nil
	})
}

func (a Authorization) cells() []cell {
	var limits, left []string
	for _, t := range a.Totals {
		limits, left = append(limits, t.Limit+" "+t.Unit), append(left, t.Left+" "+t.Unit)
	}
	return []cell{
		personColumn.with(a.Owner), column{name: "helper", title: "Helper"}.with(a.Name),
		forPrograms("may", strings.Join(a.May, " ")), forPrograms("unlimited", a.Unlimited),
		forPrograms("limit", strings.Join(limits, ", ")), forPrograms("left", strings.Join(left, ", ")),
	}
}
