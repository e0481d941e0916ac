package orders

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/view"
)

// keepExtras returns the weights of b for a delivery with the final arrivals. Where that is larger only because some
// portions are heavy, the rules would offer the difference again to those who take extra, so their portions are
// recorded as they were. counted has the articles whose quantity the user stated.
func keepExtras(
	orders *order.State, b order.DeliverBody, final []order.Arrival, counted map[uint32]bool,
) ([]order.Weight, error) {
	lotsWith := func(arrivals []order.Arrival) ([]order.Lot, error) {
		b.Arrivals = arrivals
		next, o, err := orders.WithDelivery(b)
		if err != nil {
			return nil, err
		}
		return next.Allocate(o).Lots, nil
	}
	planned, weights := slices.Clone(b.Arrivals), slices.Clone(b.Weights)
	after, err := lotsWith(final)
	if err != nil {
		return nil, err
	}
	for i, a := range planned {
		if counted[a.Article] {
			planned[i].Quantity = min(a.Quantity, after[a.Article].Ordered)
		}
	}
	before, err := lotsWith(planned)
	for i, lot := range before {
		isSum := func(a order.Arrival) bool {
			return a.Article == lot.Number && a.Quantity == lot.Delivered-lot.Surplus
		}
		if !lot.Weighed() || !slices.ContainsFunc(final, isSum) {
			continue
		}
		for _, was := range lot.Claims {
			if is, _ := after[i].ClaimOf(was.Member); is.Quantity != was.Quantity {
				kept := order.Weight{Article: lot.Number, Member: was.Member, Grams: was.Quantity}
				weights = append(slices.DeleteFunc(weights, isWeightOf(was)), kept)
			}
		}
	}
	slices.SortFunc(weights, order.Weight.Compare)
	return weights, err
}

func isWeightOf(c order.Claim) func(order.Weight) bool {
	return func(w order.Weight) bool { return w.Article == c.Article && w.Member == c.Member }
}

// moveMeasurements returns what becomes of the measurements that a hand-out erases. If whole measured portions all go
// to one basket, it gets their sum. Otherwise nobody knows what the new portions measure, and lost says so.
func moveMeasurements(
	orders *order.State, o order.Order, b order.PortionsBody,
) (moved []order.Weight, lost []*reason.Reason) {
	for _, lot := range orders.Allocate(o).Lots {
		sum, known := order.Weight{Article: lot.Number, Code: lot.Code}, true
		var takers []order.MemberPortion
		for _, p := range b.Portions {
			c, _ := lot.ClaimOf(p.Member)
			if p.Code != lot.Code || (!p.Clear && p.Quantity == c.Quantity) {
				continue
			}
			sum.Pieces, sum.Grams = sum.Pieces+c.Quantity, sum.Grams+c.Measured
			known = known && !p.Clear && (c.Measured > 0 || c.Quantity == 0)
			if p.Quantity > 0 {
				takers = append(takers, p)
			}
		}
		switch {
		case sum.Grams == 0 || orders.MeasuredSize(o, lot.Article).N == 0:
		case known && len(takers) == 1 && takers[0].Quantity == sum.Pieces:
			sum.Member = takers[0].Member
			moved = append(moved, sum)
		default:
			lost = append(lost, reason.New("order/measure-again", lot.Name))
		}
	}
	return moved, lost
}

// droppedWeights names each article that loses a recorded weight if a delivery with these weights replaces the last.
func droppedWeights(lots []order.Lot, weights []order.Weight) (all []*reason.Reason) {
	dropped := func(c order.Claim) bool {
		return c.Weighed && !c.Collected && !slices.ContainsFunc(weights, isWeightOf(c))
	}
	for _, lot := range lots {
		if slices.ContainsFunc(lot.Claims, dropped) {
			all = append(all, reason.New("order/drops-weights", lot.Name))
		}
	}
	return all
}

// doubtOtherPortions names those whose portion changes only because of other people's weights. That happens when too
// little has arrived.
func (cmd DeliverOrder) doubtOtherPortions(
	v *view.View, o order.Order, weights []order.Weight, delivered func() []order.Lot,
) (all []*reason.Reason) {
	if len(weights) == 0 {
		return nil
	}
	after := delivered()
	cmd.Weights = nil
	before := v.State.Orders.Allocate(o).Lots
	if len(cmd.Arrivals) > 0 || !cmd.Add {
		before = lotsAfter(v, o, cmd)
	}
	for i, lot := range before[:min(len(before), len(after))] {
		var changes []*reason.Reason
		for _, was := range lot.Claims {
			is, _ := after[i].ClaimOf(was.Member)
			if lot.Weighed() && is.Quantity != was.Quantity && !slices.ContainsFunc(weights, isWeightOf(was)) {
				changes = append(changes, reason.New("order/other-portion", was.Member, is.Quantity, was.Quantity))
			}
		}
		if changes != nil {
			all = append(all, reason.New("order/doubt-portions", lot.Name, after[i].Delivered, changes))
		}
	}
	return all
}

// checkCounted refuses a quantity that the user states now if its portions weigh more. The rules would raise it.
func checkCounted(
	orders *order.State, b order.DeliverBody, arrivals map[uint32]order.Arrival, counted map[uint32]bool,
) error {
	b.Arrivals = sortedArrivals(arrivals)
	next, o, err := orders.WithDelivery(b)
	if err != nil {
		return err
	}
	for _, lot := range next.Demand(o).Lots {
		if stated := arrivals[lot.Number].Quantity; counted[lot.Number] && lot.Delivered > stated {
			return reason.New("order/overweight", lot.Name, lot.Delivered, stated)
		}
	}
	return nil
}

// countMeasuredPieces gives each weight of pieces the number that its owner gets from the delivery.
func countMeasuredPieces(orders *order.State, b order.DeliverBody, articles []order.Article) error {
	weights := b.Weights
	ofPieces := func(w order.Weight) bool { return !articles[w.Article].Weighed() && w.Grams > 0 }
	if !slices.ContainsFunc(weights, ofPieces) {
		return nil
	}
	b.Weights = nil
	next, o, err := orders.WithDelivery(b)
	if err != nil {
		return err
	}
	lots := next.Allocate(o).Lots
	for i, w := range weights {
		c, _ := lots[w.Article].ClaimOf(w.Member)
		if ofPieces(w) {
			weights[i].Pieces = cmp.Or(c.Quantity, 1)
		}
	}
	return nil
}
