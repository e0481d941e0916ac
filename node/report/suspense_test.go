package report_test

import (
	"math"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/year"
	"coop/node/report"
)

func TestUnpaidPayoutIsNotOffsetAgainstMoneyInTransit(t *testing.T) {
	h := newHandBooks(t, true)
	suspense, payout := bank.SuspenseID(h.People.Coop), record.ID{7}
	h.Ledger.PutOwner(ledger.Owner{ID: suspense, Kind: ledger.OwnerSuspense})
	h.post("2026-12-01", bank.LabelLine, bankID, h.People.Coop, 253_20)
	h.post("2026-12-01", bank.LabelLine, bankID, anaID, 46_80)
	if err := h.Ledger.PostDerived(h.People, ledger.Derived{Cause: payout, Label: bank.LabelPayout, By: anaID,
		From: anaID, To: suspense, Unit: "hour", Amount: 46_80, Overdraw: true, Day: int64(dayOf("2026-12-30")),
	}); err != nil {
		t.Fatal(err)
	}
	h.post("2026-12-30", bank.LabelLine, suspense, bankID, 300_00)
	h.post("2027-01-04", bank.LabelLine, bankID, suspense, 300_00)
	line := bank.Key{Account: bankID, Day: dayOf("2027-01-05"), Amount: -46_80, N: 1}
	h.Bank.Posted.Put(line, []bank.Version{{Other: suspense, Payout: payout}})
	h.Bank.Bookings.Put(h.post("2027-01-05", bank.LabelLine, suspense, bankID, 46_80), bank.Booking{Line: line})

	check := func(date string, assets, liabilities int64) {
		t.Helper()
		y := year2026
		if !y.Contains(dayOf(date)) {
			y.First, y.Until = y.Until, y.Until+12
		}
		checkAnnual(t, &h.Acts, "hour", y)
		annual, exported := report.BooksOf(&h.Acts, "hour").Annual(y), map[report.Section]int64{}
		days := report.BuildDays(&h.Acts, "hour",
			report.Days{From: math.MinInt64, Until: y.Until.Start().UnixMilli(), Zone: time.UTC})
		for e := range (report.Accounts{Export: exportOf(h.State), Unit: "hour", During: y}).Entries() {
			for _, p := range e.Postings {
				exported[p.Section] += p.Debit
			}
		}
		for name, got := range map[string][2]int64{
			"annual accounts": {annual.Assets.Amount, annual.Liabilities.Amount},
			"report by day":   {report.Total(days.Assets).Closing, report.Total(days.Liabilities).Closing},
			"export":          {exported[report.Assets], -exported[report.Liabilities]},
		} {
			if want := [2]int64{assets, liabilities}; got != want {
				t.Errorf("%s on %s: assets and liabilities are %v, want %v", name, date, got, want)
			}
		}
	}
	check("2026-12-31", 300_00, 46_80)
	check("2027-12-31", 253_20, 0)
	h.Bank.NoteSignedEarly(year2026.LastDay())
	check("2026-12-31", 253_20, 0)
	check("2027-12-31", 253_20, 0)
}

func TestUnidentifiedEntriesAreNotOffset(t *testing.T) {
	h := newHandBooks(t, true)
	suspense := bank.SuspenseID(h.People.Coop)
	h.Ledger.PutOwner(ledger.Owner{ID: suspense, Kind: ledger.OwnerSuspense})
	unidentified := func(date string, amount int64) {
		line, from, to := bank.Key{Account: bankID, Day: dayOf(date), Amount: amount, N: 1}, bankID, suspense
		if amount < 0 {
			from, to = to, from
		}
		h.Bank.Posted.Put(line, []bank.Version{{Other: suspense}})
		h.Bank.Bookings.Put(h.post(date, bank.LabelLine, from, to, line.Magnitude()), bank.Booking{Line: line})
	}
	h.post("2026-12-01", bank.LabelLine, bankID, h.People.Coop, 500_00)
	unidentified("2026-12-02", 40_00)
	unidentified("2026-12-03", -7_00)
	h.post("2026-12-30", bank.LabelLine, suspense, bankID, 300_00)
	unidentified("2027-01-04", 300_00) // the transfer arrives
	h.post("2027-01-05", bank.LabelReassigned, suspense, h.People.Coop, 40_00)

	check := func(y year.Year, assets, liabilities int64) {
		t.Helper()
		checkAnnual(t, &h.Acts, "hour", y)
		r := report.BooksOf(&h.Acts, "hour").Annual(y)
		if a, l := r.Assets.Amount, r.Liabilities.Amount; a != assets || l != liabilities {
			t.Errorf("%s: got %d and %d, want %d and %d", y.Name(), a, l, assets, liabilities)
		}
	}
	next := year.Year{First: year2026.Until, Until: year2026.Until + 12}
	check(year2026, 540_00, 40_00)
	check(next, 540_00, 0)
	h.Bank.NoteSignedEarly(year2026.LastDay())
	check(year2026, 500_00, 0)
	check(next, 540_00, 0)
}
