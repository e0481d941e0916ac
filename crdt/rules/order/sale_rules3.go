package order

import (
	"cmp"

	"coop/crdt/record"
	"coop/crdt/table"
)

// promise is the quantity of one article bought for the storefront's customers.
type promise struct {
	_      struct{} `cbor:",toarray"`
	Bought int64    // includes sales that were cancelled after the order had closed
	Kept   int64    // what the customers still want or, after the settlement, what they got
}

// SaleTables is like [State.Tables], for the tables that the storefront added.
func (s *State) SaleTables() []table.Any { return []table.Any{table.Of(&s.promises)} }

// ForCustomers returns the quantity of an article that customers got from a settled order.
func (s *State) ForCustomers(order record.ID, article uint32) int64 {
	p, _ := lookup(s.promises, articleKey{Order: order, Number: article})
	return p.Kept
}

// Promise adds a quantity of an article to what the fund buys in an open order. On error the caller must restore s.
func (s *State) Promise(o Order, code string, quantity int64) (Offer, error) {
	offer, err := s.listCode(&o, code)
	if err := cmp.Or(o.Require(Open), err); err != nil {
		return offer, err
	}
	key := articleKey{Order: o.ID, Number: offer.Number}
	p, _ := s.promises.Get(key)
	p.Bought, p.Kept = p.Bought+quantity, p.Kept+quantity
	s.promises.Put(key, p)
	s.Orders.Put(o.ID, o)
	return offer, cmp.Or(Line{Count: quantity}.CheckSteps(offer.Article), checkRange("count", p.Bought, 1, MaxQuantity))
}

// Unpromise takes back a [State.Promise]. Once the order has closed, the goods are still bought.
func (s *State) Unpromise(order record.ID, article uint32, quantity int64) {
	o, _ := s.Orders.Get(order)
	key := articleKey{Order: order, Number: article}
	p, _ := s.promises.Get(key)
	p.Kept -= quantity
	if o.Status == Open {
		p.Bought -= quantity
	}
	if !o.Status.Final() {
		s.promises.Put(key, p)
	}
}

// cases returns how many cases to order if the fund buys a quantity for customers. They get all of it, and the
// members get no less than they would without them.
func (lot *Lot) cases(bought int64) int64 {
	needed := bought + min(lot.Count, lot.Cases(lot.Count, lot.Tolerance)*lot.Case)
	return max(lot.Cases(lot.Count+bought, lot.Tolerance), (needed+lot.Case-1)/lot.Case)
}

// settlePromises keeps what the customers got.
func (s *State) settlePromises(o Order, a Allocation) {
	for _, lot := range a.Lots {
		key := articleKey{Order: o.ID, Number: lot.Number}
		if p, ok := lookup(s.promises, key); ok || lot.Customers > 0 {
			p.Kept = lot.Customers
			s.promises.Put(key, p)
		}
	}
}
