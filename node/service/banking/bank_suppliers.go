package banking

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/node/service/accounts"
	"coop/node/service/debts"
	"coop/node/view"
)

// askToPay names the approved debt, and what the supplier is owed in addition once that is reviewed.
func askToPay(v *view.View, debt debts.SupplierDebt) *reason.Reason {
	held := reason.Amount{Unit: debt.Amount.Unit}
	held.N = debts.UnapprovedIn(v, ledger.AccountKey{Unit: held.Unit, Owner: debt.Supplier})
	if held.N > 0 {
		return reason.New("task/review-supplier", debt.Supplier, debt.Amount, held)
	}
	if v.State.Ledger.IsJobAccount(debt.Supplier) {
		return reason.New("task/refund-job", debt.Supplier, debt.Amount)
	}
	return reason.New("task/pay-supplier", debt.Supplier, debt.Amount)
}

func paySupplierTasks(v *view.View) (list view.TaskList) {
	if !v.Me.Holds(member.Treasurer) || v.State.Bank.Accounts.Len() == 0 {
		return list
	}
	addRecoveryTasks(v, &list)
	for _, debt := range SuppliersToPay(v) {
		if account := accounts.FirstBankAccount(v, debt.Amount.Unit); account != (record.ID{}) {
			list.Add(view.Task{
				What: askToPay(v, debt), About: account,
				Dismiss: view.DismissKey(TaskPaySupplier, debt.Supplier, debt.Amount.N),
				Amounts: []reason.Amount{debt.Amount},
			})
		}
	}
	return list
}

// addRecoveryTasks asks to withdraw the write-offs of customers who have paid after all.
func addRecoveryTasks(v *view.View, list *view.TaskList) {
	for _, trade := range debts.TradeBalances(v) {
		k, credit := trade.Account, trade.Balance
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

// SuppliersToPay is [debts.SupplierDebts], less what is [debts.BeingSent]. On pages, it leaves out the estimates for
// recent orders that have no invoice yet.
func SuppliersToPay(v *view.View) (all []debts.SupplierDebt) {
	sent := debts.BeingSent(v.State)
	for _, debt := range debts.SupplierDebts(v) {
		debt.Amount.N -= sent[ledger.AccountKey{Unit: debt.Amount.Unit, Owner: debt.Supplier}]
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
	for o := range view.RecentOrders(v) {
		if o.Supplier != debt.Supplier || o.Status != order.Settled || !orders.KeepsSettled(o) {
			continue
		}
		bill, _ := orders.BillOf(o.ID)
		isRecent := max(o.Time, orders.CollectedAt(o)) > since
		if !bill.Goods && isRecent && !debts.IsUnapproved(v, o.ID) { // the debt already leaves that out
			sum += o.Gross
		}
	}
	return sum
}
