package order

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// SoldBeside prices the lines of a sale of leftovers that a concurrent record has left no room for, because it settled
// the order or sold them too. The customer has the goods, so the sale counts without a basket. It returns nil if
// [State.PlaceSale] should decide: the goods are a supplier's, were not made, or are still left over.
func (s *State) SoldBeside(o Order, lines []Wanted) (served []Served) {
	if (o.Status != Delivered && o.Status != Settled) || !s.KeepsSettled(o) || !s.SellsOwn(o) {
		return nil
	}
	made, fits := s.Sold(o.ID), o.Status == Delivered
	if o.Status == Delivered {
		made = s.Allocate(o).Sold()
	}
	for _, w := range lines {
		i := slices.IndexFunc(made, func(sold Sold) bool { return CodeKey(sold.Code) == CodeKey(w.Code) })
		if i < 0 || made[i].Delivered < w.Quantity {
			return nil
		}
		a := made[i].Article()
		price := min(a.Price(o.Markup), ledger.MaxAmount)
		served = append(served, Served{Article: a, Number: made[i].Number, Quantity: w.Quantity, Final: true,
			Charge: a.Cost(w.Quantity, min(price, max(w.MaxPrice, 0))), Value: a.Cost(w.Quantity, price)})
		fits = fits && w.Quantity <= made[i].Surplus
	}
	if fits {
		return nil
	}
	return served
}

// ServedLate returns what a sale's line becomes, if its customer took their goods while the order was settled. was has
// the line's number, quantity, charge and value. A weight or an extra that the hand-over has not seen stays.
func (s *State) ServedLate(o Order, sale record.ID, was Served, ordered int64, got []Taken) (_ Served, ok bool) {
	all := s.Sold(o.ID)
	at := slices.IndexFunc(all, func(sold Sold) bool { return sold.Number == was.Number })
	if at < 0 {
		return was, false
	}
	var t Taken
	if i := slices.IndexFunc(got, func(t Taken) bool { return CodeKey(t.Code) == CodeKey(all[at].Code) }); i >= 0 {
		t = got[i]
	}
	a := all[at].Article()
	was.Article, was.Final = a, true
	unseen := t.Quantity == ordered && was.Quantity > 0 && was.Quantity != ordered && (ordered == 0 || a.Weighed())
	if unseen || s.Measured(o.ID, sale, was.Number) > 0 {
		return was, true
	}
	n, price := min(max(t.Quantity, 0), max(all[at].Delivered, 2*ordered)), min(a.Price(o.Markup), ledger.MaxAmount)
	was.Quantity, was.Value = n, a.Cost(n, price)
	was.Charge = a.Cost(n, min(cmp.Or(max(t.Price, 0), price), ledger.MaxAmount))
	return was, true
}
