package orders

import (
	"math"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/internal/scale"
)

// The rules count goods by the pound in pieces, and add what the portions weigh beyond those. A buyer states what
// arrived in all, so that excess has to come off the pieces.

// isByThePound reports whether an article's measure is only a pound or an ounce.
func isByThePound(a order.Article) bool {
	unit := scale.Unit(a.Measure)
	return !a.Weighed() && (unit == "lb" || unit == "oz") && !strings.ContainsAny(a.Measure, "0123456789")
}

// readArrived is [ReadQuantity] for a delivery. It takes a weight for goods by the pound, and rounds it to pieces.
func readArrived(a order.Article, typed string) (int64, error) {
	n, err := ReadQuantity(a, typed)
	stated := order.SizeOf(scale.Complete(typed, scale.Unit(a.Measure)))
	if err != nil && isByThePound(a) && stated.Unit == "g" {
		return piecesIn(a, stated.N), nil
	}
	return n, err
}

func piecesIn(a order.Article, grams int64) int64 {
	return int64(math.Round(1000 * float64(grams) / float64(order.SizeOf("1000 "+scale.Unit(a.Measure)).N)))
}

// keepPounds changes arrivals so that goods by the pound keep the total that a buyer stated, now or earlier. before and
// after are the lots without and with a delivery, and counted has the articles whose quantity it states.
func keepPounds(before, after []order.Lot, arrivals map[uint32]order.Arrival, counted map[uint32]bool) {
	for i, lot := range after {
		if !isByThePound(lot.Article) || (!counted[lot.Number] && before[i].Delivered == lot.Ordered) {
			continue
		}
		n, given := lot.Delivered-piecesIn(lot.Article, lot.Excess), int64(0)
		if !counted[lot.Number] {
			n += piecesIn(lot.Article, before[i].Excess)
		}
		for _, c := range lot.Claims {
			if c.Weighed || c.Collected {
				given += c.Quantity
			}
		}
		if n != lot.Delivered {
			arrivals[lot.Number] = order.Arrival{Article: lot.Number, Quantity: max(n, given), Net: lot.Net}
		}
	}
}

// doubtPounds asks for the portions' weights where a stated weight would otherwise be rounded to whole pounds.
func (cmd DeliverOrder) doubtPounds(finder *articleFinder, after func() []order.Lot) (all []*reason.Reason) {
	unmeasured := func(c order.Claim) bool { return c.Measured == 0 && c.Count > 0 }
	for _, typed := range cmd.Arrivals {
		i, err := finder.find(typed.Code)
		if err != nil || !isByThePound(finder.articles[i]) || i >= len(after()) {
			continue
		}
		lot, unit := after()[i], scale.Unit(finder.articles[i].Measure)
		stated := scale.Format(order.SizeOf(scale.Complete(typed.Quantity, unit)).N, unit)
		if strings.Contains(stated, ".") && slices.ContainsFunc(lot.Claims, unmeasured) {
			all = append(all, reason.New("order/doubt-pounds", lot.Name, stated+" "+unit, unit))
		}
	}
	return all
}
