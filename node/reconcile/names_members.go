package reconcile

import (
	"slices"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/reconcile/internal/names"
)

// memberName is a person with the [names.Words] of their name.
type memberName struct {
	id    record.ID
	words []string
}

// membersNamed returns the people whose name a text is or, if it has several words, includes. Initials can stand for
// all but one of those. Someone is left out if another's name fits the same words and more.
func (p *planner) membersNamed(s string) (all []record.ID) {
	if p.memberNames == nil {
		p.memberNames = map[string][]memberName{}
		for _, m := range p.State.People.Members.All() {
			if m.Gone() && p.State.People.Linked(m.ID) {
				continue
			}
			for _, name := range [][]string{names.Words(m.Name), names.Respelled(m.Name)} {
				for _, word := range name {
					p.memberNames[word] = append(p.memberNames[word], memberName{m.ID, name})
				}
			}
		}
	}
	words := names.Words(s)
	missing := func(w string) bool {
		return !slices.Contains(words, w) && !slices.Contains(words, string([]rune(w)[0]))
	}
	var fitting []memberName
	for _, w := range words {
		for _, name := range p.memberNames[w] {
			if (len(name.words) > 1 || len(words) == 1) && !slices.ContainsFunc(name.words, missing) {
				fitting = append(fitting, memberName{name.id, commonWords(name.words, words)})
			}
		}
	}
	for _, name := range fitting {
		better := func(o memberName) bool {
			return len(o.words) > len(name.words) && len(commonWords(name.words, o.words)) == len(name.words)
		}
		if !slices.Contains(all, name.id) && !slices.ContainsFunc(fitting, better) {
			all = append(all, name.id)
		}
	}
	return all
}

func commonWords(a, b []string) []string {
	return slices.DeleteFunc(slices.Clone(a), func(w string) bool { return !slices.Contains(b, w) })
}

// partyName returns the name of a line's other party. If the bank gives none, it is that of the member in its text, or
// the whole text if that has several.
func (p *planner) partyName(l *Line) string {
	if l.Name != "" && !names.IsKindOfPayment(l.Name) {
		return l.Name
	}
	switch named := p.membersNamed(l.Text); len(named) {
	case 0:
		return l.Name
	case 1:
		return desk.NameOf(p.State, named[0])
	}
	return l.Text
}

// mayNameAnother reports whether a line's name leaves doubt that it is from a party.
func (p *planner) mayNameAnother(party string, l *Line) bool {
	name := p.partyName(l)
	return names.Unrelated(party, name) || names.Namesakes(party, name)
}

// otherPerson reports whether two names have nothing in common, or are those of different members.
func (p *planner) otherPerson(a, b string) bool { return names.Unrelated(a, b) || p.otherMembers(a, b) }

// otherMembers reports whether each of two texts names one member, and not the same.
func (p *planner) otherMembers(a, b string) bool {
	first, second := p.membersNamed(a), p.membersNamed(b)
	return len(first) == 1 && len(second) == 1 && first[0] != second[0]
}
