package facts

import (
	"coop/crdt/reason"
	"coop/node/desk"
)

// EarlierRequests names the scarce goods of r, whose quote is q, that accepting it would take from customers who asked
// first and still wait for an answer.
func EarlierRequests(v *desk.View, r desk.Request, q desk.Quote) (all []*reason.Reason) {
	for _, l := range q.Lines {
		p, left := l.Product, l.Product.Left
		if p.Counted && !p.Bookable {
			left = p.Stock
		} else if !p.Limited {
			continue
		}
		if l.Item.Quantity <= left && l.Item.Quantity+askedBefore(v, r, l.Item) > left {
			all = append(all, reason.New("request/not-first", desk.WithSize(p.Title, p.Size())))
		}
	}
	return all
}

func askedBefore(v *desk.View, r desk.Request, wanted desk.SaleItem) (sum int64) {
	for _, earlier := range v.Requests {
		if earlier.ID == r.ID {
			break
		}
		for _, item := range earlier.Items {
			if item.Product == wanted.Product && item.Seen.Order == wanted.Seen.Order && v.Awaits(earlier) {
				sum += item.Quantity
			}
		}
	}
	return sum
}
