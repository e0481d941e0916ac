package messages

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/node/seal"
	"coop/node/view"
)

// Readers returns who would read a message to a person, apart from the user. If it is about a trade of theirs
// with an account that the user uses, parties are the trade's accounts, and their helpers read it too.
func Readers(v *view.View, to record.ID, parties []record.ID) ([]record.ID, error) {
	people, me := v.State.People, v.Own().Me.ID
	cannotRead := func(id record.ID) bool { m, _ := people.Members.Get(id); return !seal.CanRead(m) }
	readers := []record.ID{to}
	switch m, isPerson := people.Members.Get(to); {
	case !isPerson && !people.Awaited.Has(to):
		return nil, reason.New("message/coop-account")
	case to == v.Me.ID:
		return nil, reason.New("message/to-self")
	case isPerson && m.WithoutDevice() && !m.Gone():
		if readers = v.State.HelpersOf(to); len(readers) == 0 {
			return nil, reason.New("message/no-helper", to)
		}
	case cannotRead(to):
		return nil, reason.New("message/unreachable", to)
	}
	if slices.Contains(parties, to) && actsForAny(v, me, parties) {
		for _, party := range parties {
			readers = append(append(readers, party), v.State.HelpersOf(party)...)
		}
	} else if account := repliesFor(v, to); account != (record.ID{}) {
		readers = append(readers, v.State.HelpersOf(account)...)
	}
	readers = slices.DeleteFunc(readers, func(id record.ID) bool { return id == me || cannotRead(id) })
	return record.SortIDs(readers), nil
}

// Roles returns the roles through which a message follows the members without a device whom it is for. The
// arguments are those of [Readers].
func Roles(v *view.View, to record.ID, parties []record.ID) (roles []sealed.Role) {
	if !slices.Contains(parties, to) || !actsForAny(v, v.Own().Me.ID, parties) {
		parties = []record.ID{to}
		if account := repliesFor(v, to); account != (record.ID{}) {
			parties = append(parties, account)
		}
	}
	for _, party := range parties {
		if v.State.People.WithoutDevice(party) {
			roles = append(roles, sealed.Role{Name: sealed.Paper, Of: party})
		}
	}
	return roles
}

func actsForAny(v *view.View, person record.ID, accounts []record.ID) bool {
	return slices.ContainsFunc(accounts, func(account record.ID) bool {
		return account == person || v.State.People.ActsFor(person, account)
	})
}
