package network

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// maxDelegates is a protocol constant.
const maxDelegates = 10

// Terms is the body of the effect that creates, changes or closes the outside account.
type Terms struct {
	_         struct{}    `cbor:",toarray"`
	ID        record.ID   `field:"1"` // the co-op's ID as a member of the network
	Name      string      `field:"2"` // the network's
	Unit      string      `field:"3"`
	Limit     int64       `field:"4"` // in minor units, both ways; 0 closes the account
	Delegates []record.ID `field:"5"` // sorted

	// A [Link] stores none of the following.

	// NetworkUnit is the network's unit, which trades one for one with Unit. It is "" if the vote does not state it.
	NetworkUnit string `field:"6,since=7" cbor:"-"`
	// These leave a term as it is when the vote passes, whatever has been decided since it was opened.
	KeepsLimit     bool `field:"7,since=7" cbor:"-"`
	KeepsDelegates bool `field:"8,since=7" cbor:"-"`
}

// Check validates t without any state.
func (t Terms) Check() error {
	switch n := len(t.Delegates); {
	case t.ID == record.ID{} || !isName(t.Name), t.NetworkUnit != "" && !isUnit(t.NetworkUnit):
		return reason.New("outside/code")
	case t.Limit < 0 || t.Limit > ledger.MaxAmount:
		return reason.New("amount/out-of-range", t.Limit, 0, int64(ledger.MaxAmount))
	case n < 1 || n > maxDelegates || !slices.Equal(t.Delegates, record.SortIDs(slices.Clone(t.Delegates))):
		return reason.New("outside/delegates", maxDelegates)
	}
	return nil
}

func isName(s string) bool { return s != "" && len(s) <= member.MaxNameLen && text.CheckName(s) == nil }

func isUnit(s string) bool { return isName(s) && len(s) <= member.MaxUnitCodeLen }

// Link is a co-op's membership of a network. Its slices must not be modified.
type Link struct {
	_        struct{}  `cbor:",toarray"`
	Terms    Terms     // once it is closed, with the last limit, within which payments can still be returned
	Account  record.ID // the owner of the outside account
	Closed   bool
	Decision record.ID   // the proposal that last changed it
	Former   []record.ID // the latest people who have ceased to be delegates
}

// Link returns the co-op's latest link, or false if it never had one.
func (s *State) Link() (Link, bool) { return s.link.Get(record.ID{}) }

// Balance returns the balance of the outside account. It is positive if the co-op owes the network.
func (k Link) Balance(l *ledger.State) int64 {
	return l.Account(ledger.AccountKey{Unit: k.Terms.Unit, Owner: k.Account}).Balance
}

// IsDelegate reports whether m may act as a delegate.
func (k Link) IsDelegate(people *member.State, m member.Member) bool {
	return slices.Contains(k.Terms.Delegates, m.ID) && people.InGoodStanding(m)
}

// StatedUnit returns the network's unit as the votes on the link have stated it, or "". required is false for a link
// from before [member.NetworkUnits] that has never stated one. Such a link trades whatever the network's unit is.
func (s *State) StatedUnit() (unit string, required bool) { return s.stated.Get(record.ID{}) }

// MayChangeUnit reports whether a vote can still give the outside account another unit.
func (s *State) MayChangeUnit(people *member.State, l *ledger.State) bool {
	link, _ := s.Link()
	return people.Has(member.NetworkUnits) && !s.carried.Has(link.Account) && link.Balance(l) == 0
}

// Decide applies the terms of a passed proposal.
func (s *State) Decide(people *member.State, l *ledger.State, decision record.ID, t Terms) error {
	if err := s.checkTerms(people, l, t); err != nil {
		return err
	}
	was, _ := s.Link()
	link := Link{Account: accountOf(t), Closed: t.Limit == 0, Decision: decision}
	link.Terms = Terms{ID: t.ID, Name: t.Name, Unit: t.Unit, Limit: t.Limit, Delegates: t.Delegates}
	if t.KeepsLimit {
		link.Closed = was.Closed
	}
	if t.KeepsLimit || link.Closed {
		link.Terms.Limit = was.Terms.Limit
	}
	if t.KeepsDelegates {
		link.Terms.Delegates = was.Terms.Delegates
	}
	for _, id := range slices.Concat(was.Terms.Delegates, was.Former) {
		if !slices.Contains(link.Terms.Delegates, id) && len(link.Former) < maxDelegates {
			link.Former = append(link.Former, id)
		}
	}
	s.dropStatements(people, was.Terms, link.Terms)
	sameAccount := was.Terms.ID == t.ID && was.Terms.Unit == t.Unit
	if people.Has(member.NetworkUnits) && (t.NetworkUnit != "" || !sameAccount) {
		s.stated.Put(record.ID{}, t.NetworkUnit)
	}
	s.link.Put(record.ID{}, link)
	l.PutOwner(ledger.Owner{ID: link.Account, Kind: ledger.OwnerNetwork, Name: t.Name, Unit: t.Unit})
	return nil
}

func accountOf(t Terms) record.ID { return ledger.DerivedID(t.ID, "network/account", record.ID{}) }

// checkTerms returns an error unless t can replace the present terms.
func (s *State) checkTerms(people *member.State, l *ledger.State, t Terms) error {
	was, linked := s.Link()
	owner, exists := l.Owners.Get(accountOf(t))
	changesUnit := was.Terms.ID == t.ID && t.Limit > 0 && !t.KeepsLimit && s.MayChangeUnit(people, l)
	switch _, hasUnit := people.Unit(t.Unit); {
	case people.IsNetwork() && !linked:
		return reason.New("outside/nested")
	case !hasUnit:
		return reason.New("unit/unknown", t.Unit)
	case exists && owner.Unit != t.Unit && !changesUnit:
		return reason.New("outside/unit", owner.Unit)
	case was.Terms.ID == t.ID:
	case t.Limit == 0 || t.KeepsLimit || t.KeepsDelegates:
		return reason.New("outside/none")
	case linked && (!was.Closed || s.HasOpen(was.Account)):
		return reason.New("outside/second", was.Terms.Name)
	}
	for _, id := range t.Delegates {
		if m, _ := people.Members.Get(id); !people.InGoodStanding(m) && !t.KeepsDelegates {
			return reason.New("outside/unfit", id)
		}
	}
	return nil
}

// dropStatements drops the reports and requests that were signed under the terms was, and do not hold under now.
func (s *State) dropStatements(people *member.State, was, now Terms) {
	holds := func(author record.ID) bool {
		return was.ID == now.ID && was.Unit == now.Unit && slices.Contains(now.Delegates, author)
	}
	for key := range s.Reports.All() {
		if device, _ := people.Devices.Get(key); !holds(device.Member) {
			s.Reports.Delete(key)
		}
	}
	for key, r := range s.requests.All() {
		if !holds(r.By) {
			s.requests.Delete(key)
		}
	}
}
