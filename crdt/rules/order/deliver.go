package order

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
	"coop/crdt/text"
)

// Compare orders weights by article, then by member.
func (w Weight) Compare(o Weight) int {
	return cmp.Or(cmp.Compare(w.Article, o.Article), w.Member.Compare(o.Member))
}

func (x act) deliver(b DeliverBody) error {
	next, o, err := x.WithDelivery(b)
	if err != nil {
		return err
	}
	if !b.Amend && x.People.Has(member.CustomerBaskets) && x.HasHandOuts(o) {
		return reason.New("order/handed-out", o.Title)
	}
	var named []uint32
	for _, a := range b.Arrivals {
		_, _ = x.namedArticle(o, &a.Article, a.Code) // it was checked
		named = append(named, a.Article)
	}
	for _, w := range b.Weights {
		_, _ = x.namedArticle(o, &w.Article, w.Code)
		named = append(named, w.Article)
	}
	if !b.Amend {
		named = nil
	}
	if err := x.affected(o, next.Allocate(o).Lots, named).checkSurplus(); err != nil {
		return err
	}
	*x.State = *next
	return nil
}

// HasHandOuts reports whether an order has a recorded portion that is not just the weight of what somebody ordered.
func (s *State) HasHandOuts(o Order) bool {
	return slices.ContainsFunc(s.Demand(o).Lots, func(lot Lot) bool {
		return slices.ContainsFunc(lot.Claims, func(c Claim) bool {
			return c.Weighed && !c.onlyMeasured && (!lot.Weighed() || c.Count+c.Tolerance == 0)
		})
	})
}

// WithDelivery returns a copy of the state with a delivery recorded, and the order in it. It does not
// check that the portions weigh no more than what was delivered, or that it discards no hand-out.
func (s *State) WithDelivery(b DeliverBody) (next *State, o Order, err error) {
	o, err = s.find(b.Order, Closed, Delivered)
	sorted := checkSorted(b.Arrivals, func(a, b Arrival) int { return cmp.Compare(a.Article, b.Article) })
	if err := cmp.Or(err, sorted, checkSorted(b.Weights, Weight.Compare)); err != nil {
		return nil, o, err
	}
	next = new(*s)
	table.Part(next.Tables())
	if s.KeepsSettled(o) {
		table.Part(next.SettledTables())
	}
	if !b.Amend {
		next.clearDelivery(o)
	}
	var before []Lot
	if s.KeepsSettled(o) && len(b.Arrivals)+len(b.Weights) > 0 {
		before = next.Demand(o).Lots
	}
	for _, a := range b.Arrivals {
		if err := next.putArrival(o, a); err != nil {
			return nil, o, err
		}
	}
	for _, w := range b.Weights {
		if err := next.putWeight(o, w); err != nil {
			return nil, o, err
		}
	}
	o.Status = Delivered
	next.Orders.Put(o.ID, o)
	if before != nil {
		next.reweigh(o, b, before)
	}
	return next, o, nil
}

func (s *State) clearDelivery(o Order) {
	s.putWeighings(o, nil)
	for i, l := range s.Articles(o) {
		if l.Arrived {
			s.articles.Put(articleKey{Order: o.ID, Number: uint32(i)}, Listed{Article: l.Article})
		}
	}
	for who, b := range Within(s.Baskets, o.ID) {
		if len(b.Weights) > 0 && !s.IsCollected(o.ID, who) {
			remove(s.measured, Key{In: o.ID, Of: who})
			b.Weights = nil
			s.Baskets.Put(Key{In: o.ID, Of: who}, b)
		}
	}
}

// namedArticle returns the article that a body names. If it has a code, that replaces the number.
func (s *State) namedArticle(o Order, number *uint32, code string) (Listed, error) {
	if code != "" {
		offer, _ := s.FindOffer(o, code)
		*number = offer.Number
		if !offer.Listed {
			return Listed{}, reason.New("order/no-article", text.Begin(code, MaxCodeLen))
		}
	}
	return s.article(o, *number)
}

func (s *State) putArrival(o Order, a Arrival) error {
	l, err := s.namedArticle(o, &a.Article, a.Code)
	if err != nil {
		return err
	}
	err = cmp.Or(checkRange("quantity", a.Quantity, 0, MaxQuantity), checkRange("price", a.Net, 0, ledger.MaxAmount))
	if err != nil {
		return reason.New("order/in-article", l.Article.Name, err)
	}
	l.Arrived = true
	l.Quantity = a.Quantity
	l.Net = a.Net
	s.articles.Put(articleKey{Order: o.ID, Number: a.Article}, l)
	return nil
}

func (s *State) putWeight(o Order, w Weight) error {
	l, err := s.namedArticle(o, &w.Article, w.Code)
	if err := cmp.Or(err, checkRange("weight", w.Grams, 0, MaxQuantity)); err != nil {
		return err
	}
	if !l.Article.Weighed() && s.MeasuredSize(o, l.Article).N == 0 {
		return reason.New("order/not-weighed", l.Article.Name)
	}
	key := Key{In: o.ID, Of: w.Member}
	b, _ := s.Baskets.Get(key)
	price := l.Article.Price(o.Markup)
	if !slices.ContainsFunc(b.Lines, func(l Line) bool { return l.Article == w.Article && l.MaxPrice >= price }) {
		return reason.New("order/no-portion", w.Member, l.Article.Name)
	}
	if !l.Article.Weighed() {
		if w, err = s.measure(key, b, w); err != nil {
			return err
		}
	}
	at, had := b.findWeight(w.Article)
	b.Weights = slices.Clone(b.Weights)
	if had {
		b.Weights = slices.Delete(b.Weights, at, at+1)
	}
	if !w.Clear {
		b.Weights = slices.Insert(b.Weights, at, Portion{Article: w.Article, Quantity: w.Grams})
	}
	s.Baskets.Put(key, b)
	return nil
}
