package wish

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/text"
	"coop/node/desk"
)

// Orders returns the orders that a new invoice from a supplier may be for.
func (w BookInvoice) Orders(d *desk.Desk) (desk.OrderMatch, error) {
	a, b := &Author{Desk: d}, invoice.EnterBody{}
	if err := cmp.Or(w.readParty(a, &b), w.readTerms(a, &b)); err != nil || w.Issued || w.Corrects != "" {
		return desk.OrderMatch{}, err
	}
	return desk.MatchOrders(d.State, b.Supplier, b.Direct.Total, b.Day), w.checkRepeat(a, b)
}

// checkRepeat refuses a new invoice without a number that has the supplier, date and total of another. The rules do
// so only if neither is for orders.
func (w BookInvoice) checkRepeat(a *Author, b invoice.EnterBody) error {
	if w.Corrects != "" || w.Issued || w.Additional || invoice.PlainNumber(*cmp.Or(w.Number, new(""))) != "" {
		return nil
	}
	for v := range a.State.Invoices.From(b.Supplier) {
		if !v.Withdrawn && !v.Direct.Issued && v.Day == b.Day && v.Sum().Total == b.Direct.Total {
			return reason.New("invoice/twice", b.Supplier, v.ID.Short())
		}
	}
	return nil
}

// coveredOrders returns the orders that the new invoice b is for, if its total is exactly theirs, or if it is a
// credit note that names their invoice.
func (w BookInvoice) coveredOrders(a *Author, b invoice.EnterBody) (all []InvoicedOrder) {
	if w.Corrects != "" || w.Issued || !a.State.People.MayBuy(a.Me) {
		return nil
	}
	var ids []record.ID
	if typed := text.Line(*cmp.Or(w.Reduces, new(""))); typed != "" {
		of := findByNumber(a, b, typed)
		for i := 0; i < len(of.Parts) && !of.Withdrawn && of.Supplier == b.Supplier && b.Direct.Total < 0; i++ {
			ids = append(ids, of.Parts[i].Order)
		}
	} else if m := desk.MatchOrders(a.State, b.Supplier, b.Direct.Total, b.Day); m.Exact && !w.Additional {
		for _, o := range m.Likely {
			ids = append(ids, o.ID)
		}
	}
	for _, id := range ids {
		if !w.fitsOrder(a, id) {
			return nil
		}
		all = append(all, InvoicedOrder{Order: id.String()})
	}
	return all
}

// fitsOrder reports whether the category and the fund of w are those of an order, if it has any.
func (w BookInvoice) fitsOrder(a *Author, id record.ID) bool {
	o, _ := a.State.Orders.Orders.Get(id)
	typed := strings.TrimSpace(*cmp.Or(w.Category, new("")))
	if c, _ := desk.FindCategory(a.State, typed); typed != "" && c.Code != category.Goods {
		return false
	}
	fund, _ := desk.FindFund(a.State, w.Fund)
	return w.Fund == "" || fund == o.Fund
}

// correctForOrders corrects an invoice that has orders, unless w changes something that only others have.
func (w BookInvoice) correctForOrders(a *Author, old invoice.Invoice) ([]Statement, error) {
	if w.Party != "" || w.Reduces != nil || !w.fitsOrder(a, old.Parts[0].Order) || (w.Credit && w.Total == "") {
		return nil, reason.New("invoice/has-order", old.ID.Short())
	}
	return w.forOrders(nil).Statements(a)
}

// forOrders returns w as an invoice for orders.
func (w BookInvoice) forOrders(orders []InvoicedOrder) EnterInvoice {
	e := EnterInvoice{
		Corrects: w.Corrects, Version: w.Version, Orders: orders, Credit: w.Credit, Number: w.Number,
		Additional: w.Additional, Attached: w.Attached, Tax: w.Tax,
	}
	if strings.TrimSpace(w.Total) != "" {
		e.Total = &w.Total
	}
	if w.Day != "" {
		e.Day = &w.Day
	}
	return e
}
