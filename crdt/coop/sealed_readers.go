package coop

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
)

// A readerRole returns the people who now hold a [sealed.Role]. A [subject] defines its own with a method like
// sealedRules.readerRoles. No rule depends on them.
type readerRole func(a *Acts, of record.ID) []record.ID

func (sealedRules) readerRoles() map[string]readerRole {
	return map[string]readerRole{
		sealed.Admins:  func(a *Acts, _ record.ID) []record.ID { return a.People.Holders(member.Sponsor) },
		sealed.Account: (*Acts).accountReaders,
		sealed.Paper:   (*Acts).paperReaders,
		sealed.Books: func(a *Acts, _ record.ID) []record.ID {
			return slices.Concat(a.People.Holders(member.Treasurer), a.People.Holders(member.Auditor))
		},
	}
}

func (a *Acts) accountReaders(person record.ID) []record.ID {
	if a.People.WithoutDevice(person) || a.People.Links.Has(person) {
		return a.HelpersOf(person)
	}
	return []record.ID{person}
}

// paperReaders keeps a vote to recover an account from opening its messages. Only the root key that a link brought
// has an entry of its own among the members, that of the former guest.
func (a *Acts) paperReaders(person record.ID) []record.ID {
	m, _ := a.People.Members.Get(person)
	if !m.WithoutDevice() && !a.People.Members.Has(member.MemberID(a.People.Coop, m.Root)) {
		return nil
	}
	return a.accountReaders(person)
}

// RoleHolders returns the people who hold a role of readers. Nobody holds one that this program does not know.
func (a *Acts) RoleHolders(role sealed.Role) []record.ID {
	for _, sub := range subjects {
		if s, ok := sub.subject.(interface{ readerRoles() map[string]readerRole }); ok {
			if holders := s.readerRoles()[role.Name]; holders != nil {
				return holders(a, role.Of)
			}
		}
	}
	return nil
}

// HelpersOf returns the people who may act on an account, by name or through a role, sorted by ID.
func (a *Acts) HelpersOf(owner record.ID) (helpers []record.ID) {
	for _, x := range a.People.Authorizations(owner) {
		if x.Terms.Role != "" {
			helpers = append(helpers, a.People.Holders(x.Terms.Role)...)
		} else if !x.Terms.Invited() {
			helpers = append(helpers, x.Terms.Helper)
		}
	}
	return record.SortIDs(helpers)
}

// DeferredRemovals returns the devices that their owners have revoked with acts that are not even applied
// provisionally. A thief can bring that about by filling the owner's backlog.
func (c *Coop) DeferredRemovals() (devices []record.Key) {
	people := c.People()
	for id := range c.deferred.All() {
		if ref := c.find(id); c.h.At(ref).Kind == member.KindRevoke {
			by, _ := people.Author(c.h.At(ref).Device)
			body := c.load(ref).Body
			for _, device := range by.Devices {
				if slices.Equal(body, member.NewRevoke(device)) {
					devices = append(devices, device)
				}
			}
		}
	}
	return devices
}
