package report_test

import (
	"cmp"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/internal/lab/tier"
	"coop/node/report"
)

// TestReportsOfDaysAgreeWithEachEntry compares reports for random days, in zones on both sides of UTC, with sums over
// all entries.
func TestReportsOfDaysAgreeWithEachEntry(t *testing.T) {
	tier.Long(t)
	a, random, busy := randomCoop(0).Committed, rand.New(rand.NewPCG(1, 1)), 0
	var times []int64
	isImported := imported(a)
	for _, e := range a.Ledger.Entries.All() {
		times = append(times, e.Time)
	}
	for range 200 {
		zone := time.FixedZone("", (random.IntN(24)-11)*60*60)
		midnight := func() int64 {
			y, m, d := time.UnixMilli(times[random.IntN(len(times))]).Date()
			return time.Date(y, m, []int{1, d, d + 1, d - 9, 32}[random.IntN(5)], 0, 0, 0, 0, zone).UnixMilli()
		}
		one, other := midnight(), midnight()
		days := report.Days{From: min(one, other), Until: max(one, other), Zone: zone}
		want, entries := map[record.ID]report.Trader{}, int64(0)
		left := map[[2]record.ID]int64{} // of each payment in the days, by account
		for k, e := range a.Ledger.Entries.All() {
			if day := a.Ledger.DayOf(e.Payment); day != 0 {
				e.Time = time.Date(1970, 1, 1+int(day), 0, 0, 0, 0, zone).UnixMilli()
			}
			x := want[k.Account.Owner]
			if k.Account.Unit != "hour" || e.Time >= days.Until {
				continue
			} else if x.Closing += e.Change; e.Time < days.From || isImported[e.Payment] {
				x.Opening += e.Change
			} else {
				x.In, x.Out, entries = x.In+max(e.Change, 0), x.Out-min(e.Change, 0), entries+1
				p, _ := a.Ledger.Payments.Get(e.Payment)
				decided, _ := a.Books.Corrections.Get(p.ID)
				owner := k.Account.Owner
				if was, ok := a.Ledger.Payments.Get(cmp.Or(p.Reverses, decided)); !ok {
					left[[2]record.ID{owner, p.ID}] = p.Amount
				} else if key := [2]record.ID{owner, was.ID}; (was.From == owner) == (p.To == owner) {
					back := min(p.Amount, left[key])
					x.In, x.Out, left[key] = x.In-back, x.Out-back, left[key]-back
				}
			}
			want[k.Account.Owner] = x
		}
		r := report.BuildDays(a, "hour", days)
		if checkIdentities(t, r); r.Circulation.Payments != entries/2 {
			t.Fatalf("%v has %d payments, want %d", days, r.Circulation.Payments, entries/2)
		}
		for _, x := range report.Traders(a, "hour", days) {
			if got := (report.Trader{Opening: x.Opening, In: x.In, Out: x.Out, Closing: x.Closing}); got != want[x.Person] {
				t.Fatalf("%v has %+v, want %+v", days, got, want[x.Person])
			}
			if x.Traded {
				busy++
			}
		}
	}
	all := report.BuildDays(a, "hour", report.Days{From: math.MinInt64, Until: math.MaxInt64, Zone: time.UTC})
	if want := report.Build(a, "hour", report.ToDate(a)); report.Total(all.Equity) != report.Total(want.Equity) ||
		all.Circulation.Turnover != want.Circulation.Turnover || busy == 0 {
		t.Errorf("all days give %+v, want %+v; %d people traded", all, want, busy)
	}
}

func TestCirculationGoesByAccountingDay(t *testing.T) {
	tier.Long(t)
	a := randomCoop(0).Committed
	want, isImported := map[period.PeriodNumber]int64{}, imported(a)
	for _, p := range a.Ledger.Payments.All() {
		if p.Status != ledger.StatusAccepted || p.Asked || isImported[p.ID] {
			continue
		}
		in := period.PeriodNumber(1)
		for _, period := range a.Books.Periods.All() {
			if !a.YearEnv().DateOf(p).Counts.Time().Before(period.Until.Start()) {
				in++
			}
		}
		want[in]++
	}
	r := report.Build(a, "hour", report.ToDate(a))
	for _, c := range r.History {
		if c.Payments != want[c.Period] || !r.ByDay {
			t.Errorf("period %d has %d payments, want %d", c.Period, c.Payments, want[c.Period])
		}
	}
}

func TestGrantFromAFundIsNoTrade(t *testing.T) {
	a := coop.EmptyActs()
	a.People.Units = []member.Unit{{Code: "hour", Scale: 2}}
	ana, bo, chest := record.ID{1}, record.ID{2}, ledger.FundID("Chest")
	for _, id := range []record.ID{ana, bo} {
		a.People.Members.Put(id, member.Member{ID: id, Status: member.StatusMember})
		a.Funds.Claims.Put(id, fund.Claim{ID: id, By: ana, Payee: id, Fund: chest})
		d := ledger.Derived{Cause: id, Label: fund.LabelExpense, From: chest, To: id, Unit: "hour", Amount: 1, Overdraw: true}
		if err := a.Ledger.PostDerived(a.People, d); err != nil {
			t.Fatal(err)
		}
	}
	if all := report.Traders(a, "hour", report.Days{Until: 1, Zone: time.UTC}); !all[0].Traded || all[1].Traded {
		t.Errorf("got %+v, want only the claimant to have traded", all)
	}
}
