package arith

import (
	"cmp"
	"math"
	"math/bits"
	"slices"

	"coop/crdt/record"
)

// NoCap is the [Party.Cap] of a party that may receive any amount.
const NoCap = math.MaxInt64

// Party is one recipient of a [Split].
type Party struct {
	ID     record.ID // breaks ties; unique among the parties
	Weight int64
	Cap    int64 // the most that it may receive, or NoCap
}

// Split divides total among parties in proportion to their weights, and returns their shares in the
// same order. The shares do not depend on that order. They add up to total, unless every party with
// a weight has reached its cap.
//
// Each party first gets its share rounded down. The units that are left go to the greatest
// remainders, with ties broken by a hash of salt and ID. If that exceeds any cap, the parties that
// reached theirs keep it, and the rest is split again among the others.
//
// Split returns false if a number is negative or the sum of the weights overflows.
func Split(total int64, parties []Party, salt record.ID) (shares []int64, ok bool) {
	var active []int
	weight := int64(0)
	for i, p := range parties {
		if weight, ok = Add(weight, p.Weight); !ok || p.Weight < 0 || p.Cap < 0 {
			return nil, false
		}
		if p.Weight > 0 {
			active = append(active, i)
		}
	}
	if total < 0 {
		return nil, false
	}
	shares = make([]int64, len(parties))
	for len(active) > 0 {
		splitOnce(total, weight, parties, active, salt, shares)
		if !slices.ContainsFunc(active, func(i int) bool { return shares[i] > parties[i].Cap }) {
			break
		}
		active = slices.DeleteFunc(active, func(i int) bool {
			p := parties[i]
			if shares[i] < p.Cap {
				return false
			}
			shares[i], total, weight = p.Cap, total-p.Cap, weight-p.Weight
			return true
		})
	}
	return shares, true
}

// splitOnce sets the shares of the active parties, whose weights add up to weight, and ignores caps.
func splitOnce(total, weight int64, parties []Party, active []int, salt record.ID, shares []int64) {
	type claim struct {
		party     int
		remainder uint64
		lot       record.ID
	}
	var claims []claim
	left := total
	for _, i := range active {
		high, low := bits.Mul64(uint64(total), uint64(parties[i].Weight))
		share, remainder := bits.Div64(high, low, uint64(weight))
		shares[i], left = int64(share), left-int64(share)
		if remainder > 0 {
			claims = append(claims, claim{i, remainder, record.DomainSplit.Hash(salt[:], parties[i].ID[:])})
		}
	}
	slices.SortFunc(claims, func(a, b claim) int {
		return cmp.Or(cmp.Compare(b.remainder, a.remainder), a.lot.Compare(b.lot))
	})
	for _, c := range claims[:left] {
		shares[c.party]++
	}
}
