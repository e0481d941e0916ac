package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// MaxHelpers is the most authorizations that one account can have. It is a protocol constant.
const MaxHelpers = 16

// Scope is a set of things that a helper may do.
type Scope uint8

// The scopes. None includes voting, keys, roles or further authorizations.
const (
	ScopeOrder  Scope = 1 << iota // baskets, standing orders and the shelf
	ScopePay                      // payments and requests
	ScopeTrade                    // deals
	ScopeShifts                   // signing up for shifts

	AllScopes = ScopeOrder | ScopePay | ScopeTrade | ScopeShifts
)

// Names returns the keywords of the scopes in s, from the lowest bit up.
func (s Scope) Names() (names []string) {
	for i, name := range []string{"order", "pay", "trade", "shifts"} {
		if s&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return names
}

// HelperTerms say who may act on an account, and how far.
type HelperTerms struct {
	_         struct{}      `cbor:",toarray"`
	Helper    record.ID     `field:"1"` // a person, or zero if Role or Invite is set
	Role      string        `field:"2"` // all holders of this role, who share the totals
	Invite    record.Key    `field:"3"` // whoever joins with this invitation
	May       Scope         `field:"4"`
	Unlimited bool          `field:"5"` // whether there is no total, as in a household
	Totals    []HelperTotal `field:"6"` // sorted by unit; nothing can be spent in other units
}

// HelperTotal is the most that a helper may spend in one unit until the authorization is renewed.
type HelperTotal struct {
	_      struct{} `cbor:",toarray"`
	Unit   string   `field:"1"`
	Amount int64    `field:"2"` // minor units
}

// Key identifies the person, role or invitation that t authorizes.
func (t HelperTerms) Key() record.ID {
	switch {
	case t.Role != "":
		return record.DomainDerived.Hash(record.Marshal([]string{"helper/role", t.Role}))
	case t.Invited():
		return record.DomainDerived.Hash(record.Marshal([]any{"helper/invite", t.Invite}))
	}
	return t.Helper
}

// Invited reports whether the helper has yet to join.
func (t HelperTerms) Invited() bool { return t.Invite != record.Key{} }

// Covers reports whether t names m or one of m's roles.
func (t HelperTerms) Covers(m Member) bool {
	return (t.Helper == m.ID && m.ID != record.ID{}) || m.Holds(t.Role)
}

// Authorization lets a helper act on the account of its owner.
type Authorization struct {
	_     struct{} `cbor:",toarray"`
	Terms HelperTerms
	Spent []int64   // minor units, for each of Terms.Totals
	Act   record.ID // the operation that gave or last renewed it
}

// Helped holds what concerns the helpers of one account.
type Helped struct {
	_              struct{} `cbor:",toarray"`
	Authorizations []Authorization
	Change         DevicelessChange // the change that waits for a second officer, if ChangeBy is set
	ChangeBy       record.ID
	ChangeAct      record.ID
}

// Helping holds the tables that [Helpers] added.
type Helping struct {
	Helped table.Table[record.ID, Helped] // by owner
	// Acted has the helper behind a record, payment or sign-up.
	Acted table.Table[record.ID, record.ID]

	owners  table.Table[pair, bool]       // index: a [HelperTerms.Key], and each owner who has authorized it
	counted table.Table[record.ID, int64] // what each basket, deal or payment has taken from a total
}

// HelperTables lists the tables, which package coop serializes once the co-op has adopted [Helpers].
func (s *Helping) HelperTables() []table.Any {
	return []table.Any{table.Of(&s.Helped), table.Of(&s.Acted), table.Of(&s.owners), table.Of(&s.counted)}
}

// Authorizations returns the authorizations of an account. The caller must not modify them.
func (s *Helping) Authorizations(owner record.ID) []Authorization {
	h, _ := s.Helped.Get(owner)
	return h.Authorizations
}

// Authorized returns the authorization of an account that has a [HelperTerms.Key].
func (s *Helping) Authorized(owner, key record.ID) (Authorization, bool) {
	for _, a := range s.Authorizations(owner) {
		if a.Terms.Key() == key {
			return a, true
		}
	}
	return Authorization{}, false
}

// helperKeys returns the keys under which m can be authorized, in order of precedence.
func helperKeys(m Member) []record.ID {
	keys := []record.ID{m.ID}
	for _, role := range m.Offices {
		keys = append(keys, HelperTerms{Role: role}.Key())
	}
	return keys
}

// AuthorizationOf returns the authorization under which helper acts for owner: the one in their own name, or else
// that of their first role that has one.
func (s *Helping) AuthorizationOf(helper Member, owner record.ID) (Authorization, error) {
	if a, ok := s.Authorized(owner, helper.ID); ok { // the usual case needs no hash of a role
		return a, nil
	}
	for _, key := range helperKeys(helper)[1:] {
		if a, ok := s.Authorized(owner, key); ok {
			return a, nil
		}
	}
	return Authorization{}, reason.New("helper/none", helper.ID, owner)
}

// ActsFor reports whether one person may act on another's account.
func (s *State) ActsFor(helper, owner record.ID) bool {
	m, _ := s.Members.Get(helper)
	return slices.ContainsFunc(s.Authorizations(owner), func(a Authorization) bool { return a.Terms.Covers(m) })
}

// HelpedBy returns the sorted IDs of the people for whom m may act.
func (s *Helping) HelpedBy(m Member) (owners []record.ID) {
	for _, key := range helperKeys(m) {
		owners = append(owners, s.ownersUnder(key)...)
	}
	return record.SortIDs(owners)
}

func (s *Helping) ownersUnder(key record.ID) (owners []record.ID) {
	for k := range s.owners.From(pair{Under: key}) {
		if k.Under != key {
			break
		}
		owners = append(owners, k.Is)
	}
	return owners
}

// putAuthorization adds an authorization, or replaces the one with the same key.
func (s *Helping) putAuthorization(owner record.ID, a Authorization) {
	h, _ := s.Helped.Get(owner)
	key := a.Terms.Key()
	h.Authorizations = append(without(h.Authorizations, key), a)
	slices.SortFunc(h.Authorizations, func(a, b Authorization) int { return a.Terms.Key().Compare(b.Terms.Key()) })
	s.Helped.Put(owner, h)
	s.owners.Put(pair{Under: key, Is: owner}, true)
}

func without(all []Authorization, key record.ID) (rest []Authorization) {
	for _, a := range all {
		if a.Terms.Key() != key {
			rest = append(rest, a)
		}
	}
	return rest
}

// endAuthorization ends an authorization if it exists, and revokes its invitation if that is still open.
func (s *State) endAuthorization(owner, key record.ID) {
	a, ok := s.Authorized(owner, key)
	if !ok {
		return
	}
	if i, ok := s.Invites.Get(a.Terms.Invite); ok && i.Used < i.Uses {
		i.Revoked = true
		s.Invites.Put(i.Key, i)
	}
	h, _ := s.Helped.Get(owner)
	h.Authorizations = without(h.Authorizations, key)
	s.Helped.Put(owner, h)
	s.owners.Delete(pair{Under: key, Is: owner})
	s.dropTies(owner, func(helper Member, _ tie) bool { return !s.ActsFor(helper.ID, owner) })
}

// endHelpersOf ends all authorizations of an account, and any change that waits for a second officer.
func (s *State) endHelpersOf(owner record.ID) {
	for _, a := range s.Authorizations(owner) {
		s.endAuthorization(owner, a.Terms.Key())
	}
	if s.Helped.Has(owner) {
		s.Helped.Put(owner, Helped{})
	}
}

// EndRoleAsHelper ends every authorization that names a role.
func (s *State) EndRoleAsHelper(role string) {
	key := HelperTerms{Role: role}.Key()
	for _, owner := range s.ownersUnder(key) {
		s.endAuthorization(owner, key)
	}
}

// endHelping ends the authorizations that name a person as owner or as helper.
func (s *State) endHelping(id record.ID) {
	s.endHelpersOf(id)
	for _, owner := range s.ownersUnder(id) {
		s.endAuthorization(owner, id)
	}
}

// CountSpending counts a helper's act towards their total, or fails if that would be exceeded. cost is by how much the
// act raised what the owner has paid or promised for thing. A negative cost gives back at most what this authorization
// has counted for the same thing, so that undoing someone else's spending gains nothing.
func (s *State) CountSpending(helper Member, owner, thing record.ID, cost reason.Amount) error {
	a, err := s.AuthorizationOf(helper, owner)
	if err != nil || a.Terms.Unlimited {
		return err
	}
	return s.countSpending(a, owner, thing, cost)
}

func (a Authorization) spendingKey(owner, thing record.ID, unit string) record.ID {
	type spending struct {
		_                         struct{} `cbor:",toarray"`
		Act, Helper, Owner, Thing record.ID
		Unit                      string
	}
	key := spending{Act: a.Act, Helper: a.Terms.Key(), Owner: owner, Thing: thing, Unit: unit}
	return record.DomainDerived.Hash(record.Marshal(&key))
}

// ReturnUnspent gives each helper of an account back what thing has used beyond its cost, and reports whether any had.
func (s *State) ReturnUnspent(owner, thing record.ID, cost reason.Amount) (returned bool) {
	for _, a := range s.Authorizations(owner) {
		if counted, _ := s.counted.Get(a.spendingKey(owner, thing, cost.Unit)); counted > cost.N {
			_ = s.countSpending(a, owner, thing, reason.Amount{N: cost.N - counted, Unit: cost.Unit}) // a fall
			returned = true
		}
	}
	return returned
}

// ReturnSpending gives each helper of an account back what they have spent on thing, up to an amount.
func (s *State) ReturnSpending(owner, thing record.ID, most reason.Amount) {
	for _, a := range s.Authorizations(owner) {
		_ = s.countSpending(a, owner, thing, reason.Amount{N: -most.N, Unit: most.Unit}) // only a rise can fail
	}
}

func (s *State) countSpending(a Authorization, owner, thing record.ID, cost reason.Amount) error {
	key := a.spendingKey(owner, thing, cost.Unit)
	counted, _ := s.counted.Get(key)
	if cost.N = max(cost.N, -counted); cost.N == 0 {
		return nil
	}
	left := reason.Amount{Unit: cost.Unit}
	i := slices.IndexFunc(a.Terms.Totals, func(t HelperTotal) bool { return t.Unit == cost.Unit })
	if i >= 0 {
		left.N = a.Terms.Totals[i].Amount - a.Spent[i]
	}
	if cost.N > left.N {
		return reason.New("helper/total", cost, left, owner)
	}
	a.Spent = slices.Clone(a.Spent)
	a.Spent[i] += cost.N
	s.counted.Put(key, counted+cost.N)
	s.putAuthorization(owner, a)
	return nil
}
