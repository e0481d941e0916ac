package debts

import (
	"cmp"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// OwedAfterCredits is like [invoice.Invoice.Owed], less the credit notes and write-offs that name v and are posted.
// A withdrawal, or a correction in a customer's favour, also counts only once it is posted.
func OwedAfterCredits(s *coop.State, v invoice.Invoice) int64 {
	owed := v.Owed()
	if followsLedger(v) {
		owed -= s.Allowances.Held(v.ID, v.Supplier)
	}
	for c := range s.Invoices.CreditsOf(v.ID) {
		owed += c.Owed() - s.Allowances.Held(c.ID, c.Supplier)
	}
	return owed
}

// CreditedAfter returns the part of [OwedAfterCredits] that comes from credit notes after a day.
func CreditedAfter(s *coop.State, id record.ID, day bank.Day) (owed int64) {
	for c := range s.Invoices.CreditsOf(id) {
		if c.Day > day {
			owed += c.Owed() - s.Allowances.Held(c.ID, c.Supplier)
		}
	}
	return owed
}

// IsCredit reports whether id is a credit note or a write-off that counts as part of the invoice that it reduces.
func IsCredit(s *coop.State, id record.ID) bool { return s.Invoices.DebtOf(id) != id }

// refundedPrepayment returns how much of an invoice a party's credit covered until a line that names nothing returned
// that money, with the days on which it came and went. A return that was filed in between has counted it.
func refundedPrepayment(s *coop.State, v invoice.Invoice, total int64) (amount int64, came, went bank.Day) {
	var credit, refunded int64 // before the invoice; since
	for e, p := range s.Ledger.Statement(ledger.AccountKey{Unit: v.Unit, Owner: v.Supplier}, 0) {
		l, isLine := s.Bank.LineOf(p.ID)
		other, _ := s.Invoices.Invoices.Get(p.For)
		switch day := cmp.Or(l.Day, other.Day, s.YearEnv().DateOf(p).Day); {
		case day < v.Day || (day == v.Day && other.Rank != 0 && other.Rank < v.Rank):
			credit += e.Change
			if isLine && Within(e.Change, total) != 0 && hasSpareMoney(s, l) {
				came = max(came, day)
			}
		case isLine && Within(-e.Change, total) != 0 && len(s.Bank.PurposeOf(l.Key).Pays) == 0:
			refunded, went = refunded-e.Change, min(cmp.Or(went, day), day)
		}
	}
	for k, named := range linesPaying(s, v.Supplier, v.ID) {
		if k.Day <= went {
			total = Within(total-named, total)
		}
	}
	amount = Within(credit, total) - Within(credit-refunded, total)
	// a refund after a credit note is its own
	if amount == 0 || came == 0 || view.NotEmpty(s.Invoices.CreditsOf(v.ID)) {
		return 0, 0, 0
	}
	return amount, came, went
}

// likelyPayday returns when an amount that no line names was paid for an invoice, or 0. That is the day of the latest
// spare money before it, if the party was that far in credit. Otherwise it is the next, preferably of that amount.
// refunded is the part of the credit that went back.
func likelyPayday(s *coop.State, v invoice.Invoice, amount, refunded int64) bank.Day {
	first := map[bool]bank.Day{} // by whether the amount is equal
	var prepaid, credited bank.Day
	balance := -refunded // before the invoice's day
	for e, p := range s.Ledger.Statement(ledger.AccountKey{Unit: v.Unit, Owner: v.Supplier}, 0) {
		l, isLine := s.Bank.LineOf(p.ID)
		other, _ := s.Invoices.Invoices.Get(p.For)
		day := cmp.Or(l.Day, other.Day, s.YearEnv().DateOf(p).Day)
		if day < v.Day {
			balance += e.Change
		}
		spare := (isLine && hasSpareMoney(s, l)) || (!isLine && IsCredit(s, p.For) && isOverpaid(s, p.For, day))
		switch equal := e.Change == amount; {
		case !spare || Within(e.Change, amount) == 0:
		case day >= v.Day:
			first[equal] = min(cmp.Or(first[equal], day), day)
		case isLine:
			prepaid = max(prepaid, day)
		default:
			credited = max(credited, day)
		}
	}
	if credited > prepaid { // the credit note's return has given its tax back
		prepaid = v.Day
	}
	switch Within(balance, amount) {
	case amount:
		return prepaid
	case 0:
		prepaid = 0
	}
	return cmp.Or(first[true], first[false], prepaid)
}

// hasSpareMoney reports whether a line pays more than the debts that it names.
func hasSpareMoney(s *coop.State, l bank.Line) bool {
	left := l.Amount
	for _, p := range s.Bank.PurposeOf(l.Key).Pays {
		left -= p.Amount
		if isOverpaid(s, p.Debt, l.Day) {
			return true
		}
	}
	return left != 0
}

// isOverpaid reports whether the lines through a day pay more than a debt, or than the one that a credit note reduces.
func isOverpaid(s *coop.State, id record.ID, day bank.Day) bool {
	u, _ := Debt(s, s.Invoices.DebtOf(id))
	var paid int64
	for k, amount := range linesPaying(s, u.Party, u.ID) {
		if k.Day <= day {
			paid += amount
		}
	}
	return paid != Within(paid, u.Total)
}
