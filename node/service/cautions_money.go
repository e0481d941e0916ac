package service

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/node/report"
	"coop/node/service/books"
	"coop/node/service/debts"
	"coop/node/service/payments"
	"coop/node/service/payroll"
	"coop/node/service/years"
	"coop/node/view"
)

func estateCautions(v *view.View, b period.EstateBody) (all []*reason.Reason) {
	k := ledger.AccountKey{Unit: b.Unit, Owner: b.Member}
	if why := debts.WriteOffWarning(v.State, k); why != nil && b.PayTo != (record.ID{}) &&
		!v.State.Ledger.IsFund(v.State.People, b.PayTo) {
		all = append(all, why)
	}
	if n := books.OwedForOrders(v, k); n > 0 {
		all = append(all, reason.New("caution/owed", b.Member, reason.Amount{N: n, Unit: b.Unit}))
	}
	if n, _ := years.MissedDues(v, k); n > 0 {
		all = append(all, reason.New("caution/missed-dues", b.Member, reason.Amount{N: n, Unit: b.Unit}))
	}
	for _, p := range books.UnpaidSlips(v, b.Member) {
		all = append(all, reason.New("caution/unpaid-slip", reason.Amount{N: p.Amount, Unit: p.Unit}, p.To))
	}
	for _, p := range v.State.Ledger.Pending(b.Member) {
		if p.Unit == b.Unit && p.From == b.Member && v.SeesTrade(p.From, p.To) {
			all = append(all, reason.New("caution/cancels", reason.Amount{N: p.Amount, Unit: p.Unit}, p.To))
		} else if p.Unit == b.Unit && v.SeesTrade(p.From, p.To) {
			all = append(all, reason.New("caution/open-slip", reason.Amount{N: p.Amount, Unit: p.Unit}, p.From))
		}
	}
	return all
}

// correctionCautions warns of a day in an audited year, and of a payment that would be returned twice or at the
// co-op's cost.
func correctionCautions(v *view.View, b period.AdjustBody) (all []*reason.Reason) {
	if doubt := payments.DayWarning(v, bank.Day(b.Day)); b.Day != 0 && doubt != nil {
		all = append(all, doubt)
	}
	p, _ := v.State.Ledger.Payments.Get(b.Corrects)
	back, _ := v.State.Ledger.Returned.Get(p.ID)
	if back += v.State.Ledger.Reversible(p) - v.State.Ledger.Unreturned(p); back > 0 && b.To == p.From {
		all = append(all, reason.New("caution/returned", reason.Amount{N: back, Unit: p.Unit}))
	} else if v.State.Network.Steps.Has(p.ID) {
		all = append(all, reason.New("caution/network"))
	}
	return all
}

// adoptionCautions warns that a year has entries which wait for a second person, and would count in a later one.
func adoptionCautions(v *view.View, y year.Year) []*reason.Reason {
	if !years.HasWaitingEntries(v, y) {
		return nil
	}
	return []*reason.Reason{reason.New("caution/waiting-entries", y.Name())}
}

// dividendCautions names the workers whose unconfirmed hours a dividend would leave out, and the leavers whose
// later leave it would count.
func dividendCautions(v *view.View, b period.DividendBody) (all []*reason.Reason) {
	first, _ := v.State.Books.Periods.Get(b.From)
	last, _ := v.State.Books.Periods.Get(b.To)
	var workers []record.ID
	for e := range v.State.Hours.Unconfirmed() {
		m := year.MonthOf(e.Day)
		if b.Hours && first.First <= m && m < last.Until && !slices.Contains(workers, e.Worker) {
			workers = append(workers, e.Worker)
		}
	}
	if late := books.SettledAfter(v, last, b.Unit); late != nil && !b.Hours {
		all = append(all, reason.New("caution/settled-later", late))
	}
	if workers != nil {
		all = append(all, reason.New("caution/unconfirmed-hours", workers))
	}
	for id, m := range v.State.People.Members.All() {
		if m.Gone() && b.Leavers && (b.Leave || b.Sick) &&
			payroll.AbsentAfterLeaving(v, id, bank.DayOf(first.First.Start()), bank.DayOf(last.Until.Start())-1) {
			all = append(all, reason.New("caution/absent-leaver", id))
		}
	}
	return append(all, reserveCautions(v, b)...)
}

// reserveCautions warns of a dividend that is within the surplus and still takes reserves: the members have put a part
// of that surplus into funds, or losses have used it up. One that exceeds the surplus has its own warning.
func reserveCautions(v *view.View, b period.DividendBody) []*reason.Reason {
	exceeds := func(n int64) bool { return books.CheckDividend(v.State, b.Unit, n, b.From, b.To) != nil }
	last, closed := v.State.Books.Periods.Get(b.To)
	if !closed || exceeds(b.Amount) {
		return nil
	}
	if n := setAsideSince(v, b.Unit, last.Until-1); exceeds(b.Amount + n) { // earlier grants are of earlier surpluses
		return []*reason.Reason{reason.New("caution/set-aside", reason.Amount{N: n, Unit: b.Unit})}
	}
	var own int64
	for _, f := range report.BooksOf(&v.State.Acts, b.Unit).Annual(v.State.YearEnv().Of(v.Today())).Equity.Parts {
		if f.Class == report.Treasury {
			own = max(0, f.Amount)
		}
	}
	if b.Amount > own {
		return []*reason.Reason{reason.New("caution/takes-capital", reason.Amount{N: own, Unit: b.Unit})}
	}
	return nil
}

// setAsideSince returns what the treasury has given to funds from a month on, and what open proposals would give them.
func setAsideSince(v *view.View, unit string, first period.Month) (sum int64) {
	for f, total := range v.State.Years.Flows(unit, first, report.AllYears().Until) {
		if f.Label == fund.LabelGrant && f.From == v.State.People.Coop {
			sum += total.Amount
		}
	}
	for id := range v.State.Proposals.Undecided.All() {
		p, _ := v.State.Proposals.Proposals.Get(id)
		for _, e := range p.Effects {
			if e.Kind != proposal.EffectFund {
				continue
			}
			if b := proposal.BodyOf[fund.FundBody](e); b.Unit == unit {
				sum += b.Amount
			}
		}
	}
	return sum
}
