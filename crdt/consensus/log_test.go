package consensus_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/consensus"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/internal/lab/tier"
)

// tellerMachine is a minimal state machine whose only state is the list of tellers.
type tellerMachine struct {
	t       testing.TB
	h       *history.History
	l       *consensus.Log
	order   []int // world index of each ref
	list    []int
	batches []batch

	openList    []int // before the batch that opened the decided epoch
	openBatches int
	rollbacks   int
	late        bool // fold only when told to
}

func newTellerMachine(t testing.TB, tellers []int, anchors ...record.ID) *tellerMachine {
	f := &tellerMachine{t: t, h: newHistory(), list: tellers, openList: tellers}
	f.l = consensus.New(f.h, keysOf(tellers), anchors...)
	return f
}

// add admits a record and applies the batches that it commits.
func (f *tellerMachine) add(r *record.Record, index int) {
	f.t.Helper()
	ref, fresh, err := f.h.Admit(r)
	if err != nil || !fresh {
		f.t.Fatalf("record %d: fresh %v, %v", index, fresh, err)
	}
	f.order = append(f.order, index)
	f.l.Add(ref)
	if !f.late {
		f.settle()
	}
}

func (f *tellerMachine) settle() {
	if to, ok := f.l.TakenBack(); ok {
		f.rollbacks++
		f.list, f.batches = f.openList, f.batches[:f.openBatches]
		f.l.Rewind()
		for range to {
			if !f.next() {
				f.t.Fatalf("rewound to %d batches and there are fewer", to)
			}
		}
	}
	for f.next() {
	}
}

func (f *tellerMachine) next() bool {
	b, ok := f.l.Next()
	if !ok {
		return false
	}
	if b.Opens {
		f.openList, f.openBatches = f.list, len(f.batches)
	}
	was, out := f.list, batch{leader: f.order[b.Leader]}
	for _, ref := range b.Records {
		out.records = append(out.records, f.order[ref])
		if s := seatsOf(f.h.At(ref).Kind); s != nil {
			f.list = s
		}
	}
	f.batches = append(f.batches, out)
	if !slices.Equal(was, f.list) {
		f.l.Seat(keysOf(f.list))
	}
	return true
}

// shuffled returns the records of a view in a random order, parents first.
func (w *world) shuffled(view bitset, rng *rand.Rand) []int {
	var out []int
	done := newBitset(maxRecords)
	rest := view.members()
	for len(rest) > 0 {
		at := rng.IntN(min(len(rest), 1+rng.IntN(len(rest))))
		r := w.recs[rest[at]]
		ready := (r.prev < 0 || done.has(r.prev)) && !slices.ContainsFunc(r.parents, func(p int) bool { return !done.has(p) })
		if ready {
			done.set(rest[at])
			out = append(out, rest[at])
			rest = slices.Delete(rest, at, at+1)
		}
	}
	return out
}

// plans are the kinds of world that the tests cycle through.
func planOf(seed uint64, tooMany bool) plan {
	rng := rand.New(rand.NewPCG(seed, 2))
	p := plan{tellers: 1 + rng.IntN(10), records: 20 + rng.IntN(150), changing: rng.IntN(2) == 0, tooMany: tooMany}
	p.devices = p.tellers + 1 + rng.IntN(3)
	p.lying = min(rng.IntN(faults(p.tellers)+2)+rng.IntN(2), p.devices-1)
	if tooMany {
		p.tellers = 1 + rng.IntN(5)
		p.devices = p.tellers + 1
		p.lying = 1 + rng.IntN(p.devices)
	}
	return p
}

// check compares the log with the specification and returns its epochs.
func (f *tellerMachine) check(w *world, view bitset, anchors []record.ID) []*seen {
	f.t.Helper()
	seed := w.seed
	want, epochs := newJudge(w, anchors, rules{}).minutes(view)
	if fmt.Sprint(f.batches) != fmt.Sprint(want) {
		f.t.Fatalf("seed %d: got batches\n%v, want\n%v", seed, f.batches, want)
	}
	if got := f.l.Batches(); got != len(want) {
		f.t.Fatalf("seed %d: got %d batches counted, want %d", seed, got, len(want))
	}
	got := f.l.Epochs()
	if len(got) != len(epochs) {
		f.t.Fatalf("seed %d: got %d epochs, want %d", seed, len(got), len(epochs))
	}
	for i, e := range epochs {
		if got[i].Anchor != w.recs[e.anchor].id || !slices.Equal(got[i].Tellers, keysOf(e.tellers)) {
			f.t.Fatalf("seed %d: epoch %d is not that of the specification", seed, i)
		}
	}
	places := map[int]int{}
	for i, b := range want {
		for _, r := range b.records {
			places[r] = i + 1
		}
	}
	for ref, index := range f.order {
		if got := f.l.InBatch(history.Ref(ref)); got != places[index] && index != 0 {
			f.t.Fatalf("seed %d: record %d is in batch %d, want %d", seed, index, got, places[index])
		}
	}
	committed := newBitset(maxRecords)
	committed.set(0)
	for _, b := range want {
		committed.join(w.recs[b.leader].past)
	}
	for ref, i := range f.order {
		if got := f.l.Committed(history.Ref(ref)); got != committed.has(i) {
			f.t.Fatalf("seed %d: record %d committed: got %v", seed, i, got)
		}
	}
	return epochs
}

// checkPeople compares progress reports and tellers' turns with the specification.
func (f *tellerMachine) checkPeople(e *seen, no int, view bitset) {
	f.t.Helper()
	for seat, d := range e.tellers {
		wave, wait, ok := e.turn(seat, view)
		want := consensus.Turn{Epoch: no, Wave: wave, Wait: wait}
		if !ok {
			want = consensus.Turn{}
		}
		if got, gotOK := f.l.Due(key(d)); got != want || gotOK != ok {
			f.t.Fatalf("seed %d: turn of teller %d: got %v %v, want %v %v", e.w.seed, d, got, gotOK, want, ok)
		}
	}
	for ref, i := range f.order {
		want := consensus.Progress{Needs: e.q, Of: len(e.tellers), SeenBy: keysOf(e.seenBy(i, view))}
		if got := f.l.Status(history.Ref(ref)); fmt.Sprint(got) != fmt.Sprint(want) {
			f.t.Fatalf("seed %d: status of %d: got %v, want %v", e.w.seed, i, got, want)
		}
	}
}

// The incremental result equals the specification's, for any order of arrival.
func TestFollowsTheSpecification(t *testing.T) {
	tier.Long(t)
	epochs, batches := 0, 0
	for seed := range uint64(120) {
		w := newWorld(planOf(seed, false), seed)
		signed := w.sign(t)
		f := newTellerMachine(t, w.tellers)
		view := newBitset(maxRecords)
		for n, i := range w.shuffled(w.full(), rand.New(rand.NewPCG(seed, 3))) {
			f.add(signed[i], i)
			view.set(i)
			if n%9 == 0 || n == len(signed)-1 {
				e := f.check(w, view, nil)
				f.checkPeople(e[len(e)-1], len(e)-1, view)
			}
		}
		if f.rollbacks > 0 {
			t.Errorf("seed %d: %v of %v lie, and something was taken back", seed, w.liars.members(), w.tellers)
		}
		epochs += len(f.l.Epochs())
		batches += len(f.batches)
	}
	t.Logf("%d epochs, %d batches", epochs, batches)
}

// With at most f faulty tellers per epoch, one of any two nodes' logs is a prefix
// of the other. Delivering batches only at the end changes nothing.
func TestViewsContinueEachOther(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(250) {
		w := newWorld(planOf(seed+1000, false), seed+1000)
		signed := w.sign(t)
		rng := rand.New(rand.NewPCG(seed, 6))
		var folds []*tellerMachine
		for _, view := range []bitset{w.view(rng), w.view(rng), w.view(rng), w.full()} {
			f := newTellerMachine(t, w.tellers)
			f.late = rng.IntN(2) == 0
			for _, i := range w.shuffled(view, rng) {
				f.add(signed[i], i)
			}
			f.settle()
			folds = append(folds, f)
			for _, g := range folds {
				if !continues(f.batches, g.batches) {
					t.Fatalf("seed %d: two views disagree:\n%v\n%v", seed, f.batches, g.batches)
				}
			}
		}
	}
}

// With any number of faulty tellers, the log is a function of the records and the
// stored anchors, whatever their order of arrival.
func TestLogIgnoresArrivalOrderDespiteFaultyTellers(t *testing.T) {
	tier.Long(t)
	takenBack, pinned := 0, 0
	for seed := range uint64(250) {
		w := newWorld(planOf(seed, true), seed)
		signed := w.sign(t)
		rng := rand.New(rand.NewPCG(seed, 7))
		f := newTellerMachine(t, w.tellers)
		view := newBitset(maxRecords)
		for n, i := range w.shuffled(w.full(), rng) {
			f.add(signed[i], i)
			view.set(i)
			if n%9 == 0 || n == len(signed)-1 {
				f.check(w, view, f.l.Anchors())
			}
		}
		again := newTellerMachine(t, w.tellers, f.l.Anchors()...)
		for _, i := range w.shuffled(w.full(), rng) {
			again.add(signed[i], i)
		}
		if len(again.l.Anchors()) == len(f.l.Anchors()) {
			again.check(w, view, f.l.Anchors())
			pinned += len(f.l.Anchors())
		}
		takenBack += f.rollbacks
	}
	t.Logf("taken back %d times, %d anchors held", takenBack, pinned)
	if takenBack < 50 || pinned < 20 {
		t.Errorf("too few to tell: taken back %d times, %d anchors held", takenBack, pinned)
	}
}

// saved returns the cache of a log.
func saved(l *consensus.Log) []byte {
	var b bytes.Buffer
	l.Save(&b)
	return b.Bytes()
}

// reopened loads a log from its cache. The log must not write to the cache, which
// may be memory-mapped.
func reopened(t *testing.T, h *history.History, l *consensus.Log) *consensus.Log {
	t.Helper()
	cache := saved(l)
	was := slices.Clone(cache)
	again, rest, err := consensus.Open(h, cache, nil)
	if err != nil || len(rest) > 0 {
		t.Fatalf("%d bytes are left, %v", len(rest), err)
	}
	t.Cleanup(func() {
		if !bytes.Equal(cache, was) {
			t.Error("a cache was written to")
		}
	})
	return again
}

// observed returns everything that a log reports.
func observed(h *history.History, l *consensus.Log) string {
	all := []any{l.Epochs(), l.Anchors(), l.Batches(), l.Last(), l.Held()}
	for _, teller := range l.Epochs()[len(l.Epochs())-1].Tellers {
		turn, due := l.Due(teller)
		all = append(all, turn, due)
	}
	for ref := history.Ref(0); int(ref) < h.Len(); ref += 7 {
		in, leads := l.Place(ref)
		all = append(all, l.InBatch(ref), l.Status(ref).SeenBy, in, leads, l.LastWithout(0, ref))
	}
	return fmt.Sprint(all...)
}

// A node that repeatedly restarts from its cache behaves as if it had never
// stopped.
func TestRestartFromCacheChangesNothing(t *testing.T) {
	tier.Long(t)
	takenBack := 0
	for seed := range uint64(240) {
		w := newWorld(planOf(seed, seed%2 == 0), seed)
		signed := w.sign(t)
		rng := rand.New(rand.NewPCG(seed, 8))
		f, g := newTellerMachine(t, w.tellers), newTellerMachine(t, w.tellers)
		for n, i := range w.shuffled(w.full(), rng) {
			f.add(signed[i], i)
			g.add(signed[i], i)
			if fmt.Sprint(f.batches) != fmt.Sprint(g.batches) || f.rollbacks != g.rollbacks {
				t.Fatalf("seed %d: after %d records: got\n%v\nwant\n%v", seed, n, g.batches, f.batches)
			}
			if rng.IntN(8) == 0 {
				if got, want := observed(g.h, reopened(t, g.h, g.l)), observed(f.h, f.l); got != want {
					t.Fatalf("seed %d: after %d records: got\n%v\nwant\n%v", seed, n, got, want)
				}
				g.l = reopened(t, g.h, g.l)
			}
		}
		takenBack += g.rollbacks
	}
	if takenBack == 0 {
		t.Error("nothing was taken back")
	}
}

// Open adds the records that arrived after the cache was written.
func TestOpenAddsRecordsNewerThanCache(t *testing.T) {
	tier.Long(t)
	for seed := range uint64(60) {
		w := newWorld(planOf(seed, seed%2 == 0), seed)
		signed, rng := w.sign(t), rand.New(rand.NewPCG(seed, 9))
		f, g := newTellerMachine(t, w.tellers), newTellerMachine(t, w.tellers)
		for some := range slices.Chunk(w.shuffled(w.full(), rng), 1+rng.IntN(12)) {
			cache := saved(g.l)
			f.late, g.late = true, true
			for _, i := range some {
				f.add(signed[i], i)
				g.add(signed[i], i)
			}
			var err error
			if g.l, _, err = consensus.Open(g.h, cache, nil); err != nil {
				t.Fatal(err)
			}
			f.settle()
			g.settle()
			if fmt.Sprint(f.batches) != fmt.Sprint(g.batches) || observed(f.h, f.l) != observed(g.h, g.l) {
				t.Fatalf("seed %d: got\n%v\nwant\n%v", seed, g.batches, f.batches)
			}
		}
	}
}

// The cost of Open does not depend on the number of blocks.
func TestOpenCostDoesNotGrowWithBlocks(t *testing.T) {
	w := newWorld(plan{tellers: 1, devices: 2, records: 150}, 1)
	f := newTellerMachine(t, w.tellers)
	for i, r := range w.sign(t) {
		f.add(r, i)
	}
	before := f.h.Steps()
	l := reopened(t, f.h, f.l)
	if _, more := l.Next(); more || l.Batches() < 40 || f.h.Steps()-before > 10 {
		t.Errorf("%d batches took %d steps; there are more: %v", l.Batches(), f.h.Steps()-before, more)
	}
}

func TestOpenRefusesUnusableCache(t *testing.T) {
	w := newWorld(plan{tellers: 1, devices: 2, records: 30}, 1)
	f := newTellerMachine(t, w.tellers)
	for i, r := range w.sign(t) {
		f.add(r, i)
	}
	good := saved(f.l)
	for n := range good {
		if _, _, err := consensus.Open(f.h, good[:n], nil); err == nil {
			t.Errorf("%d of %d bytes are taken", n, len(good))
		}
	}
	if _, _, err := consensus.Open(newHistory(), good, nil); err == nil {
		t.Error("a history that lacks the records is taken")
	}
}
