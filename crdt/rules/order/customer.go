package order

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// With [member.CustomerBaskets], the goods that a sale takes from an order are a basket under the sale's ID. It shares
// cases, shortages and corrections with the members' baskets. It reserves nothing and has no tab: its consents hold the
// prices that the customer saw, and [Sales] gets its charges.

// maxLooseStep is the largest step, in grams, of goods that a customer can order in any weight.
const maxLooseStep = 100

// customer marks a basket as that of a sale.
type customer struct {
	_         struct{}  `cbor:",toarray"`
	Cancelled bool      // whether the sale was cancelled after the order had closed
	Unordered bool      // whether its goods had not been ordered by then, so that they need not be bought
	Rationed  []uint32  // the articles whose short delivery had been shared out by then
	Loose     []Portion // the weights that were rounded up to a step, as the customer asked for them
}

// customerTotals sums up the customers' baskets of an order at its settlement, in minor units.
type customerTotals struct {
	_       struct{} `cbor:",toarray"`
	Goods   int64    // their value at the members' prices
	Covered int64    // see [State.CoveredByCustomers]
}

// Sales keeps the customers' bills in step with their baskets.
type Sales interface {
	// Bill replaces what a sale gets from an order, after an act of the buyer by. For a settled order, it returns how
	// much of that is paid for.
	Bill(o Order, sale, by record.ID, served []Served) (paid int64)

	// Refunded returns how much the customers of an order got back of the payments that settlements counted.
	Refunded(order record.ID) int64
}

// Served is a customer's portion of one article or, until the delivery, their order of it. Amounts are in minor units.
type Served struct {
	Article  Article
	Number   uint32
	Quantity int64
	Charge   int64 // at no higher price than the customer saw
	Value    int64 // what a member would pay
	Final    bool  // whether it was delivered and, if it is sold by weight, weighed
}

// Wanted is one line of a customer's order.
type Wanted struct {
	Code     string
	Quantity int64
	MaxPrice int64 // the price that the customer saw, or [NoLimit] for the present one
}

// AnyWeight reports whether a customer can order any number of grams of a.
func (a Article) AnyWeight() bool { return a.Weighed() && a.Step <= maxLooseStep }

// IsCustomer reports whether a sale has a basket in an order that is in progress.
func (s *State) IsCustomer(order, sale record.ID) bool {
	_, ok := lookup(s.customers, Key{In: order, Of: sale})
	return ok
}

// CoveredByCustomers returns how much the customers had paid for their goods when an order was settled.
func (s *State) CoveredByCustomers(order record.ID) int64 {
	totals, _ := lookup(s.served, order)
	return totals.Covered
}

func (s *State) customersIn(order record.ID) iter.Seq2[record.ID, customer] {
	if s.customers == (weekly{}).customers { // older rules
		return func(func(record.ID, customer) bool) {}
	}
	return Within(s.customers, order)
}

// PlaceSale gives a new sale its basket in an order, and returns what each line is. After the delivery, the goods must
// be left over, and are handed out at once. On error the caller must restore s.
func (s *State) PlaceSale(env Env, o Order, sale record.ID, lines []Wanted) (served []Served, err error) {
	others := 0
	for range s.customersIn(o.ID) {
		others++
	}
	if err := o.Require(Open, Closed, Delivered); err != nil {
		return nil, err
	} else if others >= MaxBaskets {
		return nil, reason.New("order/too-many-baskets", MaxBaskets)
	}
	var before []Lot
	if o.Status == Delivered && s.KeepsSettled(o) {
		before = s.Allocate(o).Lots
	}
	var (
		b      Basket
		c      customer
		signed Consents
		named  []uint32
	)
	for _, w := range lines {
		offer, err := s.listCode(&o, w.Code)
		if err != nil {
			return nil, err
		}
		line, price := Line{Article: offer.Number, Count: w.Quantity, MaxPrice: NoLimit}, offer.Price(o.Markup)
		if rest := w.Quantity % offer.Step; rest != 0 && offer.AnyWeight() {
			line.Count += offer.Step - rest
			c.Loose = append(c.Loose, Portion{Article: offer.Number, Quantity: w.Quantity})
		}
		if _, twice := findLine(b.Lines, offer.Number); twice {
			return nil, reason.New("order/code-twice", offer.Code)
		}
		if w.MaxPrice == NoLimit {
			w.MaxPrice = min(price, ledger.MaxAmount)
		}
		badPrice := checkRange("price", w.MaxPrice, 0, ledger.MaxAmount)
		if err := cmp.Or(line.CheckSteps(offer.Article), badPrice); err != nil {
			return nil, err
		}
		if int(offer.Number) < len(before) { // otherwise those who have not collected would make up for it
			before[offer.Number].Surplus -= w.Quantity
		}
		if o.Status == Delivered {
			at, _ := b.findWeight(offer.Number)
			line.Count, b.Weights = 0, putAt(b.Weights, at, false, Portion{Article: offer.Number, Quantity: w.Quantity})
		}
		b.Lines, signed = withLine(b.Lines, line), signed.with(Consent{Article: offer.Number, MaxPrice: w.MaxPrice})
		named = append(named, offer.Number)
		served = append(served, Served{Article: offer.Article, Number: offer.Number, Quantity: w.Quantity,
			Charge: offer.Cost(w.Quantity, min(price, w.MaxPrice)), Value: offer.Cost(w.Quantity, price),
			Final: o.Status == Delivered})
	}
	s.customers.Put(Key{In: o.ID, Of: sale}, c)
	if err := (act{State: s, Env: env}).putSigned(&o, sale, b, signed); err != nil {
		return nil, err
	}
	return served, cmp.Or(checkLeftOver(s.affected(o, before, named).Lots), s.putCorrected(o, named...))
}

// CancelSale takes a sale out of an order. Once the order has closed, its goods are still bought, unless they are the
// co-op's own or unordered says that the supplier has not been asked for them. They make up for a short delivery, and
// are otherwise left over. Portions that have been shared out do not change, because people may have collected them.
func (s *State) CancelSale(env Env, order, sale record.ID, unordered bool) {
	key := Key{In: order, Of: sale}
	o, _ := s.Orders.Get(order)
	if !o.Status.Final() {
		remove(s.collections, key)
		remove(s.suspended, key)
	}
	switch c, ok := s.customers.Get(key); {
	case ok && o.Status == Open:
		s.removeCustomer(env, &o, sale)
		s.Orders.Put(o.ID, o)
	case ok && !c.Cancelled && o.Status == Closed:
		c.Cancelled, c.Unordered = true, unordered || s.SellsOwn(o)
		s.customers.Put(key, c)
		_ = s.putCorrected(o) // only a delivered order can fail
	case ok && !c.Cancelled:
		basket, _ := s.Baskets.Get(key)
		lots := s.Demand(o).Lots
		for _, l := range basket.Lines {
			if lot := lots[l.Article]; lot.stated()-lot.Promised < lot.Count {
				c.Rationed = append(c.Rationed, l.Article)
			}
		}
		c.Cancelled = true
		s.customers.Put(key, c)
	}
}

// removeCustomer deletes the basket of a sale. The caller stores o.
func (s *State) removeCustomer(env Env, o *Order, sale record.ID) {
	_ = s.putBasket(env, o, sale, Basket{}) // releasing cannot fail
	s.customers.Delete(Key{In: o.ID, Of: sale})
	s.Missed.Delete(Key{In: o.ID, Of: sale})
}

// claim returns c as a claim of this customer, whose basket has the consents.
func (who customer) claim(c Claim, signed Consents, a Article) Claim {
	consent, _ := signed.Of(c.Article)
	c.Customer = true
	c.cancelled = who.Cancelled
	c.seenPrice = consent.MaxPrice
	c.asked = c.Count
	c.yields, c.unordered = who.Cancelled && !slices.Contains(who.Rationed, c.Article), who.Unordered
	i := slices.IndexFunc(who.Loose, func(p Portion) bool { return p.Article == c.Article })
	if i >= 0 && c.Count > who.Loose[i].Quantity && c.Count-a.Step < who.Loose[i].Quantity { // no buyer changed it
		c.asked = who.Loose[i].Quantity
	}
	return c
}

// PriceFor returns what a sale pays for Per.
func (lot *Lot) PriceFor(sale record.ID) int64 {
	c, _ := lot.ClaimOf(sale)
	return lot.customerPrice(c)
}

// customerPrice returns what a customer pays for Per, or 0 for a member.
func (lot *Lot) customerPrice(c Claim) int64 {
	if c.billed {
		return c.seenPrice
	}
	return min(lot.Price, c.seenPrice)
}

// billCustomers passes each customer's goods to [Env.Sales], and returns the sum of its results. o has the status that
// the act gives it.
func (x act) billCustomers(o Order) (paid int64) {
	var sales []record.ID
	for sale, c := range x.customersIn(o.ID) {
		if !c.Cancelled {
			sales = append(sales, sale)
		}
	}
	if sales == nil || x.Sales == nil {
		return 0
	}
	served, delivered := map[record.ID][]Served{}, o.Status == Delivered || o.Status == Settled
	for _, lot := range x.Allocate(o).Lots {
		for _, c := range lot.Claims {
			if !c.Customer || o.Status == Cancelled {
				continue
			}
			if !delivered {
				c.Quantity = c.asked
			}
			served[c.Member] = append(served[c.Member], Served{Article: lot.Article, Number: lot.Number,
				Quantity: c.Quantity, Charge: lot.costOf(c, lot.customerPrice(c)),
				Value: lot.costOf(c, lot.Price),
				Final: o.Status == Settled || (delivered && (c.Weighed || !lot.Weighed() || c.Quantity == 0))})
		}
	}
	for _, sale := range sales {
		paid += x.Sales.Bill(o, sale, x.By.ID, served[sale])
	}
	return paid
}
