package network

import (
	"slices"

	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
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
}

// Check validates t without any state.
func (t Terms) Check() error {
	switch n := len(t.Delegates); {
	case t.ID == record.ID{} || !isName(t.Name):
		return reason.New("outside/code")
	case t.Limit < 0 || t.Limit > ledger.MaxAmount:
		return reason.New("amount/out-of-range", t.Limit, 0, int64(ledger.MaxAmount))
	case n < 1 || n > maxDelegates || !slices.Equal(t.Delegates, record.SortIDs(slices.Clone(t.Delegates))):
		return reason.New("outside/delegates", maxDelegates)
	}
	return nil
}

func isName(s string) bool { return s != "" && len(s) <= member.MaxNameLen && text.CheckName(s) == nil }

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

// Decide applies the terms of a passed proposal.
func (s *State) Decide(people *member.State, l *ledger.State, decision record.ID, t Terms) error {
	was, linked := s.Link()
	link := Link{Terms: t, Account: ledger.DerivedID(t.ID, "network/account", record.ID{}), Decision: decision}
	owner, exists := l.Owners.Get(link.Account)
	switch _, hasUnit := people.Unit(t.Unit); {
	case people.IsNetwork() && !linked:
		return reason.New("outside/nested")
	case !hasUnit:
		return reason.New("unit/unknown", t.Unit)
	case exists && owner.Unit != t.Unit:
		return reason.New("outside/unit", owner.Unit)
	case was.Terms.ID == t.ID:
	case t.Limit == 0:
		return reason.New("outside/none")
	case linked && (!was.Closed || s.HasOpen(was.Account)):
		return reason.New("outside/second", was.Terms.Name)
	}
	for _, id := range t.Delegates {
		if m, _ := people.Members.Get(id); !people.InGoodStanding(m) {
			return reason.New("outside/unfit", id)
		}
	}
	if t.Limit == 0 {
		link.Closed, link.Terms.Limit = true, was.Terms.Limit
	}
	for _, id := range slices.Concat(was.Terms.Delegates, was.Former) {
		if !slices.Contains(t.Delegates, id) && len(link.Former) < maxDelegates {
			link.Former = append(link.Former, id)
		}
	}
	for key := range s.Reports.All() {
		if device, _ := people.Devices.Get(key); was.Terms.ID != t.ID || !slices.Contains(t.Delegates, device.Member) {
			s.Reports.Delete(key)
		}
	}
	s.link.Put(record.ID{}, link)
	l.PutOwner(ledger.Owner{ID: link.Account, Kind: ledger.OwnerNetwork, Name: t.Name, Unit: t.Unit})
	return nil
}
