package report_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
	"coop/internal/lab/tier"
	"coop/internal/sim/flood"
	"coop/node/report"
)

// handBooks is a state into which a test posts payments directly.
type handBooks struct {
	*coop.State
	t *testing.T
}

var (
	anaID, boID, bankID, millID, gardenID = record.ID{1}, record.ID{2}, record.ID{3}, record.ID{4}, record.ID{5}

	year2026 = year.Year{First: period.MonthOf(202601), Until: period.MonthOf(202701)}
)

func newHandBooks(t *testing.T, upgraded bool) handBooks {
	v := flood.NewVillage(5, 0)
	if upgraded {
		v.Upgrade()
	}
	s := v.State()
	s.Committed = &s.Acts
	s.Ledger.PutOwner(ledger.Owner{ID: bankID, Kind: ledger.OwnerBank})
	s.Ledger.PutOwner(ledger.Owner{ID: millID, Kind: ledger.OwnerSupplier})
	s.Ledger.PutOwner(ledger.Owner{ID: gardenID, Kind: ledger.OwnerFund, Name: "Garden"})
	return handBooks{s, t}
}

func dayOf(date string) bank.Day {
	at, _ := time.Parse(time.DateOnly, date)
	return bank.DayOf(at)
}

// post posts a payment that Ana signed.
func (h handBooks) post(date, label string, from, to record.ID, amount int64, split ...category.Part) record.ID {
	h.t.Helper()
	d := ledger.Derived{Label: label, Party: ledger.PartyOf(int64(h.Ledger.Payments.Len())), By: anaID, From: from,
		To: to, Unit: "hour", Amount: amount, Overdraw: true, Day: int64(dayOf(date))}
	if err := h.Ledger.PostDerived(h.People, d); err != nil {
		h.t.Fatal(err)
	}
	id := ledger.DerivedID(d.Cause, label, d.Party)
	h.Bank.Bookings.Put(id, bank.Booking{Split: split})
	h.YearEnv().File()
	return id
}

// mistake posts a line and reverses it.
func (h handBooks) mistake(date string, from, to record.ID, amount int64) {
	wrong, reversal := h.post(date, bank.LabelLine, from, to, amount), h.post(date, bank.LabelReversal, to, from, amount)
	h.Bank.Bookings.Put(wrong, bank.Booking{ReversedBy: reversal})
	h.Bank.Bookings.Put(reversal, bank.Booking{Reverses: wrong})
	h.Ledger.Touch(wrong)
	h.Ledger.Touch(reversal)
	h.YearEnv().File()
}

func (h handBooks) enter(date, counts string, debit, credit category.Code, amount int64) {
	id := record.ID{9, byte(h.Bank.Entries.Len())}
	h.Bank.Entries.Put(id, bank.Entry{ID: id, Day: dayOf(date), Counts: dayOf(counts), Unit: "hour", Debit: debit,
		Credit: credit, Amount: amount, Status: bank.StatusBooked})
}

func part(code category.Code, amount int64) category.Part {
	return category.Part{Category: code, Amount: amount}
}

// threeYears returns books with one entry of each kind in 2026, and some in the years around it.
func threeYears(t *testing.T) handBooks {
	h := newHandBooks(t, true)
	treasury := h.People.Coop
	h.post("2027-01-01", bank.LabelLine, treasury, bankID, 77, part(category.Rent, 77))
	h.post("2025-06-01", bank.LabelOpening, bankID, treasury, 1000)
	h.post("2025-12-31", bank.LabelLine, treasury, bankID, 100, part(category.Rent, 100))
	h.post("2025-12-31", "levy/dues", anaID, treasury, 30)
	h.post("2026-01-01", bank.LabelLine, bankID, anaID, 200)
	h.post("2026-02-01", bank.LabelLine, bankID, treasury, 500, part(category.Loans, 500))
	h.post("2026-02-02", bank.LabelLine, bankID, gardenID, 250, part(category.Grants, 250))
	h.post("2026-02-03", bank.LabelLine, gardenID, bankID, 200, part(category.Equipment, 200))
	h.post("2026-03-01", bank.LabelLine, treasury, bankID, 304, part(category.Rent, 300), part(category.BankFees, 4))
	h.post("2026-03-02", bank.LabelLine, bankID, treasury, 20, part(category.Rent, 20))
	h.post("2026-03-03", bank.LabelLine, treasury, bankID, 10, part(category.Goods, 10))
	h.post("2026-04-01", "fund/grant", treasury, gardenID, 15)
	h.post("2026-04-02", "dividend/payment", treasury, anaID, 6)
	h.post("2026-04-03", "", anaID, boID, 8)
	h.mistake("2026-05-01", bankID, treasury, 999)
	h.post("2026-12-31", "order/charge", boID, treasury, 90)
	h.post("2026-12-31", "order/supplier", treasury, millID, 70)
	h.enter("2026-12-31", "2026-12-31", category.Depreciation, category.Equipment, 40)
	h.enter("2025-12-31", "2026-01-01", category.Stock, category.Goods, 25)
	return h
}

func TestAnnualAccountsMatchWorkedExample(t *testing.T) {
	h := threeYears(t)
	r := report.BooksOf(&h.Acts, "hour").Annual(year2026)
	var got strings.Builder
	for _, sum := range []report.Figure{r.Assets, r.Liabilities, r.Equity, r.Income, r.Spending, r.Moved, r.Surplus, r.Late} {
		fmt.Fprintf(&got, "%s %d/%d:", sum.Section, sum.Amount, sum.Previous)
		for _, f := range sum.Parts {
			f.Section, f.Owner = "", record.ID{}
			fmt.Fprintf(&got, " %s %d/%d", strings.TrimPrefix(f.Key(), "category/"), f.Amount, f.Previous)
		}
		got.WriteString("\n")
	}
	const want = `assets 1623/930: bank 1356/900 members 82/30 equipment 160/0 stock 25/0
liabilities 738/0: members 168/0 supplier 70/0 loans 500/0
equity 885/930: treasury 620/930 fund 265/0
income 340/30: orders 90/0 dues 0/30 grants 250/0
spending 379/100: goods 55/0 bank-fees 4/0 depreciation 40/0 rent 280/100
moved -6/1000: brought-in 0/1000 dividends -6/0
surplus -39/-70:
earlier-years 25/0:
`
	if got.String() != want {
		t.Errorf("got\n%swant\n%s", &got, want)
	}
	checkAnnual(t, &h.Acts, "hour", year2026)
	checkIdentities(t, report.Build(&h.Acts, "hour", report.ToDate(&h.Acts)))
}

// yearsOf returns all years that have entries.
func yearsOf(a *coop.Acts) []year.Year { return a.YearEnv().UpTo(bank.MaxDay) }

func TestAnnualAccountsAddUp(t *testing.T) {
	tier.Long(t)
	for seed := range *histories {
		a, entries := randomCoop(seed).Committed, 0
		for _, unit := range a.People.Units {
			for _, y := range yearsOf(a) {
				entries += checkAnnual(t, a, unit.Code, y)
			}
		}
		if entries == 0 {
			t.Errorf("seed %d has no entries", seed)
		}
	}
}

// checkAnnual checks the accounting identities, and that every figure is the sum of what it opens.
func checkAnnual(t *testing.T, a *coop.Acts, unit string, y year.Year) (entries int) {
	t.Helper()
	b := report.BooksOf(a, unit)
	r, before, sales := b.Annual(y), b.Annual(a.YearEnv().Before(y)), b.Sales(y)
	equal := func(what string, got, want int64) {
		t.Helper()
		if got != want {
			t.Errorf("%s in %s, %s: got %d, want %d", what, unit, y.Name(), got, want)
		}
	}
	equal("assets", r.Assets.Amount, r.Liabilities.Amount+r.Equity.Amount)
	equal("surplus", r.Surplus.Amount, r.Income.Amount-r.Spending.Amount)
	equal("surplus alone", report.Surplus(a, unit, y), r.Surplus.Amount)
	equal("previous assets", r.Assets.Previous, before.Assets.Amount)
	equal("previous surplus", r.Surplus.Previous, before.Surplus.Amount)
	income := sales.Adjustments + sales.Other - sales.Booked
	for _, rate := range sales.Rates {
		income += rate.Gross
	}
	equal("income by tax rate", income, r.Income.Amount)
	for _, f := range r.Figures() {
		var sum int64
		if f.IsBalance() && !f.IsSum() {
			sum = f.Previous
		}
		for _, p := range f.Parts {
			sum += p.Amount
		}
		for e := range b.EntriesOf(f, y) {
			sum, entries = sum+f.Change(e), entries+1
		}
		equal(f.Key(), sum, f.Amount)
	}
	return entries
}

// TestLateStatementChangesOnlyUnauditedPeriods books December's rent after the period has closed. That changes the
// period's report, unless auditors sign periods, or had signed this one before the upgrade.
func TestLateStatementChangesOnlyUnauditedPeriods(t *testing.T) {
	for _, c := range []struct{ upgraded, signed, changes bool }{{true, false, true}, {true, true, false}, {}} {
		h, first := newHandBooks(t, c.upgraded), report.Span{First: 1, Last: 1}
		h.post("2027-01-02", "levy/dues", anaID, h.People.Coop, 5)
		closed := period.Period{Number: 1, First: year2026.First, Until: year2026.Until}
		if c.signed {
			h.Books.Signatures.Put(period.SignatureKey{Period: 1, Auditor: boID}, period.Signature{})
		}
		h.Books.Periods.Put(1, closed)
		h.YearEnv().Upgrade()
		before := report.Build(&h.Acts, "hour", first)
		h.post("2026-12-31", bank.LabelLine, h.People.Coop, bankID, 300, part(category.Rent, 300))
		after := report.Build(&h.Acts, "hour", first)
		if c.changes && after.Funds[0].Spending["category/rent"] != 300 || !c.changes && !reflect.DeepEqual(before, after) {
			t.Errorf("%+v: the report went from\n%+v to\n%+v", c, before, after)
		}
		if surplus := report.Surplus(&h.Acts, "hour", year2026); surplus != -300 {
			t.Errorf("%+v: the year's surplus is %d", c, surplus)
		}
	}
}

func TestUnusualEntriesAreFlagged(t *testing.T) {
	h := newHandBooks(t, true)
	treasury := h.People.Coop
	for i, amount := range []int64{10, 10, 10, 10, 49, 50} {
		h.post(fmt.Sprintf("2026-01-0%d", i+1), "order/charge", boID, treasury, amount)
	}
	for _, date := range []string{"2026-02-01", "2026-02-04", "2026-02-08"} {
		h.post(date, bank.LabelLine, millID, bankID, 70)
	}
	h.post("2026-03-01", "", anaID, boID, 8)
	h.post("2026-03-02", "", boID, anaID, 8)
	h.post("2026-04-01", "order/refund", treasury, anaID, 3)
	h.post("2026-04-02", "order/refund", treasury, boID, 3)
	h.post("2026-04-03", period.LabelDividend, treasury, anaID, 3)
	h.post("2026-05-01", bank.LabelLine, treasury, bankID, 200, part(category.Equipment, 200))
	h.post("2026-05-02", bank.LabelLine, treasury, bankID, 200, part(category.Loans, 200))
	h.post("2026-05-03", wage.Label, treasury, bankID, 200, part("wages", 200))
	h.mistake("2026-06-01", bankID, boID, 5)
	opening := ledger.Derived{Label: bank.LabelLine, By: treasury, From: bankID, To: treasury, Unit: "hour", Amount: 9,
		Overdraw: true, Day: int64(dayOf("2026-07-01"))}
	if err := h.Ledger.PostDerived(h.People, opening); err != nil {
		t.Fatal(err)
	}
	h.enter("2025-12-31", "2026-01-01", category.Stock, category.Goods, 25)
	h.YearEnv().File()
	var got strings.Builder
	for _, f := range report.Unusual(h.State, "hour", year2026) {
		fmt.Fprintln(&got, f.Day, f.Flags)
	}
	const want = `2025-12-31 [earlier-year]
2026-01-06 [large]
2026-02-04 [repeated]
2026-03-02 [round-trip]
2026-04-01 [own-benefit]
2026-05-01 [no-receipt]
2026-06-01 [reversed]
`
	if got.String() != want {
		t.Errorf("got\n%swant\n%s", &got, want)
	}
}
