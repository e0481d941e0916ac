package order

import (
	"slices"

	"coop/crdt/arith"
	"coop/crdt/record"
)

// With [member.SettledOrders], a portion of pieces that have a [Size] can be billed by what it measures. It is still
// counted in pieces.

// measurement is the weight or the volume of a portion of pieces, in grams or millilitres.
type measurement struct {
	_         struct{} `cbor:",toarray"`
	Article   uint32
	Pieces    int64
	Actual    int64 // of all the pieces, or 0 if they were not measured
	HandedOut bool  // whether a hand-out had recorded the pieces before
}

// measurements is the stored form of those of one basket.
type measurements struct {
	_   struct{} `cbor:",toarray"`
	All []measurement
}

func (m measurements) of(article uint32) measurement {
	for _, one := range m.All {
		if one.Article == article {
			return one
		}
	}
	return measurement{Article: article}
}

// Measured returns the grams or millilitres of a portion of pieces, or 0. It is kept when the order is settled.
func (s *State) Measured(order, who record.ID, article uint32) int64 {
	all, _ := lookup(s.measured, Key{In: order, Of: who})
	return all.of(article).Actual
}

// Excess returns a portion's part of [Lot.Excess]. a is the article with that number.
func (s *State) Excess(order, who record.ID, article uint32, a Article) int64 {
	all, _ := lookup(s.measured, Key{In: order, Of: who})
	return all.of(article).excess(a)
}

// MeasuredSize returns the size by which an order can bill the pieces of an article, or zero.
func (s *State) MeasuredSize(o Order, a Article) Size {
	if a.Weighed() || a.Measure == "" || !s.KeepsSettled(o) {
		return Size{}
	}
	return SizeOf(a.Measure)
}

// putMeasurement replaces or, if it has no amount, removes a measurement.
func (s *State) putMeasurement(key Key, m measurement) {
	stored, _ := lookup(s.measured, key)
	all := slices.DeleteFunc(slices.Clone(stored.All), func(old measurement) bool { return old.Article == m.Article })
	if m.Actual > 0 {
		all = append(all, m)
	}
	remove(s.measured, key)
	if len(all) > 0 {
		s.measured.Put(key, measurements{All: all})
	}
}

// measure stores the weight of a portion of pieces, and returns it with the quantity that the basket should record.
func (s *State) measure(key Key, b Basket, w Weight) (Weight, error) {
	stored, _ := s.measured.Get(key)
	m := stored.of(w.Article)
	at, recorded := b.findWeight(w.Article)
	m.HandedOut = recorded && (m.Actual == 0 || m.HandedOut)
	if w.Clear {
		s.putMeasurement(key, measurement{Article: w.Article})
		if m.HandedOut {
			w.Clear, w.Grams = false, b.Weights[at].Quantity
		}
		return w, nil
	}
	m.Pieces, m.Actual, w.Grams = w.Pieces, w.Grams, w.Pieces
	s.putMeasurement(key, m)
	return w, checkRange("quantity", w.Pieces, min(1, m.Actual), MaxQuantity)
}

// CostByMeasure is [Article.Cost] for pieces that measure excess grams or millilitres more than their size says. The
// part of the price that is a deposit goes by the pieces.
func (a Article) CostByMeasure(pieces, excess, price, deposit int64) int64 {
	if excess == 0 {
		return a.Cost(pieces, price)
	}
	size, deposit := fineSizeOf(a.Measure), min(deposit, price)
	measured := max(0, size.times(pieces)+excess)
	each := (price - deposit) * 1000
	if measured <= maxExact {
		measured, each = size.exact(measured), price-deposit
	}
	contents, ok := arith.MulDiv(measured, each, size.thousandths, arith.HalfUp)
	if !ok {
		return tooMuch
	}
	return min(min(contents, tooMuch)+a.Cost(pieces, deposit), tooMuch)
}

// excess returns by how much the pieces of a measure more than their size says. It may be negative.
func (m measurement) excess(a Article) int64 {
	if m.Actual == 0 {
		return 0
	}
	size := fineSizeOf(a.Measure)
	if size.N == 0 { // a buyer has changed the measure since
		return 0
	}
	return max(m.Actual-size.times(m.Pieces), -MaxQuantity)
}

// costOf returns what a claim's portion costs at a price for members.
func (lot *Lot) costOf(c Claim, price int64) int64 {
	if c.excess == 0 {
		return lot.Cost(c.Quantity, price)
	}
	return lot.CostByMeasure(c.Quantity, c.excess, price, lot.paidDeposit)
}

// addExcess fills in [Sold.Excess].
func (s *State) addExcess(order record.ID, all []Sold) {
	if _, ok := lookup(s.choices, order); !ok {
		return
	}
	byArticle := map[uint32][]measurement{}
	for _, stored := range Within(s.measured, order) {
		for _, m := range stored.All {
			byArticle[m.Article] = append(byArticle[m.Article], m)
		}
	}
	for i := range all {
		for _, m := range byArticle[all[i].Number] {
			all[i].Excess += m.excess(all[i].Article())
		}
	}
}
