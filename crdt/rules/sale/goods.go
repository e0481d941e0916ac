package sale

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// IsListing reports whether g is a member's listing, and not the co-op's goods.
func (g Goods) IsListing() bool { return g.Listing != record.ID{} }

func (g Goods) isOrdered() bool { return g.Order != record.ID{} }

func checkLines(lines []Goods) error {
	if len(lines) == 0 || len(lines) > MaxLines {
		return reason.New("sale/lines", MaxLines)
	}
	booked := 0
	for _, g := range lines {
		switch {
		case g.Quantity < 1 || g.Quantity > deal.MaxCount:
			return reason.New("deal/count", g.Quantity, 1, deal.MaxCount)
		case g.IsListing() && (g.isOrdered() || g.Code != "" || g.Per != 1), len(g.Code) > order.MaxCodeLen:
			return reason.New("sale/not-public")
		case g.From == 0 && g.Until == 0:
			continue
		case !g.IsListing() || g.From <= 0 || g.Until <= g.From || g.Until > record.MaxTime:
			return reason.New("deal/period")
		}
		booked++
		if booked > maxBooked {
			return reason.New("sale/many-bookings", maxBooked)
		}
	}
	return nil
}

// take adds goods to v, and takes them from where they are offered.
func (x act) take(v *Sale, front Storefront, g Goods) (err error) {
	l, to := Line{Goods: g}, ledger.AccountKey{Unit: v.Unit, Owner: x.by.ID}
	own := g.IsListing() && (x.Services == nil || !x.Services.Has(g.Listing))
	switch {
	case own:
		if err = x.checkOwner(g.Listing); err == nil {
			l.Holds, err = x.takeListing(*v, g)
		}
	case !x.People.MayBuy(x.by):
		err = reason.New("sale/not-buyer")
	case g.IsListing():
		to.Owner = x.People.Coop
		l.Holds, err = x.takeListing(*v, g)
	case g.isOrdered():
		to, err = x.takeOrdered(&l, front)
		x.all.Put(v.link(g.Order), true)
	default:
		to, err = x.takeFromShelf(&l, front)
	}
	if err == nil && (to.Unit != v.Unit || (len(v.Lines) > 0 && to.Owner != v.Payee)) {
		return reason.New("sale/mixed")
	}
	if err == nil && len(v.Lines) > 0 && v.Lines[0].Goods.IsListing() != g.IsListing() {
		return reason.New("sale/mixed")
	}
	v.Payee, v.Own, v.Lines = to.Owner, own, append(v.Lines, l)
	return err
}

func (x act) takeListing(v Sale, g Goods) (deal.Hold, error) {
	if stock, _ := x.Deals.Stocks.Get(g.Listing); !x.Public.Has(g.Listing) || stock.Loan {
		return deal.HoldsNothing, reason.New("sale/not-public")
	}
	x.Deals.NoteUncounted(x.Env.Env, g.Listing, g.Quantity)
	return x.Deals.Sell(g.sold(v, len(v.Lines)))
}

func (g Goods) sold(v Sale, line int) deal.Sold {
	return deal.Sold{Sale: v.ID, Line: line, Listing: g.Listing, Count: g.Quantity, From: g.From, Until: g.Until}
}

func (x act) takeOrdered(l *Line, front Storefront) (to ledger.AccountKey, err error) {
	o, known := x.Orders.Orders.Get(l.Goods.Order)
	if !known || !slices.Contains(front.Suppliers, o.Supplier) {
		return to, reason.New("sale/not-public")
	}
	if x.People.Has(member.CustomerBaskets) { // see placeBaskets
		return o.Account(o.Fund), nil
	}
	offer, err := x.Orders.Promise(o, l.Goods.Code, l.Goods.Quantity)
	if err != nil {
		return to, err
	}
	l.Article = offer.Number
	return o.Account(o.Fund), l.value(offer.Article, offer.Price(o.Markup))
}

func (x act) takeFromShelf(l *Line, front Storefront) (to ledger.AccountKey, err error) {
	if !front.Shelf {
		return to, reason.New("sale/not-public")
	}
	item, err := x.Shelf.Sell(l.Goods.Code, l.Goods.Quantity)
	if err != nil {
		return to, err
	}
	return ledger.AccountKey{Unit: item.Unit, Owner: item.Fund}, l.value(item.Article(), item.Price)
}

// value names and prices a line, if its quantity is still in the article's measure.
func (l *Line) value(a order.Article, price int64) error {
	if a.Per != l.Goods.Per {
		return reason.New("shelf/measure-changed", a.Name)
	}
	l.Name, l.Value = a.Name, a.Cost(l.Goods.Quantity, price)
	return nil
}

// giveBack returns the goods of a sale that is being cancelled. See [CloseBody] for unordered.
func (x act) giveBack(v Sale, unordered bool) {
	_, billed := x.BillOf(v.ID)
	for i, l := range v.Lines {
		switch g := l.Goods; {
		case g.IsListing():
			x.Deals.Unsell(x.Env.Env, g.sold(v, i), l.Holds)
		case g.isOrdered() && billed:
			x.Orders.CancelSale(x.orderEnv(), g.Order, v.ID, unordered)
		case g.isOrdered():
			x.Orders.Unpromise(g.Order, l.Article, g.Quantity)
		default:
			x.Shelf.Unsell(g.Code, g.Per, g.Quantity)
		}
	}
}

// MoveBooking changes the period of a line of an [Sale.Invoiced] sale, and ignores anything else. The line holds
// nothing if it is free, or if the new period is full: the planner has decided, and the week's plan shows the clash.
func (s *State) MoveBooking(env Env, sale record.ID, line uint32, from, until int64, free bool) {
	v, _ := s.Sales.Get(sale)
	if !v.Invoiced() || v.Status == Cancelled || int64(line) >= int64(len(v.Lines)) {
		return
	}
	v.Lines = slices.Clone(v.Lines)
	l := &v.Lines[line]
	was := l.Goods.sold(v, int(line))
	if l.Goods.From, l.Goods.Until = from, until; was.From != 0 && checkLines([]Goods{l.Goods}) == nil &&
		until-from <= max(was.Until-was.From, (24*time.Hour).Milliseconds()) {
		l.Holds = env.Deals.Rebook(was, l.Goods.sold(v, int(line)), l.Holds, free)
		s.Sales.Put(v.ID, v)
	}
}
