package consensus_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/consensus"
	"coop/crdt/history"
	"coop/internal/lab/tier"
)

// forceChange invents a forced change: a record that branches off a committed leader among
// its ancestors, with other tellers.
func (w *world) forceChange(j *judge) (r forcedChange, ok bool) {
	rng := rand.New(rand.NewPCG(w.seed, 11))
	batches, _ := j.minutes(w.full())
	if len(batches) == 0 {
		return r, false
	}
	r.after = batches[rng.IntN(len(batches))].leader
	for i := range w.recs {
		if i != r.after && w.recs[i].past.has(r.after) && (!ok || rng.IntN(4) == 0) {
			r.by, ok = i, true
		}
	}
	for _, d := range rng.Perm(len(w.tellers) + 1)[:1+rng.IntN(len(w.tellers))] {
		if !w.liars.has(d) {
			r.tellers = append(r.tellers, d)
		}
	}
	return r, ok && r.tellers != nil
}

// forced returns a fold that continues from a forced change.
func (f *tellerMachine) forced(w *world, r forcedChange) *tellerMachine {
	after, _ := f.h.Find(w.recs[r.after].id)
	by, _ := f.h.Find(w.recs[r.by].id)
	at := slices.IndexFunc(f.batches, func(b batch) bool { return b.leader == r.after })
	g := &tellerMachine{t: f.t, h: f.h, order: slices.Clone(f.order), list: r.tellers, batches: slices.Clone(f.batches[:at+1])}
	g.openList, g.openBatches = g.list, at+1
	g.l = consensus.ForcedChange(f.l, after, by, keysOf(r.tellers))
	g.settle()
	return g
}

// checkForced compares a fold with the specification.
func (f *tellerMachine) checkForced(w *world, view bitset, r forcedChange) (epochs int) {
	f.t.Helper()
	want, own := newJudge(w, nil, rules{}).forced(view, r)
	if fmt.Sprint(f.batches) != fmt.Sprint(want) {
		f.t.Fatalf("seed %d: %v: got batches\n%v, want\n%v", w.seed, r, f.batches, want)
	}
	if got := f.l.Batches(); got != len(want)+1 {
		f.t.Fatalf("seed %d: got %d batches counted, want %d and the forced change", w.seed, got, len(want))
	}
	got := f.l.Epochs()
	got = got[len(got)-len(own):]
	for i, e := range own {
		if got[i].Anchor != w.recs[e.anchor].id || !slices.Equal(got[i].Tellers, keysOf(e.tellers)) {
			f.t.Fatalf("seed %d: epoch %d after the forced change is not that of the specification", w.seed, i)
		}
	}
	committed := w.recs[r.after].past.clone()
	for _, b := range want {
		committed.join(w.recs[b.leader].past)
	}
	for ref, i := range f.order {
		if got := f.l.Committed(history.Ref(ref)); got != committed.has(i) {
			f.t.Fatalf("seed %d: record %d committed: got %v", w.seed, i, got)
		}
	}
	f.checkSince(w, view, r, want, own)
	f.checkPeople(own[len(own)-1], len(f.l.Epochs())-1, view)
	return len(own)
}

// checkSince checks LastWithout and CommittedWithout against the specification for some records.
func (f *tellerMachine) checkSince(w *world, view bitset, r forcedChange, want []batch, own []*seen) {
	f.t.Helper()
	held := view.members()
	after, _ := f.h.Find(w.recs[r.after].id)
	for n := range 4 {
		x := held[(n*len(held)+int(w.seed))/4%len(held)]
		last, unaware, e := r.after, newBitset(maxRecords), 0
		for _, i := range held {
			if !w.recs[i].past.has(x) {
				unaware.set(i)
			}
		}
		for _, b := range want[slices.IndexFunc(want, func(b batch) bool { return b.leader == r.after })+1:] {
			if own[e].final(b.leader, unaware) {
				last = b.leader
			}
			if e+1 < len(own) && own[e+1].anchor == b.leader {
				e++
			}
		}
		since, all := []int{}, []int{}
		for _, i := range w.recs[last].past.members() {
			if !w.recs[r.after].past.has(i) {
				all = append(all, i)
			}
		}
		unheard, _ := f.h.Find(w.recs[x].id)
		committed := r.after
		if batches, _ := newJudge(w, nil, rules{}).forced(unaware, r); len(batches) > 0 {
			committed = batches[len(batches)-1].leader
		}
		if got := f.order[f.l.CommittedWithout(after, unheard)]; got != committed {
			f.t.Fatalf("seed %d: without %d the log ends at %d, want %d", w.seed, x, got, committed)
		}
		for _, ref := range f.l.Between(after, f.l.LastWithout(after, unheard)) {
			since = append(since, f.order[ref])
		}
		slices.Sort(since)
		if !slices.Equal(since, all) {
			f.t.Fatalf("seed %d: since leader %d, without %d: got %v, want %v", w.seed, r.after, x, since, all)
		}
	}
}

// The log after a forced change matches the specification, whether records arrive
// before or after it, and after a restart.
func TestForcedChangeFollowsTheSpecification(t *testing.T) {
	tier.Long(t)
	tried, epochs, batches := 0, 0, 0
	for seed := range uint64(200) {
		w := anyWorld(seed)
		if seed%2 == 0 {
			w = seatsWorld(seed)
		}
		signed := w.sign(t)
		r, ok := w.forceChange(newJudge(w, nil, rules{}))
		if !ok {
			continue
		}
		tried++
		rng := rand.New(rand.NewPCG(seed, 12))
		f, view := newTellerMachine(t, w.tellers), newBitset(maxRecords)
		var g *tellerMachine
		for n, i := range w.shuffled(w.full(), rng) {
			f.add(signed[i], i)
			view.set(i)
			if g != nil {
				g.order = append(g.order, i)
				g.l.Add(history.Ref(n))
				g.settle()
			} else if view.has(r.by) && slices.Contains(f.leaders(), r.after) {
				g = f.forced(w, r)
			}
			if g == nil || n%9 > 0 && n < len(signed)-1 {
				continue
			}
			g.checkForced(w, view, r)
			again := reopened(t, g.h, g.l)
			if observed(g.h, again) != observed(g.h, g.l) {
				t.Fatalf("seed %d: restored other minutes", seed)
			}
			g.l = again
		}
		epochs += g.checkForced(w, view, r)
		batches += len(g.batches)

		from := *g
		from.l, from.list, from.batches = g.l.Again(), r.tellers, g.batches[:slices.IndexFunc(g.batches, func(b batch) bool { return b.leader == r.after })+1]
		from.settle()
		from.checkForced(w, view, r)
	}
	t.Logf("%d forced changes, %d epochs, %d batches", tried, epochs, batches)
	if tried < 100 || epochs < tried+10 {
		t.Error("too few to tell")
	}
}

// Old tellers that fork without seeing a forced change cannot revert the log of a
// node that pins its branch point.
func TestPinnedBranchPointCannotBeReverted(t *testing.T) {
	s := parseStory("a", "a1 a2 a3<a1 b1:a2")
	records, first, second := s.greaterFirst(t, "a2", "a3")
	add := func(f *tellerMachine, is ...int) {
		for _, i := range is {
			f.add(records[i], i)
		}
	}
	for _, held := range []bool{false, true} {
		f := newTellerMachine(t, s.w.tellers)
		add(f, 0, 1, first)
		if in, ok := f.l.Place(f.l.Last()); in != 0 || !ok {
			t.Fatalf("the last leader is in epoch %d, %v", in, ok)
		}
		if held && (!f.l.Hold(2, 0) || f.l.Hold(2, 0) || f.l.Held() != 2) {
			t.Error("held on to the last leader: new, and new no more")
		}
		add(f, second)
		want := map[bool]int{true: first, false: second}[held]
		if got := fmt.Sprint(f.leaders()); got != fmt.Sprint([]int{1, want}) {
			t.Errorf("held %v: got leaders %v, want 1 and %d", held, got, want)
		}
		if !held {
			continue
		}
		if again := reopened(t, f.h, f.l); again.Last() != f.l.Last() || again.Held() != 2 {
			t.Errorf("restored: last leader %d, held %d", again.Last(), again.Held())
		}
		fresh := newTellerMachine(t, s.w.tellers)
		fresh.late = true
		add(fresh, 0, 1, first, second)
		fresh.l.Hold(2, 0)
		fresh.settle()
		if got := fmt.Sprint(fresh.leaders()); got != fmt.Sprint([]int{1, first}) {
			t.Errorf("held from the start: got leaders %v", got)
		}
		if !f.l.Hold(history.None, 0) {
			t.Error("let go: nothing new")
		}
		f.settle()
		if got := fmt.Sprint(f.leaders()); got != fmt.Sprint([]int{1, second}) {
			t.Errorf("let go: got leaders %v", got)
		}
	}
}

// An anchor can be committed as a predecessor without being final, which LastWithout does not notice.
func TestCommittedWithoutFindsAnchorsThatAreNotFinal(t *testing.T) {
	found := 0
	for seed := uint64(0); seed < 1000 && found < 3; seed++ {
		w := seatsWorld(seed)
		f := newTellerMachine(t, w.tellers)
		for i, r := range w.sign(t) {
			f.add(r, i)
		}
		for ref, x := range f.order {
			got := f.l.CommittedWithout(0, history.Ref(ref))
			if got == f.l.LastWithout(0, history.Ref(ref)) {
				continue
			}
			unaware := newBitset(maxRecords)
			for i := range w.recs {
				if !w.recs[i].past.has(x) {
					unaware.set(i)
				}
			}
			want, _ := newJudge(w, nil, rules{}).minutes(unaware)
			if found++; len(want) == 0 || want[len(want)-1].leader != f.order[got] {
				t.Errorf("seed %d: without %d the log ends at %d, want %v", seed, x, f.order[got], want)
			}
			break
		}
	}
	if found == 0 {
		t.Error("no such anchor was found")
	}
}
