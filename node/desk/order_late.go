package desk

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// TaskLateBasket asks a buyer to enter a basket that reached the tellers after they had closed its order.
const TaskLateBasket TaskKind = "late-basket"

func (d *Desk) lateBasketTasks() (list TaskList) {
	if !d.State.People.MayBuy(d.Me) {
		return list
	}
	saves := map[order.Key][]order.LinesBody{}
	for _, l := range d.lostActs() {
		if l.Kind != order.KindLines || l.why.Code != codeOrderClosed {
			continue
		}
		b, _ := decodeFields[order.LinesBody](l.Record)
		o, _ := d.State.Orders.Orders.Get(b.Order)
		if (o.Status == order.Closed || o.Status == order.Delivered) && !d.isRedone(l) {
			key := order.Key{In: o.ID, Of: l.owner}
			saves[key] = append(saves[key], b)
		}
	}
	for _, key := range slices.SortedFunc(maps.Keys(saves), order.Key.Compare) {
		o, _ := d.State.Orders.Orders.Get(key.In)
		if changes := d.lateChanges(o, key.Of, saves[key]); changes != nil {
			list.add(Task{
				What: reason.New("task/late-basket", key.Of, o.Title, changes), About: o.ID,
				Dismiss: dismissKey(TaskLateBasket, key, len(saves[key])),
			})
		}
	}
	return list
}

// lateChanges describes the lines in which a member's basket differs from what the saves would have made it.
func (d *Desk) lateChanges(o order.Order, who record.ID, saves []order.LinesBody) (changes []*reason.Reason) {
	basket, _ := d.State.Orders.Baskets.Get(order.Key{In: o.ID, Of: who})
	listed, has := d.State.Orders.Articles(o), map[string]int64{}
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
		if offer, offered := d.State.Orders.FindOffer(o, code); offered && wants[code] != has[code] {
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
func (d *Desk) lateFigures(r *record.Record) (o order.Order, all []*reason.Reason) {
	id, _ := order.NamedBy(r)
	o, _ = d.State.Orders.Orders.Get(id)
	sold := d.State.Orders.Sold(id)
	goods := func(code string, quantity int64, measured bool) *reason.Reason {
		a, _ := d.State.Orders.CatalogueArticle(o.Supplier, code)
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
			if !p.Clear {
				all = append(all, reason.New("order/late-for", goods(p.Code, p.Quantity, false), p.Member))
			}
		}
		return o, all
	}
	b, _ := decodeFields[order.DeliverBody](r)
	for _, a := range b.Arrivals {
		net := reason.Amount{N: a.Net, Unit: o.Unit}
		all = append(all, reason.New("order/late-at", goods(a.Code, a.Quantity, false), net))
	}
	for _, w := range b.Weights {
		if !w.Clear {
			all = append(all, reason.New("order/late-for", goods(w.Code, w.Grams, true), w.Member))
		}
	}
	return o, all
}
