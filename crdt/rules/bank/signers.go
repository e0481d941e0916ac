package bank

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// Signers applies the two-person rule to one state of the membership. Both signers are treasurers.
// If there is only one treasurer, or none is independent, the other signer is any member in good standing who is not
// an auditor.
type Signers struct {
	people     *member.State
	treasurers []record.ID
	payees     []record.ID // see [Signers.For]
	buyers     bool        // see [Signers.ForLine]
}

// SignersOf returns the signers of a co-op. It visits every person, so call it once per operation.
func SignersOf(people *member.State) Signers {
	return Signers{people: people, treasurers: people.Holders(member.Treasurer)}
}

// For returns the signers of money that goes to the payees. See [member.State.TwoSigners]. In a co-op where nobody
// is independent of them, any two signers do.
func (s Signers) For(payees ...record.ID) Signers {
	s.payees = nil
	if len(s.treasurers) == 0 || !slices.ContainsFunc(payees, s.people.Members.Has) {
		return s
	}
	for id, m := range s.people.Members.All() {
		if (s.IsTreasurer(id) || s.maySecond(m)) && s.people.TwoSigners(s.treasurers[0], id, payees...) {
			s.payees = payees
			break
		}
	}
	return s
}

// OrFor returns s if someone is independent of its payees, and otherwise the signers for other payees.
func (s Signers) OrFor(payees ...record.ID) Signers {
	if len(s.payees) > 0 {
		return s
	}
	return s.For(payees...)
}

// ForAccount is like [Signers.For], for the beneficiary of a counter-account.
func (s Signers) ForAccount(l *ledger.State, other record.ID) Signers {
	return s.For(l.Beneficiary(s.people, other))
}

// ForLine is like [Signers.For], for a line that is not posted yet. With [member.CustomerBaskets], a buyer can also
// sign the cash that a customer pays for the co-op's goods, and be the first to do so. With
// [member.SettledOrders], that includes cash that the customer gets back.
func (s Signers) ForLine(l *ledger.State, k Key, other record.ID, p Purpose) Signers {
	s = s.ForAccount(l, other)
	refunds := s.people.Has(member.SettledOrders)
	if p.ForSale() && (k.Amount > 0 || refunds) && s.people.Has(member.CustomerBaskets) {
		account, _ := l.Owners.Get(k.Account)
		s.buyers = account.Kind == ledger.OwnerCash && !s.people.Members.Has(other)
	}
	return s
}

// mayStart reports whether a person can be the first signer of a line.
func (s Signers) mayStart(who record.ID) bool {
	if s.IsTreasurer(who) {
		return true
	}
	m, _ := s.people.Members.Get(who)
	return s.buyers && len(s.treasurers) > 0 && s.people.MayBuy(m) && s.maySecond(m)
}

func (s Signers) maySecond(m member.Member) bool {
	return s.people.InGoodStanding(m) && !m.Holds(member.Auditor)
}

// treasurersSuffice reports whether two of the treasurers can sign together.
func (s Signers) treasurersSuffice() bool {
	return slices.ContainsFunc(s.treasurers, func(t record.ID) bool {
		return s.people.TwoSigners(s.treasurers[0], t, s.payees...)
	})
}

// IsTreasurer reports whether a person is a treasurer.
func (s Signers) IsTreasurer(who record.ID) bool { return slices.Contains(s.treasurers, who) }

// May reports whether a person can be one of the two signers.
func (s Signers) May(who record.ID) bool {
	if s.mayStart(who) {
		return true
	}
	m, _ := s.people.Members.Get(who)
	return len(s.treasurers) > 0 && !s.treasurersSuffice() && s.maySecond(m)
}

// Check returns an error unless a person can be one of the two signers.
func (s Signers) Check(who record.ID) error {
	switch {
	case s.May(who):
		return nil
	case len(s.treasurers) == 1:
		return reason.New("bank/not-second-signer", who)
	}
	return reason.New("bank/not-treasurer", who)
}

// Pair reports whether the signatures of a and b together are enough.
func (s Signers) Pair(a, b record.ID) bool {
	return s.people.TwoSigners(a, b, s.payees...) && s.May(a) && s.May(b) && (s.IsTreasurer(a) || s.IsTreasurer(b))
}

// MayCorrect reports whether second can complete a correction that first has signed, and from which some accounts gain.
// With [member.SettledBooks], any independent member can if no other treasurer is independent, and someone who gains
// can if nobody is.
func (s Signers) MayCorrect(first, second record.ID, gain []record.ID) bool {
	pair, gains := s.For(gain...).Pair(first, second), slices.Contains(gain, second)
	if plain := pair && !gains; plain || !s.people.Has(member.SettledBooks) || !s.IsTreasurer(first) {
		return plain
	}
	independent := func(who record.ID) bool {
		m, _ := s.people.Members.Get(who)
		tied := slices.ContainsFunc(gain, func(account record.ID) bool { return !s.people.Independent(who, account) })
		return who != first && !tied && (s.IsTreasurer(who) || s.maySecond(m))
	}
	if !gains {
		return independent(second) && !slices.ContainsFunc(s.treasurers, independent)
	}
	for id := range s.people.Members.All() {
		if independent(id) {
			return false
		}
	}
	return pair
}
