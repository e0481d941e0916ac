package order

import (
	"cmp"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// maxTime is the latest closing time, in Unix milliseconds. It is in the year 9999.
const maxTime = 253_400_000_000_000

func (x act) open(b OpenBody) error {
	x.inherit(&b)
	o := Order{ID: x.assignID(b), Number: int64(x.Orders.Len()), By: x.By.ID, Time: x.Record.Time, Title: b.Title,
		Note: b.Note, Unit: b.Unit, Fund: cmp.Or(b.Fund, x.People.Coop), Supplier: b.Supplier, Minimum: b.Minimum,
		Markup: b.Markup, ClosesAt: b.ClosesAt, Series: b.Series, Parts: b.Parts, Status: Incomplete}
	if err := x.checkTerms(o); err != nil {
		return err
	}
	if x.active.Len() >= MaxActive {
		return reason.New("order/too-many", MaxActive)
	}
	if x.People.Has(member.WeeklyOrders) {
		if err := x.beginPlan(o, b); err != nil {
			return err
		}
	}
	if err := x.addArticles(o, b.Articles); err != nil {
		return err
	}
	x.numbers.Put(o.link(), true)
	x.active.Put(o.link(), true)
	return nil
}

func (o Order) checkTerms() error {
	return cmp.Or(
		checkText("title", o.Title, 1, MaxTitleLen),
		checkText("note", o.Note, 0, ledger.MaxNoteLen),
		checkText("series", o.Series, 0, MaxTitleLen),
		checkRange("minimum", o.Minimum, 0, ledger.MaxAmount),
		checkRange("markup", o.Markup, 0, arith.Million),
		checkRange("closes", o.ClosesAt, 0, maxTime),
		checkRange("parts", int64(o.Parts), 0, MaxParts),
	)
}

func (x act) checkTerms(o Order) error {
	err := cmp.Or(o.checkTerms(), x.checkUnit(o.Unit), x.checkFund(o.Account(o.Fund)))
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
	o.Added++
	if b.Part != o.Added {
		return reason.New("order/part", b.Part, o.Added)
	}
	return x.addArticles(o, b.Articles)
}

// addArticles stores an order with more articles, and opens it if they are the last.
func (x act) addArticles(o Order, articles []Article) error {
	if n := int(o.Articles) + len(articles); (len(articles) == 0 && !x.PlanOf(o.ID).Catalogue) || n > MaxArticles {
		return reason.New("order/article-count", n, MaxArticles)
	}
	if err := checkArticles(articles, x.Articles(o)); err != nil {
		return err
	}
	for _, a := range articles {
		x.appendArticle(&o, a)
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

// checkNumbered returns an error if the numbers of an open order's articles can still change.
func (s *State) checkNumbered(o Order) error {
	if s.PlanOf(o.ID).Catalogue {
		return reason.New("order/needs-codes", o.Title)
	}
	return nil
}

func (x act) changePrices(b PriceBody) error {
	o, err := x.find(b.Order, Open)
	sorted := checkSorted(b.Prices, func(a, b NewPrice) int { return cmp.Compare(a.Article, b.Article) })
	if err := cmp.Or(err, sorted, x.checkNumbered(o)); err != nil {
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
		x.closeOrder(x.Env, o, x.Record.Time)
	}
	return err
}

// closeOrder fixes the cases to buy. Under rules without corrections, it also fails an order that is below its minimum,
// and releases what dropped lines reserved.
func (s *State) closeOrder(env Env, o Order, at int64) {
	demand := s.Demand(o)
	o.Status = Closed
	o.Net = demand.Net
	o.Expired = nil
	o.ByPlace = env.People.Bylaws.Text(member.OrderShort) == member.ShortByPlace
	for _, lot := range demand.Lots {
		s.putLimit(articleKey{Order: o.ID, Number: lot.Number}, lot.Limit)
	}
	p := s.PlanOf(o.ID)
	if s.correctable(o) {
		p.ClosedAt = min(max(at, 0), maxTime)
		s.editChoices(o.ID, func(c *choices) { c.Closed = true })
		s.plans.Put(o.ID, p)
		s.Orders.Put(o.ID, o)
		return
	}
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
	if err != nil {
		return err
	}
	o.Status = Cancelled
	x.billCustomers(o)
	x.abandon(x.Env, o, Cancelled)
	return x.paySupplier(o, 0, 0) // what was invoiced is still owed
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
	s.finishPortions(o)
	for who := range Within(s.Baskets, o.ID) {
		s.deleteBasket(o, who)
	}
	for sale := range s.customersIn(o.ID) {
		s.customers.Delete(Key{In: o.ID, Of: sale})
	}
	for who := range Within(s.Missed, o.ID) {
		s.Missed.Delete(Key{In: o.ID, Of: who})
	}
	for number, l := range s.listedIn(o) {
		key := articleKey{Order: o.ID, Number: number}
		s.articles.Delete(key)
		if s.correctable(o) {
			s.codes.Delete(codeKeyOf(o.ID, l.Article.Code))
			s.marks.Delete(key)
			s.putLimit(key, 0)
		}
	}
	o.Status, o.Expired = status, nil
	s.Orders.Put(o.ID, o)
	s.active.Delete(o.link())
}
