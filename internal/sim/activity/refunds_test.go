package activity_test

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

const (
	faultTabUnbalanced = "a member's tab differs from their payments and debts"
	faultRefundsDebtor = "goods are refunded in money while their member owes for them"
	faultRefundsWaived = "a refund of goods includes what was waived"
	faultHandOutUndone = "a delivery changes what was handed out"
)

// orderAccount sums up the payments, costs and debts of one member in a settled order.
type orderAccount struct {
	charged, refunded int64 // in money; a refund counts while it waits for its review
	unpaid, waived    int64
	owesForGoods      bool // whether the debt from the settlement is unpaid
}

func accountIn(s *coop.State, id, who record.ID) (x orderAccount) {
	for _, p := range s.Ledger.Payments.All() {
		if p.For == id && p.From == who {
			x.charged += p.Amount
		} else if p.For == id && p.To == who {
			x.refunded += p.Amount
		}
	}
	for cost := range s.Allowances.Of(id) {
		if cost.To == who && cost.Status == allowance.Waiting {
			x.refunded += cost.Amount
		}
	}
	for d := range s.Orders.DebtsIn(id) {
		if d.Member == who && d.Status.Unpaid() {
			x.unpaid, x.owesForGoods = x.unpaid+d.Amount, x.owesForGoods || d.Note == ""
		} else if d.Member == who && d.Status == order.DebtWaived {
			x.waived += d.Amount
		}
	}
	return x
}

// checkTabs demands that all that a settled order has asked of a member is paid, owed or waived, and that their tab
// agrees with the money that has moved.
func (j *judge) checkTabs(c change) {
	_, act, _ := c.author()
	if _, ofOrder := order.NamedBy(act); !ofOrder && act.Kind != allowance.KindReview {
		return
	}
	for o := range c.after.Orders.Latest() {
		for t := range c.after.Orders.Tabs(o.ID) {
			x, asked := accountIn(c.after, o.ID, t.Member), t.Goods+t.Share
			for _, a := range t.Adjustments {
				asked += max(0, a.Amount)
			}
			if asked != t.Paid+x.unpaid+x.waived || t.Paid-t.Refunded != x.charged-x.refunded {
				j.report(faultTabUnbalanced, "after a %s, %d were asked: %+v", act.Kind, asked, x)
			}
		}
	}
}

// checkRefund judges a refund of goods to a member who got one article, so that all amounts are for those goods.
func (j *judge) checkRefund(c change) {
	if c.act.Kind != order.KindCredit {
		return
	}
	b := fields[order.CreditBody](c.act)
	receipt, t := c.after.Orders.Receipt(b.Order, b.Member), c.after.Orders.TabOf(b.Order, b.Member)
	if len(receipt) != 1 || t.Share != 0 {
		return
	}
	was, is := accountIn(c.before, b.Order, b.Member), accountIn(c.after, b.Order, b.Member)
	money := is.refunded - was.refunded
	if money > 0 && is.owesForGoods {
		j.report(faultRefundsDebtor, "%d are refunded, and %d owed", money, is.unpaid)
	}
	if most := (t.Goods-is.waived)*b.Count/receipt[0].Quantity + 1; t.Adjustments == nil && money > most {
		j.report(faultRefundsWaived, "%d instead of %d", money, most)
	}
}

// checkHandOuts demands that a delivery leaves the pieces that a buyer has recorded for someone, unless it states
// portions itself.
func (j *judge) checkHandOuts(c change) {
	if c.act.Kind != order.KindDeliver || fields[order.DeliverBody](c.act).Weights != nil {
		return
	}
	id, _ := order.NamedBy(c.act)
	handedOut := func(s *coop.State) (all []order.MemberPortion) {
		o, _ := s.Orders.Orders.Get(id)
		for _, lot := range s.Orders.Allocate(o).Lots {
			for _, claim := range lot.Claims {
				if claim.Weighed && lot.Per == 1 {
					portion := order.MemberPortion{Code: lot.Code, Member: claim.Member, Quantity: claim.Quantity}
					all = append(all, portion)
				}
			}
		}
		return all
	}
	if was, is := handedOut(c.before), handedOut(c.after); !slices.Equal(was, is) {
		j.report(faultHandOutUndone, "%d portions become %d", len(was), len(is))
	}
}

// correctedOrder has a dear delivery handed out, refunded, waived and adjusted.
var correctedOrder = episode{
	before: []move{raiseCreditLimits, orderLoaves, wantLoaves, wantLoaves, closeOrder},
	apart:  []move{deliverDearly, handOutLoaf},
	after: slices.Concat([]move{deliverDearly, settleOrder, refundLoaves, reviewRefund},
		byKinds(order.KindWaive, order.KindWaive), []move{refundLoaves, reviewRefund},
		byKinds(order.KindAdjust, order.KindAnswer), []move{refundLoaves}),
}

var raiseCreditLimits = together(func(w *world) {
	var effects []proposal.Effect
	for _, id := range w.People().Voters() {
		limit := proposal.Effect{Kind: proposal.EffectCreditLimit, Member: id, Unit: "euro", Amount: 50_000}
		effects = append(effects, limit)
	}
	w.decide(effects...)
})

var (
	wantLoaves = onOrder(order.KindLines, func(_ *activity.Actor, o order.Order) any {
		return order.LinesBody{Order: o.ID, Lines: []order.SavedLine{loaf.Sign(o, 4, 0, 0)}}
	})

	// deliverDearly records spare loaves, at a price that leaves each member with a debt.
	deliverDearly = onOrder(order.KindDeliver, func(_ *activity.Actor, o order.Order) any {
		return order.DeliverBody{Order: o.ID, Arrivals: []order.Arrival{{Quantity: 12, Net: 4500}}}
	})

	handOutLoaf = onOrder(order.KindHandOut, func(a *activity.Actor, o order.Order) any {
		portion := order.MemberPortion{Code: loaf.Code, Member: anyOf(a, a.People.VotersWithoutDevice()), Quantity: 1}
		return order.PortionsBody{Order: o.ID, Portions: []order.MemberPortion{portion}}
	})

	refundLoaves = onOrder(order.KindCredit, func(a *activity.Actor, o order.Order) any {
		who := anyOf(a, a.People.Voters())
		for _, item := range a.Orders.Receipt(o.ID, who) {
			return order.CreditBody{Order: o.ID, Member: who, Count: 1 + a.Int64N(4), Refunded: item.Refunded}
		}
		return nil
	})

	reviewRefund = onOrder(allowance.KindReview, func(a *activity.Actor, o order.Order) any {
		var ids []record.ID
		for cost := range a.Allowances.Of(o.ID) {
			if cost.Label == order.LabelRefund {
				ids = append(ids, cost.ID)
			}
		}
		return allowance.ReviewBody{Costs: []record.ID{anyOf(a, ids)}, Decline: a.IntN(3) > 0}
	})
)
