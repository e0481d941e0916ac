package minutes

import (
	"math/bits"
	"slices"

	"coop/crdt/history"
)

// witnesses are blocks that approve a leader, or that support one. The first of each teller stand in front. Only who
// forks has more, and those are looked at only where they can make the difference.
type witnesses struct {
	blocks  []witness
	tellers int
	forked  uint16 // a bit for each seat that has more
}

// witness is one of them.
type witness struct {
	ref  history.Ref
	seat int32
}

// add reports whether the block is the first of its teller.
func (w *witnesses) add(b witness) bool {
	if slices.ContainsFunc(w.blocks[:w.tellers], func(o witness) bool { return o.seat == b.seat }) {
		w.blocks, w.forked = append(w.blocks, b), w.forked|1<<b.seat
		return false
	}
	w.blocks = slices.Insert(w.blocks, w.tellers, b)
	w.tellers++
	return true
}

// reach reports whether q tellers have a block that counts.
func (w witnesses) reach(q int, counts func(witness) bool) bool {
	var seats uint16
	for i, b := range w.blocks {
		if w.tellers < q || i == w.tellers && bits.OnesCount16(seats|w.forked) < q {
			break
		}
		if seats&(1<<b.seat) == 0 && counts(b) {
			if seats |= 1 << b.seat; bits.OnesCount16(seats) == q {
				return true
			}
		}
	}
	return false
}
