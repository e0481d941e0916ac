package banking

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/service/accounts"
	"coop/node/service/debts"
	"coop/node/view"
)

// addRecoveryTasks asks to withdraw the write-offs of customers who have paid after all.
func addRecoveryTasks(v *view.View, list *view.TaskList) {
	for k, credit := range debts.TradeBalances(v.State) {
		account := accounts.FirstBankAccount(v, k.Unit)
		if credit < 0 || account == (record.ID{}) {
			continue
		}
		paid := reason.Amount{N: debts.WrittenOff(v.State, k), Unit: k.Unit}
		if paid.N > 0 {
			paid.N = min(paid.N, credit-debts.UnpaidPurchases(v.State, k))
		}
		if paid.N > 0 {
			list.Add(view.Task{
				What: reason.New("task/recovered-debt", k.Owner, paid), About: account,
				Dismiss: view.DismissKey(TaskPaySupplier, k.Owner, -paid.N), Amounts: []reason.Amount{paid},
			})
		}
	}
}

// invoiceWait is how long after a pickup the pages wait for the supplier's invoice, before they ask to pay without
// one. It allows for monthly invoices.
const invoiceWait = 35 * view.Day

// SuppliersToPay is [debts.SupplierDebts]. On pages, it leaves out the estimates for recent orders that have no invoice
// yet.
func SuppliersToPay(v *view.View) (all []debts.SupplierDebt) {
	for _, debt := range debts.SupplierDebts(v.State) {
		if v.OnPages() {
			debt.Amount.N -= awaitingInvoice(v, debt)
		}
		if debt.Amount.N > 0 {
			all = append(all, debt)
		}
	}
	return all
}

func awaitingInvoice(v *view.View, debt debts.SupplierDebt) (sum int64) {
	orders, since := &v.State.Orders, v.Now.Add(-invoiceWait).UnixMilli()
	for o := range debts.RecentOrders(v) {
		if o.Supplier != debt.Supplier || o.Status != order.Settled || !orders.KeepsSettled(o) {
			continue
		}
		if bill, _ := orders.BillOf(o.ID); !bill.Goods && max(o.Time, orders.CollectedAt(o)) > since {
			sum += o.Gross
		}
	}
	return sum
}
