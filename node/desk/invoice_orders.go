package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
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

// MatchOrders finds the orders for an invoice with a total and a date. Of equally good matches, it prefers the oldest
// that is not paid, and then the latest.
func MatchOrders(s *coop.State, supplier record.ID, total int64, day bank.Day) (m OrderMatch) {
	party, _ := s.Ledger.Owners.Get(supplier)
	if total <= 0 || party.Kind != ledger.OwnerSupplier {
		return m
	}
	var owed OwedCache
	var unpaid, all []order.Order // without those that opened after the invoice's date
	estimates := map[record.ID]int64{}
	for o := range s.Orders.Latest() {
		if dayAt(o.Time)+maxUnpaidInvoiceDelay < day {
			break
		}
		if o.Supplier != supplier || o.Unit != party.Unit || o.Status < order.Closed || o.Status > order.Settled {
			continue
		}
		if bill, _ := s.Orders.BillOf(o.ID); bill.Goods {
			continue
		}
		isDue := func(debt Owed) bool { return debt.Cause == o.ID && debt.Left > 0 }
		paid := o.Status == order.Settled && !slices.ContainsFunc(owed.In(s, o.Account(supplier)), isDue)
		if estimates[o.ID] = EstimateOf(s, o); estimates[o.ID] == 0 || (paid && dayAt(o.Time)+maxInvoiceDelay < day) {
			continue
		}
		if dayAt(o.Time) <= day+1 { // the invoice's date is local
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
func (v *View) InvoiceDoubt(inv invoice.Invoice, isNew bool) *reason.Reason {
	if !inv.IsDirect() || inv.Withdrawn {
		return nil
	}
	if twin, ok := unapprovedWithdrawal(v.State, inv); ok {
		return reason.New("invoice/counts-twice", twin.Number)
	}
	if inv.Direct.Issued {
		return nil
	}
	m := MatchOrders(v.State, inv.Supplier, inv.Direct.Total, inv.Day)
	if m.Likely == nil && isNew {
		m.Likely = m.Open
	}
	if m.Likely == nil || v.comesOnTop(inv) {
		return nil
	}
	var titles []string
	var sum int64
	for _, o := range m.Likely {
		titles, sum = append(titles, o.Title), sum+EstimateOf(v.State, o)
	}
	return reason.New("invoice/orders-owed", titles, reason.Amount{N: sum, Unit: inv.Unit})
}

// comesOnTop reports whether the author of any version of v has said that it repeats nothing.
func (v *View) comesOnTop(inv invoice.Invoice) bool {
	for version := range v.State.Invoices.Versions(inv) {
		if ref, held := v.Coop.History().Find(version.Record); held {
			if b, _ := decodeFields[invoice.EnterBody](v.Load(ref)); b.Additional {
				return true
			}
		}
	}
	return false
}
