package orders

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// lotAt returns the article of an order that has a key, with what was ordered and delivered of it.
func lotAt(v *view.View, a *coop.Acts, key edit.Key) (order.Lot, bool) {
	o := orderAt(a, key.In)
	offer, offered := a.Orders.FindOffer(o, key.Name)
	if !offer.Listed {
		return order.Lot{Article: offer.Article}, offered
	}
	// An act can name hundreds of articles, and each would allocate the whole order again.
	type allocated struct {
		acts  *coop.Acts
		order record.ID
		lots  []order.Lot
	}
	kept, _ := view.Recall[allocated](v)
	if kept.acts != a || kept.order != o.ID {
		kept = allocated{a, o.ID, a.Orders.Demand(o).Lots}
		view.Remember(v, kept)
	}
	return kept.lots[offer.Number], true
}

func lotTitle(v *view.View, key edit.Key) *reason.Reason {
	lot, _ := lotAt(v, &v.State.Acts, key)
	return reason.New("edit/of-article", lot.Name, orderAt(&v.State.Acts, key.In).Title)
}

// CaseEdits tells of an overwritten number of cases to buy.
var CaseEdits = edit.Declare(edit.Type[order.CaseCount]{
	Name: "cases", Kind: order.KindCases, Unbased: true,
	Parts: []edit.Part[order.CaseCount]{
		edit.Shown(reason.New("edit/part-cases"), func(_ *view.View, _ edit.Key, c order.CaseCount) []*reason.Reason {
			if c.Clear {
				return []*reason.Reason{reason.New("edit/as-ordered")}
			}
			return edit.Value(c.Cases)
		}, "Cases", "Clear"),
	},
	Writes: func(_ *view.View, act edit.Act) (all []edit.Write[order.CaseCount]) {
		b := edit.BodyOf[order.CasesBody](act)
		for _, c := range b.Cases {
			key := editKeyOf(b.Order, c.Code)
			all = append(all, edit.Write[order.CaseCount]{Key: key, Value: c, Only: []string{"Cases"}})
		}
		return all
	},
	Stored: func(v *view.View, a *coop.Acts, key edit.Key) (order.CaseCount, bool) {
		lot, ok := lotAt(v, a, key)
		if !lot.CasesSet {
			return order.CaseCount{Code: lot.Code, Clear: true}, ok
		}
		return order.CaseCount{Code: lot.Code, Cases: lot.Ordered / lot.Case}, ok
	},
	Save: func(_ *command.Author, all []edit.Merged[order.CaseCount]) ([]command.Unsigned, error) {
		b := order.CasesBody{Order: all[0].Key.In}
		for _, m := range all {
			b.Cases = append(b.Cases, m.Value)
		}
		return command.FieldRecord(order.KindCases, b), nil
	},
	MayEdit: mayCorrect(order.Closed),
	Title:   func(v *view.View, key edit.Key, _ order.CaseCount) *reason.Reason { return lotTitle(v, key) },
})

// ArrivalEdits tells of an overwritten quantity or price in a delivery.
var ArrivalEdits = edit.Declare(edit.Type[order.Arrival]{
	Name: "delivery", Kind: order.KindDeliver, Unbased: true,
	Parts: []edit.Part[order.Arrival]{
		edit.Shown(reason.New("edit/part-delivered"), showDelivered, "Quantity"),
		edit.Shown(reason.New("edit/part-price"), func(v *view.View, key edit.Key, x order.Arrival) []*reason.Reason {
			lot, _ := lotAt(v, &v.State.Acts, key)
			price := reason.Amount{N: x.Net, Unit: orderAt(&v.State.Acts, key.In).Unit}
			return []*reason.Reason{describePrice(price, lot.Per, lot.Measure)}
		}, "Net"),
	},
	Writes: func(_ *view.View, act edit.Act) (all []edit.Write[order.Arrival]) {
		b := edit.BodyOf[order.DeliverBody](act)
		for _, x := range b.Arrivals {
			w := edit.Write[order.Arrival]{Key: editKeyOf(b.Order, x.Code), Value: x}
			w.State("Quantity", x.Code != "" && !x.Uncounted)
			w.State("Net", x.Code != "" && !x.Unpriced)
			all = append(all, w.IfAnyStated()...)
		}
		return all
	},
	Stored: func(v *view.View, a *coop.Acts, key edit.Key) (order.Arrival, bool) {
		lot, ok := lotAt(v, a, key)
		return order.Arrival{Code: lot.Code, Quantity: lot.Delivered, Net: lot.Net}, ok
	},
	Save: func(a *command.Author, all []edit.Merged[order.Arrival]) ([]command.Unsigned, error) {
		arrivals := map[uint32]order.Arrival{}
		for _, m := range all {
			lot, _ := lotAt(a.View, &a.State.Acts, m.Key)
			arrivals[lot.Number] = order.Arrival{
				Article: lot.Number, Code: lot.Code, Quantity: m.Value.Quantity, Net: m.Value.Net,
				Uncounted: m.Value.Quantity == m.Present.Quantity, Unpriced: m.Value.Net == m.Present.Net,
			}
		}
		return deliveryRecords(order.DeliverBody{Order: all[0].Key.In, Amend: true}, arrivals), nil
	},
	MayEdit: mayCorrect(order.Delivered),
	Title:   func(v *view.View, key edit.Key, _ order.Arrival) *reason.Reason { return lotTitle(v, key) },
})

func showDelivered(v *view.View, key edit.Key, x order.Arrival) []*reason.Reason {
	lot, _ := lotAt(v, &v.State.Acts, key)
	return []*reason.Reason{describeQuantity(x.Quantity, lot.Per)}
}
