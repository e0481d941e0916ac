package api

import "coop/crdt/rules/proposal"

func classSubject() subject {
	return subject{
		kinds: []string{"class/"},
		effects: []string{
			proposal.EffectClass, proposal.EffectClassEnd, proposal.EffectClassMove, proposal.EffectClassDemote,
		},
		tables: []subjectTable{{name: "classes", title: "Classes of member", like: MemberClass{},
			read:      func(pr *Presenter, p *rowPage) error { return addPage(p, describeClasses(pr), "", nil) },
			successor: func(p Predecessor) leftItems { return allInForce(p.People.Classes.Len()) }}},
	}
}

func (c MemberClass) cells() []cell {
	return []cell{
		nameColumn.with(c.Name), column{name: "members", title: "Members"}.with(c.Members),
		forPrograms("votes", c.Votes), forPrograms("dues", c.Dues), forPrograms("limit", c.Limit),
		forPrograms("unit", c.Unit), decisionColumn.with(c.Decision),
	}
}
