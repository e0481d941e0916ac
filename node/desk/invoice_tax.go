package desk

import (
	"maps"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/rules/category"
	"coop/crdt/rules/order"
)

// DeliveryByRate returns what the goods of some orders cost with tax, for each tax rate. It is empty if no article
// has a rate above 0, because a price list may state none, or if one has a rate that the co-op lacks.
func DeliveryByRate(s *coop.State, orders ...order.Order) map[int64]int64 {
	gross, net := map[int64]int64{}, map[int64]int64{}
	add := func(a order.Article, quantity, excess int64) {
		if a.Quote() > 0 {
			gross[a.Tax] += a.CostByMeasure(quantity, excess, a.Gross(), a.GrossDeposit())
		} else {
			net[a.Tax] += a.CostByMeasure(quantity, excess, a.Net+a.Deposit, a.Deposit)
		}
	}
	for _, o := range orders {
		for _, sold := range s.Orders.Sold(o.ID) {
			add(sold.Article(), sold.Delivered, sold.Excess)
		}
		if !o.Status.Final() {
			for _, lot := range s.Orders.Allocate(o).Lots {
				add(lot.Article, lot.Delivered, lot.Excess)
			}
		}
	}
	for rate, sum := range net { // a supplier who lists net prices adds the tax to their sum
		gross[rate] += order.Article{Net: sum, Tax: rate}.Gross()
	}
	maps.DeleteFunc(gross, func(_, sum int64) bool { return sum <= 0 })
	for rate := range gross {
		if s.Categories.Check(category.TaxAt(rate)) != nil || (rate == 0 && len(gross) == 1) {
			return nil
		}
	}
	return gross
}

// DeliveryRates returns the rates of [DeliveryByRate] as they are typed for an invoice, such as "19% 7%".
func DeliveryRates(s *coop.State, orders ...order.Order) string {
	var all []string
	for _, rate := range slices.Backward(slices.Sorted(maps.Keys(DeliveryByRate(s, orders...)))) {
		all = append(all, category.Percent(rate)+"%")
	}
	return strings.Join(all, " ")
}
