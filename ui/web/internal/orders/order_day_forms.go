package orders

import (
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// postedOrders returns the orders that a form of a day was shown for. Of too many it keeps enough to be refused.
func postedOrders(r *kit.Request) []string {
	all := r.PostForm["order"]
	return all[:min(len(all), order.MaxActive+1)]
}

func closeOrders(r *kit.Request) (string, error) {
	var cmd orders.AdvanceOrders
	for _, id := range postedOrders(r) {
		cmd.Close = append(cmd.Close, orders.CloseOrder{Order: id})
	}
	return r.Sign(cmd)
}

// receiveOrders records the deliveries of the suppliers that are ticked.
func receiveOrders(r *kit.Request) (string, error) {
	var cmd orders.AdvanceOrders
	for _, id := range postedOrders(r) {
		cmd.Deliver = append(cmd.Deliver, postedDelivery(r, id, id+":"))
	}
	err := r.ReadView(func(at *api.Presenter) error {
		var doubts []*reason.Reason
		for _, delivery := range cmd.Deliver {
			doubts = append(doubts, delivery.Doubts(at.View)...)
		}
		return confirmDoubts(r, doubts)
	})
	if err != nil {
		return "", err
	}
	return r.SignAndConfirm(cmd, r.Say("Delivery saved."), r.URL.Path)
}

// reweighOrder records the weights that were filled in for a settled order.
func reweighOrder(r *kit.Request) (string, error) {
	id := r.Typed("order")
	cmd := orders.ReweighOrder{Order: id, Weights: postedDelivery(r, id, id+":").Weights}
	if err := r.ReadView(func(at *api.Presenter) error { return confirmDoubts(r, cmd.Doubts(at.View)) }); err != nil {
		return "", err
	}
	return r.SignAndConfirm(cmd, r.Say("The amounts are recorded, and the members are told."), r.URL.Path)
}

// settleOrders settles a day. If invoices were typed it only enters those, because they can change the amounts.
func settleOrders(r *kit.Request) (string, error) {
	var invoices, settlements orders.AdvanceOrders
	for _, id := range postedOrders(r) {
		if cmd, typed := postedInvoice(r, id, ":"+id); typed {
			invoices.Invoices = append(invoices.Invoices, cmd)
		}
		settlements.Settle = append(settlements.Settle, postedSettlement(r, id, ":"+id))
	}
	if invoices.Invoices != nil || r.Typed("do") == "invoices" {
		return r.SignAndConfirm(invoices, r.Say("Saved. Check the amounts, and then finish the day."), r.URL.Path)
	}
	return r.SignAndConfirm(settlements, r.Say("The delivered orders are settled."), r.URL.Path)
}
