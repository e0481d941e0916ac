package ordersapi

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/internal/scale"
	"coop/node/service/orders"
	"coop/ui/api"
)

// maxPackedSales is how many sales an order's packing list has.
const maxPackedSales = 1000

// SalePortion is a customer's portion of an article that was collected or measured. See [Share].
type SalePortion struct {
	Sale      record.ID `json:"sale"`
	Code      string    `json:"code"`
	Collected bool      `json:"collected,omitempty"`
	Measured  string    `json:"measured,omitempty"`
}

// addSales adds the sales that were not cancelled, each with its lines from the order and what it gets.
func (r *orderReport) addSales() {
	known := knownCustomers(r.pr)
	var all []sale.Sale
	for x := range r.pr.State.Sales.Of(r.o.ID) {
		if x.Status != sale.Cancelled && len(all) < maxPackedSales {
			all = append(all, x)
		}
	}
	for _, x := range slices.Backward(all) {
		out := presentSale(r.pr, x)
		out.Customer = known[x.Source]
		_, billed := r.pr.State.Sales.BillOf(x.ID)
		for i, l := range x.Lines {
			a, claim := order.Article{Per: l.Goods.Per}, r.claims[customerLine{x.ID, l.Article}]
			unit := scale.Unit(out.Lines[i].Size)
			p := SalePortion{x.ID, l.Goods.Code, claim.Collected, r.measured(x.ID, l.Article, unit)}
			if l.Goods.Order == r.o.ID && (p.Collected || p.Measured != "") {
				r.out.Portions = append(r.out.Portions, p)
			}
			switch g := l.Goods; {
			case g.Order != r.o.ID || (billed && r.o.Status.Final()):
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

// knownCustomers returns the customers that this device knows, by the source of their sale.
func knownCustomers(pr *api.Presenter) map[record.ID]*Customer {
	known := map[record.ID]*Customer{}
	for _, r := range pr.Requests {
		if c := Customer(r.Customer); c != (Customer{}) {
			known[r.ID] = &c
		}
	}
	return known
}

// Packed returns the heading of a sale on a packing list, without any shares.
func (x Sale) Packed() OrderMember {
	m := OrderMember{Who: api.Who{ID: x.ID, Name: x.Reference}}
	if c := x.Customer; c != nil {
		m.Who.Name, m.Note = strings.TrimPrefix(c.Name+" · "+x.Reference, " · "), c.Note
	}
	return m
}

// shelfSales returns the sales whose goods from the shelf are collected on a day: those of the listed sales that have
// no earlier pickup, and their customers' open sales that have nothing from an order.
func shelfSales(pr *api.Presenter, day string, listed []Sale) (all []Sale) {
	added := map[record.ID]bool{}
	customers := map[Customer]bool{}
	known := knownCustomers(pr)
	add := func(x sale.Sale) {
		if !added[x.ID] {
			out := presentSale(pr, x)
			out.Customer, added[x.ID] = known[x.Source], true
			all = append(all, out)
		}
	}
	for _, packed := range listed {
		x, _ := pr.State.Sales.Sales.Get(packed.ID)
		if pickupDay(FirstPickup(pr, x)) == day {
			add(x)
		}
		if c := packed.Customer; c != nil {
			customers[Customer{Name: c.Name, Contact: c.Contact}] = true
		}
	}
	for x := range pr.State.Sales.Unfinished() {
		c, ordered := known[x.Source], func(l sale.Line) bool { return l.Goods.Order != record.ID{} }
		if c != nil && customers[Customer{Name: c.Name, Contact: c.Contact}] && x.Status == sale.Open && !x.Own &&
			!slices.ContainsFunc(x.Lines, ordered) {
			add(x)
		}
	}
	return all
}

// FirstPickup returns when the first goods of a sale are collected, or zero if no order says so.
func FirstPickup(pr *api.Presenter, x sale.Sale) (first time.Time) {
	for _, l := range x.Lines {
		o, _ := pr.State.Orders.Orders.Get(l.Goods.Order)
		if at, ok := orders.PickupOf(pr.View, o); ok && (first.IsZero() || at.Before(first)) {
			first = at
		}
	}
	return first
}

// customerLine identifies an article in a sale's basket.
type customerLine struct {
	sale    record.ID
	article uint32
}

// ForPacking returns o with its sales after its members, each named by its customer and its reference. They have no
// totals, because the order does not collect a customer's money.
func (o OrderResponse) ForPacking() OrderResponse {
	articles := map[string]OrderArticle{}
	for _, a := range o.Articles {
		articles[a.Code] = a
	}
	portions := map[SalePortion]SalePortion{}
	for _, p := range o.Portions {
		portions[SalePortion{Sale: p.Sale, Code: p.Code}] = p
	}
	o.Members = slices.Clip(o.Members)
	for _, x := range o.Sales {
		m := x.Packed()
		for _, l := range x.Lines {
			p := portions[SalePortion{Sale: x.ID, Code: l.Code}]
			m.Collected = m.Collected || p.Collected
			m.Shares = append(m.Shares, Share{
				Who: m.Who, Code: l.Code, Name: l.Title, Measure: articles[l.Code].Measure, Weighed: l.Weighed,
				Count: l.Quantity, Tolerance: "0", Quantity: l.Gets, Price: articles[l.Code].Price,
				Charge: cmp.Or(l.Charge, "0"), Refunded: "0", Recorded: l.Recorded, Reference: x.Reference,
				Collected: p.Collected, Measured: p.Measured, MeasuredIn: articles[l.Code].MeasuredIn,
			})
		}
		o.Members = append(o.Members, m)
	}
	return o.withVarieties()
}

// withVarieties gives the articles that a packer could not tell apart their note, or else their code, as a variety.
func (o OrderResponse) withVarieties() OrderResponse {
	type label struct{ name, measure, note string }
	alike := map[label]int{}
	noted := map[label]int{}
	varieties := map[string]string{}
	for _, a := range o.Articles {
		alike[label{a.Name, a.Measure, ""}]++
		noted[label{a.Name, a.Measure, a.Note}]++
	}
	if len(alike) == len(o.Articles) {
		return o
	}
	o.Articles, o.Members = slices.Clone(o.Articles), slices.Clone(o.Members)
	for i, a := range o.Articles {
		if noted[label{a.Name, a.Measure, a.Note}] > 1 {
			a.Note = ""
		}
		if alike[label{a.Name, a.Measure, ""}] > 1 {
			varieties[a.Code] = cmp.Or(a.Note, a.Code)
			o.Articles[i].Variety = varieties[a.Code]
		}
	}
	for i, m := range o.Members {
		o.Members[i].Shares = api.ConvertAll(m.Shares, func(s Share) Share {
			s.Variety = varieties[s.Code]
			return s
		})
	}
	return o
}
