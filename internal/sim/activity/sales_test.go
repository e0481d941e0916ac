package activity_test

import (
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/shelf"
	"coop/internal/sim/activity"
)

const (
	faultReviewsOwnGoods = "a buyer reviews a sale that is mostly their own doing"
	faultGoodsUncounted  = "the co-op's unpaid goods exceed the cost of their sale"
)

// checkSales demands that the cost of a sale covers the co-op's own goods in it, and that it is reviewed neither by its
// seller nor by someone who gave it most of its value.
func (j *judge) checkSales(c change, by record.ID) {
	for id, x := range c.after.Sales.Sales.All() {
		was, _ := c.before.Sales.Sales.Get(id)
		var rise, uncounted int64
		for _, l := range was.Lines {
			rise -= l.Value
		}
		for _, l := range x.Lines {
			o, ordered := c.after.Orders.Orders.Get(l.Goods.Order)
			if rise += l.Value; !ordered || o.Status == order.Settled && c.after.Orders.SellsOwn(o) {
				uncounted += l.Value
			}
		}
		j.added[[2]record.ID{id, by}] += max(0, rise)
		j.added[[2]record.ID{id}] += max(0, rise)
		for cost := range c.after.Allowances.Of(id) {
			uncounted -= cost.Amount
			old, _ := c.before.Allowances.Costs.Get(cost.ID)
			own, all := j.added[[2]record.ID{id, by}], j.added[[2]record.ID{id}]
			if c.act.Kind == allowance.KindReview && cost.Status != old.Status && (by == x.By || 2*own > all) {
				j.report(faultReviewsOwnGoods, "%d of %d are %s", own, all, cost.Status)
			}
		}
		if uncounted > max(0, x.Paid) && x.Status != sale.Cancelled {
			j.report(faultGoodsUncounted, "a %s leaves out %d", c.act.Kind, uncounted-x.Paid)
		}
	}
}

// enlargedSale has buyers add to a sale of the co-op's own goods, and review its cost.
var enlargedSale = episode{
	before: []move{letTreasurersBuy, addBakery, orderLoaves, bakeInHouse, offerLatestOrder,
		byKind(shelf.KindStock), sellLoaf, reviewSale},
	apart: []move{enlargeSale},
	after: []move{closeOrder, deliverOrder, settleOrder, reviewSale},
}

// loaf costs so much that two exceed an allowance.
var loaf = order.Article{Code: "loaf", Name: "Loaf", Net: 3000, Per: 1, Case: 1, Step: 1}

// onOrder returns a move that acts on the latest order.
func onOrder(kind string, body func(*activity.Actor, order.Order) any) move {
	return func(a *activity.Actor) (string, any) {
		for o := range a.Orders.Latest() {
			return kind, body(a, o)
		}
		return "", nil
	}
}

// onSale returns a move that acts on the latest sale.
func onSale(kind string, body func(*activity.Actor, sale.Sale) any) move {
	return func(a *activity.Actor) (string, any) {
		if x := latestSale(a); x.Lines != nil {
			return kind, body(a, x)
		}
		return "", nil
	}
}

func latestSale(a *activity.Actor) (latest sale.Sale) {
	for _, x := range a.Sales.Sales.All() {
		if x.Number >= latest.Number {
			latest = x
		}
	}
	return latest
}

func addBakery(*activity.Actor) (string, any) {
	return order.KindSupplier, order.SupplierBody{Name: "Bakery", Unit: "euro"}
}

// orderLoaves opens an order with the bakery, if the co-op has one.
func orderLoaves(a *activity.Actor) (string, any) {
	b := order.OpenBody{Title: "Bread", Unit: "euro", Articles: []order.Article{loaf}}
	for id, s := range a.Orders.Suppliers.All() {
		if s.Name == "Bakery" {
			b.Supplier = id
		}
	}
	return order.KindOpen, b
}

// letTreasurersBuy makes buyers of those who review costs.
var letTreasurersBuy = together(func(w *world) {
	var effects []proposal.Effect
	for _, id := range w.People().Holders(member.Treasurer) {
		role := proposal.Effect{Kind: proposal.EffectOffice, Member: id, Name: member.Buyer, On: true}
		effects = append(effects, role)
	}
	w.decide(effects...)
})

var offerLatestOrder = together(func(w *world) {
	for o := range w.State().Orders.Latest() {
		front := sale.Storefront{Shelf: true, Suppliers: []record.ID{o.Supplier}}
		w.decide(proposal.NewEffect(proposal.EffectStorefront, front))
		return
	}
})

var (
	bakeInHouse = onOrder(order.KindOwn, func(_ *activity.Actor, o order.Order) any {
		return order.OwnBody{Supplier: o.Supplier, Own: true}
	})

	// sellLoaf sells one loaf, and sometimes goods from the shelf, which are a cost at once.
	sellLoaf = onOrder(sale.KindOpen, func(a *activity.Actor, o order.Order) any {
		b := sale.OpenBody{Source: o.ID, Unit: o.Unit, Amount: 1}
		b.Lines = []sale.Goods{{Order: o.ID, Code: loaf.Code, Per: 1, Quantity: 1}}
		for _, item := range a.Shop.Items.All() {
			if a.IntN(4) > 0 {
				b.Lines = append(b.Lines, sale.Goods{Code: item.Code, Per: item.Per, Quantity: 1})
			}
		}
		return b
	})

	enlargeSale = onSale(order.KindEnter, func(a *activity.Actor, x sale.Sale) any {
		ordered := x.Lines[0].Value / loaf.Net
		more := order.MemberPortion{Code: loaf.Code, Member: x.ID, Quantity: ordered + 1 + a.Int64N(9)}
		return order.PortionsBody{Order: x.Lines[0].Goods.Order, Portions: []order.MemberPortion{more}}
	})

	// reviewSale lets only buyers answer, since they may have a part in the cost.
	reviewSale = onSale(allowance.KindReview, func(a *activity.Actor, x sale.Sale) any {
		for cost := range a.Allowances.Of(x.ID) {
			if cost.Status.Open() && a.People.MayBuy(a.Me) {
				return allowance.ReviewBody{Costs: []record.ID{cost.ID}, Decline: a.IntN(2) == 0}
			}
		}
		return nil
	})

	closeOrder = onOrder(order.KindClose, func(_ *activity.Actor, o order.Order) any {
		return order.NameBody{Order: o.ID}
	})
	deliverOrder = onOrder(order.KindDeliver, func(_ *activity.Actor, o order.Order) any {
		return order.DeliverBody{Order: o.ID}
	})
	settleOrder = onOrder(order.KindSettle, func(a *activity.Actor, o order.Order) any {
		return a.Orders.Allocate(o).Settlement(o)
	})
)
