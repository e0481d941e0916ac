package tally

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
)

var electSpec = typeSpec{
	name: TypeElect, shape: Ranks, maxOptions: 30, quorum: 50, check: checkPreferences, count: countSTV,
}

func checkPreferences(c Contest, marks []int) error {
	if len(marks) == 0 && !c.Opposable {
		return reason.New("ballot/empty")
	}
	return c.checkIndexes(marks)
}

// ballotGroup is a group of identical ballots during an election.
type ballotGroup struct {
	next   []int // the preferences after the candidate who holds the paper
	value  Votes // the value of each ballot
	copies Votes // the number of ballots
}

// election is a count by Scottish STV, the weighted inclusive Gregory method, in progress.
type election struct {
	*Outcome
	seats      int
	seed       *Seed
	continuing []bool          // by candidate: neither elected, excluded nor withdrawn
	piles      [][]ballotGroup // by candidate: the papers held
	votes      []Votes         // by candidate: the current total
	valid      Votes           // the value of all ballots that name a candidate who is not withdrawn
}

func countSTV(c Contest, votes []Vote, o *Outcome) {
	n := len(c.Options)
	e := election{
		Outcome: o, seats: c.seats(), seed: c.Seed,
		continuing: make([]bool, n), piles: make([][]ballotGroup, n), votes: make([]Votes, n),
	}
	for _, candidate := range c.standing() {
		e.continuing[candidate] = true
	}
	for _, v := range votes {
		e.pass(ballotGroup{next: v.Marks, value: OneVote, copies: Votes(v.copies())})
	}
	o.Totals = make([]int64, n)
	for candidate, first := range e.votes {
		o.Totals[candidate] = int64(first / OneVote)
		e.valid += first
	}
	if e.valid == 0 {
		return
	}
	o.Quota = (e.valid/OneVote/Votes(e.seats+1) + 1) * OneVote
	for stage, ok := (Stage{Action: FirstPreferences, From: -1}), true; ok; stage, ok = e.transfer() {
		if e.finishStage(stage) {
			o.Carried = o.Quorate()
			return
		}
	}
}

// pass gives p to its next continuing preference, if it has one.
func (e *election) pass(p ballotGroup) {
	for i, candidate := range p.next {
		if e.continuing[candidate] {
			p.next = p.next[i+1:]
			e.piles[candidate] = append(e.piles[candidate], p)
			e.votes[candidate] += p.value * p.copies
			return
		}
	}
}

// finishStage records the totals of s and elects whom they elect. It reports whether the election is over.
func (e *election) finishStage(s Stage) bool {
	s.Votes, s.NonTransferable = slices.Clone(e.votes), e.valid
	for _, v := range e.votes {
		s.NonTransferable -= v
	}
	e.Stages = append(e.Stages, s)
	stage := &e.Stages[len(e.Stages)-1]

	// The candidates who reach the quota come first, and there are never more of them than free seats.
	hopefuls := slices.Concat(rankOptions(e.hopefuls(), e.compare)...)
	allFit := len(hopefuls) <= e.seats-len(e.Winners)
	for _, candidate := range hopefuls {
		if allFit || e.votes[candidate] >= e.Quota {
			e.continuing[candidate] = false
			stage.Elected = append(stage.Elected, candidate)
		}
	}
	e.Winners = append(e.Winners, stage.Elected...)
	return allFit || len(e.Winners) == e.seats
}

// hopefuls returns the continuing candidates.
func (e *election) hopefuls() (candidates []int) {
	for candidate, continuing := range e.continuing {
		if continuing {
			candidates = append(candidates, candidate)
		}
	}
	return candidates
}

// compare orders candidates by descending votes at the latest stage at which they differ.
func (e *election) compare(a, b int) int {
	for _, s := range slices.Backward(e.Stages) {
		if order := cmp.Compare(s.Votes[b], s.Votes[a]); order != 0 {
			return order
		}
	}
	return 0
}

// transfer transfers the largest surplus, or else excludes the lowest candidate. It reports false if that takes a
// lot and there is no seed.
func (e *election) transfer() (Stage, bool) {
	s := Stage{Action: Surplus}
	candidates := slices.DeleteFunc(slices.Clone(e.Winners), func(w int) bool { return e.votes[w] <= e.Quota })
	if len(candidates) == 0 {
		s.Action, candidates = Exclusion, e.hopefuls()
	}
	if !e.pick(&s, candidates) {
		return s, false
	}
	total, pile := e.votes[s.From], e.piles[s.From]
	e.continuing[s.From], e.piles[s.From], e.votes[s.From] = false, nil, 0
	if s.Action == Surplus {
		e.votes[s.From] = e.Quota
	}
	for _, p := range pile {
		if s.Action == Surplus {
			p.value = p.value * (total - e.Quota) / total
		}
		e.pass(p)
	}
	return s, true
}

// pick sets s.From to the highest of the candidates for a surplus, or the lowest for an exclusion. The winner of a
// lot counts as the higher. It reports false if there is a tie and no seed.
func (e *election) pick(s *Stage, candidates []int) bool {
	end := func(n int) int {
		if s.Action == Exclusion {
			return n - 1
		}
		return 0
	}
	ranking := rankOptions(candidates, e.compare)
	tied := ranking[end(len(ranking))]
	switch {
	case len(tied) == 1:
		s.From = tied[0]
	case e.seed == nil:
		e.Tied, e.NeedsLot = tied, true
		return false
	default:
		lot := e.seed.drawOptions(tied)
		lot.Stage = len(e.Stages) + 1
		e.Lots = append(e.Lots, lot)
		s.From, s.ByLot = lot.Tickets[end(len(tied))].Option, true
	}
	return true
}
