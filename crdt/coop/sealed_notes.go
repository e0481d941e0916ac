package coop

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
)

// TradeParties returns the two accounts of a payment or a deal, and nothing for any other ID.
func (a *Acts) TradeParties(id record.ID) []record.ID {
	if p, ok := a.Ledger.Payments.Get(id); ok {
		return []record.ID{p.From, p.To}
	}
	if x, ok := a.Deals.Deals.Get(id); ok {
		return []record.ID{x.Owner, x.Requester}
	}
	return nil
}

// IsHelpersNote reports whether a message about a payment or a deal was written for its parties: by whoever entered
// it as a slip or as a helper, or by a third person who addressed both of them, as helpers do.
// It stays true when the help ends.
func (a *Acts) IsHelpersNote(t sealed.Text) bool {
	author, _ := a.People.Person(t.Owner)
	p, isPayment := a.Ledger.Payments.Get(t.Header.About)
	helper, _ := a.People.Acted.Get(p.ID)
	if isPayment && (helper == author.ID || (p.By == author.ID && a.Ledger.StatedDay(p) != 0)) {
		return true
	}
	helped := func(party record.ID) bool {
		owns := func(root record.Key) bool {
			id, _ := a.People.Persons.Get(member.MemberID(a.People.Coop, root))
			return id == party
		}
		return party != author.ID && (slices.ContainsFunc(t.Header.Roots, owns) ||
			slices.Contains(t.Header.Roles, sealed.Role{Name: sealed.Paper, Of: party}))
	}
	parties := a.TradeParties(t.Header.About)
	return len(parties) == 2 && helped(parties[0]) && helped(parties[1])
}

// outlastsAuthor reports whether doc is a helper's note of which one party still has a profile.
func (c *Coop) outlastsAuthor(doc record.ID) bool {
	t, _ := c.contents.Sealed.Get(doc)
	remains := func(party record.ID) bool {
		m, isPerson := c.committed.People.Members.Get(party)
		return isPerson && c.committed.KeepsProfile(m)
	}
	return slices.ContainsFunc(c.layer.TradeParties(t.Header.About), remains) && c.layer.IsHelpersNote(t)
}
