package orders

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/crdt/text"
	"coop/node/view"
)

// ShelfEmpties are containers that a member bought from the shelf, where they were the surplus of an order.
type ShelfEmpties struct {
	Article order.Article
	Refund  shelf.BookingBody // for all that have not come back
}

// ShelfEmptiesOf is like [EmptiesOf] for the shelf.
func ShelfEmptiesOf(v *view.View, who record.ID) (all []ShelfEmpties) {
	shelved := shelvedContainers(v)
	for b := range view.FirstOf(v.State.Shop.BookingsOf(who), view.MaxTaskScan) {
		for i, l := range b.Lines {
			at := slices.IndexFunc(shelved, func(c container) bool { return c.wasTaken(b, l) })
			returned := v.State.Shop.Returned(&v.State.Allowances, b.ID, uint32(i))
			if at >= 0 && b.Status == shelf.Paid && returned < l.Quantity && l.Price > 0 {
				c := shelved[at]
				all = append(all, ShelfEmpties{c.article, shelf.BookingBody{
					Booking: b.ID, Line: uint32(i), Empties: l.Quantity - returned, Returned: returned,
					Deposit: min(v.State.Orders.DepositOf(c.from, c.article), l.Price),
				}})
			}
		}
	}
	slices.Reverse(all)
	return all
}

// container is an article with a deposit whose surplus went to the shelf.
type container struct {
	from    order.Order
	article order.Article
	lines   []shelf.StockLine // see [shelf.SurplusLines]
}

// shelvedContainers returns those of the latest orders, the newest first.
func shelvedContainers(v *view.View) (all []container) {
	for o := range view.RecentOrders(v) {
		if !v.State.Shop.Sources.Has(o.ID) {
			continue
		}
		for _, sold := range v.State.Orders.Sold(o.ID) {
			if a := sold.Article(); sold.Surplus > 0 && a.Deposit > 0 && !a.Weighed() {
				all = append(all, container{o, a, shelf.SurplusLines(o, sold)})
			}
		}
	}
	return all
}

func (c container) wasTaken(b shelf.Booking, l shelf.Taken) bool {
	same := func(s shelf.StockLine) bool { return text.Same(s.Code, l.Code) && text.Same(s.Name, l.Name) }
	return c.from.Time <= b.Time && c.from.Unit == b.Unit && l.Per == 1 && slices.ContainsFunc(c.lines, same)
}
