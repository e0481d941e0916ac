package debts

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// PaidByDay returns what was paid for an invoice on each day, with the sign of its total. assumed is the day of a part
// that no line names, or 0.
func (c *OwedCache) PaidByDay(s *coop.State, v invoice.Invoice) (paid map[bank.Day]int64, assumed bank.Day) {
	causes, sign := []record.ID{v.ID}, int64(-1)
	for _, p := range v.Parts {
		causes = append(causes, p.Order)
	}
	if v.Direct.Issued {
		sign = 1
	}
	u, _ := Debt(s, v.ID)
	unnamed, paid := u.Total-c.Settlement(s, u, causes...).Left, map[bank.Day]int64{}
	for k, amount := range linesPaying(s, v.Supplier, causes...) {
		paid[k.Day], unnamed, assumed = paid[k.Day]+sign*amount, unnamed-amount, max(assumed, k.Day)
	}
	early, came, went := refundedPrepayment(s, v, u.Total)
	if early != 0 {
		paid[came], paid[went] = paid[came]+sign*early, paid[went]-sign*early
	}
	if unnamed = Clamp(unnamed, u.Total); unnamed == 0 {
		return paid, came
	}
	assumed = cmp.Or(likelyPayday(s, v, unnamed, early), c.offsetDay(s, v), assumed, v.Day)
	paid[assumed] += sign * unnamed
	return paid, assumed
}

// OpeningPaidByDay returns what the lines of each day paid of a party's opening balance, whether they name it or not.
// Money that names no debt pays the oldest, so the earliest such lines count.
func (c *OwedCache) OpeningPaidByDay(s *coop.State, party record.ID) map[bank.Day]int64 {
	u, ok := Debt(s, party)
	if !ok {
		return nil
	}
	paid := map[bank.Day]int64{}
	unnamed := u.Total - c.Settlement(s, u, party).Left
	for k, amount := range linesPaying(s, party, party) {
		paid[k.Day] += amount
		unnamed -= amount
	}
	unnamed = Clamp(unnamed, u.Total)
	spare := map[bank.Day]int64{}
	for e, p := range s.Ledger.Statement(ledger.AccountKey{Unit: u.Unit, Owner: party}, 0) {
		l, isLine := s.Bank.LineOf(p.ID)
		if !isLine || Clamp(e.Change, unnamed) == 0 || len(s.Bank.PurposeOf(l.Key).Split) > 0 {
			continue
		}
		spare[l.Day] += e.Change
		for _, named := range s.Bank.PurposeOf(l.Key).Pays {
			spare[l.Day] -= named.Amount
		}
	}
	for _, day := range slices.Sorted(maps.Keys(spare)) {
		part := Clamp(spare[day], unnamed)
		paid[day] += part
		unnamed -= part
	}
	return paid
}

// offsetDay returns when an invoice and a credit note that names none were set against each other, or 0. That is the
// credit note's date, so that their taxes cancel out. v is either, and the other is the nearest that fits.
func (c *OwedCache) offsetDay(s *coop.State, v invoice.Invoice) (day bank.Day) {
	nearest := bank.Day(bank.MaxDay)
	for o := range s.Invoices.From(v.Supplier) {
		distance := max(o.Day-v.Day, v.Day-o.Day)
		if Clamp(-o.Owed(), v.Owed()) == 0 || o.Unit != v.Unit || distance >= nearest {
			continue
		}
		if u, ok := Debt(s, o.ID); ok && uncovered(s, u, bank.Key{}) != c.Settlement(s, u, o.ID).Left {
			day, nearest = o.Day, distance
			if v.Sum().Total < 0 {
				day = v.Day
			}
		}
	}
	return day
}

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
			if isLine && Clamp(e.Change, total) != 0 && hasSpareMoney(s, l) {
				came = max(came, day)
			}
		case isLine && Clamp(-e.Change, total) != 0 && len(s.Bank.PurposeOf(l.Key).Pays) == 0:
			refunded, went = refunded-e.Change, min(cmp.Or(went, day), day)
		}
	}
	for k, named := range linesPaying(s, v.Supplier, v.ID) {
		if k.Day <= went {
			total = Clamp(total-named, total)
		}
	}
	amount = Clamp(credit, total) - Clamp(credit-refunded, total)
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
		case !spare || Clamp(e.Change, amount) == 0:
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
	switch Clamp(balance, amount) {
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
	return paid != Clamp(paid, u.Total)
}
