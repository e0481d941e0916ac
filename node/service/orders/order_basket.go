package orders

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/node/service/peers"
	"coop/node/view"
)

// BasketSubject is the [view.Subject] of the user's baskets and standing orders.
var BasketSubject = view.Subject{
	DescribeRecord: describeBasketRecord,
	Notify:         notifyOfBasket,
}

// BasketKey returns the key of the user's rows in an order.
func BasketKey(v *view.View, id record.ID) order.Key { return order.Key{In: id, Of: v.Me.ID} }

func describeBasketRecord(v *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case order.KindLines:
		if b, ok := view.DecodeFields[order.LinesBody](r); ok {
			return reason.New("order/says-basket", orderTitle(v, b.Order))
		}
	case order.KindRelease:
		if b, ok := view.DecodeFields[order.NameBody](r); ok {
			return reason.New("order/says-release", orderTitle(v, b.Order))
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
func basketArticles(v *view.View, o order.Order) (all []order.Article) {
	orders := &v.State.Orders
	if basket, ok := orders.Baskets.Get(BasketKey(v, o.ID)); ok {
		listed := orders.Articles(o)
		for _, l := range basket.Lines {
			all = append(all, listed[l.Article].Article)
		}
		return all
	}
	return receiptArticles(v, o.ID, v.Me.ID, func(order.Item) bool { return true })
}

// receiptArticles returns the articles of those items on a member's receipt that keep selects.
func receiptArticles(v *view.View, id, who record.ID, keep func(order.Item) bool) (all []order.Article) {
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
func previousArticles(v *view.View, o order.Order) []order.Article {
	for before := range v.State.Orders.Latest() {
		if o.Number-before.Number > maxOrdersSearched {
			break
		}
		related := before.Supplier == o.Supplier && (o.Supplier != record.ID{} || before.Series == o.Series)
		if before.Number < o.Number && related {
			if all := basketArticles(v, before); all != nil {
				return all
			}
		}
	}
	return nil
}

// OrderedLastTime returns the set of the codes that were in the user's previous basket with the supplier of o.
func OrderedLastTime(v *view.View, o order.Order) map[string]bool {
	codes := map[string]bool{}
	for _, a := range previousArticles(v, o) {
		codes[a.Code] = true
	}
	return codes
}

// GoodsPaidFor returns the names of the articles that a payment is for, if it is the user's charge from a settlement.
func GoodsPaidFor(v *view.View, p ledger.Payment) (names []string) {
	if p.From != v.Me.ID || p.ID != ledger.DerivedID(p.For, order.LabelCharge, p.From) {
		return nil
	}
	for _, a := range receiptArticles(v, p.For, p.From, func(item order.Item) bool { return item.Quantity > 0 }) {
		names = append(names, a.Name)
	}
	return names
}

// MaxConcurrentSaves is how many of each device's latest records are loaded to find concurrent saves of a basket.
const MaxConcurrentSaves = 300

// LastBasketSave returns the latest record with which this device changed the basket of [view.View.Me] in an order, or
// zero if there is none.
func LastBasketSave(v *view.View, id record.ID) record.ID {
	h := v.Coop.History()
	opened, _ := h.Find(id)
	loaded := 0
	for _, ref := range slices.Backward(h.Wrote(v.Device, max(opened, 0), history.Ref(h.Len()))) {
		at := h.At(ref)
		if (!peers.SavesBasket(at.Kind) && at.Kind != coop.KindOnBehalf) || v.State.Acts.Problems.Has(at.ID) {
			continue
		}
		act, owner := coop.Unwrap(v.Load(ref))
		if named, _ := order.NamedBy(act); named == id && peers.SavesBasket(act.Kind) &&
			cmp.Or(owner, v.Own().Me.ID) == v.Me.ID {
			return at.ID
		}
		loaded++
		if loaded == MaxConcurrentSaves {
			break
		}
	}
	return record.ID{}
}
