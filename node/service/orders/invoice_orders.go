package orders

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/debts"
	"coop/node/service/payments"
	"coop/node/view"
)

// For how many days after it opened an order still expects an invoice.
const (
	maxInvoiceDelay       = 100
	maxUnpaidInvoiceDelay = 400
)

// OrderMatch says which orders a supplier's invoice may be for. Their estimates are owed already, so an invoice that
// does not name them doubles the debt.
type OrderMatch struct {
	Open   []order.Order // those without an invoice for their goods, oldest first
	Likely []order.Order // the consecutive ones whose estimates are nearest to the total, if within a quarter of it
	Exact  bool          // whether those add up to the total
}

// matchOrders finds the orders for an invoice with a total and a date. Of equally good matches, it prefers the oldest
// that is not paid, and then the latest.
func matchOrders(s *coop.State, supplier record.ID, total int64, day bank.Day) (m OrderMatch) {
	party, _ := s.Ledger.Owners.Get(supplier)
	if total <= 0 || party.Kind != ledger.OwnerSupplier {
		return m
	}
	var owed debts.OwedCache
	var unpaid, all []order.Order // without those that opened after the invoice's date
	estimates := map[record.ID]int64{}
	for o := range s.Orders.Latest() {
		if view.DayAt(o.Time)+maxUnpaidInvoiceDelay < day {
			break
		}
		if o.Supplier != supplier || o.Unit != party.Unit || o.Status < order.Closed || o.Status > order.Settled {
			continue
		}
		if bill, _ := s.Orders.BillOf(o.ID); bill.Goods {
			continue
		}
		isDue := func(debt debts.Owed) bool { return debt.Cause == o.ID && debt.Left > 0 }
		paid := o.Status == order.Settled && !slices.ContainsFunc(owed.In(s, o.Account(supplier)), isDue)
		estimates[o.ID] = EstimateOf(s, o)
		if estimates[o.ID] == 0 || (paid && view.DayAt(o.Time)+maxInvoiceDelay < day) {
			continue
		}
		if view.DayAt(o.Time) <= day+1 { // the invoice's date is local
			all = append(all, o)
			if !paid {
				unpaid = slices.Insert(unpaid, 0, o)
			}
		}
		if m.Open = slices.Insert(m.Open, 0, o); len(m.Open) == invoice.MaxOrders {
			break
		}
	}
	nearest := total/4 + 1
	for _, orders := range [][]order.Order{unpaid, all} {
		for first := range orders {
			rest := total
			for last := first; last < len(orders); last++ {
				if rest -= estimates[orders[last].ID]; max(rest, -rest) < nearest {
					m.Likely = orders[first : last+1]
					m.Exact = rest == 0
					nearest = max(rest, -rest)
				}
			}
		}
	}
	return m
}

// InvoiceDoubt returns a warning if an invoice without an order may repeat a debt, or nil. It may repeat an invoice
// whose withdrawal is not approved, or orders that had no invoice. When it is new, any such order is worth a warning,
// and later only a likely one.
func InvoiceDoubt(v *view.View, inv invoice.Invoice, isNew bool) *reason.Reason {
	if !inv.IsDirect() || inv.Withdrawn {
		return nil
	}
	if twin, ok := unapprovedWithdrawal(v.State, inv); ok {
		if debts.ApprovesOwnCosts(v.State.People, v.Me.ID) {
			return reason.New("allowance/own-counts-twice", twin.Number)
		}
		return reason.New("invoice/counts-twice", twin.Number)
	}
	if inv.Direct.Issued {
		return nil
	}
	m := matchOrders(v.State, inv.Supplier, inv.Direct.Total, inv.Day)
	if m.Likely == nil && isNew {
		m.Likely = m.Open
	}
	if m.Likely == nil || comesOnTop(v, inv) {
		return nil
	}
	var titles []string
	var sum int64
	for _, o := range m.Likely {
		titles, sum = append(titles, o.Title), sum+EstimateOf(v.State, o)
	}
	return reason.New("invoice/orders-owed", titles, reason.Amount{N: sum, Unit: inv.Unit})
}

// comesOnTop reports whether the author of any version of inv has said that it repeats nothing.
func comesOnTop(v *view.View, inv invoice.Invoice) bool {
	for version := range v.State.Invoices.Versions(inv) {
		if ref, held := v.Coop.History().Find(version.Record); held {
			if b, _ := view.DecodeFields[invoice.EnterBody](v.Load(ref)); b.Additional {
				return true
			}
		}
	}
	return false
}

// Orders returns the orders that a new invoice from a supplier may be for.
func (cmd BookInvoice) Orders(v *view.View) (OrderMatch, error) {
	a, b := &command.Author{View: v}, invoice.EnterBody{}
	if err := cmp.Or(cmd.readParty(a, &b), cmd.readTerms(a, &b)); err != nil || cmd.Issued || cmd.Corrects != "" {
		return OrderMatch{}, err
	}
	return matchOrders(v.State, b.Supplier, b.Direct.Total, b.Day), cmd.checkRepeat(a, b)
}

// checkRepeat refuses a new invoice without a number that has the supplier, date and total of another. The rules do
// so only if neither is for orders.
func (cmd BookInvoice) checkRepeat(a *command.Author, b invoice.EnterBody) error {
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
func (cmd BookInvoice) coveredOrders(a *command.Author, b invoice.EnterBody) (all []InvoicedOrder) {
	if cmd.Corrects != "" || cmd.Issued || !a.State.People.MayBuy(a.Me) {
		return nil
	}
	var ids []record.ID
	if typed := text.Line(*cmp.Or(cmd.Reduces, new(""))); typed != "" {
		of := findByNumber(a, b, typed)
		for i := 0; i < len(of.Parts) && !of.Withdrawn && of.Supplier == b.Supplier && b.Direct.Total < 0; i++ {
			ids = append(ids, of.Parts[i].Order)
		}
	} else if m := matchOrders(a.State, b.Supplier, b.Direct.Total, b.Day); m.Exact && !cmd.Additional {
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

// fitsOrder reports whether the category and the fund of cmd are those of an order, if it has any.
func (cmd BookInvoice) fitsOrder(a *command.Author, id record.ID) bool {
	o, _ := a.State.Orders.Orders.Get(id)
	typed := strings.TrimSpace(*cmp.Or(cmd.Category, new("")))
	if c, _ := accounts.FindCategory(a.State, typed); typed != "" && c.Code != category.Goods {
		return false
	}
	fund, _ := payments.FindFund(a.State, cmd.Fund)
	return cmd.Fund == "" || fund == o.Fund
}

// correctForOrders corrects an invoice that has orders, unless cmd changes something that only others have.
func (cmd BookInvoice) correctForOrders(a *command.Author, old invoice.Invoice) ([]command.Unsigned, error) {
	if cmd.Party != "" || cmd.Reduces != nil || !cmd.fitsOrder(a, old.Parts[0].Order) ||
		(cmd.Credit && cmd.Total == "") {
		return nil, reason.New("invoice/has-order", old.ID.Short())
	}
	return cmd.forOrders(nil).Records(a)
}

// forOrders returns cmd as an invoice for orders.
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
