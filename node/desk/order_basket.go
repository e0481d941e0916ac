package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
)

// basketSubject is the [subject] of the user's baskets and standing orders.
type basketSubject struct{ noSubject }

// basketKey returns the key of the user's rows in an order.
func (d *Desk) basketKey(id record.ID) order.Key { return order.Key{In: id, Of: d.Me.ID} }

func (basketSubject) describeRecord(d *Desk, r *record.Record) *reason.Reason {
	switch r.Kind {
	case order.KindLines:
		if b, ok := decodeFields[order.LinesBody](r); ok {
			return reason.New("order/says-basket", d.orderTitle(b.Order))
		}
	case order.KindRelease:
		if b, ok := decodeFields[order.NameBody](r); ok {
			return reason.New("order/says-release", d.orderTitle(b.Order))
		}
	}
	return nil
}

// OfferedArticle returns the article with a code if an order offers it.
func OfferedArticle(s *coop.State, o order.Order, code string) (order.Article, bool) {
	offer, ok := s.Orders.FindOffer(o, code)
	return offer.Article, ok
}

// basketArticles returns the articles of the user's basket in an order, or of their receipt once it is settled.
func (d *Desk) basketArticles(o order.Order) (all []order.Article) {
	orders := &d.State.Orders
	if basket, ok := orders.Baskets.Get(d.basketKey(o.ID)); ok {
		listed := orders.Articles(o)
		for _, l := range basket.Lines {
			all = append(all, listed[l.Article].Article)
		}
		return all
	}
	return d.receiptArticles(o.ID, d.Me.ID, func(order.Item) bool { return true })
}

// receiptArticles returns the articles of those items on a member's receipt that keep selects.
func (d *Desk) receiptArticles(id, who record.ID, keep func(order.Item) bool) (all []order.Article) {
	receipt := d.State.Orders.Receipt(id, who)
	if len(receipt) == 0 {
		return nil
	}
	for _, s := range d.State.Orders.Sold(id) {
		if slices.ContainsFunc(receipt, func(item order.Item) bool { return item.Article == s.Number && keep(item) }) {
			all = append(all, s.Article())
		}
	}
	return all
}

// maxOrdersSearched is how many of the latest orders are searched for the user's previous basket.
const maxOrdersSearched = 100

// previousArticles returns the articles of the user's latest earlier basket with the supplier or in the series of o.
func (d *Desk) previousArticles(o order.Order) []order.Article {
	for before := range d.State.Orders.Latest() {
		if o.Number-before.Number > maxOrdersSearched {
			break
		}
		related := before.Supplier == o.Supplier && (o.Supplier != record.ID{} || before.Series == o.Series)
		if before.Number < o.Number && related {
			if all := d.basketArticles(before); all != nil {
				return all
			}
		}
	}
	return nil
}

// OrderedLastTime returns the set of the codes that were in the user's previous basket with the supplier of o.
func (d *Desk) OrderedLastTime(o order.Order) map[string]bool {
	codes := map[string]bool{}
	for _, a := range d.previousArticles(o) {
		codes[a.Code] = true
	}
	return codes
}

// GoodsPaidFor returns the names of the articles that a payment is for, if it is the user's charge from a settlement.
func (d *Desk) GoodsPaidFor(p ledger.Payment) (names []string) {
	if p.From != d.Me.ID || p.ID != ledger.DerivedID(p.For, order.LabelCharge, p.From) {
		return nil
	}
	for _, a := range d.receiptArticles(p.For, p.From, func(item order.Item) bool { return item.Quantity > 0 }) {
		names = append(names, a.Name)
	}
	return names
}
