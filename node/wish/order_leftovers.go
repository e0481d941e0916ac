package wish

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/rules/order"
)

// releaseLeftovers returns the hand-out that takes a loss from the pieces that customers reserved after the delivery
// and have not collected. They would otherwise keep them at the cost of someone who ordered in time.
func releaseLeftovers(s *coop.State, o order.Order, lots []order.Lot, arrivals map[uint32]order.Arrival) []Unsigned {
	body := order.PortionsBody{Order: o.ID}
	latestFirst := func(a, b order.Claim) int {
		x, _ := s.Sales.Sales.Get(a.Member)
		y, _ := s.Sales.Sales.Get(b.Member)
		return cmp.Compare(y.Number, x.Number)
	}
	for _, lot := range lots {
		arrival, stated := arrivals[lot.Number]
		if !stated || arrival.Uncounted || lot.Weighed() {
			continue
		}
		short := lot.Delivered - max(lot.Surplus, 0) - arrival.Quantity
		for _, c := range slices.SortedFunc(slices.Values(lot.Claims), latestFirst) {
			if cut := min(short, c.Quantity); cut > 0 && c.Customer && c.Count == 0 && !c.Collected {
				p := order.MemberPortion{Code: lot.Code, Member: c.Member, Quantity: c.Quantity - cut}
				body.Portions, short = append(body.Portions, p), short-cut
			}
		}
	}
	if len(body.Portions) == 0 {
		return nil
	}
	return fieldRecord(order.KindHandOut, body)
}
