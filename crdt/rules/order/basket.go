package order

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// checkBounds returns an error unless the line asks for something, within the limits.
func (l Line) checkBounds() error {
	return cmp.Or(
		checkRange("count", l.Count, 0, MaxQuantity),
		checkRange("tolerance", l.Tolerance, 0, MaxQuantity),
		checkRange("count", l.Count+l.Tolerance, 1, MaxQuantity),
		checkRange("max-price", l.MaxPrice, 0, ledger.MaxAmount),
	)
}

// CheckSteps returns an error unless the line's quantities are whole steps of a.
func (l Line) CheckSteps(a Article) error {
	switch {
	case l.Count%a.Step == 0 && l.Tolerance%a.Step == 0:
		return nil
	case a.Weighed():
		return reason.New("order/step-grams", a.Name, a.Step)
	}
	return reason.New("order/step", a.Name, a.Step)
}

func (x act) placeBasket(b BasketBody) error {
	o, err := x.find(b.Order, Open)
	if err := cmp.Or(err, x.checkNumbered(o)); err != nil {
		return err
	}
	if len(b.Lines) > MaxLines {
		return reason.New("order/too-many-lines", len(b.Lines), MaxLines)
	}
	if err := checkSorted(b.Lines, func(a, b Line) int { return cmp.Compare(a.Article, b.Article) }); err != nil {
		return err
	}
	basket := Basket{Lines: b.Lines}
	for _, line := range b.Lines {
		l, err := x.article(o, line.Article)
		if err != nil {
			return err
		}
		if x.markOf(o, line.Article).Withdrawn {
			return reason.New("order/no-article", l.Article.Code)
		}
		if err := line.checkBounds(); err != nil {
			return reason.New("order/in-article", l.Article.Name, err)
		}
		if err := line.CheckSteps(l.Article); err != nil {
			return err
		}
		basket.Reserved += line.Reservation(l.Article)
	}
	if err := x.putBasket(x.Env, &o, x.By.ID, basket); err != nil {
		return err
	}
	remove(x.suspended, Key{In: o.ID, Of: x.By.ID})
	x.Missed.Delete(Key{In: o.ID, Of: x.By.ID})
	x.Orders.Put(o.ID, o)
	return nil
}

// changeReservation reserves or releases only the difference, so that a basket can always be made
// smaller.
func changeReservation(env Env, k ledger.AccountKey, from, to int64) error {
	if to <= from {
		env.Ledger.Release(k, from-to)
		return nil
	}
	if short := to - from - max(env.Ledger.Available(env.People, k), 0); short > 0 {
		return reason.New("order/short", reason.Amount{N: to, Unit: k.Unit}, reason.Amount{N: short, Unit: k.Unit})
	}
	if err := checkRange("basket", to, 0, ledger.MaxAmount); err != nil {
		return err
	}
	return env.Ledger.Reserve(env.People, k, to-from)
}

// putBasket replaces a member's basket and its reservation. The caller stores o.
func (s *State) putBasket(env Env, o *Order, who record.ID, b Basket) error {
	key := Key{In: o.ID, Of: who}
	before, had := s.Baskets.Get(key)
	if !had && len(b.Lines) > 0 && o.Baskets >= MaxBaskets {
		return reason.New("order/too-many-baskets", MaxBaskets)
	}
	if err := changeReservation(env, o.Account(who), before.Reserved, b.Reserved); err != nil {
		return err
	}
	if had {
		o.Baskets--
		s.deleteBasket(*o, who)
	}
	if len(b.Lines) > 0 {
		b.Place = o.Placed
		o.Baskets, o.Placed = o.Baskets+1, o.Placed+1
		s.Baskets.Put(key, b)
	}
	return nil
}

func (s *State) deleteBasket(o Order, who record.ID) {
	key := Key{In: o.ID, Of: who}
	s.Baskets.Delete(key)
	if s.correctable(o) {
		s.consents.Delete(key)
	}
}

// Depart removes the standing orders of a member who left or was expelled, and their baskets in
// open orders. Baskets in closed orders stay, because the goods have been ordered.
func (s *State) Depart(env Env, who record.ID) {
	for series := range Within(s.series, who) {
		s.removeStanding(series, who)
	}
	for o := range s.Active() {
		if o.Status == Open && s.Baskets.Has(Key{In: o.ID, Of: who}) {
			_ = s.putBasket(env, &o, who, Basket{}) // releasing cannot fail
			s.Orders.Put(o.ID, o)
		}
	}
}

// Dropped returns the names of the articles in a basket whose price is above the basket's limit.
func (s *State) Dropped(o Order, b Basket) (names []string) {
	for _, line := range b.Lines {
		if l, _ := s.article(o, line.Article); l.Article.Price(o.Markup) > line.MaxPrice {
			names = append(names, l.Article.Name)
		}
	}
	return names
}
