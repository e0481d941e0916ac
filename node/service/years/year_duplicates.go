package years

import (
	"cmp"
	"math"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/year"
	"coop/node/service/accounts"
	"coop/node/service/debts"
	"coop/node/view"
)

// gapDuplicate is the kind of what [YearDuplicates] returns.
const gapDuplicate = "duplicate"

// YearDuplicates lists what may count twice in a year. None of it is certain, so it keeps no auditor from signing.
func YearDuplicates(v *view.View, y year.Year) (all []Gap) {
	s := v.State
	if s.YearEnv().Status(y) == year.Final {
		return nil
	}
	owed := debts.OwedCacheOf(v)
	listed := map[bank.Key]bool{}
	for _, u := range slices.Concat(owed.UnpaidOfSuppliers(s), owed.UntransferredClaims(s), debts.UnpaidSales(s),
		debts.AllUnpaidDues(s)) {
		if !u.MayBePaidBetween(y.FirstDay(), y.LastDay()) {
			continue
		}
		if lines := debts.MaybePaid(s, owed, u); len(lines) > 0 && (y.Contains(u.Day) || y.Contains(lines[0].Day)) {
			sum := reason.Amount{N: lines[0].Magnitude(), Unit: u.Unit}
			what := reason.New("gap/maybe-paid", u.What, sum, lines[0].Day.String())
			listed[lines[0]] = true
			item, _ := v.Identify(u.ID)
			all = append(all, Gap{Kind: gapDuplicate, What: what, About: cmp.Or(item.ID, lines[0].Account)})
		}
	}
	return slices.Concat(all, duesBookedAsIncome(v, y, listed), repeatedClaims(v, y), overpaidSuppliers(v, y))
}

// overpaidSuppliers lists those who were paid in a year, and have got more than they have invoiced.
func overpaidSuppliers(v *view.View, y year.Year) (all []Gap) {
	s := v.State
	for id, o := range s.Ledger.NamedOwners() {
		if o.Kind != ledger.OwnerSupplier || s.Clients.Clients.Has(id) {
			continue
		}
		if debts.OwedCacheOf(v).OwedTo(s, ledger.AccountKey{Unit: o.Unit, Owner: id}) >= 0 {
			continue
		}
		var upToEnd int64 // the balance without later payments
		var net int64     // the sum of the year's lines
		var paidFrom record.ID
		for e, p := range s.Ledger.Statement(ledger.AccountKey{Unit: o.Unit, Owner: id}, 0) {
			l, isLine := s.Bank.LineOf(p.ID)
			if isLine && y.Contains(l.Day) {
				paidFrom, net = l.Account, net+l.Amount
			}
			if !isLine || l.Day <= y.LastDay() {
				upToEnd += e.Change
			}
		}
		for _, debt := range debts.OwedIn(s, ledger.AccountKey{Unit: o.Unit, Owner: id}, math.MaxInt) {
			upToEnd -= min(debt.Left, 0) // they are a customer, or have sent a credit note
		}
		if upToEnd < 0 && net < 0 {
			what := reason.New("gap/overpaid", id, reason.Amount{N: -upToEnd, Unit: o.Unit})
			all = append(all, Gap{Kind: gapDuplicate, What: what, About: paidFrom})
		}
	}
	return all
}

// duesBookedAsIncome sums up each account's lines that count as membership fees although Coop charges those. One may
// pay for several periods, so they need not equal any debt. It skips the lines that are listed already.
func duesBookedAsIncome(v *view.View, y year.Year, listed map[bank.Key]bool) (all []Gap) {
	s := v.State
	for _, a := range accounts.BankAccounts(s) {
		sum := reason.Amount{Unit: a.Unit}
		for k := range s.Bank.Posted.From(bank.Key{Account: a.ID, Day: y.FirstDay()}) {
			if k.Account != a.ID || k.Day > y.LastDay() {
				break
			}
			for _, part := range s.Bank.PurposeOf(k).Split {
				if debts.ResemblesDues(s, part) && k.Amount > 0 && !listed[k] && debts.ChargesDues(s, a.Unit, k.Day) {
					sum.N += part.Amount
				}
			}
		}
		if sum.N > 0 {
			all = append(all, Gap{Kind: gapDuplicate, What: reason.New("gap/dues-twice", a.ID, sum), About: a.ID})
		}
	}
	return all
}

// repeatedClaims lists the paid claims that have the payee, amount and day of a later one.
func repeatedClaims(v *view.View, y year.Year) (all []Gap) {
	type facts struct {
		payee record.ID
		sum   reason.Amount
		day   bank.Day
	}
	seen := map[facts]bool{}
	for c := range v.State.Funds.AllClaims() {
		booked, _ := v.State.Bank.Bookings.Get(c.Payment())
		f := facts{c.Payee, reason.Amount{N: c.Amount, Unit: c.Unit}, cmp.Or(booked.Day, view.DayAt(c.Time))}
		if c.Status != fund.Paid || booked.Cancelled() || !y.Contains(f.day) {
			continue
		}
		if seen[f] {
			what := reason.New("gap/claimed-twice", c.Payee, f.sum, f.day.String())
			all = append(all, Gap{Kind: gapDuplicate, What: what, About: c.ID})
		}
		seen[f] = true
	}
	return all
}
