package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
)

// BasketSubject is the [Subject] of the user's baskets and standing orders.
var BasketSubject = Subject{
	DescribeRecord: describeBasketRecord,
	Notify:         notifyOfBasket,
}

// basketKey returns the key of the user's rows in an order.
func (v *View) basketKey(id record.ID) order.Key { return order.Key{In: id, Of: v.Me.ID} }

func describeBasketRecord(v *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case order.KindLines:
		if b, ok := decodeFields[order.LinesBody](r); ok {
			return reason.New("order/says-basket", v.orderTitle(b.Order))
		}
	case order.KindRelease:
		if b, ok := decodeFields[order.NameBody](r); ok {
			return reason.New("order/says-release", v.orderTitle(b.Order))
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
func (v *View) basketArticles(o order.Order) (all []order.Article) {
	orders := &v.State.Orders
	if basket, ok := orders.Baskets.Get(v.basketKey(o.ID)); ok {
		listed := orders.Articles(o)
		for _, l := range basket.Lines {
			all = append(all, listed[l.Article].Article)
		}
		return all
	}
	return v.receiptArticles(o.ID, v.Me.ID, func(order.Item) bool { return true })
}

// receiptArticles returns the articles of those items on a member's receipt that keep selects.
func (v *View) receiptArticles(id, who record.ID, keep func(order.Item) bool) (all []order.Article) {
	receipt := v.State.Orders.Receipt(id, who)
	if len(receipt) == 0 {
		return nil
	}
	for _, s := range v.State.Orders.Sold(id) {
		if slices.ContainsFunc(receipt, func(item order.Item) bool { return item.Article == s.Number && keep(item) }) {
			all = append(all, s.Article())
		}
	}
	return all
}

// maxOrdersSearched is how many of the latest orders are searched for the user's previous basket.
const maxOrdersSearched = 100

// previousArticles returns the articles of the user's latest earlier basket with the supplier or in the series of o.
func (v *View) previousArticles(o order.Order) []order.Article {
	for before := range v.State.Orders.Latest() {
		if o.Number-before.Number > maxOrdersSearched {
			break
		}
		related := before.Supplier == o.Supplier && (o.Supplier != record.ID{} || before.Series == o.Series)
		if before.Number < o.Number && related {
			if all := v.basketArticles(before); all != nil {
				return all
			}
		}
	}
	return nil
}

// OrderedLastTime returns the set of the codes that were in the user's previous basket with the supplier of o.
func (v *View) OrderedLastTime(o order.Order) map[string]bool {
	codes := map[string]bool{}
	for _, a := range v.previousArticles(o) {
		codes[a.Code] = true
	}
	return codes
}

// GoodsPaidFor returns the names of the articles that a payment is for, if it is the user's charge from a settlement.
func (v *View) GoodsPaidFor(p ledger.Payment) (names []string) {
	if p.From != v.Me.ID || p.ID != ledger.DerivedID(p.For, order.LabelCharge, p.From) {
		return nil
	}
	for _, a := range v.receiptArticles(p.For, p.From, func(item order.Item) bool { return item.Quantity > 0 }) {
		names = append(names, a.Name)
	}
	return names
}
