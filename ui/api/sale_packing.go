package api

import (
	"slices"

	"coop/crdt/order"
)

// shareAmongCustomers sets what each sale gets. If an article is short, the earlier sales get it.
func (r *orderReport) shareAmongCustomers() {
	for _, packed := range r.out.Sales {
		x, _ := r.v.State.Sales.Sales.Get(packed.ID)
		lines := packed.Lines
		for _, l := range x.Lines {
			if g := l.Goods; g.Order == r.o.ID {
				n := min(g.Quantity, r.forCustomers[g.Code])
				r.forCustomers[g.Code] -= n
				lines[0].Gets, lines = quantityOf(order.Article{Per: g.Per}, n), lines[1:]
			}
		}
	}
}

// ForPacking returns o with its sales after its members, each named by its reference. They have no charges, because
// the order does not collect a customer's money.
func (o OrderA) ForPacking() OrderA {
	articles := map[string]OrderArticle{}
	for _, a := range o.Articles {
		articles[a.Code] = a
	}
	o.Members = slices.Clip(o.Members)
	for _, x := range o.Sales {
		m := OrderMember{Who: Who{ID: x.ID, Name: x.Reference}}
		for _, l := range x.Lines {
			m.Shares = append(m.Shares, Share{
				Who: m.Who, Code: l.Code, Name: l.Title, Measure: articles[l.Code].Measure, Weighed: l.Weighed,
				Count: l.Quantity, Tolerance: "0", Quantity: l.Gets, Price: articles[l.Code].Price, Charge: "0",
				Refunded: "0",
			})
		}
		o.Members = append(o.Members, m)
	}
	return o
}
