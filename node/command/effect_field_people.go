package command

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// PersonField is one person. Forms offer those who have one of the statuses.
func PersonField(statuses []member.Status) Field {
	return Field{
		FormField: FormField{
			Name: "who", Input: InputSelect, Label: reason.New("form/person"), Empty: reason.New("form/no-person"),
		},
		Offer: func(v *view.View) []Choice {
			return PersonChoices(v, func(m member.Member) bool { return slices.Contains(statuses, m.Status) })
		},
		Syntax: []string{",NAME"},
		Scan:   ScanItem,
		Read: func(a *Author, v Values, e *proposal.Effect) error {
			m, err := view.FindMember(a.State, v.Get("who"))
			e.Member = m.ID
			return err
		},
	}
}

// PeopleField is like [PersonField] for one or more people.
func PeopleField(statuses []member.Status) Field {
	f := PersonField(statuses).Labelled(reason.New("form/people"))
	f.Input = InputMany
	f.Syntax = []string{",NAME,NAME"}
	f.Scan = ScanList
	f.Read = func(a *Author, v Values, e *proposal.Effect) (err error) {
		e.Members, err = a.FindMembers(v["who"])
		return err
	}
	return f
}

// PersonChoices returns a choice for each person whom keep selects.
func PersonChoices(v *view.View, keep func(member.Member) bool) (choices []Choice) {
	labels := v.Labels()
	for id, m := range v.State.People.Members.All() {
		if keep != nil && keep(m) {
			choices = append(choices, Choice{Value: id.String(), Name: labels.Name(id)})
		}
	}
	return choices
}
