package report

import (
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/table"
)

// correctedByRate sums what members paid or got back for articles after their settlement, as far as it counts in some
// days.
func (b Books) correctedByRate(during dayRange) map[int64]int64 {
	orders, sums := &b.acts.Orders, map[int64]int64{}
	refunding := map[record.ID]order.Order{}
	recorded := map[record.ID]bool{}
	for id, o := range orders.Orders.All() {
		if o.Unit != b.unit || o.Status != order.Settled || !orders.KeepsSettled(o) {
			continue
		}
		unrecorded := refundsOf(orders, id)
		for p, rate := range b.articlePayments(o) {
			recorded[p.ID] = true
			paid := p.Amount
			if p.From == o.Fund {
				unrecorded -= p.Amount
				paid = -paid
			}
			if during.Contains(b.years.DateOf(p).Counts) {
				sums[rate] += paid
			}
		}
		if unrecorded > 0 {
			refunding[id] = o
		}
	}
	for rate, refunded := range b.refundedByNote(refunding, recorded, during) {
		sums[rate] -= refunded
	}
	return sums
}

// articlePayments iterates over the payments of [order.State.ArticlePayments] that exist, each with its tax rate.
func (b Books) articlePayments(o order.Order) iter.Seq2[ledger.Payment, int64] {
	return func(yield func(ledger.Payment, int64) bool) {
		var sold []order.Sold
		for id, article := range b.acts.Orders.ArticlePayments(o.ID) {
			p, ok := b.acts.Ledger.Payments.Get(id)
			if !ok {
				continue
			}
			if sold == nil {
				sold = b.acts.Orders.Sold(o.ID)
			}
			i := slices.IndexFunc(sold, func(s order.Sold) bool { return s.Number == article })
			if !yield(p, sold[i].Tax) {
				return
			}
		}
	}
}

// refundedByNote sums the refunds of goods and empties whose article the rules did not record, and finds it by their
// note. One that was taken back has no rate, like the charge that took it back. Nor do the adjustments of those rules,
// whose reports may have been filed.
func (b Books) refundedByNote(
	refunding map[record.ID]order.Order, recorded map[record.ID]bool, during dayRange,
) map[int64]int64 {
	orders, sums := &b.acts.Orders, map[int64]int64{}
	if len(refunding) == 0 {
		return sums
	}
	type itemKey struct {
		order.Key
		article uint32
	}
	counted := map[itemKey]int64{}
	for _, p := range table.Scan(b.acts.Ledger.Payments) {
		o, ok := refunding[p.For]
		if !ok || p.From != o.Fund || p.Status != ledger.StatusAccepted || recorded[p.ID] {
			continue
		}
		receipt := orders.Receipt(o.ID, p.To)
		for _, sold := range orders.Sold(o.ID) {
			i := slices.IndexFunc(receipt, func(item order.Item) bool { return item.Article == sold.Number })
			k := itemKey{order.Key{In: o.ID, Of: p.To}, sold.Number}
			if sold.Name != p.Note || i < 0 || counted[k]+p.Amount > receipt[i].Refunded {
				continue
			}
			counted[k] += p.Amount
			if during.Contains(b.years.DateOf(p).Counts) {
				sums[sold.Tax] += p.Amount
			}
			break
		}
	}
	return sums
}

func refundsOf(orders *order.State, id record.ID) (sum int64) {
	for tab := range orders.Tabs(id) {
		sum += tab.Refunded
	}
	return sum
}
