package order

import (
	"cmp"
	"crypto/sha256"
	"iter"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// Item is one line of a member's receipt.
type Item struct {
	_        struct{} `cbor:",toarray"`
	Article  uint32
	Wanted   int64 // the count in the basket
	Quantity int64 // what the member got; see also [State.LateWeightOf]
	Charge   int64 // at the settlement
	Spoiled  int64 // the quantity that was refunded
	Empties  int64 // the number of deposits that were refunded
	Refunded int64 // the amount of both kinds of refund; at most Charge and any later charges for it
}

// Sold is a settled order's summary of an article that somebody wanted or that was delivered.
type Sold struct {
	_                      struct{} `cbor:",toarray"`
	Number                 uint32
	Code, Name, Measure    string
	Net, Deposit, Tax, Per int64
	Case                   int64
	Ordered, Delivered     int64
	ListNet, Surplus       int64 // see [Lot]

	Quoted int64 `cbor:"-"` // see [Article.Quote]; stored in a table of its own
	Excess int64 `cbor:"-"` // see [Lot]; derived from the measurements

	quotedDeposit int64 // stored like Quoted, with depositQuote added to Number
}

const depositQuote = 1 << 31

// Article returns the article at its invoiced price, without the fields that were not kept.
func (s Sold) Article() Article {
	return Article{Code: s.Code, Name: s.Name, Measure: s.Measure, Net: s.Net, Deposit: s.Deposit, Tax: s.Tax,
		Per: s.Per, Case: s.Case, Step: 1, Quoted: s.Quoted, QuotedDeposit: s.quotedDeposit}
}

// decodeRow decodes a row that this package encoded. A missing row yields nil.
func decodeRow[T any](b []byte) (all []T) {
	if len(b) > 0 {
		if err := record.Unmarshal(b, &all); err != nil {
			panic("order: a stored row does not decode: " + err.Error())
		}
	}
	return all
}

// encodeRow encodes a row without spare capacity, because it is kept permanently.
func encodeRow(v any) []byte { return record.Marshal(v) }

// Sold returns the articles of a settled order, sorted by number.
func (s *State) Sold(order record.ID) []Sold {
	b, _ := s.sold.Get(order)
	all := decodeRow[Sold](b)
	for i := range all {
		all[i].Quoted, _ = lookup(s.quotes, articleKey{Order: order, Number: all[i].Number})
		if all[i].Quoted > 0 && all[i].Deposit > 0 {
			all[i].quotedDeposit, _ = lookup(s.quotes, articleKey{Order: order, Number: all[i].Number + depositQuote})
		}
	}
	s.addExcess(order, all)
	return all
}

func (s *State) putSold(order record.ID, all []Sold) {
	s.sold.Put(order, encodeRow(all))
	for _, sold := range all {
		if sold.Quoted > 0 {
			s.quotes.Put(articleKey{Order: order, Number: sold.Number}, sold.Quoted)
		}
		if sold.quotedDeposit > 0 {
			s.quotes.Put(articleKey{Order: order, Number: sold.Number + depositQuote}, sold.quotedDeposit)
		}
	}
}

// Receipt returns a member's items in a settled order, sorted by article.
func (s *State) Receipt(order, who record.ID) []Item {
	b, _ := s.receipts.Get(Key{In: order, Of: who})
	return decodeRow[Item](b)
}

// Receipts iterates over the receipts of a settled order, by member.
func (s *State) Receipts(order record.ID) iter.Seq2[record.ID, []Item] {
	return func(yield func(record.ID, []Item) bool) {
		for who, b := range Within(s.receipts, order) {
			if !yield(who, decodeRow[Item](b)) {
				return
			}
		}
	}
}

// Receipts returns the receipts that settling would produce, by member.
func (a Allocation) Receipts() map[record.ID][]Item {
	all := make(map[record.ID][]Item, len(a.Tabs))
	lines := 0
	for i := range a.Lots {
		lines += len(a.Lots[i].Claims)
	}
	usual := lines/max(len(a.Tabs), 1) + 1
	add := func(article uint32, claims []Claim) {
		for i := range claims {
			if c := &claims[i]; !c.Customer {
				item := Item{Article: article, Wanted: c.Count, Quantity: c.Quantity, Charge: c.Charge}
				items := all[c.Member]
				if items == nil {
					items = make([]Item, 0, usual)
				}
				all[c.Member] = append(items, item)
			}
		}
	}
	for i := range a.Lots {
		lot := &a.Lots[i]
		add(lot.Number, lot.Claims)
		add(lot.Number, lot.Dropped)
	}
	return all
}

// Sold returns the articles that settling would keep.
func (a Allocation) Sold() []Sold {
	all := make([]Sold, 0, len(a.Lots))
	for i := range a.Lots {
		l := &a.Lots[i]
		if len(l.Claims)+len(l.Dropped) > 0 || l.Delivered > 0 {
			all = append(all, Sold{Number: l.Number, Code: l.Code, Name: l.Name, Measure: l.Measure, Net: l.Net,
				Deposit: l.Deposit, Tax: l.Tax, Per: l.Per, Case: l.Case, Ordered: l.Ordered, Delivered: l.Delivered,
				ListNet: l.ListNet, Surplus: l.Surplus, Quoted: l.Quote(), Excess: l.Excess,
				quotedDeposit: l.QuotedDeposit})
		}
	}
	return all
}

// Total returns the sum of the charges on a receipt, and that of the refunds.
func Total(receipt []Item) (charged, refunded int64) {
	for _, item := range receipt {
		charged, refunded = charged+item.Charge, refunded+item.Refunded
	}
	return charged, refunded
}

func (x act) settle(b SettleBody) error {
	o, err := x.find(b.Order, Delivered)
	if err != nil {
		return err
	}
	allocation := x.Allocate(o)
	if b != allocation.Settlement(o) {
		return reason.New("order/totals-changed", o.Title)
	}
	if err := allocation.checkSurplus(); err != nil && x.KeepsSettled(o) { // collections do not check it
		return err
	}
	receipts := allocation.Receipts()
	for _, t := range allocation.Tabs {
		key := Key{In: o.ID, Of: t.Member}
		basket, _ := x.Baskets.Get(key)
		charge := ledger.Derived{Label: LabelCharge, Party: t.Member, From: t.Member, To: o.Fund, Amount: t.Charged,
			Reserved: basket.Reserved, Overdraw: x.correctable(o)}
		if err := x.Ledger.PostDerived(x.People, x.payment(o, charge)); err != nil {
			return err
		}
		x.receipts.Put(key, encodeRow(receipts[t.Member]))
		if x.correctable(o) {
			x.openTab(o, t)
		}
		if t.Owed > 0 && x.People.Has(member.OrderSeries) {
			x.noteOwedLines(o, t, allocation)
		}
	}
	o.Status = Settled
	covered := x.billCustomers(o)
	if totals := (customerTotals{Goods: allocation.customerGoods, Covered: covered}); totals != (customerTotals{}) {
		x.served.Put(o.ID, totals)
	}
	if err := x.paySupplier(o, allocation.Gross, allocation.Charged+covered); err != nil {
		return err
	}
	x.settlePromises(o, allocation)
	x.putSold(o.ID, allocation.Sold())
	o.Charged, o.Gross = allocation.Charged, allocation.Gross
	x.finish(o, Settled)
	return nil
}

// payment completes a payment that an order causes. Its note is the order's title unless it has one.
func (x act) payment(o Order, d ledger.Derived) ledger.Derived {
	d.Cause, d.Unit, d.By, d.Time, d.Note = o.ID, o.Unit, x.By.ID, x.Record.Time, cmp.Or(d.Note, o.Title)
	return d
}

// Refund returns the item after refunding a quantity of spoiled goods or a number of empties. The
// amount is the change in [Item.Refunded]. See [State.Refund] for what later rules add.
func (item Item) Refund(a Article, count int64, empties bool) (Item, error) {
	if empties && (a.Deposit == 0 || a.Weighed()) {
		return item, reason.New("order/no-deposit", a.Name)
	}
	done := &item.Spoiled
	if empties {
		done = &item.Empties
	}
	if count < 1 || count > item.Quantity-*done {
		return item, reason.New("order/refund-count", a.Name)
	}
	amount := a.Cost(count, a.GrossDeposit())
	if !empties {
		// Taking the difference of running totals makes the parts add up to the charge.
		before, _ := arith.MulDiv(item.Charge, *done, item.Quantity, arith.HalfUp)
		after, _ := arith.MulDiv(item.Charge, *done+count, item.Quantity, arith.HalfUp)
		amount = after - before
	}
	if amount = min(amount, item.Charge-item.Refunded); amount == 0 {
		return item, reason.New("order/refund-nothing", a.Name)
	}
	*done += count
	item.Refunded += amount
	return item, nil
}

func (x act) credit(b CreditBody) error {
	o, err := x.find(b.Order, Settled)
	if err != nil {
		return err
	}
	corrections := x.People.Has(member.OrderCorrections)
	if b.Member == x.By.ID && !corrections {
		return reason.New("order/refund-self")
	}
	sold, receipt := x.Sold(o.ID), x.Receipt(o.ID, b.Member)
	i, ok := slices.BinarySearchFunc(sold, b.Article, func(s Sold, n uint32) int { return cmp.Compare(s.Number, n) })
	if b.Code != "" {
		i = slices.IndexFunc(sold, func(s Sold) bool { return CodeKey(s.Code) == CodeKey(b.Code) })
		if ok = i >= 0; !ok {
			return reason.New("order/no-article", text.Begin(b.Code, MaxCodeLen))
		}
	}
	if !ok {
		return reason.New("order/article-number", b.Article)
	}
	b.Article = sold[i].Number
	at := slices.IndexFunc(receipt, func(item Item) bool { return item.Article == b.Article })
	if at < 0 {
		return reason.New("order/no-portion", b.Member, sold[i].Name)
	}
	if m, _ := x.People.Members.Get(b.Member); m.Gone() && !x.People.Has(member.SettledOrders) {
		return reason.New("order/refund-gone", b.Member)
	}
	if receipt[at].Refunded != b.Refunded {
		return reason.New("order/refunded-meanwhile", b.Member, sold[i].Name)
	}
	before, key := receipt[at], Key{In: o.ID, Of: b.Member}
	if receipt[at], err = x.Refund(x.Env, key, before, sold[i].Article(), b.Count, b.Empties); err != nil {
		return err
	}
	t := x.TabOf(o.ID, b.Member)
	d := ledger.Derived{Note: sold[i].Name, Amount: receipt[at].Refunded - b.Refunded,
		Party: sha256.Sum256(record.Marshal([]any{b.Member, b.Article, b.Refunded}))}
	if x.People.Has(member.TwoWayCosts) { // after a declined refund, b.Refunded repeats
		d.Party = x.Record.ID
	}
	if b.Empties && x.People.Has(member.SettledOrders) { // unlike other refunds, it does not correct the delivery
		d.Day = ledger.DayAt(x.Record.Time)
	}
	debts := x.debtsForGoods(key, b.Article)
	d.Amount -= x.setOff(debts, &t, d.Amount, d.Note)
	if err := x.refund(o, &t, d, 0); err != nil {
		return err
	}
	x.noteArticle(o.ID, d.Party, b.Article)
	x.noteCredit(ledger.DerivedID(o.ID, LabelRefund, d.Party), before, receipt[at], debts)
	if corrections {
		x.tabs.Put(key, t)
	}
	x.receipts.Put(key, encodeRow(receipt))
	return nil
}
