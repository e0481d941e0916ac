package flood_test

import (
	"flag"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
	"coop/internal/sim/flood"
)

func memory() (m runtime.MemStats) {
	runtime.GC()
	runtime.ReadMemStats(&m)
	return m
}

// TestFloodCostsAreBounded bounds the cost of each flood to a node that accepts all of it, using machine-independent
// counters. Allocations reveal the work that no counter covers.
func TestFloodCostsAreBounded(t *testing.T) {
	tier.Long(t)
	const rounds = 24
	for _, f := range flood.Floods {
		t.Run(f.Name, func(t *testing.T) {
			checkCosts(t, flood.NewVillage(12, rounds), f, 2000, 16<<10)
		})
	}
}

func checkCosts(t *testing.T, v *flood.Village, f flood.Flood, records int, bytesPerRecord uint64) {
	rs, bytes := v.Flood(f, flood.Size{Records: records, Bytes: 1 << 30}), uint64(0)
	for _, r := range rs {
		bytes += uint64(len(r.Encode()))
	}
	n, began := uint64(len(rs)), memory()
	within := func(what string, most coop.Work, allocated uint64, do func()) {
		t.Helper()
		w, m := v.Work(), memory()
		do()
		got, now := v.Work(), memory()
		for name, is := range map[string][2]uint64{
			"records folded": {got.Folded - w.Folded, most.Folded}, "copies": {got.Copies - w.Copies, most.Copies},
			"proposals judged": {got.Judged - w.Judged, most.Judged}, "steps": {got.Steps - w.Steps, most.Steps},
			"edits run": {got.Edits - w.Edits, most.Edits}, "bytes allocated": {now.TotalAlloc - m.TotalAlloc, allocated},
			// Extra terms: the header table, the provisional layer and the caches.
			"bytes of heap": {max(now.HeapAlloc, began.HeapAlloc) - began.HeapAlloc, 3*bytes + 200*n + 3<<20},
		} {
			if is[0] > is[1] {
				t.Errorf("%s: %d %s, more than %d", what, is[0], name, is[1])
			}
		}
	}
	all := coop.Work{Folded: 5 * n, Copies: n / 16, Judged: 16 * n, Steps: 120 * n, Edits: n + 1}
	within("to take it", all, bytesPerRecord*n, func() { v.Take(rs...); v.Next() })
	next := coop.Work{Folded: 2*coop.MaxProvisional + 8, Copies: 12, Steps: 5000}
	if s := v.State(); s.People.Suspensions.Len() < s.Committed.People.Suspensions.Len() {
		next.Judged = uint64(s.Committed.Proposals.Undecided.Len()) // the end of a suspension is applied once more
	} else if s.People.Links.Len() > s.Committed.People.Links.Len() {
		next.Judged = 2 * uint64(s.Committed.Proposals.Undecided.Len()) // a link gives a vote, in each of two folds
	}
	within("the next honest act", next, 320*bytesPerRecord, v.Next)
	within("to minute it", all, bytesPerRecord*n, v.Minute)
	within("the next after that", coop.Work{Folded: 8, Copies: 2, Steps: 1000}, 64<<10, v.Next)
}

// TestAddedKindsHaveBoundedCosts floods a busy co-op with each kind of record of rules version 2.
func TestAddedKindsHaveBoundedCosts(t *testing.T) {
	tier.Long(t)
	for _, kind := range activity.Kinds() {
		t.Run(kind, func(t *testing.T) {
			v := flood.NewVillage(6, 4)
			v.Upgrade()
			v.Live(rand.New(rand.NewPCG(3, 3)), 80, func(*record.Record) {})
			v.Minute()
			checkCosts(t, v, flood.Repeated(kind), 600, 64<<10)
		})
	}
}

var histories = flag.Uint64("histories", 13, "how many random co-ops TestRandomActivityKeepsBooksBalanced runs")

// TestRandomActivityKeepsBooksBalanced checks the money after every act of random co-ops, and that every added kind
// occurs in them.
func TestRandomActivityKeepsBooksBalanced(t *testing.T) {
	tier.Long(t)
	accepted := map[string]int{}
	old := flood.NewVillage(5, 0)
	missing := func() []string {
		return slices.DeleteFunc(append(coop.Kinds(), "dividend"), func(kind string) bool {
			added := reason.Is(old.Try(old.Pens[0].Key.Public(), kind, nil), member.NeedsUpgrade)
			return !added && kind != "dividend" || accepted[kind] > 0
		})
	}
	// A change to any writer shifts every random choice, so it may take more co-ops to reach the rarest kinds.
	for seed := uint64(0); seed < *histories || seed < 4**histories && len(missing()) > 0; seed++ {
		v := flood.NewVillage(6, 0)
		v.Upgrade()
		v.Decide(proposal.NewEffect(proposal.EffectClass, member.Class{Name: "Workers"}))
		v.Decide(proposal.NewEffect(proposal.EffectClass, member.Class{Name: "Investors", NoVote: true}))
		random := rand.New(rand.NewPCG(seed, 1))
		after := func(r *record.Record) {
			accepted[r.Kind]++
			if err := activity.CheckMoney(&v.State().Acts); err != nil {
				t.Fatalf("seed %d, after a %s: %v", seed, r.Kind, err)
			}
		}
		if seed%13 == 12 {
			secretVillage{v, random, after}.hold(t)
		}
		v.Live(random, 800, after)
		if audited := v.State().Books.Audited(); audited > 0 { // few random decisions follow an audit
			b := period.DividendBody{Unit: "hour", Amount: 7, From: 1, To: audited, Deals: true, Cash: 100}
			v.Decide(proposal.NewEffect(proposal.EffectDividend, b))
			v.Minute()
			after(v.Held[len(v.Held)-1])
		}
		if err := activity.Check(v.Coop); err != nil {
			t.Errorf("seed %d: %v", seed, err)
		}
		accepted["dividend"] += v.State().Books.Dividends.Len()
	}
	if kinds := missing(); len(kinds) > 0 {
		t.Errorf("no co-op had %q", kinds)
	}
}
