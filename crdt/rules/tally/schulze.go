package tally

import (
	"slices"

	"coop/crdt/reason"
)

var rankSpec = typeSpec{
	name: TypeRank, shape: Ranks, maxOptions: 20, quorum: 50, check: checkRanks, count: countSchulze,
}

func checkRanks(c Contest, marks []int) error {
	if err := c.checkNumbers(marks, len(c.Options)); err != nil {
		return err
	}
	if !slices.ContainsFunc(marks, func(rank int) bool { return rank > 0 }) {
		return reason.New("ballot/empty")
	}
	return nil
}

// countSchulze ranks the options by the Schulze method, with winning votes as the strength of a link.
func countSchulze(c Contest, votes []Vote, o *Outcome) {
	standing := c.standing()
	o.Pairwise = countPairs(len(c.Options), standing, votes)
	o.Strengths = strongestPaths(o.Pairwise)
	beats := func(a, b int) bool { return o.Strengths[a][b] > o.Strengths[b][a] }
	o.Totals = make([]int64, len(c.Options))
	for _, a := range standing {
		for _, b := range standing {
			if beats(a, b) {
				o.Totals[a]++
			}
		}
	}
	// The relation beats is a strict partial order, so each pass finds at least one unbeaten option.
	for remaining := standing; len(remaining) > 0; {
		var unbeaten, beaten []int
		for _, a := range remaining {
			if slices.ContainsFunc(remaining, func(b int) bool { return beats(b, a) }) {
				beaten = append(beaten, a)
			} else {
				unbeaten = append(unbeaten, a)
			}
		}
		o.Ranking, remaining = append(o.Ranking, unbeaten), beaten
	}
	if o.Cast > 0 {
		c.award(o, o.Ranking)
	}
}

// countPairs returns, for each pair of standing options out of n, how many voters prefer the first to the second.
func countPairs(n int, standing []int, votes []Vote) [][]int {
	d := newMatrix(n)
	for _, v := range votes {
		for _, a := range standing {
			if v.Marks[a] == 0 {
				continue
			}
			for _, b := range standing {
				if v.Marks[b] == 0 || v.Marks[a] < v.Marks[b] {
					d[a][b] += v.copies()
				}
			}
		}
	}
	return d
}

// strongestPaths returns the widest paths through the pairwise wins in d, by the Floyd–Warshall algorithm.
func strongestPaths(d [][]int) [][]int {
	p := newMatrix(len(d))
	for a := range d {
		for b := range d {
			if d[a][b] > d[b][a] {
				p[a][b] = d[a][b]
			}
		}
	}
	for via := range p {
		for a := range p {
			for b := range p {
				if a != b {
					p[a][b] = max(p[a][b], min(p[a][via], p[via][b]))
				}
			}
		}
	}
	return p
}

func newMatrix(n int) [][]int {
	m := make([][]int, n)
	for i := range m {
		m[i] = make([]int, n)
	}
	return m
}
