package activity_test

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
)

// portionKey names a member's or a sale's portion of an article.
type portionKey struct {
	order, who record.ID
	article    uint32
}

// collectedPortions has what members and customers have collected, and what their receipts and bills say afterwards.
var collectedPortions = settledFact{
	name: "the collected portion", since: member.SettledOrders, list: listCollected, corrects: correctsPortion,
}

func listCollected(a *coop.Acts, fact func(key, value any)) {
	for o := range a.Orders.Latest() {
		switch o.Status {
		case order.Delivered:
			for _, lot := range a.Orders.Allocate(o).Lots {
				for _, c := range lot.Claims {
					if c.Collected {
						fact(portionKey{o.ID, c.Member, lot.Number}, c.Quantity)
					}
				}
			}
		case order.Settled:
			listSettledPortions(a, o, fact)
		}
	}
}

func listSettledPortions(a *coop.Acts, o order.Order, fact func(key, value any)) {
	for who, receipt := range a.Orders.Receipts(o.ID) {
		for _, item := range receipt {
			fact(portionKey{o.ID, who, item.Article}, item.Quantity)
		}
	}
	for x := range a.Sales.Of(o.ID) {
		bill, _ := a.Sales.BillOf(x.ID)
		for i, l := range bill.Lines {
			if x.Lines[i].Goods.Order == o.ID {
				fact(portionKey{o.ID, x.ID, x.Lines[i].Article}, l.Quantity)
			}
		}
	}
}

func orderBody[B any](r *record.Record) (b B) {
	_ = record.UnmarshalFields(r.Body, &b, member.Rules) // it was accepted
	return b
}

func correctsPortion(_, _ *coop.Acts, act *record.Record, key any) bool {
	k := key.(portionKey)
	if act.Kind == sale.KindHandOver {
		b := orderBody[sale.HandOverBody](act)
		return b.Undo && b.Sale == k.who
	}
	if id, _ := order.NamedBy(act); id != k.order {
		return act.Kind == sale.KindClose && orderBody[sale.CloseBody](act).Sale == k.who
	}
	switch act.Kind {
	case order.KindCollect:
		b := orderBody[order.CollectBody](act)
		return b.Undo && b.Member == k.who
	case order.KindHandOut:
		return slices.ContainsFunc(orderBody[order.PortionsBody](act).Portions,
			func(p order.MemberPortion) bool { return p.Member == k.who })
	case order.KindAdjust:
		b := orderBody[order.AdjustBody](act)
		return b.Weight != 0 && b.Changes[0].Member == k.who
	case order.KindDeliver:
		return slices.ContainsFunc(orderBody[order.DeliverBody](act).Weights,
			func(w order.Weight) bool { return w.Member == k.who })
	}
	return act.Kind == order.KindCancel
}
