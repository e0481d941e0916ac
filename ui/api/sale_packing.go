package api

import (
	"slices"
	"strings"

	"coop/crdt/order"
	"coop/crdt/record"
	"coop/crdt/sale"
	"coop/node/desk"
)

// maxPackedSales is how many sales an order's packing list has.
const maxPackedSales = 1000

// addSales adds the sales that were not cancelled, each with its lines from the order and what it gets.
func (r *orderReport) addSales() {
	known := map[record.ID]desk.Customer{}
	for _, request := range r.v.Requests {
		known[request.ID] = request.Customer
	}
	var all []sale.Sale
	for x := range r.v.State.Sales.Of(r.o.ID) {
		if x.Status != sale.Cancelled && len(all) < maxPackedSales {
			all = append(all, x)
		}
	}
	for _, x := range slices.Backward(all) {
		out := r.v.sale(x)
		if c := Customer(known[x.Source]); c != (Customer{}) {
			out.Customer = &c
		}
		_, billed := r.v.State.Sales.BillOf(x.ID)
		for i, l := range x.Lines {
			a, claim := order.Article{Per: l.Goods.Per}, r.claims[customerLine{x.ID, l.Article}]
			switch g := l.Goods; {
			case g.Order != r.o.ID || billed && r.o.Status.Final():
			case billed:
				out.Lines[i].Gets, out.Lines[i].Recorded = quantityOf(a, claim.Quantity), claim.Weighed
			default: // under rules 3, the earlier sales get an article that is short
				n := min(g.Quantity, r.forCustomers[g.Code])
				r.forCustomers[g.Code] -= n
				out.Lines[i].Gets = quantityOf(a, n)
			}
		}
		out.Lines = slices.DeleteFunc(out.Lines, func(l SaleLine) bool {
			return l.Order == nil || l.Order.ID != r.o.ID
		})
		r.out.Sales = append(r.out.Sales, out)
	}
}

// customerLine identifies an article in a sale's basket.
type customerLine struct {
	sale    record.ID
	article uint32
}

// ForPacking returns o with its sales after its members, each named by its customer and its reference. They have no
// charges, because the order does not collect a customer's money.
func (o OrderA) ForPacking() OrderA {
	articles := map[string]OrderArticle{}
	for _, a := range o.Articles {
		articles[a.Code] = a
	}
	o.Members = slices.Clip(o.Members)
	for _, x := range o.Sales {
		m := OrderMember{Who: Who{ID: x.ID, Name: x.Reference}}
		if c := x.Customer; c != nil {
			m.Who.Name, m.Note = strings.TrimPrefix(c.Name+" · "+x.Reference, " · "), c.Note
		}
		for _, l := range x.Lines {
			m.Shares = append(m.Shares, Share{
				Who: m.Who, Code: l.Code, Name: l.Title, Measure: articles[l.Code].Measure, Weighed: l.Weighed,
				Count: l.Quantity, Tolerance: "0", Quantity: l.Gets, Price: articles[l.Code].Price, Charge: "0",
				Refunded: "0", Recorded: l.Recorded,
			})
		}
		o.Members = append(o.Members, m)
	}
	return o
}
