package desk

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
)

// TaskLateBasket asks a buyer to enter a basket that reached the tellers after they had closed its order.
const TaskLateBasket TaskKind = "late-basket"

func (v *View) lateBasketTasks() (list TaskList) {
	if !v.State.People.MayBuy(v.Me) {
		return list
	}
	saves := map[order.Key][]order.LinesBody{}
	for _, l := range v.lostActs() {
		if l.Kind != order.KindLines || l.why.Code != codeOrderClosed {
			continue
		}
		b, _ := decodeFields[order.LinesBody](l.Record)
		o, _ := v.State.Orders.Orders.Get(b.Order)
		if (o.Status == order.Closed || o.Status == order.Delivered) && !v.isRedone(l) {
			key := order.Key{In: o.ID, Of: l.owner}
			saves[key] = append(saves[key], b)
		}
	}
	for _, key := range slices.SortedFunc(maps.Keys(saves), order.Key.Compare) {
		o, _ := v.State.Orders.Orders.Get(key.In)
		if changes := v.lateChanges(o, key.Of, saves[key]); changes != nil {
			list.add(Task{
				What: reason.New("task/late-basket", key.Of, o.Title, changes), About: o.ID,
				Dismiss: dismissKey(TaskLateBasket, key, len(saves[key])),
			})
		}
	}
	return list
}

// lateChanges describes the lines in which a member's basket differs from what the saves would have made it.
func (v *View) lateChanges(o order.Order, who record.ID, saves []order.LinesBody) (changes []*reason.Reason) {
	basket, _ := v.State.Orders.Baskets.Get(order.Key{In: o.ID, Of: who})
	listed, has := v.State.Orders.Articles(o), map[string]int64{}
	for _, l := range basket.Lines {
		has[order.CodeKey(listed[l.Article].Article.Code)] = l.Count
	}
	wants := maps.Clone(has)
	for _, b := range saves {
		if b.Replace {
			for code := range wants {
				wants[code] = 0
			}
		}
		for _, l := range b.Lines {
			wants[order.CodeKey(l.Code)] = l.Count
		}
	}
	for _, code := range slices.Sorted(maps.Keys(wants)) {
		if offer, offered := v.State.Orders.FindOffer(o, code); offered && wants[code] != has[code] {
			changes = append(changes, describeLateGoods(offer.Name, wants[code], offer.Weighed()))
		}
	}
	return changes
}

func describeLateGoods(name string, quantity int64, inGrams bool) *reason.Reason {
	if inGrams {
		return reason.New("order/late-grams", name, quantity)
	}
	return reason.New("order/late-count", name, quantity)
}

// missedSettlement reports whether a buyer's correction arrived after its order was settled.
func missedSettlement(p coop.Problem) bool {
	return p.Reason.Code == codeOrderSettled &&
		(p.Kind == order.KindDeliver || p.Kind == order.KindHandOut || p.Kind == order.KindEnter)
}

// lateFigures describes the quantities and prices in such a correction.
func (v *View) lateFigures(r *record.Record) (o order.Order, all []*reason.Reason) {
	id, _ := order.NamedBy(r)
	o, _ = v.State.Orders.Orders.Get(id)
	sold := v.State.Orders.Sold(id)
	goods := func(code string, quantity int64, measured bool) *reason.Reason {
		a, _ := v.State.Orders.CatalogueArticle(o.Supplier, code)
		for _, s := range sold {
			if s.Code == code {
				a.Name, a.Per = s.Name, s.Per
			}
		}
		if measured && !a.Weighed() && order.SizeOf(a.Measure).Unit == "ml" {
			return reason.New("order/late-ml", a.Name, quantity)
		}
		return describeLateGoods(cmp.Or(a.Name, code), quantity, measured || a.Weighed())
	}
	if r.Kind != order.KindDeliver {
		b, _ := decodeFields[order.PortionsBody](r)
		for _, p := range b.Portions {
			if !p.Clear && !v.isBilled(p.Member, id, p.Code, p.Quantity) {
				all = append(all, reason.New("order/late-for", goods(p.Code, p.Quantity, false), p.Member))
			}
		}
		return o, all
	}
	b, _ := decodeFields[order.DeliverBody](r)
	for _, a := range b.Arrivals {
		what := goods(a.Code, a.Quantity, false)
		if !a.Unpriced {
			what = reason.New("order/late-at", what, reason.Amount{N: a.Net, Unit: o.Unit})
		}
		all = append(all, what)
	}
	for _, w := range b.Weights {
		if !w.Clear && !v.isBilled(w.Member, id, w.Code, w.Grams) {
			all = append(all, reason.New("order/late-for", goods(w.Code, w.Grams, true), w.Member))
		}
	}
	return o, all
}

// isBilled reports whether who is a sale that has a quantity of an article, as it does after a late hand-over.
func (v *View) isBilled(who, from record.ID, code string, quantity int64) bool {
	x, _ := v.State.Sales.Sales.Get(who)
	bill, _ := v.State.Sales.BillOf(who)
	for i, l := range bill.Lines {
		if g := x.Lines[i].Goods; g.Order == from && order.CodeKey(g.Code) == order.CodeKey(code) {
			return l.Quantity == quantity
		}
	}
	return false
}

// oversold names the pieces of a settled order that a customer still expects, although late hand-overs have taken them.
func (v *View) oversold(o order.Order) (names []string) {
	given, expected := map[uint32]int64{}, map[uint32]bool{}
	for x := range v.State.Sales.Of(o.ID) {
		bill, _ := v.State.Sales.BillOf(x.ID)
		for i, b := range bill.Lines {
			if l := x.Lines[i]; l.Goods.Order == o.ID && x.Status != sale.Cancelled && b.Quantity > 0 {
				given[l.Article] += b.Quantity
				if x.Status == sale.Open && l.Goods.Per == 1 {
					expected[l.Article] = true
				}
			}
		}
	}
	if len(expected) == 0 {
		return nil
	}
	for t := range v.State.Orders.Tabs(o.ID) {
		for _, item := range v.State.Orders.Receipt(o.ID, t.Member) {
			given[item.Article] += v.State.Orders.SettledQuantity(order.Key{In: o.ID, Of: t.Member}, item)
		}
	}
	for _, s := range v.State.Orders.Sold(o.ID) {
		if expected[s.Number] && given[s.Number] > s.Delivered {
			names = append(names, WithSize(s.Name, s.Measure))
		}
	}
	return names
}

// addOversoldTasks looks only at the latest orders, because goods are collected soon.
func (v *View) addOversoldTasks(list *TaskList) {
	const maxOrders = 10
	for o := range firstOf(v.State.Orders.Latest(), maxOrders) {
		if !v.State.People.MayBuy(v.Me) {
			return
		}
		if o.Status != order.Settled {
			continue
		}
		if names := v.oversold(o); names != nil {
			list.add(Task{What: reason.New("task/oversold", o.Title, strings.Join(names, ", ")), About: o.ID,
				Dismiss: dismissKey(TaskSaleDay, o.ID, o.Status)})
		}
	}
}
