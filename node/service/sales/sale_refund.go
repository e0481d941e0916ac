package sales

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/sale"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/debts"
	"coop/node/view"
)

// refundSale signs an entry that refunds a sale. Unlike the rules, it counts the entries that are waiting.
func refundSale(a *command.Author, entry banking.EnterBankLine) ([]command.Unsigned, error) {
	all, refund, err := entry.RecordsAfter(a, nil)
	if err != nil {
		return nil, err
	}
	x, _ := view.FindSale(a.State, entry.Sale) // the entry has found it
	var waiting, coming int64
	for _, k := range debts.WaitingForSale(a.State, x.ID) {
		waiting, coming = waiting+max(0, -k.Amount), coming+max(0, k.Amount)
	}
	left := x.Refundable() + coming - waiting
	if x.Due() < 0 {
		left = min(left, -debts.DueForSale(a.State, x))
	}
	if waiting > 0 && refund.Magnitude() > left {
		return nil, reason.New("sale/refund-waiting", reason.Amount{N: waiting, Unit: x.Unit})
	}
	paid, ok := unconfirmedCash(a, x, refund)
	if !ok || refund.Magnitude() <= x.Refundable() {
		return all, nil
	}
	// One entry, for what stays in the cash box, is easier to confirm than two.
	all, err = banking.BookLines(a, bank.BookBody{Account: paid.Account},
		[]banking.LineToBook{{LineBody: paid.Signed(bank.Version{})}})
	if err != nil || paid.Amount == refund.Magnitude() {
		return all, err
	}
	unit, _ := a.State.People.Unit(x.Unit)
	entry.Amount, entry.Out = ledger.FormatAmount(paid.Amount-refund.Magnitude(), unit), false
	rest, err := entry.Records(a)
	return append(all, rest...), err
}

// unconfirmedCash returns a payment for x that covers a refund, has its cash box and day, and only the user signed.
func unconfirmedCash(a *command.Author, x sale.Sale, refund bank.Key) (bank.Key, bool) {
	account, err := accounts.FindBankAccount(a.State, refund.Account.String())
	if err != nil || account.Kind != ledger.OwnerCash {
		return bank.Key{}, false
	}
	for _, k := range debts.WaitingForSale(a.State, x.ID) {
		versions, _ := a.State.Bank.Waiting.Get(k)
		mine := len(versions) == 1 && versions[0].By == a.Me.ID
		if mine && k.Account == refund.Account && k.Day == refund.Day && k.Amount >= refund.Magnitude() {
			return k, true
		}
	}
	return bank.Key{}, false
}
