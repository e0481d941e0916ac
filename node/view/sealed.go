package view

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/node/seal"
)

// Unseal opens a sealed text. The error is a sentence to show in its place. The caller must not put the result into a
// record, a task, a notification, a log or a file that the user has not asked for.
func (v *View) Unseal(doc record.ID) (string, error) {
	t, ok := v.State.Sealed.Get(doc)
	switch {
	case !ok || v.State.Erasures.Has(doc):
		return "", reason.New("sealed/gone")
	case v.Keyring == nil:
		return "", reason.New(seal.NoKey)
	case v.Locked:
		return "", reason.New("sealed/locked")
	}
	words, err := v.Keyring.Open(v.State, t)
	me := v.Own().Me.ID
	fromPaper := slices.Contains(t.Header.Roles, sealed.Role{Name: sealed.Paper, Of: me})
	switch {
	case !reason.Is(err, seal.NoKey):
	case v.Reads(t):
		if holders := v.keyHolders(t); len(holders) > 0 {
			return "", reason.New("sealed/no-key", holders)
		}
		err = reason.New("sealed/lost")
	case fromPaper && v.State.People.Links.Has(me):
		err = reason.New("sealed/unconfirmed")
	case fromPaper, slices.Contains(v.NamedReaders(t), me):
		err = reason.New("sealed/old-root")
	}
	return text.Lines(words), err
}

// Reads reports whether the user is a reader of t, by name or through a role. This device may still lack the key.
func (v *View) Reads(t sealed.Text) bool {
	me := v.Own().Me
	holds := func(role sealed.Role) bool { return slices.Contains(v.State.RoleHolders(role), me.ID) }
	return seal.CanRead(me) && (slices.Contains(t.Header.Roots, me.Root) || slices.ContainsFunc(t.Header.Roles, holds))
}

// NamedReaders returns the people whose root keys a text names.
func (v *View) NamedReaders(t sealed.Text) (people []record.ID) {
	for _, root := range t.Header.Roots {
		if id, ok := v.State.People.Persons.Get(member.MemberID(v.State.People.Coop, root)); ok {
			people = append(people, id)
		}
	}
	return people
}

// keyHolders returns the people who have another authorized device to which the key of t was sent.
func (v *View) keyHolders(t sealed.Text) (people []record.ID) {
	const maxDeliveries = 16 // anyone can add more
	recipients := slices.Clone(t.Header.Recipients)
	for id := range FirstOf(v.State.DeliveriesOf(t.ID), maxDeliveries) {
		delivery, _ := v.State.Deliveries.Get(id)
		recipients = append(recipients, delivery.Recipients...)
	}
	for _, key := range recipients {
		if m, err := v.State.People.Author(key); err == nil && key != v.Device {
			people = append(people, m.ID)
		}
	}
	return record.SortIDs(people)
}
