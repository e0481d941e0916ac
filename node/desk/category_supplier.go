package desk

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// OwedTo returns what the co-op owes a supplier, including costs that await approval. It is negative for a customer
// who has yet to pay.
func OwedTo(s *coop.State, unit string, supplier record.ID) int64 {
	owed := s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: supplier}).Balance
	for c := range s.Allowances.Unreviewed() {
		if isAwaitedDebt(s, c) && c.To == supplier && c.Unit == unit {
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

// isAwaitedDebt reports whether a cost counts as owed while it waits for approval. A withdrawal does not, nor does
// anything that lowers what a customer owes.
func isAwaitedDebt(s *coop.State, c allowance.Cost) bool {
	if c.Status != allowance.Waiting {
		return false
	}
	v, _ := s.Invoices.Invoices.Get(c.Cause)
	isNote := v.Direct.Issued && v.Direct.Total < 0 && s.People.Has(member.SettledBooks)
	return !isCredit(s, c.Cause) && !isNote && !followsLedger(v)
}
