package desk

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/record"
)

// ForPages returns the view from which the user's pages are built. For a guest or a former member it is limited to the
// accounts that they use: their own, and those for which they are a helper. See [Desk.Sees].
//
// This is discretion and not access control. The device holds every record, and commands show them all.
func (d *Desk) ForPages() *Desk {
	if d.State == nil {
		return d
	}
	limited := *d
	if former, gone := d.FormerMember(); gone {
		limited.usable = []record.ID{former.ID}
	} else if d.Me.Status == member.StatusAssociate {
		limited.usable = append([]record.ID{d.Me.ID}, d.State.People.HelpedBy(d.Me)...)
	} else {
		return d
	}
	return &limited
}

// SeesAll reports whether the view may show every account. It is false only for some results of [Desk.ForPages].
func (d *Desk) SeesAll() bool { return d.usable == nil }

// Sees reports whether the view may show something that concerns the given accounts, such as a payment between them.
// It is enough that the user uses one of them.
func (d *Desk) Sees(accounts ...record.ID) bool {
	usable := func(id record.ID) bool { return slices.Contains(d.usable, id) }
	return d.SeesAll() || slices.ContainsFunc(accounts, usable)
}
