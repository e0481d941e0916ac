package desk

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// ForPages returns the view from which the user's pages are built. For a guest or a former member it is limited to the
// accounts that they use: their own, and those for which they are a helper. See [Desk.Sees]. The bylaw
// [member.Privacy] limits it for everyone but admins, treasurers and auditors. See [Desk.SeesTrade].
//
// This is discretion and not access control. The device holds every record, and commands show them all.
func (d *Desk) ForPages() *Desk {
	if d.State == nil {
		return d
	}
	limited := *d
	limited.onPages = true
	if former, gone := d.FormerMember(); gone {
		limited.usable = []record.ID{former.ID}
	} else if d.Me.Status == member.StatusAssociate {
		limited.usable = append([]record.ID{d.Me.ID}, d.State.People.HelpedBy(d.Me)...)
	}
	if laws := d.State.People.Bylaws; laws.Discreet() && !slices.ContainsFunc(overseers, d.Me.Holds) {
		own := slices.Concat(limited.usable, []record.ID{d.Me.ID}, d.State.People.HelpedBy(d.Me))
		limited.discreet = discretion{laws.Text(member.Privacy), own}
	}
	return &limited
}

// overseers are the roles that see every figure, whatever the bylaws say.
var overseers = []string{member.Sponsor, member.Treasurer, member.Auditor}

// discretion is the bylaw [member.Privacy] as it applies to one view. It is zero if it hides nothing.
type discretion struct {
	level string
	own   []record.ID // the accounts that the user uses
}

// Discretion returns the value of the bylaw [member.Privacy] if that limits the view, and otherwise "".
func (d *Desk) Discretion() string { return d.discreet.level }

// concerns reports whether an account is one that the user uses, or one of the co-op's own. The account with a
// network stands for people.
func (d *Desk) concerns(account record.ID) bool {
	if d.State.Ledger.KindOf(account) == ledger.OwnerNetwork {
		return false
	}
	people := d.State.People
	return slices.Contains(d.discreet.own, account) || (!people.Members.Has(account) && !people.Awaited.Has(account))
}

// SeesTrade is like [Desk.Sees] for a payment, a deal or a statement, which the bylaws may hide if it involves only
// other people.
func (d *Desk) SeesTrade(accounts ...record.ID) bool {
	return d.Sees(accounts...) && (d.discreet.level == "" || slices.ContainsFunc(accounts, d.concerns))
}

// SeesBalance is like [Desk.Sees] for a balance, which the bylaws may hide if it is another person's.
func (d *Desk) SeesBalance(account record.ID) bool {
	return d.Sees(account) && (d.discreet.level != member.PrivacyBalances || d.concerns(account))
}

// SeesAll reports whether the view may show the co-op's books. It is false only on the pages of guests and former
// members.
func (d *Desk) SeesAll() bool { return d.usable == nil }

// Sees reports whether the view may show something that concerns the given accounts, such as a payment between them.
// It is enough that the user uses one of them.
func (d *Desk) Sees(accounts ...record.ID) bool {
	usable := func(id record.ID) bool { return slices.Contains(d.usable, id) }
	return d.SeesAll() || slices.ContainsFunc(accounts, usable)
}
