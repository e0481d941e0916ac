package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// tie is what a helper has done under their authorization for one account. It lasts as long as that authorization.
type tie uint8

const (
	tieActed    tie = iota + 1 // they have acted for the account, and so benefit from what it gets
	tieApproved                // they have approved money for it, and so may not act for it until a renewal
)

// Independence holds the tables that [IndependentSigners] and [ConfirmedLinks] added.
type Independence struct {
	Links table.Table[record.ID, Link] // the links that are not confirmed yet, by member

	ties table.Table[pair, tie] // an owner, and each helper who has a tie to their account
}

// IndependenceTables lists the tables, which package coop serializes once the co-op has adopted them.
func (s *Independence) IndependenceTables() []table.Any {
	return []table.Any{table.Of(&s.Links), table.Of(&s.ties)}
}

// Independent reports whether a person gains nothing from money that goes to an account. It is not theirs and, from
// [IndependentSigners] on, they have not acted for it as its helper. Merely being named as a helper ties nobody.
func (s *State) Independent(person, account record.ID) bool {
	t, _ := s.ties.Get(pair{Under: account, Is: person})
	return person != account && (t != tieActed || !s.ActsFor(person, account))
}

// TwoSigners reports whether first and second count as two signatures for money that goes to the accounts. They must
// be two people, of whom at least one is [State.Independent] of all of them. Every second signature is tested by it.
func (s *State) TwoSigners(first, second record.ID, accounts ...record.ID) bool {
	independent := func(person record.ID) bool {
		return !slices.ContainsFunc(accounts, func(account record.ID) bool { return !s.Independent(person, account) })
	}
	return first != second && (!s.Has(IndependentSigners) || independent(first) || independent(second))
}

// Interested reports whether a person has no say, as a director or a scrutineer, in a decision about an account.
func (s *State) Interested(person, account record.ID) bool {
	if s.Has(IndependentSigners) {
		return !s.Independent(person, account)
	}
	return person == account || s.ActsFor(person, account)
}

// NoteApproval records that the signers have approved money for an account. If all of them could use that account, the
// last independent one no longer can, so that nobody approves money first and spends it afterwards.
//
// From [SettledBooks] on, two signers for a member without a device bar nobody. Neither owns the account, their total
// is limited, and they cannot pay themselves from it.
func (s *State) NoteApproval(account record.ID, signers ...record.ID) {
	unrelated := func(person record.ID) bool { return person != account && !s.ActsFor(person, account) }
	if !s.Has(IndependentSigners) || len(s.Authorizations(account)) == 0 || slices.ContainsFunc(signers, unrelated) {
		return
	}
	if s.Has(SettledBooks) && s.WithoutDevice(account) && len(signers) > 1 && signers[0] != signers[1] &&
		!slices.Contains(signers, account) {
		return
	}
	for _, person := range slices.Backward(signers) {
		if s.Independent(person, account) {
			s.ties.Put(pair{Under: account, Is: person}, tieApproved)
			return
		}
	}
}

// NoteHelping ties a helper to the account for which they act. It fails if they have approved money for it.
func (s *State) NoteHelping(helper, owner record.ID) error {
	key := pair{Under: owner, Is: helper}
	switch t, _ := s.ties.Get(key); {
	case t == tieApproved:
		return reason.New("helper/approved-money", owner)
	case t != tieActed && s.Has(IndependentSigners):
		s.ties.Put(key, tieActed)
	}
	return nil
}

// AwaitsRenewal reports whether anyone may not use an authorization because of [State.NoteApproval].
func (s *State) AwaitsRenewal(owner record.ID, terms HelperTerms) bool {
	for k, t := range s.ties.From(pair{Under: owner}) {
		if k.Under != owner {
			break
		}
		if helper, _ := s.Members.Get(k.Is); t == tieApproved && terms.Covers(helper) {
			return true
		}
	}
	return false
}

// dropTies removes the ties to an account for which drop reports true.
func (s *State) dropTies(owner record.ID, drop func(helper Member, t tie) bool) {
	for k, t := range s.ties.From(pair{Under: owner}) {
		if k.Under != owner {
			return
		}
		if helper, _ := s.Members.Get(k.Is); drop(helper, t) {
			s.ties.Delete(k)
		}
	}
}

// TieEarlierHelpers runs when a co-op adopts [IndependentSigners]. The older rules did not store for whom a helper had
// acted, so whoever has acted at all is tied to each account for which they may act.
func (s *State) TieEarlierHelpers() {
	done := map[record.ID]bool{}
	for _, id := range s.Acted.All() {
		helper, _ := s.Members.Get(id)
		if !done[id] {
			done[id] = true
			for _, owner := range s.HelpedBy(helper) {
				s.ties.Put(pair{Under: owner, Is: id}, tieActed)
			}
		}
	}
}
