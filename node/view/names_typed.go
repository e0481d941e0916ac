package view

import (
	"slices"
	"strings"
	"unicode"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// TypedMember returns the command-line argument that identifies a person: their name if it is unambiguous and needs no
// quoting, and otherwise an ID prefix.
func TypedMember(s *coop.State, id record.ID) string {
	m, _ := s.People.Members.Get(id)
	if found, err := FindMember(s, m.Name); err != nil || found.ID != m.ID {
		return id.Short()
	}
	return shellSafeName(m.Name, id.Short())
}

// TypedDevice is like [TypedMember] for a device among those of its owner.
func TypedDevice(people *member.State, key record.Key) string {
	d, _ := people.Devices.Get(key)
	m, _ := people.Members.Get(d.Member)
	if found := devicesNamed(people, m, d.Name); len(found) != 1 || found[0].Key != key {
		return key.Short()
	}
	return shellSafeName(d.Name, key.Short())
}

// TypedSeat returns the command-line argument that proposes a device as a teller: its owner, followed by the device if
// they have several.
func TypedSeat(s *coop.State, key record.Key) string {
	d, _ := s.People.Devices.Get(key)
	m, _ := s.People.Members.Get(d.Member)
	isOther := func(other record.Key) bool { return other != key && s.People.Stands(other) }
	if !slices.ContainsFunc(m.Devices, isOther) {
		return TypedMember(s, m.ID)
	}
	return TypedMember(s, m.ID) + "/" + TypedDevice(s.People, key)
}

func shellSafeName(name, id string) string {
	odd := func(c rune) bool { return c != '-' && !unicode.In(c, unicode.L, unicode.M, unicode.Nd) }
	if strings.ContainsFunc(name, odd) || strings.HasPrefix(name, "-") {
		return id
	}
	return name
}
