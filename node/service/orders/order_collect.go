package orders

import (
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/view"
)

// CollectOrder records that members have their goods. A later correction of the delivery then affects only the others.
// An order that is only closed counts as delivered as ordered.
type CollectOrder struct {
	Order string   `json:"order"`
	Also  []string `json:"also,omitempty"` // further orders that they collected from
	Who   []string `json:"who"`
	Undo  bool     `json:"undo,omitempty"` // they have not collected after all
}

func (cmd CollectOrder) Records(a *command.Author) (all []command.Unsigned, err error) {
	for _, typed := range append([]string{cmd.Order}, cmd.Also...) {
		o, err := orderToCorrect(a.View, typed, order.Closed, order.Delivered)
		if err != nil {
			return nil, err
		}
		ticks, err := cmd.Ticks(a.View, o)
		if err != nil {
			return nil, err
		}
		if o.Status == order.Closed && len(ticks) > 0 {
			asOrdered := order.DeliverBody{Order: o.ID, Amend: true, DayShift: deliveryShift(a, o)}
			all = append(all, command.FieldRecord(order.KindDeliver, asOrdered)...)
		}
		all = append(all, ticks...)
	}
	if len(all) == 0 {
		return nil, reason.New("order/nothing-changed")
	}
	return all, nil
}

// Ticks returns the records that mark the baskets of cmd.Who in o as collected, or undo that. It skips those that are
// marked so already.
func (cmd CollectOrder) Ticks(v *view.View, o order.Order) (all []command.Unsigned, err error) {
	orders := &v.State.Orders
	allocation := orders.Allocate(o)
	for _, typed := range cmd.Who {
		who, err := FindBasketOwner(v, o, typed)
		switch {
		case err != nil:
			return nil, err
		case orders.IsCustomer(o.ID, who):
			return nil, reason.New("order/collect-sale", typed)
		case !orders.Baskets.Has(order.Key{In: o.ID, Of: who}):
			return nil, reason.New("order/no-basket", who, o.Title)
		case orders.IsCollected(o.ID, who) == cmd.Undo:
			all = append(all, command.FieldRecord(order.KindCollect,
				order.CollectBody{Order: o.ID, Member: who, Taken: allocation.TakenBy(who), Undo: cmd.Undo})...)
		}
	}
	return all, nil
}
