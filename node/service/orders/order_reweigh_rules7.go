package orders

import (
	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// Without [member.LateWeights], the rules store neither the weight nor the article of an adjustment. Commands make up
// for the weight, which stays missing after an upgrade, and refuse what needs the article.

// notedWeight returns the grams or millilitres of a portion whose late weight is only in the reason of an adjustment,
// or 0. Its receipt has the quantity of the settlement.
func notedWeight(orders *order.State, o order.Order, key order.Key, sold order.Sold) int64 {
	if _, stored := orders.LateWeightOf(key, sold.Number); stored {
		return 0
	}
	a := sold.Article()
	grams, err := readMeasured(a, orders.MeasuredSize(o, a), LatestWeight(orders, key, sold))
	if err != nil {
		return 0
	}
	return grams
}

// refundNoted returns the count of a credit for some grams of a portion with a [notedWeight], and its amount. The rules
// divide by the quantity on the receipt, so the count is the same part of that quantity.
func refundNoted(
	s *coop.State, key order.Key, item order.Item, sold order.Sold, weight, grams int64,
) (count, amount int64, err error) {
	refund := func(count int64) (int64, error) {
		after, err := refundItem(s, key, item, sold.Article(), count, false)
		return after.Refunded - item.Refunded, err
	}
	left := item.Quantity - item.Spoiled
	worth, err := refund(left)
	if err != nil {
		return 0, 0, err
	}
	kept := scaleSigned(weight, left, item.Quantity)
	var slack int64
	if item.Spoiled > 0 { // the counts of earlier refunds were rounded
		slack = 2 * (weight/item.Quantity + 1)
	}
	if grams < 1 || grams > kept+slack {
		return 0, 0, reason.New("order/refund-count", sold.Name)
	}
	if grams >= kept {
		return left, worth, nil
	}

	amount = scaleSigned(worth, grams, kept)
	if amount == 0 {
		return 0, 0, reason.New("order/refund-nothing", sold.Name)
	}
	nearest, _ := arith.MulDiv(left, grams, kept, arith.HalfUp)
	for _, count := range []int64{nearest, nearest - 1, nearest + 1} {
		if got, err := refund(count); err == nil && got == amount {
			return count, amount, nil
		}
	}
	o, _ := s.Orders.Orders.Get(key.In)
	return 0, 0, reason.New("order/refund-inexact", sold.Name, reason.Amount{N: amount, Unit: o.Unit})
}

// checkKeepsRate refuses an adjustment for an article if the co-op's tax returns would lack its tax. No version of the
// rules gives them the corrections of an order that was settled before [member.SettledOrders].
func checkKeepsRate(s *coop.State, o order.Order, sold order.Sold) error {
	isTaxed := sold.Tax > 0 && s.Invoices.Tax().From != 0
	if isTaxed && s.Orders.KeepsSettled(o) && !s.People.Has(member.LateWeights) {
		return reason.New("order/tax-needs-upgrade", sold.Name, member.LateWeights.Since())
	}
	return nil
}
