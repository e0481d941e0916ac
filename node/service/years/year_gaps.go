package years

import (
	"cmp"
	"math"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
	"coop/node/report"
	"coop/node/service/billing"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/service/payroll"
	"coop/node/service/work"
	"coop/node/view"
)

// Gap is something that a year's accounts still lack.
type Gap struct {
	Kind  string
	What  *reason.Reason
	About record.ID // a [view.Item], an entry for [GapEntry], or zero
	Unit  string    // set for [GapCategory] and [gapSales]
}

// Advisory reports whether an auditor can sign a year as complete in spite of g.
func (g Gap) Advisory() bool {
	return g.Kind == gapSales || g.Kind == GapDues || g.Kind == GapTax || g.Kind == gapDeclined
}

// The kinds of gaps.
const (
	GapReconcile = "reconcile" // an account is not reconciled to the last day
	GapUnsigned  = "unsigned"  // an account has lines that wait for a second signature
	GapSuspense  = "suspense"  // an account has lines in suspense
	GapTransfer  = "transfer"  // an account lacks its side of a transfer from or to another
	GapCategory  = "category"  // income or spending has no category
	GapEntry     = "entry"     // a correction or an entry between categories is not booked yet
	GapClaim     = "claim"     // an expense claim is open
	GapCost      = "cost"      // a cost beyond an allowance waits for approval
	GapOrder     = "order"     // a delivered order is not settled
	GapOwed      = "owed"      // members have not accepted amounts for orders
	GapPeriod    = "period"    // a period is not closed
	GapPending   = "pending"   // the figures include entries that are not confirmed, which reports leave out

	gapDeclined = "declined" // an invoice is not in the books, because its cost was declined
	gapBill     = "bill"     // a bill that is dated in the year has open requests
)

// YearGaps lists what a year's accounts still lack. A final year lacks nothing, because it can no longer change.
func YearGaps(v *view.View, y year.Year) []Gap {
	if v.State.YearEnv().Status(y) == year.Final {
		return nil
	}
	last := y.LastDay()
	gaps := slices.Concat(bankGaps(v, last), categoryGaps(v, y), entryGaps(v, last), costGaps(v, last),
		owedGaps(v, last), unbilledGaps(v, last), saleGaps(v, last), duesGaps(v, y), billGaps(v, y), taxGaps(v, y))
	if open, ok := v.State.Books.Open(v.State.People); ok && open.Until <= y.Until {
		gaps = append(gaps, Gap{Kind: GapPeriod, What: reason.New("gap/period", uint32(open.Number)), About: open.ID})
	}
	gaps = append(gaps, wageGaps(v, y)...)
	if len(v.State.Pending) > 0 && v.State.Committed.YearEnv().Digest(y) != v.State.YearEnv().Digest(y) {
		gaps = append(gaps, Gap{Kind: GapPending, What: reason.New("gap/pending")})
	}
	return gaps
}

func bankGaps(v *view.View, last bank.Day) (gaps []Gap) {
	b, loose := &v.State.Bank, debts.LooseLines(v.State, math.MaxInt)
	for id, a := range b.Accounts.All() {
		add := func(kind string, what *reason.Reason) { gaps = append(gaps, Gap{Kind: kind, What: what, About: id}) }
		if first := b.FirstDay(id); a.Reconciled < last && (first <= last || first > bank.MaxDay) {
			add(GapReconcile, reason.New("gap/reconcile", id))
		}
		waiting, unidentified := 0, 0
		for l := range b.WaitingLines(id) {
			if l.Day <= last {
				waiting++
			}
		}
		for _, l := range loose {
			switch owner, _ := v.State.Ledger.Owners.Get(id); {
			case l.Day > last || !l.Posted:
			case l.To == id:
				sum := reason.Amount{N: l.Magnitude(), Unit: owner.Unit}
				add(GapTransfer, reason.New("gap/transfer", id, sum, l.Day.String()))
			case l.Account == id && !l.IsTransfer():
				unidentified++
			}
		}
		if waiting > 0 {
			add(GapUnsigned, reason.New("gap/unsigned", id, waiting))
		}
		if unidentified > 0 {
			add(GapSuspense, reason.New("gap/suspense", id, unidentified))
		}
	}
	return gaps
}

func categoryGaps(v *view.View, y year.Year) (gaps []Gap) {
	for _, unit := range view.Units(v.State) {
		if n := uncategorized(v, unit, y); n > 0 {
			gaps = append(gaps, Gap{Kind: GapCategory, What: reason.New("gap/category", n, unit), Unit: unit})
		}
	}
	return gaps
}

// uncategorized counts a year's bank lines, claims and invoices that need a category and have none.
func uncategorized(v *view.View, unit string, y year.Year) (n int64) {
	s := v.State
	for f, total := range s.Years.Flows(unit, y.First, y.Until) {
		chosen := f.Label == bank.LabelLine || f.Label == bank.LabelReassigned || f.Label == fund.LabelExpense
		ofFund := s.Ledger.IsFund(s.People, f.From) || s.Ledger.IsFund(s.People, f.To)
		if chosen && ofFund && f.Category == "" && !f.Refund {
			n += total.Count
		}
	}
	for v := range s.Invoices.From(record.ID{}) { // their flows also include the versions that were corrected
		if v.Unit == unit && lacksCategory(v) && y.Contains(max(v.Day, s.Years.DeferredTo(v.ID))) {
			n++
		}
	}
	return n
}

func lacksCategory(v invoice.Invoice) bool {
	return v.IsDirect() && !v.Withdrawn && v.Direct.Category == ""
}

func entryGaps(v *view.View, last bank.Day) (gaps []Gap) {
	s := v.State
	for e := range s.Bank.OpenEntries() {
		if e.Day <= last {
			what := reason.New("gap/entry", reason.Amount{N: e.Amount, Unit: e.Unit})
			gaps = append(gaps, Gap{Kind: GapEntry, What: what, About: e.ID})
		}
	}
	for c := range s.Bank.OpenCorrections() {
		e, _ := s.Bank.Entries.Get(c.Change.Target)
		day, amount := e.Counts, reason.Amount{N: e.Amount, Unit: e.Unit}
		if p, ok := s.Ledger.Payments.Get(c.Change.Target); ok {
			day, amount = s.YearEnv().DateOf(p).Counts, reason.Amount{N: p.Amount, Unit: p.Unit}
		}
		if s.Years.FinalThrough() < day && day <= last {
			gaps = append(gaps, Gap{Kind: GapEntry, What: reason.New("gap/correction", amount), About: c.Change.Target})
		}
	}
	return gaps
}

// costGaps lists the spending up to a day that is not posted yet.
func costGaps(v *view.View, last bank.Day) (gaps []Gap) {
	s, e := v.State, v.State.YearEnv()
	for c := range s.Funds.OpenClaims() {
		if purpose, _ := s.Funds.Purposes.Get(c.ID); cmp.Or(purpose.Day, view.DayAt(c.Time)) <= last {
			what := reason.New("gap/claim", c.By, reason.Amount{N: c.Amount, Unit: c.Unit})
			gaps = append(gaps, Gap{Kind: GapClaim, What: what, About: c.ID})
		}
	}
	for _, c := range debts.UnpostedCosts(v) {
		bill, _ := s.Invoices.Invoices.Get(c.Cause)
		day := cmp.Or(s.Invoices.AccountingDay(bill), e.DeliveryDay(c.Cause), view.DayAt(c.Time))
		bought, reverses := s.Ledger.Payments.Get(ledger.DerivedID(c.Cause, shelf.TakeLabel, c.To))
		if reverses && s.People.Has(member.SettledBooks) {
			day = e.DateOf(bought).Day
		}
		switch {
		case day > last:
		case c.Status == allowance.Waiting:
			what := orders.DescribeWaitingCost(v, c, cmp.Or(c.To, bill.Supplier))
			gaps = append(gaps, Gap{Kind: GapCost, What: what, About: c.Cause})
		case bill.IsDirect() && !bill.Withdrawn && c.To == bill.Supplier:
			what := reason.New("gap/declined", bill.Supplier, orders.CostAmount(c))
			gaps = append(gaps, Gap{Kind: gapDeclined, What: what, About: c.Cause})
		}
	}
	for o := range s.Orders.Active() {
		if day := e.DeliveryDay(o.ID); day != 0 && day <= last {
			gaps = append(gaps, Gap{Kind: GapOrder, What: reason.New("gap/order", o.Title), About: o.ID})
		}
	}
	return gaps
}

// owedGaps sums, by unit, what members are still asked to pay for the orders that were delivered up to a day.
func owedGaps(v *view.View, last bank.Day) (gaps []Gap) {
	s, e := v.State, v.State.YearEnv()
	owed := map[string]int64{}
	for d := range s.Orders.UnpaidDebts(record.ID{}) {
		if cmp.Or(e.DeliveryDay(d.Order), view.DayAt(d.Time)) <= last {
			o, _ := s.Orders.Orders.Get(d.Order)
			owed[o.Unit] += d.Amount
		}
	}
	for _, unit := range view.Units(s) {
		if n := owed[unit]; n > 0 {
			gaps = append(gaps, Gap{Kind: GapOwed, What: reason.New("gap/owed", reason.Amount{N: n, Unit: unit})})
		}
	}
	return gaps
}

// HasWaitingEntries reports whether anything up to the end of a year awaits its second signature.
func HasWaitingEntries(v *view.View, y year.Year) bool {
	for id := range v.State.Bank.Accounts.All() {
		for l := range v.State.Bank.WaitingLines(id) {
			if l.Day <= y.LastDay() {
				return true
			}
		}
	}
	return len(entryGaps(v, y.LastDay())) > 0
}

// saleGaps lists what customers owed on a day for goods that they had, or had to get back. The books have it only
// once it is paid.
func saleGaps(v *view.View, last bank.Day) (gaps []Gap) {
	if v.State.Sales.Sales.Len() == 0 {
		return nil
	}
	local := view.ZoneOf(v.State.People)
	for _, unit := range view.Units(v.State) {
		unpaid, overpaid := report.BooksOf(&v.State.Acts, unit).OpenSales(last, local)
		if unpaid > 0 {
			what := reason.New("gap/sales", reason.Amount{N: unpaid, Unit: unit})
			gaps = append(gaps, Gap{Kind: gapSales, What: what, Unit: unit})
		}
		if overpaid > 0 {
			what := reason.New("gap/refunds", reason.Amount{N: overpaid, Unit: unit})
			gaps = append(gaps, Gap{Kind: gapSales, What: what, Unit: unit})
		}
	}
	return gaps
}

// gapSales is the kind of [Gap] for unpaid sales. It never prevents a signature, because paying later cannot close it.
const gapSales = "sales"

// GapUnbilled is the kind of [Gap] for a client's work that no invoice covers.
const GapUnbilled = "unbilled"

// unbilledGaps lists the clients whose work up to the last day of a year is not billed, and counts the booked jobs
// that are done and not billed, and the visits of its last month that lack hours.
func unbilledGaps(v *view.View, last bank.Day) (gaps []Gap) {
	for _, x := range billing.InvoiceDrafts(v, min(last, v.Today())) {
		if len(x.Lines)+len(x.Hours) > 0 {
			what := reason.New("gap/unbilled", x.Client.ID)
			gaps = append(gaps, Gap{Kind: GapUnbilled, What: what, About: x.Client.ID})
		}
	}
	jobs := 0
	for b := range v.State.Clients.OpenJobs(min(last, v.Today())) {
		if v.State.Hours.IsDone(b.ID) {
			jobs++
		}
	}
	if jobs > 0 {
		gaps = append(gaps, Gap{Kind: GapUnbilled, What: reason.New("gap/unbilled-jobs", jobs)})
	}
	month, _ := view.MonthAround(last)
	if last < v.Today() && v.UsesClients() {
		if n := len(work.WithoutHours(v, work.Visits(v, record.ID{}, month, last))); n > 0 {
			gaps = append(gaps, Gap{Kind: GapUnbilled, What: reason.New("gap/visits", n)})
		}
	}
	return gaps
}

// GapTax is the kind of [Gap] for income whose tax is not booked. It never prevents a signature: it may be exempt.
const GapTax = "tax"

func taxGaps(v *view.View, y year.Year) (gaps []Gap) {
	for _, unit := range view.Units(v.State) {
		if n := report.BooksOf(&v.State.Acts, unit).PartlyRated(y); n > 0 {
			gaps = append(gaps, Gap{Kind: GapTax, What: reason.New("gap/tax", reason.Amount{N: n, Unit: unit})})
		}
		if n := unbookedTax(v, unit, y); n != 0 {
			what := reason.New("gap/unbooked-tax", reason.Amount{N: max(n, -n), Unit: unit})
			gaps = append(gaps, Gap{Kind: GapTax, What: what})
		}
	}
	return gaps
}

// unbookedTax returns the tax of orders and the shop that counts in the surplus at a year's end.
func unbookedTax(v *view.View, unit string, y year.Year) int64 {
	if from := v.State.Invoices.Tax().From; from == 0 || from > y.LastDay() {
		return 0
	}
	inIncome, inSpending := report.BooksOf(&v.State.Acts, unit).UnmovedTax(y.LastDay(), view.ZoneOf(v.State.People))
	return inIncome - inSpending
}

// GapPay is the kind of [Gap] for a month whose pay is not booked.
const GapPay = "pay"

func wageGaps(v *view.View, y year.Year) (gaps []Gap) {
	for _, m := range payroll.MonthsWithoutPay(v, y.First, y.Until) {
		gaps = append(gaps, Gap{Kind: GapPay, What: reason.New("gap/pay", view.MonthName(m))})
	}
	for m := y.First; m < y.Until; m++ {
		if !v.State.Wages.Booked.Has(wage.ListID(m)) {
			continue
		}
		if list := payroll.NewPayList(v, m); list.LacksHours() {
			gaps = append(gaps, Gap{Kind: GapPay, What: reason.New("gap/pay-hours", view.MonthName(m))})
		} else if list.HasHoursAfter(y.LastDay()) {
			gaps = append(gaps, Gap{Kind: GapPay, What: reason.New("gap/pay-moved", view.MonthName(m))})
		}
	}
	for id, l := range v.State.Wages.Waiting.All() {
		booked, _ := v.State.Wages.Booked.Get(id)
		if y.Contains(l.Before) && earlierCost(l) != earlierCost(booked) {
			gaps = append(gaps, Gap{Kind: GapPay, What: reason.New("gap/pay-unsigned", view.MonthName(l.Month()))})
		}
	}
	return gaps
}

// earlierCost returns what l costs the financial year before its own.
func earlierCost(l wage.List) (sum int64) {
	for _, slip := range l.Slips {
		sum += slip.Earlier
	}
	return sum
}
