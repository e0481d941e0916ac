package report

import (
	"slices"

	"coop/crdt/ledger"
	"coop/crdt/order"
	"coop/crdt/record"
	"coop/crdt/table"
)

// refundedByRate sums the refunds of members' goods and empties that count in some days. One that was taken back has no
// rate, like the charge that took it back. Nor do those of earlier rules, whose reports may have been filed.
func (b Books) refundedByRate(during dayRange) map[int64]int64 {
	orders, sums := &b.acts.Orders, map[int64]int64{}
	refunding := map[record.ID]order.Order{}
	for id, o := range orders.Orders.All() {
		if o.Unit == b.unit && o.Status == order.Settled && orders.KeepsSettled(o) && hasRefunds(orders, id) {
			refunding[id] = o
		}
	}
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
		if !ok || p.From != o.Fund || p.Status != ledger.StatusAccepted {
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

func hasRefunds(orders *order.State, id record.ID) bool {
	for tab := range orders.Tabs(id) {
		if tab.Refunded > 0 {
			return true
		}
	}
	return false
}
