package peopleapi

import (
	"coop/crdt/rules/proposal"
	"coop/ui/api"
)

// ClassSubject returns the [api.Subject] for classes of member.
func ClassSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"class/"},
		Effects: []string{
			proposal.EffectClass, proposal.EffectClassEnd, proposal.EffectClassMove, proposal.EffectClassDemote,
		},
		Tables: []api.SubjectTable{{Name: "classes", Title: "Classes of member", Like: MemberClass{},
			Read: func(pr *api.Presenter, p *api.RowPage) error {
				return api.AddPage(p, describeClasses(pr), "", nil)
			},
			Successor: func(p api.Predecessor) api.LeftItems { return api.AllInForce(p.People.Classes.Len()) }}},
	}
}

func (c MemberClass) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(c.Name), api.ColumnSpec{Name: "members", Title: "Members"}.With(c.Members),
		api.ForPrograms("votes", c.Votes), api.ForPrograms("dues", c.Dues), api.ForPrograms("limit", c.Limit),
		api.ForPrograms("unit", c.Unit), api.DecisionColumn.With(c.Decision),
	}
}
