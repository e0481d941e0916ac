package consensus_test

import (
	"fmt"
	"iter"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/tier"
)

// A smallBlock is a block of a small history, in which each block comes after its ancestors.
type smallBlock struct {
	seat int
	sees uint32 // a bit for each ancestor, by its position
}

// smallHistories yields each history of honest tellers with up to maxBlocks blocks once, directly or indirectly after
// the history that lacks its last block.
func smallHistories(tellers, maxBlocks int) iter.Seq[[]smallBlock] {
	return func(yield func([]smallBlock) bool) {
		// extend is given all views of h: the subsets that include their ancestors.
		var extend func(h []smallBlock, views []uint32) bool
		extend = func(h []smallBlock, views []uint32) bool {
			for seat := range tellers {
				for _, view := range views {
					b := smallBlock{seat, view}
					if !b.mayFollow(h) {
						continue
					}
					longer := append(h, b)
					if !yield(longer) || len(longer) < maxBlocks && !extend(longer, b.addTo(views, len(h))) {
						return false
					}
				}
			}
			return true
		}
		extend(make([]smallBlock, 0, maxBlocks), []uint32{0})
	}
}

// mayFollow reports whether b sees its teller's earlier blocks, and could not be listed before a block of a higher
// seat. The second condition leaves one order for each history.
func (b smallBlock) mayFollow(h []smallBlock) bool {
	for i, earlier := range h {
		if earlier.seat == b.seat && b.sees>>i&1 == 0 || earlier.seat > b.seat && b.sees>>i == 0 {
			return false
		}
	}
	return true
}

// addTo returns the views of a history once it has b at the given position.
func (b smallBlock) addTo(views []uint32, at int) []uint32 {
	more := slices.Clone(views)
	for _, view := range views {
		if view&b.sees == b.sees {
			more = append(more, view|1<<at)
		}
	}
	return more
}

// signLast returns the record for the last block of h, given those of the others. Seat n has the device n+1.
func signLast(t *testing.T, root *record.Record, h []smallBlock, signed []*record.Record) *record.Record {
	b := h[len(signed)]
	header := record.Header{Coop: root.ID, Seq: 1, Depth: 2, Kind: "ack", Parents: []record.ID{root.ID}}
	for i, r := range slices.Backward(signed) {
		if b.sees>>i&1 == 0 {
			continue
		}
		if header.Depth = max(header.Depth, r.Depth+1); h[i].seat == b.seat && header.Seq == 1 {
			header.Seq, header.Prev = r.Seq+1, r.ID
		} else {
			header.Parents = append(header.Parents, r.ID)
		}
	}
	header.Parents = record.SortIDs(header.Parents)
	r, err := record.New(header, nil, keys[1+b.seat])
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// withoutHelper avoids the cost of walking the stack for each record.
type withoutHelper struct{ testing.TB }

func (withoutHelper) Helper() {}

// checkSmallHistories gives each history to the real code, once for each block that can arrive last. That block must
// revert nothing, and the log must be the same each time. Every view of a history is a shorter one, so by induction the
// log of any view is a prefix.
func checkSmallHistories(t *testing.T, maxBlocks int) {
	root, tellers := founding(t, 1), []int{1, 2, 3}
	var signed []*record.Record
	byBatches := map[int]int{}
	for h := range smallHistories(len(tellers), maxBlocks) {
		signed = append(signed[:len(h)-1], signLast(t, root, h, signed[:len(h)-1]))
		var logs [][]batch
		for last := range h {
			if slices.ContainsFunc(h, func(b smallBlock) bool { return b.sees>>last&1 == 1 }) {
				continue
			}
			f := newTellerMachine(withoutHelper{t}, tellers)
			f.add(root, -1)
			for i, r := range signed {
				if i != last {
					f.add(r, i)
				}
			}
			f.add(signed[last], last)
			if logs = append(logs, f.batches); f.rollbacks > 0 || len(f.batches) != len(logs[0]) || !continues(f.batches, logs[0]) {
				t.Fatalf("history %b, with block %d last: %d reversals, and the logs %v", h, last, f.rollbacks, logs)
			}
		}
		byBatches[len(logs[0])]++
	}
	if t.Logf("histories by their number of batches: %v", byBatches); byBatches[2] == 0 {
		t.Error("no history has two batches")
	}
}

func TestEverySmallHistoryOnlyGrows(t *testing.T) {
	tier.Long(t)
	t.Run("seven blocks", func(t *testing.T) { checkSmallHistories(t, 7) })
	t.Run("eight blocks", func(t *testing.T) {
		tier.Repetition(t)
		checkSmallHistories(t, 8)
	})
}

// The enumeration is compared with a search that tries every subset as a block's ancestors, in every order.
func TestSmallHistoriesAreComplete(t *testing.T) {
	const tellers, maxBlocks = 3, 5
	clocks := func(h []smallBlock) string { // each teller's vector clocks, which identify a history
		var chains [tellers][][tellers]int
		for _, b := range h {
			var clock [tellers]int
			for i, ancestor := range h {
				clock[ancestor.seat] += int(b.sees >> i & 1)
			}
			chains[b.seat] = append(chains[b.seat], clock)
		}
		return fmt.Sprint(chains)
	}
	want := map[string]bool{}
	var search func(h []smallBlock)
	search = func(h []smallBlock) {
		for n := 0; n < tellers<<len(h) && len(h) < maxBlocks; n++ {
			b, valid := smallBlock{n % tellers, uint32(n / tellers)}, true
			for i, earlier := range h {
				sees := b.sees>>i&1 == 1
				valid = valid && (sees && b.sees&earlier.sees == earlier.sees || !sees && earlier.seat != b.seat)
			}
			if longer := append(h, b); valid {
				want[clocks(longer)] = true
				search(longer)
			}
		}
	}
	search(nil)
	for h := range smallHistories(tellers, maxBlocks) {
		if !want[clocks(h)] {
			t.Fatalf("history %b is repeated or impossible", h)
		}
		delete(want, clocks(h))
	}
	if len(want) > 0 {
		t.Errorf("%d histories are left out", len(want))
	}
}
