package debts

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/view"
)

// SupplierDebt is the amount owed to one supplier in one unit.
type SupplierDebt struct {
	Supplier record.ID
	Amount   reason.Amount
}

// SupplierDebts returns what the co-op owes its suppliers. A client's credit is left for their next invoice, until
// they are archived. What a supplier owes for the co-op's own invoices is not deducted. It leaves out what is
// [Unapproved].
func SupplierDebts(v *view.View) (all []SupplierDebt) {
	s := v.State
	trades := slices.Clip(TradeBalances(v))
	for _, k := range approvalsOf(v).accounts {
		if s.Ledger.Account(k).Balance == 0 {
			trades = append(trades, TradeBalance{Account: k})
		}
	}
	for _, trade := range trades {
		k := trade.Account
		if c, isClient := s.Clients.Clients.Get(k.Owner); isClient && !c.Archived {
			continue
		}
		owed := ApprovedDebt(v, k)
		if hasSoldTo(s, k.Owner) {
			owed = max(owed-WrittenOff(s, k), UnpaidPurchases(s, k)-postedUnapproved(v, k))
		}
		if owed > 0 {
			all = append(all, SupplierDebt{k.Owner, reason.Amount{N: owed, Unit: k.Unit}})
		}
	}
	return all
}

// A TradeBalance is the balance of a supplier's or a customer's account.
type TradeBalance struct {
	Account ledger.AccountKey
	Balance int64
}

// TradeBalances returns the accounts of suppliers and customers that are not even. It leaves out the booked jobs that
// have yet to be paid, which are many and are owed nothing. The caller must not modify the result.
func TradeBalances(v *view.View) []TradeBalance {
	books := v.State.Ledger
	return view.Derive(v, "trade balances", books.Accounts.Identity(), func() (all []TradeBalance) {
		for id, o := range books.CurrentOwners() {
			if o.Kind != ledger.OwnerSupplier {
				continue
			}
			for _, unit := range view.Units(v.State) {
				k := ledger.AccountKey{Unit: unit, Owner: id}
				if n := books.Account(k).Balance; n > 0 || (n < 0 && !books.IsJobAccount(id)) {
					all = append(all, TradeBalance{k, n})
				}
			}
		}
		return all
	})
}

func hasSoldTo(s *coop.State, party record.ID) bool {
	for v := range view.FirstOf(s.Invoices.From(party), MaxOwedInvoices) {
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

// UnpaidPurchases returns what the co-op has yet to pay for its posted purchases in an account.
func UnpaidPurchases(s *coop.State, k ledger.AccountKey) (sum int64) {
	for _, o := range OwedIn(s, k, maxOwedScan) {
		if order, ok := s.Orders.Orders.Get(o.Cause); o.side > 0 && (!ok || order.Status.Final()) {
			sum += Clamp(o.Left-s.Allowances.Held(o.Cause, k.Owner), o.Left)
		}
	}
	return sum
}

// IsWriteOff reports whether v gives up a customer's debt, without reducing the sale.
func IsWriteOff(s *coop.State, v invoice.Invoice) bool {
	if b, isBill := s.Invoices.Bills.Get(v.ID); isBill {
		return b.WritesOff()
	}
	c, _ := s.Categories.Get(v.Direct.Category)
	return v.Direct.Issued && v.Direct.Total < 0 && c.Kind == category.Spending
}

// WrittenOff sums the write-offs among an account's latest invoices.
func WrittenOff(s *coop.State, k ledger.AccountKey) (sum int64) {
	for v := range view.FirstOf(s.Invoices.From(k.Owner), MaxOwedInvoices) {
		if v.Unit == k.Unit && v.Direct.Issued && !v.Withdrawn && IsWriteOff(s, v) {
			sum -= v.Direct.Total
		}
	}
	return sum
}

// OwedTo returns what the co-op owes a supplier, including costs that await approval. It is negative for a customer
// who has yet to pay.
func OwedTo(s *coop.State, unit string, supplier record.ID) int64 {
	owed := s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: supplier}).Balance
	for c := range s.Allowances.Unreviewed() {
		if c.To == supplier && c.Unit == unit && isAwaitedDebt(s, c) {
			owed += c.Amount
		}
	}
	return owed
}

// CheckCategoryAllowed returns an error if the line k would settle what a supplier is owed or owes. The invoice has
// been counted already, so a category on the line would count it again.
func CheckCategoryAllowed(s *coop.State, k bank.Key, other record.ID) error {
	if s.Ledger.KindOf(other) != ledger.OwnerSupplier {
		return nil
	}
	account, _ := s.Ledger.Owners.Get(k.Account)
	owed := OwedTo(s, account.Unit, other)
	if l, _ := s.Bank.Line(k); l.Posted && l.Versions[0].Other == other {
		if len(s.Bank.PurposeOf(k).Split) > 0 { // only the choice of category changes
			return nil
		}
		owed -= k.Amount
	}
	if owed != 0 && (owed > 0) == (k.Amount < 0) {
		return reason.New("bank/pays-invoice", other)
	}
	return nil
}

// isAwaitedDebt reports whether a cost waits for approval, and counts as owed meanwhile.
func isAwaitedDebt(s *coop.State, c allowance.Cost) bool {
	return c.Status == allowance.Waiting && isDebt(s, c)
}

// isDebt reports whether a cost is something that the co-op would owe. A withdrawal is not, nor is anything that
// lowers what a customer owes.
func isDebt(s *coop.State, c allowance.Cost) bool {
	v, _ := s.Invoices.Invoices.Get(c.Cause)
	isNote := v.Direct.Issued && v.Direct.Total < 0 && s.People.Has(member.SettledBooks)
	return !IsCredit(s, c.Cause) && !isNote && !followsLedger(v)
}
