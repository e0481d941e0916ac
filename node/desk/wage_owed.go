package desk

import (
	"slices"
	"sync"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
)

// isWorkersPay reports whether an account holds one worker's pay.
func isWorkersPay(s *coop.State, account record.ID) bool {
	return s.Ledger.KindOf(account) == ledger.OwnerPay && account != wage.AccountID(record.ID{})
}

// wagesIn is [owedIn] for a worker's pay. It also returns the advance: what they have received beyond the transfers
// that their slips call for.
func wagesIn(s *coop.State, k ledger.AccountKey) (all []Owed, advance int64) {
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
		if o.Left > 0 && paidUnnamed(s, k, o, advance-advancedAfter(s, k, o.Day)) {
			all[i].Left, all[i].assumed, advance = 0, true, advance-o.Left
		}
	}
	for i, o := range all {
		if o.Left == 0 {
			continue
		}
		if n := min(o.Left, advance-advancedAfter(s, k, o.Day)); n > 0 {
			all[i].Left = o.Left - n
			all[i].assumed = true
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
	for p := range firstOf(s.Ledger.LatestOf(wage.AccountID(debt.Worker), paid.Number), maxBetween) {
		if p.For == debt.ID {
			return true
		}
	}
	return false
}

// advancedAfter returns what was recorded as an advance after the month of a day, and is not deducted yet. It never
// pays that month.
func advancedAfter(s *coop.State, k ledger.AccountKey, day bank.Day) (sum int64) {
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
	return advance >= o.Left && slices.ContainsFunc(unnamedPay(s, k, o.Day), func(l bank.Key) bool {
		return advance == o.Left || l.Amount == -o.Left
	})
}

// unnamedPay returns a worker's transfers that name no debt, from the month of a day on.
func unnamedPay(s *coop.State, k ledger.AccountKey, day bank.Day) (all []bank.Key) {
	for e := range s.Ledger.Statement(k, 0) {
		l, ok := s.Bank.LineOf(e.Payment)
		if ok && l.Amount < 0 && year.MonthOf(l.Day) >= year.MonthOf(day) && len(s.Bank.PurposeOf(l.Key).Pays) == 0 {
			all = append(all, l.Key)
		}
	}
	return all
}

// absorbedAdvances warns of the month's payments that may be advances, but count towards earlier pay.
func (l PayList) absorbedAdvances() (all []*reason.Reason) {
	first, _ := daysOf(l.Month())
	for _, slip := range l.Slips {
		k := ledger.AccountKey{Unit: l.Unit, Owner: wage.AccountID(slip.Worker)}
		debts, advance := wagesIn(l.state, k)
		if !slices.ContainsFunc(debts, func(o Owed) bool { return o.assumed && o.Day < first }) {
			continue
		}
		absorbed := reason.Amount{N: advancedAfter(l.state, k, first-1) - advance, Unit: l.Unit}
		for _, line := range unnamedPay(l.state, k, first) {
			if !slices.ContainsFunc(debts, func(o Owed) bool { return o.Total == -line.Amount }) {
				absorbed.N -= line.Amount
			}
		}
		if absorbed.N > 0 {
			all = append(all, reason.New("wage/absorbed", slip.Worker, absorbed))
		}
	}
	return all
}

// AdvanceOf returns what a worker's next slip has to deduct, in minor units.
func AdvanceOf(s *coop.State, worker record.ID, unit string) int64 {
	_, advance := wagesIn(s, ledger.AccountKey{Unit: unit, Owner: wage.AccountID(worker)})
	return advance
}

// UnlistedPayOf returns the gross pay for a worker's confirmed hours that no booked list has. Hours from before the
// co-op's first list do not count, because they were paid outside Coop.
func UnlistedPayOf(v *View, worker record.ID, unit string) int64 {
	s := v.State
	if s.Wages.Rates.Len() == 0 {
		return 0
	}
	var since bank.Day
	if months := listedMonths(s); len(months) > 0 {
		since, _ = daysOf(months[0])
	}
	var hourly, waiting int64
	for _, item := range payableItems(s, sync.OnceValue(v.stays), worker, since, bank.MaxDay) {
		if r, ok := s.Wages.RateOn(s.People, worker, item.Day); ok && r.Unit == unit && !r.Monthly {
			hourly += item.Minutes * r.Amount
		}
	}
	for id, l := range s.Wages.Waiting.All() {
		booked, _ := s.Wages.Booked.Get(id)
		was, _ := booked.SlipOf(worker)
		if l.Unit == unit {
			slip, _ := l.SlipOf(worker)
			waiting += max(0, slip.Gross-was.Gross)
		}
	}
	return waiting + (hourly+30)/60
}

// OpenPayOf returns a worker's booked pay that is not transferred yet, and their [AdvanceOf].
func OpenPayOf(s *coop.State, worker record.ID, unit string) (pay, advance int64) {
	advance = AdvanceOf(s, worker, unit)
	return s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: wage.AccountID(worker)}).Balance + advance, advance
}

// waitingAdvances warns of the payments to a list's workers that lack a second signature and name no slip.
func (l PayList) waitingAdvances() (all []*reason.Reason) {
	workers := map[record.ID]record.ID{} // by the account of their pay
	for _, slip := range l.Slips {
		workers[wage.AccountID(slip.Worker)] = slip.Worker
	}
	for k, versions := range l.state.Bank.Waiting.All() {
		account, _ := l.state.Ledger.Owners.Get(k.Account)
		for _, v := range versions {
			worker, listed := workers[v.Other]
			pays := l.state.Bank.SignedPurpose(k, v.By).Pays
			if listed && k.Amount < 0 && account.Unit == l.Unit && (len(pays) == 0 || pays[0].Debt == v.Other) {
				all = append(all, reason.New("wage/advance-waits", worker, reason.Amount{N: -k.Amount, Unit: l.Unit}))
				break
			}
		}
	}
	return all
}

// UnpaidWages returns the transfers that booked pay lists still call for, oldest first within each account.
func UnpaidWages(s *coop.State) (all []Unpaid) {
	if s.Wages.Debts.Len() == 0 {
		return nil
	}
	return unpaidOfOwners(s, ledger.OwnerPay)
}

func describeWage(debt wage.Debt) *reason.Reason {
	month := MonthName(year.MonthOf(debt.Day))
	if debt.Worker == (record.ID{}) {
		return reason.New("wage/deductions-for", month)
	}
	return reason.New("wage/pay-for", month, debt.Worker)
}

// PayableFrom returns the first day on which a line is expected to pay u. Pay is often sent before its month ends.
func (u Unpaid) PayableFrom() bank.Day {
	if u.Kind == "wage" {
		return bank.DayOf(year.MonthOf(u.Day).Start())
	}
	return u.Day
}
