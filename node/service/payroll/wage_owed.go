package payroll

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/wage"
	"coop/node/service/debts"
	"coop/node/service/work"
	"coop/node/view"
)

// absorbedAdvances warns of the month's payments that may be advances, but count towards earlier pay.
func (l PayList) absorbedAdvances() (all []*reason.Reason) {
	first, _ := view.DaysOf(l.Month())
	for _, slip := range l.Slips {
		k := ledger.AccountKey{Unit: l.Unit, Owner: wage.AccountID(slip.Worker)}
		owed, advance := debts.WagesIn(l.state, k)
		if !slices.ContainsFunc(owed, func(o debts.Owed) bool { return o.Assumed && o.Day < first }) {
			continue
		}
		absorbed := reason.Amount{N: debts.AdvancedAfter(l.state, k, first-1) - advance, Unit: l.Unit}
		for _, line := range debts.UnnamedPay(l.state, k, first) {
			if !slices.ContainsFunc(owed, func(o debts.Owed) bool { return o.Total == -line.Amount }) {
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
	_, advance := debts.WagesIn(s, ledger.AccountKey{Unit: unit, Owner: wage.AccountID(worker)})
	return advance
}

// UnlistedPayOf returns the gross pay for a worker's confirmed hours that no booked list has. Hours from before the
// co-op's first list do not count, because they were paid outside Coop.
func UnlistedPayOf(v *view.View, worker record.ID, unit string) int64 {
	s := v.State
	if s.Wages.Rates.Len() == 0 {
		return 0
	}
	var since bank.Day
	if months := listedMonths(s); len(months) > 0 {
		since, _ = view.DaysOf(months[0])
	}
	var hourly, waiting int64
	for _, item := range payableItems(s, work.LazyStays(v), worker, since, bank.MaxDay) {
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
