package wish

import (
	"fmt"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
)

// placeStanding adds the articles of the user's standing order to their basket in an open order, at today's prices. It
// is for an order that opened earlier, or while they had too little. It leaves out what has changed or costs too much.
func (cmd RepeatBasket) placeStanding(a *Author, o order.Order, key order.Key) ([]Unsigned, error) {
	orders := &a.State.Orders
	standing, _ := orders.Standing.Get(key)
	fill, terms := FillBasket{Order: cmd.Order, Add: true}, orders.TermsOf(key)
	left := terms.MaxTotal
	for i, l := range standing.Lines[:min(len(standing.Lines), len(terms.Packs))] {
		offer, estimate, fits := orders.StandingOffer(o, key, i, l, left)
		if !fits {
			continue
		}
		left -= estimate
		line := BasketLine{Code: l.Code, Count: fmt.Sprint(l.Count), Tolerance: fmt.Sprint(l.Tolerance)}
		if offer.Weighed() {
			line.Count, line.Tolerance = line.Count+" g", line.Tolerance+" g"
		}
		fill.Lines = append(fill.Lines, line)
	}
	if len(fill.Lines) == 0 {
		return nil, reason.New("order/nothing-standing", o.Title)
	}
	return fill.Records(a)
}
