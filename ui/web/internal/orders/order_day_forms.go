package orders

import (
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// postedOrders returns the orders that a form of a day was shown for. Of too many it keeps enough to be refused.
func postedOrders(v *kit.Request) []string {
	all := v.PostForm["order"]
	return all[:min(len(all), order.MaxActive+1)]
}

func closeOrders(v *kit.Request) (string, error) {
	var cmd orders.AdvanceOrders
	for _, id := range postedOrders(v) {
		cmd.Close = append(cmd.Close, orders.CloseOrder{Order: id})
	}
	return v.Sign(cmd)
}

// receiveOrders records the deliveries of the suppliers that are ticked.
func receiveOrders(v *kit.Request) (string, error) {
	var cmd orders.AdvanceOrders
	for _, id := range postedOrders(v) {
		cmd.Deliver = append(cmd.Deliver, postedDelivery(v, id, id+":"))
	}
	err := v.ReadView(func(at *api.Presenter) error {
		var doubts []*reason.Reason
		for _, delivery := range cmd.Deliver {
			doubts = append(doubts, delivery.Doubts(at.View)...)
		}
		return confirmDoubts(v, doubts)
	})
	if err != nil {
		return "", err
	}
	return v.SignAndConfirm(cmd, v.Say("Delivery saved."), v.URL.Path)
}

// reweighOrder records the weights that were filled in for a settled order.
func reweighOrder(v *kit.Request) (string, error) {
	id := v.Typed("order")
	cmd := orders.ReweighOrder{Order: id, Weights: postedDelivery(v, id, id+":").Weights}
	if err := v.ReadView(func(at *api.Presenter) error { return confirmDoubts(v, cmd.Doubts(at.View)) }); err != nil {
		return "", err
	}
	return v.SignAndConfirm(cmd, v.Say("The amounts are recorded, and the members are told."), v.URL.Path)
}

// settleOrders settles a day. If invoices were typed it only enters those, because they can change the amounts.
func settleOrders(v *kit.Request) (string, error) {
	var invoices, settlements orders.AdvanceOrders
	for _, id := range postedOrders(v) {
		if cmd, typed := postedInvoice(v, id, ":"+id); typed {
			invoices.Invoices = append(invoices.Invoices, cmd)
		}
		settlements.Settle = append(settlements.Settle, postedSettlement(v, id, ":"+id))
	}
	if invoices.Invoices != nil || v.Typed("do") == "invoices" {
		return v.SignAndConfirm(invoices, v.Say("Saved. Check the amounts, and then finish the day."), v.URL.Path)
	}
	return v.SignAndConfirm(settlements, v.Say("The delivered orders are settled."), v.URL.Path)
}
