package order

import (
	"cmp"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// successorID returns the ID of a chain's order for the week of closesAt. All orders of a chain share the second half
// of their IDs, so the result is the same on a node that has missed some of them.
func successorID(follows record.ID, closesAt int64) record.ID {
	const half = len(record.ID{}) / 2
	id := follows
	clear(id[:half])
	sum := ledger.DerivedID(id, KindCycle, ledger.PartyOf(closesAt/(7*day)))
	copy(id[:half], sum[:])
	return id
}

// assignID returns the ID of the order that the record opens. Partitioned nodes each continue a series, and only one
// of their records is accepted. They derive the same ID, so that the baskets of all sides count.
func (x act) assignID(b OpenBody) record.ID {
	before, _ := x.Orders.Get(b.Follows)
	continues := b.Unit == before.Unit && b.Supplier == before.Supplier // a basket states neither
	if !continues || !x.People.Has(member.SettledOrders) {
		return x.Record.ID
	}
	id := successorID(b.Follows, b.ClosesAt)
	if x.Orders.Has(id) { // a deadline was moved into an earlier week
		return x.Record.ID
	}
	x.opened.Put(x.Record.ID, id)
	return id
}

// Openings has the IDs of the orders that lack the ID of their opening record, by that record. It must not be modified.
func (s *State) Openings() table.Table[record.ID, record.ID] { return s.opened }

// OpenedBy returns the ID of the order that a record has opened, if it opened any, and otherwise the record's.
func (s *State) OpenedBy(act record.ID) record.ID {
	id, _ := lookup(s.opened, act)
	return cmp.Or(id, act)
}
