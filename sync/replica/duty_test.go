package replica_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/sync/replica"
)

// coverMax is the longest delay before a node covers records.
const coverMax = 2 * time.Second

// uncovered returns a co-op in which Chi and Dan hold records that Bo wrote before he left, and Ana
// has committed his departure without them.
func uncovered(t *testing.T) (w *world, ana, chi, dan *node, last *record.Record) {
	t.Helper()
	w = newWorld(t, "Ana")
	ana = w.nodes[0]
	bo := w.join(ana, "Bo")
	chi, dan = w.join(ana, "Chi"), w.join(ana, "Dan")
	w.pass(3 * time.Second)
	for _, l := range w.links {
		l.close()
	}
	// If Bo left on Ana's node, another concurrent record of his would be an
	// equivocation. So Ana removes him instead, and he writes concurrently.
	toChi, toDan := w.dial(bo, chi), w.dial(bo, dan)
	last = bo.writeAny("note", nil)
	w.pass(3 * time.Second)
	toChi.close()
	toDan.close()
	if !chi.holds(last) || !dan.holds(last) || ana.holds(last) {
		t.Fatal("the records are not where they should be")
	}
	w.decide(ana, proposal.Effect{Kind: proposal.EffectExpel, Member: bo.member()}, ana)
	if ana.coop.Stands(bo.device()) {
		t.Fatal("Bo still stands")
	}
	return w, ana, chi, dan, last
}

// TestOneAckOfUnauthorizedRecordsIsEnough has two nodes hold records that are no longer acceptable by themselves. One
// of them covers the records, and the other then need not.
func TestOneAckOfUnauthorizedRecordsIsEnough(t *testing.T) {
	w, ana, chi, dan, last := uncovered(t)
	w.gossip = true
	began := w.now
	w.dial(ana, chi)
	w.dial(ana, dan)
	w.dial(chi, dan)
	if chi.coop.Stands(last.Device) {
		t.Fatal("Chi has not heard that Bo was expelled")
	}
	if chi.count(coop.KindAck)+dan.count(coop.KindAck) > 0 {
		t.Error("covered without a pause")
	}
	if got := len(chi.coop.Uncovered(chi.device())); got != 1 {
		t.Fatalf("%d tips to cover, want 1", got)
	}
	w.pass(coverMax)
	if got := chi.count(coop.KindAck) + dan.count(coop.KindAck); got != 1 {
		t.Errorf("%d covers within %v, want 1", got, w.now.Sub(began))
	}
	w.pass(2 * time.Minute)
	if got := chi.count(coop.KindAck) + dan.count(coop.KindAck); got != 1 {
		t.Errorf("%d covers in the end, want 1", got)
	}
	if !ana.holds(last) {
		t.Error("Ana does not hold what was covered")
	}
	wantSame(t, ana, chi, dan)
}

// TestLoneNodeAcksWithinMaxDelay checks that a single node covers within the maximum delay.
func TestLoneNodeAcksWithinMaxDelay(t *testing.T) {
	w, ana, chi, _, last := uncovered(t)
	l := w.dial(ana, chi)
	if !l.up {
		t.Fatal("closed")
	}
	w.pass(coverMax)
	if got := chi.count(coop.KindAck); got != 1 {
		t.Errorf("%d covers, want 1", got)
	}
	w.pass(coverMax)
	if !ana.holds(last) {
		t.Error("Ana does not hold what was covered")
	}
}

// TestLockedNodeAcksAfterUnlock checks that a locked node covers once it is unlocked.
func TestLockedNodeAcksAfterUnlock(t *testing.T) {
	w, ana, chi, _, last := uncovered(t)
	chi.startWith(func(cfg *replica.Config) { cfg.Key = nil })
	w.dial(ana, chi)
	w.pass(time.Minute)
	if got := chi.count(coop.KindAck); got != 0 {
		t.Fatalf("a locked node wrote %d acks", got)
	}
	chi.r.Unlock(chi.key)
	chi.commit()
	w.pass(2 * coverMax)
	if got := chi.count(coop.KindAck); got != 1 {
		t.Errorf("%d covers, want 1", got)
	}
	if !ana.holds(last) {
		t.Error("Ana does not hold what was covered")
	}
}

func offer() []byte {
	ops := must(listing.Draft{Kind: listing.Offer, Title: "Eggs"}.Create())
	return document.Create{Schema: listing.SchemaName, Ops: ops}.Encode()
}

// TestPingIsAnsweredOnceAMinute checks that pings cannot make a teller write without bound.
func TestPingIsAnsweredOnceAMinute(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	for range 2 {
		w.pass(time.Minute)
		before := ana.count(coop.KindAck)
		for range 10 {
			bo.write(coop.KindAck, nil)
			w.pass(time.Second)
		}
		wantSame(t, ana, bo)
		if got := ana.count(coop.KindAck) - before; got != 1 {
			t.Errorf("%d answers to ten pings in ten seconds, want 1", got)
		}
	}
}

// TestTellerAcksOnlyOrderedOperations checks that a teller acknowledges ordered operations, but not document edits
// or acks.
func TestTellerAcksOnlyOrderedOperations(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	bo := w.join(ana, "Bo")
	w.pass(time.Minute)
	acks := func() int { return ana.count(coop.KindAck) }
	before := acks()
	bo.write(document.KindCreate, offer())
	ana.write(document.KindCreate, offer()) // gives Bo something to acknowledge; an empty ack is a ping
	w.pass(time.Minute)
	bo.write(coop.KindAck, nil)
	w.pass(time.Hour)
	wantSame(t, ana, bo)
	if got := acks() - before; got != 0 {
		t.Errorf("%d acks for a listing and an ack", got)
	}
	act := bo.writeAny("note", nil)
	w.pass(time.Hour)
	wantSame(t, ana, bo)
	if got := acks() - before; got != 1 {
		t.Errorf("%d acks for an act, want 1", got)
	}
	if !bo.coop.State().InLog(act.ID) {
		t.Error("Bo does not see that it is committed")
	}
	if got := bo.count(coop.KindAck); got != 1 {
		t.Errorf("Bo, who is no teller, wrote %d acks beside the one asked for", got-1)
	}
}

// mesh connects all nodes to each other.
func (w *world) mesh(nodes ...*node) {
	for i, a := range nodes {
		for _, b := range nodes[:i] {
			w.dial(b, a)
		}
	}
}

// TestTellersWaitForAbsentLeadersInTurn has seven tellers, of whom the first are offline. The others wait for each of
// them in turn, eight times as long in each wave.
func TestTellersWaitForAbsentLeadersInTurn(t *testing.T) {
	const first = 40 * time.Millisecond
	// With two tellers offline, all others are needed. The author's operation was a block of the
	// first wave. It can write another, and starts its timeout, once the others have written theirs.
	for _, c := range []struct {
		away int
		want time.Duration // time until an operation is committed
	}{{0, 0}, {1, first}, {2, first + first + 8*first}} {
		t.Run(fmt.Sprint(c.away), func(t *testing.T) {
			w := newWorld(t, "A", "B", "C", "D", "E", "F", "G")
			w.gossip = true
			here := w.nodes[c.away:]
			w.mesh(here...)
			w.pass(time.Hour) // nobody has a reason to write
			for _, n := range w.nodes {
				if got := len(n.disk); got != 1 {
					t.Fatalf("%s holds %d records before anybody acts", n.name, got)
				}
			}
			author := here[2]
			began := w.now
			act := author.writeAny("note", nil)
			committed := func() bool { return author.coop.State().InLog(act.ID) }
			if c.want > 0 {
				w.pass(c.want - time.Millisecond)
				if committed() {
					t.Errorf("committed %v after it was written, want %v", w.now.Sub(began), c.want)
				}
			}
			w.pass(began.Add(c.want).Sub(w.now))
			if !committed() {
				t.Errorf("not committed %v after it was written", w.now.Sub(began))
			}
			w.pass(10 * time.Second)
			held := len(author.disk)
			if most := 1 + 3*7*(c.away+1); held > most {
				t.Errorf("%d records for one act, more than %d", held, most)
			}
			wantSame(t, here...)
			w.pass(time.Hour)
			if got := len(author.disk); got != held {
				t.Errorf("an idle co-op wrote %d records", got-held)
			}
		})
	}
}

// TestTellersFallSilentWithoutQuorum checks that without a quorum each online teller writes once and then stays silent.
func TestTellersFallSilentWithoutQuorum(t *testing.T) {
	w := newWorld(t, "Ana", "Bo", "Chi")
	w.gossip = true
	ana, bo := w.nodes[0], w.nodes[1]
	act := bo.write(member.KindInvite, member.NewInvite(keyOf("code").Public(), 1, 0, false))
	w.pass(48 * time.Hour)
	if got := len(bo.disk); got > 3 {
		t.Errorf("alone, a teller wrote %d records for one act", got-2)
	}
	w.dial(ana, bo)
	w.pass(25 * time.Hour)
	if !ana.coop.State().InLog(act.ID) || !bo.coop.State().InLog(act.ID) {
		t.Error("two of three tellers met and did not minute it")
	}
}

// TestTellersCloseProposalsAtDeadline checks that tellers close a proposal when its deadline passes on their own
// clocks.
func TestTellersCloseProposalsAtDeadline(t *testing.T) {
	tier.Long(t)
	w := newWorld(t, "Ana", "Bo", "Chi")
	w.gossip = true
	ana, bo, chi := w.nodes[0], w.nodes[1], w.nodes[2]
	w.mesh(ana, bo, chi)
	dan := w.join(ana, "Dan")
	w.mesh(bo, dan)
	w.decide(ana, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{dan.member()}}, ana, bo)
	w.pass(time.Minute)

	bo.skew = -30 * time.Minute // his clock is slow
	chi.skew = -2 * time.Hour
	closesAt := w.now.Add(48 * time.Hour)
	b := proposal.OpenBody{Version: []record.ID{}, Title: "Let us", Rule: proposal.Ordinary, Effects: []proposal.Effect{}, ClosesAt: closesAt.UnixMilli()}
	id := dan.write(proposal.KindOpen, must(proposal.Open(dan.coop.People(), dan.member(), b))).ID
	dan.write(proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: id, Option: proposal.Yes}))
	status := func() proposal.Status {
		p, _ := dan.coop.State().Proposals.Proposals.Get(id)
		return p.Status
	}
	at := func(when time.Duration, wantAna, wantBo int, open bool) {
		t.Helper()
		w.pass(closesAt.Add(when).Sub(w.now))
		if a, b, c := ana.count(proposal.KindClose), bo.count(proposal.KindClose), chi.count(proposal.KindClose); a != wantAna || b != wantBo || c != 0 {
			t.Errorf("at %v: closes of Ana, Bo, Chi are %d, %d, %d; want %d, %d, 0", when, a, b, c, wantAna, wantBo)
		}
		if got := status() == proposal.StatusOpen; got != open {
			t.Errorf("at %v the poll is %s", when, status())
		}
	}
	at(-time.Second, 0, 0, true)
	at(time.Second, 1, 0, true)
	at(29*time.Minute, 1, 0, true)
	at(30*time.Minute+time.Second, 1, 1, false) // more than half of the tellers
	at(4*time.Hour, 1, 1, false)                // Chi's would change nothing
	if got := dan.count(proposal.KindClose); got != 0 {
		t.Errorf("Dan, who is no teller, wrote %d closes", got)
	}
	wantSame(t, ana, bo, chi, dan)
}

// TestProposalStaysOpenAtLeastADay checks that tellers leave a proposal open for a day after they received it,
// whatever its author says. Each then closes all expired proposals in one record.
func TestProposalStaysOpenAtLeastADay(t *testing.T) {
	tier.Long(t)
	w := newWorld(t, "Ana", "Bo", "Chi")
	w.gossip = true
	ana, bo, chi := w.nodes[0], w.nodes[1], w.nodes[2]
	w.mesh(ana, bo, chi)
	w.pass(time.Minute)
	chi.skew = -72 * time.Hour // the author backdates the proposals by three days
	acks := func() int { return ana.count(coop.KindAck) + bo.count(coop.KindAck) + chi.count(coop.KindAck) }
	var ids []record.ID
	for range 100 {
		b := proposal.OpenBody{Version: []record.ID{}, Title: "Snap", Rule: proposal.Ordinary, Effects: []proposal.Effect{}, ClosesAt: 1}
		id := chi.write(proposal.KindOpen, must(proposal.Open(chi.coop.People(), chi.member(), b))).ID
		chi.write(proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: id, Option: proposal.Yes}))
		ids = append(ids, id)
	}
	at := func(when time.Duration, status proposal.Status, each int) {
		t.Helper()
		w.pass(when)
		for _, id := range ids {
			if p, _ := ana.coop.State().Proposals.Proposals.Get(id); p.Status != status {
				t.Fatalf("a poll of which the time was over when it was opened is %s, want %s", p.Status, status)
			}
		}
		for _, n := range w.nodes {
			if got := n.count(proposal.KindClose); got > each {
				t.Errorf("%s wrote %d records to close 100 polls, want at most %d", n.name, got, each)
			}
		}
	}
	at(23*time.Hour, proposal.StatusOpen, 0)
	before := acks()
	at(2*time.Hour, proposal.StatusPassed, 1)
	if more := acks() - before; more > 12 {
		t.Errorf("to close 100 polls took %d acks", more)
	}
	wantSame(t, ana, bo, chi)
}

// TestStaggeredClosesAreBatched checks that staggered deadlines cost each teller one record per ten minutes.
func TestStaggeredClosesAreBatched(t *testing.T) {
	tier.Long(t)
	w := newWorld(t, "Ana", "Bo", "Chi")
	w.gossip = true
	ana, bo, chi := w.nodes[0], w.nodes[1], w.nodes[2]
	w.mesh(ana, bo, chi)
	for i := range 60 {
		b := proposal.OpenBody{Version: []record.ID{}, Title: "Drip", Rule: proposal.Ordinary, Effects: []proposal.Effect{}}
		b.ClosesAt = w.now.Add(48*time.Hour + time.Duration(i)*time.Minute).UnixMilli()
		chi.write(proposal.KindOpen, must(proposal.Open(chi.coop.People(), chi.member(), b)))
	}
	w.pass(50 * time.Hour)
	if open := len(ana.coop.OpenProposals()); open != 0 {
		t.Errorf("%d polls are open, and two hours over", open)
	}
	for _, n := range w.nodes {
		if got := n.count(proposal.KindClose); got > 7 {
			t.Errorf("%s wrote %d records to close polls that ended within an hour", n.name, got)
		}
	}
	wantSame(t, ana, bo, chi)
}

func TestOverduePeriodsCloseWithoutPause(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	first := w.now.UTC().AddDate(-1, 0, 0)
	for _, e := range []proposal.Effect{
		{Kind: proposal.EffectRules, Amount: member.Rules},
		{Kind: proposal.EffectBylaw, Name: member.PeriodFirst, Amount: int64(100*first.Year() + int(first.Month()))},
	} {
		b := proposal.OpenBody{Version: []record.ID{}, Title: "Change", Effects: []proposal.Effect{e}}
		b.Rule, b.ClosesAt = proposal.RuleFor(b.Effects), w.now.Add(48*time.Hour).UnixMilli()
		opened := ana.write(proposal.KindOpen, must(proposal.Open(ana.coop.People(), ana.member(), b)))
		ana.write(proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: opened.ID, Option: proposal.Yes}))
	}
	w.pass(time.Minute)
	if got := ana.count(period.KindEnd); got != 12 {
		t.Errorf("%d of 12 overdue periods were closed within a minute", got)
	}
}

// TestClockCorrectionDoesNotDelayClosing checks that correcting a clock that was ahead does not delay the next
// closing by the size of the error.
func TestClockCorrectionDoesNotDelayClosing(t *testing.T) {
	w := newWorld(t, "Ana")
	ana := w.nodes[0]
	b := proposal.OpenBody{Version: []record.ID{}, Title: "Let us", Rule: proposal.Ordinary, Effects: []proposal.Effect{}}
	for range 2 {
		b.ClosesAt = ana.now().Add(30 * time.Hour).UnixMilli()
		ana.write(proposal.KindOpen, must(proposal.Open(ana.coop.People(), ana.member(), b)))
		w.pass(31 * time.Hour)
		ana.skew = -100 * time.Hour
	}
	if open := len(ana.coop.OpenProposals()); open != 0 {
		t.Errorf("%d polls are open", open)
	}
}

// TestAutomaticRecordsAreAnnounced checks that automatic records are announced to peers even if gossip does not
// deliver them.
func TestAutomaticRecordsAreAnnounced(t *testing.T) {
	for seed := range 12 {
		w, ana, chi, _, last := uncovered(t)
		chi.startWith(func(cfg *replica.Config) { cfg.Random = rand.New(rand.NewPCG(uint64(seed), 0)) })
		w.dial(ana, chi)
		began := w.now
		w.pass(30 * time.Second)
		if chi.count(coop.KindAck) == 0 {
			t.Fatal("no cover")
		}
		if !ana.holds(last) {
			t.Errorf("seed %d: Ana does not hold what Chi covered, after %v", seed, w.now.Sub(began))
		}
	}
}
