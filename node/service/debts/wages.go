package debts

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
	"coop/node/view"
)

// isWorkersPay reports whether an account holds one worker's pay.
func isWorkersPay(s *coop.State, account record.ID) bool {
	return s.Ledger.KindOf(account) == ledger.OwnerPay && account != wage.AccountID(record.ID{})
}

// WagesIn is [OwedIn] for a worker's pay. It also returns the advance: what they have received beyond the transfers
// that their slips call for.
func WagesIn(s *coop.State, k ledger.AccountKey) (all []Owed, advance int64) {
	if advance = -s.Ledger.Account(k).Balance; advance == 0 && !endsWithAdvance(s, k) {
		return nil, 0
	}
	for debt := range s.Wages.DebtsOf(k.Owner) {
		if debt.Unit == k.Unit && debt.Amount > 0 {
			left := -uncovered(s, Unpaid{ID: debt.ID, Party: k.Owner, Total: -debt.Amount}, bank.Key{})
			all = append(all, Owed{Cause: debt.ID, Day: debt.Day, Total: debt.Amount, Left: left})
			advance += left
		}
	}
	if advance < 0 {
		reopen(all, Owed{Day: bank.MaxDay, Left: -advance})
		return all, 0
	}
	// Pay that was transferred before its list was signed names nothing. Equal amounts pair up first, and the rest
	// goes to the oldest debts.
	for i, o := range slices.Backward(all) {
		if o.Left > 0 && paidUnnamed(s, k, o, advance-AdvancedAfter(s, k, o.Day)) {
			all[i].Left, all[i].Assumed, advance = 0, true, advance-o.Left
		}
	}
	for i, o := range all {
		if o.Left == 0 {
			continue
		}
		if n := min(o.Left, advance-AdvancedAfter(s, k, o.Day)); n > 0 {
			all[i].Left = o.Left - n
			all[i].Assumed = true
			advance = advance - n
		}
	}
	return all, advance
}

// endsWithAdvance reports whether the latest entry of a worker's pay was recorded as an advance.
func endsWithAdvance(s *coop.State, k ledger.AccountKey) bool {
	l, ok := s.Bank.LineOf(s.Ledger.PaymentAt(k, s.Ledger.Account(k).Entries-1).ID)
	return ok && slices.ContainsFunc(s.Bank.PurposeOf(l.Key).Pays, func(p bank.Paid) bool { return p.Debt == k.Owner })
}

// wasBookedBefore reports whether a worker's pay for a month was booked shortly before a line of theirs.
func wasBookedBefore(s *coop.State, debt wage.Debt, line bank.Key) bool {
	const maxBetween = 24
	paid, _ := s.Ledger.Payments.Get(s.Bank.PaymentOf(line))
	for p := range view.FirstOf(s.Ledger.LatestOf(wage.AccountID(debt.Worker), paid.Number), maxBetween) {
		if p.For == debt.ID {
			return true
		}
	}
	return false
}

// AdvancedAfter returns what was recorded as an advance after the month of a day, and is not deducted yet. It never
// pays that month.
func AdvancedAfter(s *coop.State, k ledger.AccountKey, day bank.Day) (sum int64) {
	month, first := year.MonthOf(day), bank.Key{Day: bank.MaxDay}
	for line, amount := range linesPaying(s, k.Owner, k.Owner) {
		if account, _ := s.Ledger.Owners.Get(line.Account); account.Unit == k.Unit && year.MonthOf(line.Day) > month {
			sum -= amount
			if line.Day < first.Day {
				first = line
			}
		}
	}
	for debt := range s.Wages.DebtsOf(k.Owner) {
		if sum <= 0 {
			break
		}
		m := year.MonthOf(debt.Day)
		if debt.Unit == k.Unit && (m > month || (m == month && !wasBookedBefore(s, debt, first))) {
			list, _ := s.Wages.Booked.Get(wage.ListID(m))
			slip, _ := list.SlipOf(debt.Worker)
			sum -= slip.Advance
		}
	}
	return max(sum, 0)
}

// paidUnnamed reports whether an advance, or one of its lines, is exactly what is left of o. Money from before the
// month of o does not pay it.
func paidUnnamed(s *coop.State, k ledger.AccountKey, o Owed, advance int64) bool {
	return advance >= o.Left && slices.ContainsFunc(UnnamedPay(s, k, o.Day), func(l bank.Key) bool {
		return advance == o.Left || l.Amount == -o.Left
	})
}

// UnnamedPay returns a worker's transfers that name no debt, from the month of a day on.
func UnnamedPay(s *coop.State, k ledger.AccountKey, day bank.Day) (all []bank.Key) {
	for e := range s.Ledger.Statement(k, 0) {
		l, ok := s.Bank.LineOf(e.Payment)
		if ok && l.Amount < 0 && year.MonthOf(l.Day) >= year.MonthOf(day) && len(s.Bank.PurposeOf(l.Key).Pays) == 0 {
			all = append(all, l.Key)
		}
	}
	return all
}

// UnpaidWages returns the transfers that booked pay lists still call for, oldest first within each account.
func (c *OwedCache) UnpaidWages(s *coop.State) []Unpaid {
	if s.Wages.Debts.Len() == 0 {
		return nil
	}
	return c.unpaidOfOwners(s, ledger.OwnerPay)
}

// DescribeWage names a worker's pay, or the payroll deductions, with the month.
func DescribeWage(debt wage.Debt) *reason.Reason {
	month := view.MonthName(year.MonthOf(debt.Day))
	if debt.Worker == (record.ID{}) {
		return reason.New("wage/deductions-for", month)
	}
	return reason.New("wage/pay-for", month, debt.Worker)
}
