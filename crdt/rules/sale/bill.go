package sale

import (
	"cmp"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/table"
)

// Bill follows what a sale gets from orders, in minor units. A sale has one if it was opened with
// [member.CustomerBaskets]. Its goods cost Shelved plus the charges. A surcharge on them stays as it is when they
// change, and a discount stays in proportion.
type Bill struct {
	_       struct{} `cbor:",toarray"`
	Shelved int64    // what the goods from the shelf cost
	Agreed  int64    // the amount that the seller last stated, less the fees; see [History.fees]
	Listed  int64    // what all goods cost at that time
	Covered int64    // the part of the customer's payments that settled orders have passed on to suppliers
	Lines   []Billed // one for each line of the sale

	Added []Addition // one for each buyer other than the seller who raised the value of its goods
}

// Addition sums up how much one buyer's acts have raised the value of a sale's goods, in minor units.
type Addition struct {
	_     struct{} `cbor:",toarray"`
	By    record.ID
	Value int64
}

// Billed is the state of one line of a sale. It is zero unless the line is from an order.
type Billed struct {
	_        struct{} `cbor:",toarray"`
	Quantity int64    // what the customer gets or, until the delivery, what they still have on order
	Charge   int64
	Final    bool // see [order.Served]
	Own      bool // whether its order was settled with no supplier to pay, so that its value is the seller's cost
}

// BillTables is like [State.Tables], for the table that [member.CustomerBaskets] added.
func (s *State) BillTables() []table.Any { return []table.Any{table.Of(&s.bills)} }

// BillOf returns the bill of a sale. The result is false if the sale was opened under older rules.
func (s *State) BillOf(sale record.ID) (Bill, bool) {
	if s.bills == nil {
		return Bill{}, false
	}
	return s.bills.Get(sale)
}

// IsFinal reports whether the amount of a sale no longer depends on a delivery or a weight.
func (s *State) IsFinal(x Sale) bool {
	b, _ := s.BillOf(x.ID)
	for i, l := range b.Lines {
		if x.Status == Open && x.Lines[i].Goods.isOrdered() && !l.Final {
			return false
		}
	}
	return true
}

// goods returns what all goods cost now.
func (b Bill) goods() int64 {
	sum := b.Shelved
	for _, l := range b.Lines {
		sum += l.Charge
	}
	return sum
}

// amount returns what the customer is asked to pay now.
func (b Bill) amount() int64 {
	if b.Agreed < 0 { // the discount takes some of the fees too
		return b.Agreed
	}
	n := b.goods() + b.Agreed - b.Listed
	if b.Agreed < b.Listed {
		n, _ = arith.MulDiv(b.goods(), b.Agreed, b.Listed, arith.HalfUp) // it is less than the goods
	}
	return min(n, ledger.MaxAmount)
}

// isEmpty reports whether the customer has lost all the goods for which the seller stated the amount.
func (b Bill) isEmpty(x Sale) bool {
	return b.Listed > 0 && !slices.ContainsFunc(b.Lines, func(l Billed) bool { return l.Quantity > 0 }) &&
		!slices.ContainsFunc(x.Lines, func(l Line) bool { return !l.Goods.isOrdered() })
}

// noteAddition adds a value to the [Addition] of a buyer.
func (b *Bill) noteAddition(by record.ID, value int64) {
	b.Added = slices.Clone(b.Added)
	i := slices.IndexFunc(b.Added, func(a Addition) bool { return a.By == by })
	if i < 0 {
		i, b.Added = len(b.Added), append(b.Added, Addition{By: by})
	}
	b.Added[i].Value = min(b.Added[i].Value+value, ledger.MaxAmount)
}

// coauthor returns the buyer who has added the most to the co-op's own goods in a sale, or zero. Taking the latest one
// instead would let a colleague's small correction hide a large addition.
func (b Bill) coauthor() record.ID {
	if len(b.Added) == 0 || !slices.ContainsFunc(b.Lines, func(l Billed) bool { return l.Own }) {
		return record.ID{}
	}
	return slices.MaxFunc(b.Added, func(a, b Addition) int { return cmp.Compare(a.Value, b.Value) }).By
}

// placeBaskets gives a new sale a basket in each order that its lines name, and its bill.
func (x act) placeBaskets(v *Sale, body OpenBody) error {
	prices := body.Prices
	if len(prices) != 0 && len(prices) != len(v.Lines) {
		return reason.New("sale/lines", MaxLines)
	}
	b := Bill{Lines: make([]Billed, len(v.Lines))}
	for i, l := range v.Lines { // only those from the shelf have a value yet
		if len(prices) > 0 {
			l.Value = min(l.Value, order.Article{Per: l.Goods.Per}.Cost(l.Goods.Quantity, max(0, prices[i])))
		}
		b.Shelved += l.Value
	}
	for _, id := range v.orders() {
		var wanted []order.Wanted
		var at []int
		for i, l := range v.Lines {
			if l.Goods.Order == id {
				w := order.Wanted{Code: l.Goods.Code, Quantity: l.Goods.Quantity, MaxPrice: order.NoLimit}
				if len(prices) > 0 {
					w.MaxPrice = prices[i]
				}
				wanted, at = append(wanted, w), append(at, i)
			}
		}
		o, _ := x.Orders.Orders.Get(id)
		var served []order.Served
		if body.AtHand {
			served = x.Orders.SoldBeside(o, wanted)
		}
		beside := served != nil
		if !beside {
			var err error
			if served, err = x.Orders.PlaceSale(x.orderEnv(), o, v.ID, wanted); err != nil {
				return err
			}
		}
		for j, s := range served {
			l := &v.Lines[at[j]]
			if s.Article.Per != l.Goods.Per {
				return reason.New("shelf/measure-changed", s.Article.Name)
			}
			l.Article, l.Name, l.Value = s.Number, s.Article.Name, s.Value
			x.noteRate(v.ID, at[j], s.Article.Tax)
			b.Lines[at[j]] = Billed{Quantity: s.Quantity, Charge: s.Charge, Final: s.Final, Own: beside}
		}
	}
	x.setAmount(v, b, v.Amount)
	return nil
}

// orders returns the orders that the lines of x name, each once.
func (x Sale) orders() (all []record.ID) {
	for _, l := range x.Lines {
		if l.Goods.isOrdered() && !slices.Contains(all, l.Goods.Order) {
			all = append(all, l.Goods.Order)
		}
	}
	return all
}

func (e Env) orderEnv() order.Env { return order.Env{People: e.People, Ledger: e.Ledger} }

// setAmount stores the bill of a sale whose seller states its amount.
func (s *State) setAmount(x *Sale, b Bill, amount int64) {
	x.Amount, b.Agreed, b.Listed = amount, amount, b.goods()
	s.bills.Put(x.ID, b)
}

// Bill implements [order.Sales]. What a buyer gave the customer beyond their order becomes a new line.
func (t Till) Bill(o order.Order, sale, by record.ID, served []order.Served) (paid int64) {
	x, _ := t.State.Sales.Get(sale)
	before, _ := t.Env.Orders.Orders.Get(o.ID)
	if o.Status == order.Cancelled && before.Status == order.Delivered && x.Status == Completed {
		return 0 // the customer has the goods
	}
	b, _ := t.State.bills.Get(sale)
	amount, sold := x.Amount, b.Lines
	x.Lines, b.Lines = slices.Clone(x.Lines), slices.Clone(b.Lines)
	var value, formerValue int64
	for i, l := range x.Lines {
		if l.Goods.Order == o.ID {
			x.Lines[i].Value, b.Lines[i], formerValue = 0, Billed{Final: true}, formerValue+l.Value
		}
	}
	own := o.Status == order.Settled && t.Env.Orders.SellsOwn(o)
	for _, s := range served {
		i := slices.IndexFunc(x.Lines, func(l Line) bool { return l.Goods.Order == o.ID && l.Article == s.Number })
		if i < 0 && len(x.Lines) >= MaxLines+order.MaxLines {
			continue
		} else if i < 0 {
			i, b.Lines = len(x.Lines), append(b.Lines, Billed{})
			x.Lines = append(x.Lines, Line{Goods: Goods{Order: o.ID, Code: s.Article.Code}, Article: s.Number})
		}
		x.Lines[i].Name = s.Article.Name
		x.Lines[i].Value = s.Value
		x.Lines[i].Goods.Per = s.Article.Per
		t.State.noteRate(sale, i, s.Article.Tax)
		b.Lines[i], value = Billed{Quantity: s.Quantity, Charge: s.Charge, Final: s.Final, Own: own}, value+s.Value
	}
	if value > formerValue && by != x.By {
		b.noteAddition(by, value-formerValue)
	}
	if o.Status == order.Settled && !own {
		paid = max(0, min(x.Paid-b.Covered, value))
	}
	x.Amount, b.Covered = t.State.amountOf(sale, b), b.Covered+paid
	strict := t.Env.People.Has(member.SettledOrders)
	if strict && b.isEmpty(x) {
		x.Amount = 0
	}
	sameCharge := func(a, b Billed) bool { return a.Charge == b.Charge }
	if x.Paid > 0 && x.Status != Cancelled && !slices.EqualFunc(sold, b.Lines, sameCharge) {
		t.State.noteFormer(sale, t.Env.Time, amount, sold)
	}
	elsewhere := func(l Line) bool {
		other, _ := t.Env.Orders.Orders.Get(l.Goods.Order)
		return l.Goods.Order != o.ID && !(strict && other.Status == order.Cancelled && l.Value == 0)
	}
	if o.Status == order.Cancelled && !slices.ContainsFunc(x.Lines, elsewhere) {
		h, _ := t.State.HistoryOf(sale)
		if strict && x.Status == Open {
			h.Amount = amount
			h.Lines = sold
			h.Handed = 0
			t.State.histories.Put(sale, h)
		}
		x.Status, x.Closed = Cancelled, t.Env.Time
	}
	t.State.bills.Put(sale, b)
	t.State.put(t.Env, x)
	return paid
}

// Refunded implements [order.Sales]. The refund of a sale from several orders counts in full for each.
func (t Till) Refunded(order record.ID) (sum int64) {
	for x := range t.State.Of(order) {
		b, _ := t.State.BillOf(x.ID)
		sum += max(0, b.Covered-x.Paid)
	}
	return sum
}
