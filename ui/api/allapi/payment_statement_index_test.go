package allapi_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
	"coop/internal/lab/target"
	floods "coop/internal/sim/flood"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/words"
)

var ledgerStart = time.Date(2020, 1, 1, 12, 0, 0, 0, time.Local)

func ledgerDay(n int) string { return ledgerStart.AddDate(0, 0, n).Format(time.DateOnly) }

// longLedger returns a view of a member with n payments to and from the treasury, of which the last pending are
// uncommitted. The function at gives the time of each.
func longLedger(t testing.TB, n, pending int, at func(i int) time.Time) *api.Presenter {
	village := floods.NewVillage(2, 0)
	state, committed := *village.State(), *village.State().Committed
	state.Ledger, state.Committed = state.Ledger.Clone(), &committed
	v := &view.View{Subjects: service.Subjects, Coop: village.Coop, State: &state, Device: village.Pens[0].Key.Public(), Now: ledgerStart}
	v.Me, _ = state.People.Author(v.Device)
	v.Known = true
	for i := range n {
		p := ledger.Payment{ID: record.ID{byte(i >> 16), byte(i >> 8), byte(i), 1}, From: v.Me.ID,
			To: state.People.Coop, Unit: state.People.Units[0].Code, Amount: int64(1 + i%97)}
		if i%3 == 0 {
			p.From, p.To = p.To, p.From
		}
		posting := ledger.Posting{Payment: p, Time: at(i).UnixMilli(), Overdraw: true}
		if err := state.Ledger.Post(state.People, posting); err != nil {
			t.Fatal(err)
		}
		if i+1 == n-pending {
			committed.Ledger = state.Ledger.Clone()
		}
	}
	return api.NewPresenter(v, words.Speaker{Language: words.English})
}

// reloadLedger replaces the view's ledger with one that is read from a cache, as after a start.
func reloadLedger(t testing.TB, pr *api.Presenter, withIndex bool) {
	var b bytes.Buffer
	pr.State.Ledger.WriteTo(table.Cache{Writer: &b})
	pr.State.Ledger.Index().WriteTo(table.Cache{Writer: &b})
	pr.State.Ledger = ledger.New()
	rest, err := pr.State.Ledger.Read(b.Bytes(), nil)
	if err == nil && withIndex {
		_, err = pr.State.Ledger.Index().Read(rest, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestIndexChangesNoStatement checks that the index changes no statement, even where clocks disagree. A ledger without
// its index reads every entry.
func TestIndexChangesNoStatement(t *testing.T) {
	const n = 700
	r := rand.New(rand.NewPCG(1, 2))
	var times []time.Time
	for i := range n {
		if times = append(times, ledgerStart.AddDate(0, 0, i/40)); r.IntN(60) == 0 {
			times[i] = ledgerStart.AddDate(0, 0, r.IntN(n/40))
		}
	}
	at := func(i int) time.Time { return times[i] }
	indexed, plain := longLedger(t, n, 37, at), longLedger(t, n, 37, at)
	reloadLedger(t, indexed, true)
	reloadLedger(t, plain, false)
	for range 60 {
		first := r.IntN(n/40 + 2)
		q := booksapi.StatementRequest{From: ledgerDay(first), To: ledgerDay(first + r.IntN(12)), Latest: r.IntN(2) == 0,
			Daily: r.IntN(3) == 0, After: r.IntN(2) * r.IntN(n), Limit: 20}
		describe := func(pr *api.Presenter) string {
			s, err := booksapi.StatementRoute.Answer(pr, q)
			if err != nil {
				t.Fatal(err)
			}
			return fmt.Sprint(summarizeStatement(s), s.In, " ", s.Out, " ", s.Final, " ", s.Next)
		}
		if got, want := describe(indexed), describe(plain); got != want {
			t.Fatalf("%+v:\ngot  %s\nwant %s", q, got, want)
		}
	}
}

// TestStatementReadsFewRows counts allocations, since each row that is read causes one.
func TestStatementReadsFewRows(t *testing.T) {
	const n = 10_000
	pr := longLedger(t, n, 0, func(i int) time.Time { return ledgerStart.AddDate(0, 0, i/100) })
	for _, q := range []booksapi.StatementRequest{
		{}, {Latest: true}, {After: n / 2}, {Daily: true}, {From: ledgerDay(30), To: ledgerDay(60)},
	} {
		q.Limit = 5
		if got := testing.AllocsPerRun(1, func() { _, _ = booksapi.StatementRoute.Answer(pr, q) }); got > n/5 {
			t.Errorf("%+v allocates %v times", q, got)
		}
	}
}

// BenchmarkTargetLedgerStatement reports the time for a page of a month's statement of an account with 1,000,000
// payments, read from a cache. Each query asks for another month. The target is 10 ms.
func BenchmarkTargetLedgerStatement(b *testing.B) {
	const payments, perDay = 1_000_000, 1000
	pr := longLedger(b, payments, 0, func(i int) time.Time { return ledgerStart.AddDate(0, 0, i/perDay) })
	reloadLedger(b, pr, true)
	pr.State.Committed.Ledger = pr.State.Ledger
	for b.Loop() {
		var took []float64
		for day := 0; day < payments/perDay; day += 31 {
			began := time.Now()
			s, err := booksapi.StatementRoute.Answer(pr, booksapi.StatementRequest{From: ledgerDay(day), To: ledgerDay(day + 30)})
			if err != nil || len(s.Movements) != 100 {
				b.Fatal(len(s.Movements), err)
			}
			took = append(took, time.Since(began).Seconds()*1000)
		}
		slices.Sort(took)
		target.AtMost(b, took[len(took)/2], "ms/statement", 10)
	}
}
