package order

import (
	"cmp"

	"coop/crdt/arith"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// maxTime is the latest closing time, in Unix milliseconds. It is in the year 9999.
const maxTime = 253_400_000_000_000

func (x act) open(b OpenBody) error {
	o := Order{ID: x.Record.ID, Number: int64(x.Orders.Len()), By: x.By.ID, Time: x.Record.Time, Title: b.Title,
		Note: b.Note, Unit: b.Unit, Fund: cmp.Or(b.Fund, x.People.Coop), Supplier: b.Supplier, Minimum: b.Minimum,
		Markup: b.Markup, ClosesAt: b.ClosesAt, Series: b.Series, Parts: b.Parts, Status: Incomplete}
	if err := x.checkTerms(o); err != nil {
		return err
	}
	if x.active.Len() >= MaxActive {
		return reason.New("order/too-many", MaxActive)
	}
	if err := x.addArticles(o, b.Articles); err != nil {
		return err
	}
	x.numbers.Put(o.link(), true)
	x.active.Put(o.link(), true)
	return nil
}

func (x act) checkTerms(o Order) error {
	err := cmp.Or(
		checkText("title", o.Title, 1, MaxTitleLen),
		checkText("note", o.Note, 0, ledger.MaxNoteLen),
		checkText("series", o.Series, 0, MaxTitleLen),
		checkRange("minimum", o.Minimum, 0, ledger.MaxAmount),
		checkRange("markup", o.Markup, 0, arith.Million),
		checkRange("closes", o.ClosesAt, 0, maxTime),
		checkRange("parts", int64(o.Parts), 0, MaxParts),
		x.checkUnit(o.Unit),
		x.checkFund(o.Account(o.Fund)),
	)
	if err != nil || o.Supplier == (record.ID{}) {
		return err
	}
	supplier, err := x.supplier(o.Supplier)
	if err == nil && supplier.Unit != o.Unit {
		return reason.New("supplier/unit", supplier.Name, supplier.Unit, o.Unit)
	}
	return err
}

func (x act) continueArticles(b ArticlesBody) error {
	o, err := x.find(b.Order, Incomplete)
	if err != nil {
		return err
	}
	if o.Added++; b.Part != o.Added {
		return reason.New("order/part", b.Part, o.Added)
	}
	return x.addArticles(o, b.Articles)
}

// addArticles stores an order with more articles, and opens it if they are the last.
func (x act) addArticles(o Order, articles []Article) error {
	if n := int(o.Articles) + len(articles); len(articles) == 0 || n > MaxArticles {
		return reason.New("order/article-count", n, MaxArticles)
	}
	if err := checkArticles(articles, x.Articles(o)); err != nil {
		return err
	}
	for _, a := range articles {
		x.articles.Put(articleKey{Order: o.ID, Number: o.Articles}, Listed{Article: a})
		o.Articles++
	}
	if o.Added == o.Parts {
		o.Status = Open
		x.placeStanding(&o)
	}
	x.Orders.Put(o.ID, o)
	return nil
}

// checkSorted returns an error unless the items are strictly ascending, which rules out duplicates.
func checkSorted[T any](items []T, compare func(a, b T) int) error {
	for i := 1; i < len(items); i++ {
		if compare(items[i-1], items[i]) >= 0 {
			return reason.New("order/unsorted")
		}
	}
	return nil
}

func (x act) changePrices(b PriceBody) error {
	o, err := x.find(b.Order, Open)
	sorted := checkSorted(b.Prices, func(a, b NewPrice) int { return cmp.Compare(a.Article, b.Article) })
	if err := cmp.Or(err, sorted); err != nil {
		return err
	}
	for _, p := range b.Prices {
		l, err := x.article(o, p.Article)
		l.Article.Net = p.Net
		if err := cmp.Or(err, l.Article.Check()); err != nil {
			return err
		}
		x.articles.Put(articleKey{Order: o.ID, Number: p.Article}, l)
	}
	return nil
}

func (x act) close(b NameBody) error {
	o, err := x.find(b.Order, Open)
	if err == nil {
		x.closeOrder(x.Env, o)
	}
	return err
}

func (x act) expire(b NameBody) error {
	o, ok := x.Orders.Get(b.Order)
	if !ok || o.ClosesAt == 0 || o.Status == Incomplete {
		return reason.New("order/no-deadline", b.Order)
	}
	var err error
	// Tellers write concurrently, so it is no error if the last ones find the order closed.
	if o.Expired, err = o.Expired.With(x.People, x.Record.Device); err != nil || o.Status != Open {
		return err
	}
	if x.Orders.Put(o.ID, o); o.Expired.Majority(x.People) {
		x.closeOrder(x.Env, o)
	}
	return nil
}

// Review closes the open orders whose closing time has passed according to most of the current
// tellers. It must be called when the tellers change.
func (s *State) Review(env Env) {
	for o := range s.Active() {
		if o.Status == Open && o.Expired.Majority(env.People) {
			s.closeOrder(env, o)
		}
	}
}

// closeOrder fixes the cases to buy, or fails the order if they are worth less than its minimum.
func (s *State) closeOrder(env Env, o Order) {
	demand := s.Demand(o)
	o.Status, o.Net, o.Expired = Closed, demand.Net, nil
	o.ByPlace = env.People.Bylaws.Text(member.OrderShort) == member.ShortByPlace
	if o.Net < o.Minimum {
		s.abandon(env, o, Failed)
		return
	}
	for _, lot := range demand.Lots {
		for _, c := range lot.Dropped {
			key, amount := Key{In: o.ID, Of: c.Member}, c.Reservation(lot.Article)
			b, _ := s.Baskets.Get(key)
			b.Reserved -= amount
			s.Baskets.Put(key, b)
			env.Ledger.Release(o.Account(c.Member), amount)
		}
	}
	s.Orders.Put(o.ID, o)
}

func (x act) cancel(b NameBody) error {
	o, err := x.find(b.Order, Incomplete, Open, Closed, Delivered)
	if err == nil {
		x.abandon(x.Env, o, Cancelled)
	}
	return err
}

// abandon ends an order without charging anyone.
func (s *State) abandon(env Env, o Order, status Status) {
	for who, b := range Within(s.Baskets, o.ID) {
		env.Ledger.Release(o.Account(who), b.Reserved)
	}
	s.finish(o, status)
}

// finish gives an order a final status and deletes what it needed while in progress. The
// reservations must have ended.
func (s *State) finish(o Order, status Status) {
	for who := range Within(s.Baskets, o.ID) {
		s.Baskets.Delete(Key{In: o.ID, Of: who})
	}
	for who := range Within(s.Missed, o.ID) {
		s.Missed.Delete(Key{In: o.ID, Of: who})
	}
	for n := range o.Articles {
		s.articles.Delete(articleKey{Order: o.ID, Number: n})
	}
	o.Status, o.Expired = status, nil
	s.Orders.Put(o.ID, o)
	s.active.Delete(o.link())
}
