package view

import (
	"sync"

	"coop/crdt/lookalike"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// A roster indexes the names of a co-op's people. It is immutable, so successive views can share it.
type roster struct {
	alike lookalike.Names[member.Member]
	plain map[record.ID]string // the names of those who are in the co-op and resemble nobody else
}

func newRoster(people *member.State) *roster {
	r := &roster{alike: lookalike.Names[member.Member]{}, plain: map[record.ID]string{}}
	for _, m := range people.Members.All() {
		for _, name := range m.Names() {
			r.alike.Add(name, m)
		}
	}
	for _, a := range people.Awaited.All() {
		r.alike.Add(a.Name, member.Member{ID: a.ID, Name: a.Name})
	}
	for id, m := range people.Members.All() {
		person, aliased := people.Persons.Get(id)
		if (!aliased || person == id) && !m.Gone() && r.like(m) == nil && !lookalike.Contains(m.Name, member.Treasury) {
			r.plain[id] = m.Name
		}
	}
	return r
}

// like implements [Labels.Alike].
func (r *roster) like(m member.Member) (others []member.Member) {
	seen := map[record.ID]bool{m.ID: true}
	for _, o := range r.alike.Like(m.Name) {
		if !seen[o.ID] && (m.Gone() || !o.Gone()) {
			others = append(others, o)
		}
		seen[o.ID] = true
	}
	return others
}

// A lazyRoster builds the roster of a snapshot on first use.
type lazyRoster struct {
	of  *member.State
	get func() *roster
}

func newLazyRoster(people *member.State) lazyRoster {
	return lazyRoster{people, sync.OnceValue(func() *roster { return newRoster(people) })}
}

func (r lazyRoster) fits(people *member.State) bool {
	return r.of != nil && r.of.Members.Identity() == people.Members.Identity() &&
		r.of.Awaited.Identity() == people.Awaited.Identity() && r.of.Persons.Identity() == people.Persons.Identity()
}
