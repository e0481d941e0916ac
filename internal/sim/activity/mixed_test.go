package activity_test

import (
	"cmp"
	"flag"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
)

var (
	firstSeed = flag.Uint64("seed", 0, "the first seed of TestMixedCoopsKeepInvariants; if set, coverage is not checked")
	seeds     = flag.Uint64("seeds", 3, "the least number of co-ops that TestMixedCoopsKeepInvariants runs for each version of the rules")
)

const (
	steps        = 1500 // per co-op
	restartEvery = 500  // steps
	extraSeeds   = 20   // how many more co-ops may be run to complete the coverage
)

// TestMixedCoopsKeepInvariants runs random co-ops that use all subjects at once, under each version of the rules since
// they have those subjects. It checks the invariants, and that every kind of record and every effect was both accepted
// and rejected.
func TestMixedCoopsKeepInvariants(t *testing.T) {
	tier.Long(t)
	for rules := member.Trading.Since(); rules <= member.Rules; rules++ {
		t.Run(fmt.Sprint("rules ", rules), func(t *testing.T) {
			if rules < member.Rules { // frozen histories hold released rules to their results
				tier.Repetition(t)
			}
			t.Parallel()
			seen := newCoverage(rules)
			incomplete := func() bool { return *firstSeed == 0 && len(seen.missing()) > 0 }
			for i := uint64(0); !t.Failed() && (i < *seeds || i < *seeds+extraSeeds && incomplete()); i++ {
				run(t, *firstSeed+i, rules, rules, seen.count)
				t.Logf("after %d co-ops and %d records, missing: %q", seen.coops, seen.records, seen.missing())
			}
			if !t.Failed() && incomplete() {
				t.Errorf("the generator lacks:\n%s", strings.Join(seen.missing(), "\n"))
			}
		})
	}
}

// TestMixedUpgradeKeepsInvariants is like [TestMixedCoopsKeepInvariants] for co-ops that adopt the next version of the
// rules halfway, with business of every kind in progress.
func TestMixedUpgradeKeepsInvariants(t *testing.T) {
	tier.Long(t)
	for rules := int64(1); rules < member.Rules; rules++ {
		t.Run(fmt.Sprint("from rules ", rules), func(t *testing.T) {
			t.Parallel()
			for i := range (*seeds + 2) / 3 {
				run(t, *firstSeed+i, rules, rules+1, func(*world) {})
			}
		})
	}
}

// run plays one co-op, which begins under one version of the rules and ends under another. It then calls done.
func run(t *testing.T, seed uint64, from, to int64, done func(*world)) {
	step := 0
	defer func() {
		if p := recover(); p != nil {
			t.Errorf("-seed %d, step %d: %v\n%s", seed, step, p, debug.Stack())
		}
	}()
	w := newWorld(seed, from)
	if *freezeRules != 0 && to != from {
		w.omits = w.hasLaterEffect
	}
	snapshot := w.State()
	digest := snapshot.Digest()
	for step = 1; step <= steps; step++ {
		if step == steps/2 && to != from {
			w.adopt(to)
			w.setUp()
		}
		if step == steps*3/5 {
			w.holdSecretVote()
		}
		w.step()
		must(activity.CheckMoney(&w.State().Acts))
		if step%restartEvery != 0 {
			continue
		}
		if snapshot.Digest() != digest {
			panic("a snapshot of the state changed")
		}
		w.Troubles()
		must(cmp.Or(activity.CheckState(&w.State().Acts), activity.CheckState(w.State().Committed)))
		must(cmp.Or(activity.CheckCharges(w.Coop), w.restart(w.caches())))
		snapshot = w.State()
		digest = snapshot.Digest()
	}
	if from == to && from >= member.ManagedPolls.Since() && *freezeRules == 0 {
		w.reachRareKinds()
		must(activity.CheckState(&w.State().Acts))
	}
	must(cmp.Or(w.checkAnotherOrder(), w.restart(coop.Stored{})))
	done(w)
}

var kinds, effectKinds = coop.Kinds(), proposal.EffectKinds()

// step does one random thing.
func (w *world) step() {
	w.recent = append(w.recent[max(0, len(w.recent)-10):], w.State())
	switch n := w.IntN(1000); {
	case n < 2:
		w.equivocate()
	case n < 4 && *freezeRules != member.Polls.Since(): // release 0.3 gives this no single verdict
		w.eraseUnseen()
	case n < 9:
		w.passTime()
	case n < 50:
		w.commit()
	case n < 80:
		w.attempt(proposal.KindPoll, true)
	case n < 90:
		w.violate(proposal.KindPoll)
	case n < 170:
		succeeds := !w.chance(3)
		w.decideOn(w.rareAmong(effectKinds, func(k string) int { return w.decided[fmt.Sprint(k, succeeds)] }), succeeds)
	case n < 290:
		w.violate(w.rareAmong(kinds, func(k string) int { return w.violated[k] }))
	case n < 400:
		w.force(oneOf(w, kinds...))
	case n < 700:
		w.continueStory()
	default:
		kind := w.rareAmong(kinds, func(k string) int { return w.accepted[k] })
		w.attempt(kind, w.accepted[kind] < 2)
	}
}

// rareAmong returns the rarest of a few random kinds.
func (w *world) rareAmong(kinds []string, count func(string) int) string {
	few := []string{oneOf(w, kinds...), oneOf(w, kinds...), oneOf(w, kinds...)}
	return slices.MinFunc(few, func(a, b string) int { return count(a) - count(b) })
}

// checkAnotherOrder checks that a node which gets the records in another order reaches the same state.
func (w *world) checkAnotherOrder() error {
	other, err := replay(w.Rand, w.written)
	if err == nil && other.State().Digest() != w.State().Digest() {
		err = fmt.Errorf("the same %d records give another state in another order", len(other.stored))
	}
	return err
}
