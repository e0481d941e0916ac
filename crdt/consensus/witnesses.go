package consensus

import (
	"math/bits"
	"slices"

	"coop/crdt/history"
)

// witnesses is a set of blocks that approve or support a leader. The first block
// of each teller is at the front. Only equivocating tellers have more, and those
// are examined only if they could complete a quorum.
type witnesses struct {
	blocks  []witness
	tellers int
	forked  uint16 // one bit for each seat with more than one block
}

// witness is one approving or supporting block.
type witness struct {
	ref  history.Ref
	seat int32
}

// add adds a block and reports whether it is its teller's first.
func (w *witnesses) add(b witness) bool {
	if slices.ContainsFunc(w.blocks[:w.tellers], func(o witness) bool { return o.seat == b.seat }) {
		w.blocks = append(w.blocks, b)
		w.forked |= 1 << b.seat
		return false
	}
	w.blocks = slices.Insert(w.blocks, w.tellers, b)
	w.tellers++
	return true
}

// reach reports whether q tellers have a block for which counts is true.
func (w witnesses) reach(q int, counts func(witness) bool) bool {
	var seats uint16
	for i, b := range w.blocks {
		forksCannotHelp := i == w.tellers && bits.OnesCount16(seats|w.forked) < q
		if w.tellers < q || forksCannotHelp {
			break
		}
		if seats&(1<<b.seat) == 0 && counts(b) {
			seats |= 1 << b.seat
			if bits.OnesCount16(seats) == q {
				return true
			}
		}
	}
	return false
}
