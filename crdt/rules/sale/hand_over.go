package sale

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
)

// KindHandOver is the kind of record by which a seller says that a customer has their goods, or takes that back. Its
// body is a [HandOverBody].
const KindHandOver = "sale/hand-over"

// HandOverBody completes a sale. It repeats the quantities that its author saw, so that a concurrent correction of a
// delivery does not change them.
type HandOverBody struct {
	Sale   record.ID `field:"1"`
	Handed []Handed  `field:"2"` // from an order that it omits, the customer keeps their present portions
	Undo   bool      `field:"3"` // opens a completed sale again instead
	At     int64     `field:"4"` // Unix milliseconds; 0 keeps the time of an undone hand-over, or else means now
	Cash   record.ID `field:"5"` // the payment that was entered with it, if any
}

// Handed lists the goods that a customer picked up from one order.
type Handed struct {
	Order record.ID     `field:"1"`
	Taken []order.Taken `field:"2"`
}

// HandOver returns the body that completes x with what it gets now.
func (x Sale) HandOver(orders *order.State) HandOverBody {
	b := HandOverBody{Sale: x.ID}
	for _, id := range x.orders() {
		if o, _ := orders.Orders.Get(id); o.Status == order.Delivered && orders.IsCustomer(id, x.ID) {
			b.Handed = append(b.Handed, Handed{id, orders.Allocate(o).TakenBy(x.ID)})
		} else if !o.Status.Final() && orders.IsCustomer(id, x.ID) {
			b.Handed = append(b.Handed, x.asOrdered(id, orders.Demand(o).Lots))
		}
	}
	return b
}

// asOrdered returns what a customer takes from an order whose delivery is not recorded yet.
func (x Sale) asOrdered(from record.ID, lots []order.Lot) Handed {
	h := Handed{Order: from}
	for _, l := range x.Lines {
		if l.Goods.Order == from {
			h.Taken = append(h.Taken, order.Taken{Code: l.Goods.Code, Quantity: l.Goods.Quantity,
				Price: lots[l.Article].PriceFor(x.ID)})
		}
	}
	return h
}

func (x act) handOver(b HandOverBody) error {
	v, err := x.find(b.Sale)
	if v.Status == Cancelled && v.MayManage(x.People, x.by) && x.wasCollected(v, b) {
		err = nil
	}
	switch {
	case err != nil:
		return err
	case b.Undo && v.Status == Open:
		return reason.New("sale/is-open")
	case b.Undo:
		v.Status, v.Closed = Open, 0
	case v.Status == Completed && b.Cash != record.ID{}: // they pay for goods that they have
		return nil
	case v.Status == Completed:
		return reason.New("sale/is-completed")
	default:
		v.Status, v.Closed = Completed, x.Time
		x.editHistory(v.ID, func(h *History) {
			if h.Handed == 0 {
				h.Issuer = x.Issuer()
			}
			h.Handed = min(max(cmp.Or(b.At, h.Handed, x.Time), v.Time), x.Time)
			v.Closed = h.Handed
			h.Amount, h.Lines = 0, nil // a cancellation no longer counts
		})
	}
	x.put(x.Env, v)
	for _, id := range x.keptOrders(v) {
		if err := x.collect(id, b); err != nil {
			return err
		}
	}
	x.rebill(v)
	for _, id := range v.orders() {
		at := slices.IndexFunc(b.Handed, func(h Handed) bool { return h.Order == id })
		if o, _ := x.Orders.Orders.Get(id); at >= 0 && !b.Undo && o.Status == order.Settled {
			x.billLate(v, o, b.Handed[at].Taken)
		}
	}
	return nil
}

// billLate bills a sale for what its customer took while a colleague settled the order. The settlement stays as it is.
func (x act) billLate(v Sale, o order.Order, taken []order.Taken) {
	bill, ok := x.BillOf(v.ID)
	if !ok {
		return
	}
	var served []order.Served
	for i, l := range v.Lines {
		if l.Goods.Order != o.ID {
			continue
		}
		was := order.Served{Number: l.Article, Quantity: bill.Lines[i].Quantity, Charge: bill.Lines[i].Charge,
			Value: l.Value}
		if now, ok := x.Orders.ServedLate(o, v.ID, was, l.Goods.Quantity, taken); ok {
			served = append(served, now)
		}
	}
	if !x.Orders.SellsOwn(o) {
		o.Status = order.Delivered // so that nothing is passed on to the supplier again
	}
	Till{x.State, x.Env}.Bill(o, v.ID, x.by.ID, served)
}

// wasCollected reports whether b gives a customer the ordered goods of a sale that was cancelled concurrently. They
// have them, so the hand-over counts. Other stock that the cancellation gave back could have been sold again.
func (x act) wasCollected(v Sale, b HandOverBody) bool {
	isOther := func(l Line) bool {
		o, ordered := x.Orders.Orders.Get(l.Goods.Order)
		return !ordered || o.Status == order.Cancelled
	}
	took := func(h Handed) bool { return len(h.Taken) > 0 }
	return !b.Undo && slices.ContainsFunc(b.Handed, took) && !slices.ContainsFunc(v.Lines, isOther)
}

// collect fixes or frees what a sale gets from one order.
func (x act) collect(from record.ID, b HandOverBody) error {
	for _, h := range b.Handed {
		if h.Order == from && !b.Undo {
			return x.Orders.CollectSeen(from, b.Sale, h.Taken)
		}
	}
	x.Orders.Collect(from, b.Sale, !b.Undo)
	return nil
}

// keptOrders returns the orders of v that are in progress, and whose rules keep collected portions.
func (x act) keptOrders(v Sale) (ids []record.ID) {
	for _, id := range v.orders() {
		if o, _ := x.Orders.Orders.Get(id); !o.Status.Final() && x.Orders.KeepsSettled(o) {
			ids = append(ids, id)
		}
	}
	return ids
}

// rebill updates the bills of everyone who shares an order with v, once its portions were fixed or freed.
func (x act) rebill(v Sale) {
	env := x.orderEnv()
	env.Sales = Till{x.State, x.Env}
	for _, id := range x.keptOrders(v) {
		x.Orders.Rebill(env, x.by, id)
	}
}
