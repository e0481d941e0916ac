package orders

import (
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// postedOrders returns the orders that a form of a day was shown for. Of too many it keeps enough to be refused.
func postedOrders(v *kit.Visit) []string {
	all := v.PostForm["order"]
	return all[:min(len(all), order.MaxActive+1)]
}

func closeOrders(v *kit.Visit) (string, error) {
	var w wish.AdvanceOrders
	for _, id := range postedOrders(v) {
		w.Close = append(w.Close, wish.CloseOrder{Order: id})
	}
	return v.Sign(w)
}

// receiveOrders records the deliveries of the suppliers that are ticked.
func receiveOrders(v *kit.Visit) (string, error) {
	var w wish.AdvanceOrders
	for _, id := range postedOrders(v) {
		w.Deliver = append(w.Deliver, postedDelivery(v, id, id+":"))
	}
	err := v.ReadView(func(at *api.View) error {
		var doubts []*reason.Reason
		for _, delivery := range w.Deliver {
			doubts = append(doubts, delivery.Doubts(at.Desk)...)
		}
		return confirmDoubts(v, doubts)
	})
	if err != nil {
		return "", err
	}
	return v.SignAndConfirm(w, v.Say("Delivery saved."), v.URL.Path)
}

// reweighOrder records the weights that were filled in for a settled order.
func reweighOrder(v *kit.Visit) (string, error) {
	id := v.Typed("order")
	w := wish.ReweighOrder{Order: id, Weights: postedDelivery(v, id, id+":").Weights}
	if err := v.ReadView(func(at *api.View) error { return confirmDoubts(v, w.Doubts(at.Desk)) }); err != nil {
		return "", err
	}
	return v.SignAndConfirm(w, v.Say("The amounts are recorded, and the members are told."), v.URL.Path)
}

// settleOrders settles a day. If invoices were typed it only enters those, because they can change the amounts.
func settleOrders(v *kit.Visit) (string, error) {
	var invoices, settlements wish.AdvanceOrders
	for _, id := range postedOrders(v) {
		if w, typed := postedInvoice(v, id, ":"+id); typed {
			invoices.Invoices = append(invoices.Invoices, w)
		}
		settlements.Settle = append(settlements.Settle, postedSettlement(v, id, ":"+id))
	}
	if invoices.Invoices != nil || v.Typed("do") == "invoices" {
		return v.SignAndConfirm(invoices, v.Say("Saved. Check the amounts, and then finish the day."), v.URL.Path)
	}
	return v.SignAndConfirm(settlements, v.Say("The delivered orders are settled."), v.URL.Path)
}
