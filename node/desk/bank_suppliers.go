package desk

import (
	"iter"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
)

// SupplierDebt is the amount owed to one supplier in one unit.
type SupplierDebt struct {
	Supplier record.ID
	Amount   reason.Amount
}

// SupplierDebts returns what the co-op owes its suppliers. A client's credit is left for their next invoice, until
// they are archived. What a supplier owes for the co-op's own invoices is not deducted.
func SupplierDebts(s *coop.State) (all []SupplierDebt) {
	for k, owed := range tradeBalances(s) {
		if c, isClient := s.Clients.Clients.Get(k.Owner); isClient && !c.Archived {
			continue
		}
		if hasSoldTo(s, k.Owner) {
			owed = max(owed-writtenOff(s, k), unpaidPurchases(s, k))
		}
		if owed > 0 {
			all = append(all, SupplierDebt{k.Owner, reason.Amount{N: owed, Unit: k.Unit}})
		}
	}
	return all
}

// tradeBalances iterates over the accounts of suppliers and customers that are not even.
func tradeBalances(s *coop.State) iter.Seq2[ledger.AccountKey, int64] {
	return func(yield func(ledger.AccountKey, int64) bool) {
		for id, o := range s.Ledger.Owners.All() {
			if o.Kind != ledger.OwnerSupplier {
				continue
			}
			for _, unit := range Units(s) {
				k := ledger.AccountKey{Unit: unit, Owner: id}
				if n := s.Ledger.Account(k).Balance; n != 0 && !yield(k, n) {
					return
				}
			}
		}
	}
}

func hasSoldTo(s *coop.State, party record.ID) bool {
	for v := range firstOf(s.Invoices.From(party), maxOwedInvoices) {
		if v.Direct.Issued {
			return true
		}
	}
	return false
}

// sideOfDebt returns [Owed.side].
func sideOfDebt(s *coop.State, cause record.ID) int {
	switch v, isInvoice := s.Invoices.Invoices.Get(cause); {
	case v.Direct.Issued:
		return -1
	case isInvoice || s.Orders.Orders.Has(cause):
		return 1
	}
	return 0
}

// unpaidPurchases returns what the co-op has yet to pay for its posted purchases in an account.
func unpaidPurchases(s *coop.State, k ledger.AccountKey) (sum int64) {
	for _, o := range owedIn(s, k, maxOwedScan) {
		if order, ok := s.Orders.Orders.Get(o.Cause); o.side > 0 && (!ok || order.Status.Final()) {
			sum += within(o.Left-s.Allowances.Held(o.Cause, k.Owner), o.Left)
		}
	}
	return sum
}

// isWriteOff reports whether v gives up a customer's debt, without reducing the sale.
func isWriteOff(s *coop.State, v invoice.Invoice) bool {
	if b, isBill := s.Invoices.Bills.Get(v.ID); isBill {
		return b.WritesOff()
	}
	c, _ := s.Categories.Get(v.Direct.Category)
	return v.Direct.Issued && v.Direct.Total < 0 && c.Kind == category.Spending
}

// writtenOff sums the write-offs among an account's latest invoices.
func writtenOff(s *coop.State, k ledger.AccountKey) (sum int64) {
	for v := range firstOf(s.Invoices.From(k.Owner), maxOwedInvoices) {
		if v.Unit == k.Unit && v.Direct.Issued && !v.Withdrawn && isWriteOff(s, v) {
			sum -= v.Direct.Total
		}
	}
	return sum
}

// addRecoveryTasks asks to withdraw the write-offs of customers who have paid after all.
func (v *View) addRecoveryTasks(list *TaskList) {
	for k, credit := range tradeBalances(v.State) {
		account := v.firstBankAccount(k.Unit)
		if credit < 0 || account == (record.ID{}) {
			continue
		}
		paid := reason.Amount{N: writtenOff(v.State, k), Unit: k.Unit}
		if paid.N > 0 {
			paid.N = min(paid.N, credit-unpaidPurchases(v.State, k))
		}
		if paid.N > 0 {
			list.add(Task{
				What: reason.New("task/recovered-debt", k.Owner, paid), About: account,
				Dismiss: dismissKey(TaskPaySupplier, k.Owner, -paid.N), Amounts: []reason.Amount{paid},
			})
		}
	}
}

// invoiceWait is how long after a pickup the pages wait for the supplier's invoice, before they ask to pay without
// one. It allows for monthly invoices.
const invoiceWait = 35 * day

// SuppliersToPay is [SupplierDebts]. On pages, it leaves out the estimates for recent orders that have no invoice yet.
func (v *View) SuppliersToPay() (all []SupplierDebt) {
	for _, debt := range SupplierDebts(v.State) {
		if v.OnPages() {
			debt.Amount.N -= v.awaitingInvoice(debt)
		}
		if debt.Amount.N > 0 {
			all = append(all, debt)
		}
	}
	return all
}

func (v *View) awaitingInvoice(debt SupplierDebt) (sum int64) {
	orders, since := &v.State.Orders, v.Now.Add(-invoiceWait).UnixMilli()
	for o := range v.RecentOrders() {
		if o.Supplier != debt.Supplier || o.Status != order.Settled || !orders.KeepsSettled(o) {
			continue
		}
		if bill, _ := orders.BillOf(o.ID); !bill.Goods && max(o.Time, orders.CollectedAt(o)) > since {
			sum += o.Gross
		}
	}
	return sum
}
