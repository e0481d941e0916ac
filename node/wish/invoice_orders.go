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
func (cmd BookInvoice) Orders(v *desk.View) (desk.OrderMatch, error) {
	a, b := &Author{View: v}, invoice.EnterBody{}
	if err := cmp.Or(cmd.readParty(a, &b), cmd.readTerms(a, &b)); err != nil || cmd.Issued || cmd.Corrects != "" {
		return desk.OrderMatch{}, err
	}
	return desk.MatchOrders(v.State, b.Supplier, b.Direct.Total, b.Day), cmd.checkRepeat(a, b)
}

// checkRepeat refuses a new invoice without a number that has the supplier, date and total of another. The rules do
// so only if neither is for orders.
func (cmd BookInvoice) checkRepeat(a *Author, b invoice.EnterBody) error {
	if cmd.Corrects != "" || cmd.Issued || cmd.Additional || invoice.PlainNumber(*cmp.Or(cmd.Number, new(""))) != "" {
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
func (cmd BookInvoice) coveredOrders(a *Author, b invoice.EnterBody) (all []InvoicedOrder) {
	if cmd.Corrects != "" || cmd.Issued || !a.State.People.MayBuy(a.Me) {
		return nil
	}
	var ids []record.ID
	if typed := text.Line(*cmp.Or(cmd.Reduces, new(""))); typed != "" {
		of := findByNumber(a, b, typed)
		for i := 0; i < len(of.Parts) && !of.Withdrawn && of.Supplier == b.Supplier && b.Direct.Total < 0; i++ {
			ids = append(ids, of.Parts[i].Order)
		}
	} else if m := desk.MatchOrders(a.State, b.Supplier, b.Direct.Total, b.Day); m.Exact && !cmd.Additional {
		for _, o := range m.Likely {
			ids = append(ids, o.ID)
		}
	}
	for _, id := range ids {
		if !cmd.fitsOrder(a, id) {
			return nil
		}
		all = append(all, InvoicedOrder{Order: id.String()})
	}
	return all
}

// fitsOrder reports whether the category and the fund of w are those of an order, if it has any.
func (cmd BookInvoice) fitsOrder(a *Author, id record.ID) bool {
	o, _ := a.State.Orders.Orders.Get(id)
	typed := strings.TrimSpace(*cmp.Or(cmd.Category, new("")))
	if c, _ := desk.FindCategory(a.State, typed); typed != "" && c.Code != category.Goods {
		return false
	}
	fund, _ := desk.FindFund(a.State, cmd.Fund)
	return cmd.Fund == "" || fund == o.Fund
}

// correctForOrders corrects an invoice that has orders, unless w changes something that only others have.
func (cmd BookInvoice) correctForOrders(a *Author, old invoice.Invoice) ([]Unsigned, error) {
	if cmd.Party != "" || cmd.Reduces != nil || !cmd.fitsOrder(a, old.Parts[0].Order) ||
		(cmd.Credit && cmd.Total == "") {
		return nil, reason.New("invoice/has-order", old.ID.Short())
	}
	return cmd.forOrders(nil).Records(a)
}

// forOrders returns w as an invoice for orders.
func (cmd BookInvoice) forOrders(orders []InvoicedOrder) EnterInvoice {
	e := EnterInvoice{
		Corrects: cmd.Corrects, Version: cmd.Version, Orders: orders, Credit: cmd.Credit, Number: cmd.Number,
		Additional: cmd.Additional, Attached: cmd.Attached, Tax: cmd.Tax,
	}
	if strings.TrimSpace(cmd.Total) != "" {
		e.Total = &cmd.Total
	}
	if cmd.Day != "" {
		e.Day = &cmd.Day
	}
	return e
}
