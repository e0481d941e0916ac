package tally_test

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/tally"
	"coop/internal/lab/target"
	"coop/internal/lab/tier"
)

var elections = flag.Int("elections", 1000, "number of random elections for each type of poll")

const maxOptions = 7

func person(i int) record.ID { return record.ID{byte(37 * i), byte(i), 1} }

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

// randomPoll returns a contest, the model's name for its majority, and valid ballots. Most polls are small, so that
// ties are frequent.
func randomPoll(r *rand.Rand, t tally.Type) (c tally.Contest, majority string, votes []tally.Vote) {
	voters := r.IntN(pick(r, 5, 12, 40))
	c = tally.Contest{Type: t, Outstanding: r.IntN(4), Seats: r.IntN(5), Clauses: tally.Clauses{
		Quorum: pick[int64](r, 0, 30, 50, 67, 100), Share: pick[int64](r, 0, 33, 50, 75, 100),
		OfElectorate: r.IntN(2) == 0, Silence: r.IntN(3) == 0, Blocks: pick(r, 1, 2, 5, 20),
		Early: tally.Early(r.IntN(3)), Tie: pick(r, tally.TieLot, tally.TieLot, tally.TieNone, tally.TieAgain),
	}}
	c.Electorate = max(1, voters+c.Outstanding+r.IntN(2))
	majority = pick(r, "", "", "half", "thirds")
	c.Majority = map[string]tally.Method{"half": tally.AbsoluteMajority(), "thirds": tally.TwoThirds()}[majority]
	if r.IntN(3) > 0 {
		c.Seed = &tally.Seed{byte(r.Int()), byte(r.Int())}
	}
	switch t {
	case tally.TypeScore, tally.TypeDot, tally.TypeApprove:
		c.Top = 1 + r.IntN(5)
	case tally.TypeDraw:
		c.Top = r.IntN(2)
	}
	if t.MaxOptions() > 0 {
		for i := range 1 + r.IntN(maxOptions) {
			c.Options = append(c.Options, tally.Candidate{
				Name: fmt.Sprint("option ", i), From: r.Int64N(4), Withdrawn: r.IntN(8) == 0,
			})
		}
	}
	for i := range c.Electorate {
		if c.People = append(c.People, person(i)); r.IntN(10) == 0 {
			c.Excluded = append(c.Excluded, person(i))
		}
	}
	for i, position := range r.Perm(voters) {
		marks := randomMarks(r, c)
		if i > 0 && r.IntN(3) == 0 { // like-minded voters make surpluses and majorities
			marks = pick(r, votes...).Marks
		}
		votes = append(votes, tally.Vote{Voter: person(i), Marks: marks, Position: uint64(position)})
	}
	return c, majority, votes
}

func randomMarks(r *rand.Rand, c tally.Contest) []int {
	n := len(c.Options)
	marks := make([]int, n)
	switch c.Type {
	case tally.TypeElect:
		return r.Perm(n)[:1+r.IntN(n)]
	case tally.TypeApprove:
		return slices.Sorted(slices.Values(r.Perm(n)[:r.IntN(min(n, c.Top)+1)]))
	case tally.TypeDot:
		for range r.IntN(c.Top + 1) {
			marks[r.IntN(n)]++
		}
	case tally.TypeScore, tally.TypeTime, tally.TypeRank:
		top := map[tally.Type]int{tally.TypeScore: c.Top, tally.TypeTime: 2, tally.TypeRank: n}[c.Type]
		for i := range marks {
			marks[i] = r.IntN(top + 1)
		}
		if c.Type == tally.TypeRank {
			marks[r.IntN(n)] = 1 + r.IntN(n)
		}
	default:
		return []int{r.IntN(markCount[c.Type])}
	}
	return marks
}

func verdictOf(o tally.Outcome) verdict {
	v := verdict{
		Carried: o.Carried, Certain: o.Certain, Possible: o.Possible, EndsEarly: o.EndsEarly, NeedsLot: o.NeedsLot,
		Winners: o.Winners, Tied: o.Tied, Strengths: o.Strengths, Chosen: append([]record.ID(nil), o.Chosen...),
	}
	for _, s := range o.Stages {
		var totals []int64
		for _, votes := range s.Votes {
			totals = append(totals, int64(votes))
		}
		v.Stages = append(v.Stages, append(totals, int64(s.NonTransferable)))
	}
	return v
}

// regroup shuffles the ballots and, unless the voters' identities matter, merges some identical ones.
func regroup(r *rand.Rand, t tally.Type, votes []tally.Vote) (groups []tally.Vote) {
	for _, i := range r.Perm(len(votes)) {
		same := slices.IndexFunc(groups, func(g tally.Vote) bool { return slices.Equal(g.Marks, votes[i].Marks) })
		if same < 0 || t == tally.TypeOptIn || t == tally.TypeDraw || r.IntN(3) == 0 {
			groups = append(groups, votes[i])
		} else {
			groups[same].Copies = max(1, groups[same].Copies) + 1
		}
	}
	return groups
}

// TestRandomElectionsMatchModels compares every type with its model, and checks the properties that hold for any poll.
func TestRandomElectionsMatchModels(t *testing.T) {
	tier.Long(t)
	for i, pollType := range tally.Types() {
		t.Run(string(pollType), func(t *testing.T) {
			r, carried, lots := rand.New(rand.NewPCG(1, uint64(i))), 0, 0
			for range *elections {
				c, majority, votes := randomPoll(r, pollType)
				o := c.Count(votes)
				if problem := checkOutcome(r, c, majority, votes, o); problem != "" {
					t.Fatalf("%s\ncontest %+v\nmajority %q\nvotes %v\noutcome %+v", problem, c, majority, votes, o)
				}
				if lots += len(o.Lots); o.Carried {
					carried++
				}
			}
			t.Logf("%d elections, %d carried, %d lots", *elections, carried, lots)
			if carried < *elections/20 || carried > *elections*19/20 {
				t.Errorf("%d of %d polls carried: the generator is too one-sided", carried, *elections)
			}
		})
	}
}

// checkOutcome returns the first property that o violates, or "".
func checkOutcome(r *rand.Rand, c tally.Contest, majority string, votes []tally.Vote, o tally.Outcome) string {
	if want := model(c, majority, votes); !reflect.DeepEqual(verdictOf(o), want) {
		return fmt.Sprintf("the model says %+v", want)
	}
	if !reflect.DeepEqual(c.Count(regroup(r, c.Type, votes)), o) {
		return "the order or grouping of ballots matters"
	}
	if c.Explain(o).Zero() {
		return "there is no sentence"
	}
	if c.Seed != nil {
		c.Seed = nil
		before := c.Count(votes)
		if o.Carried && before.NeedsLot != (len(o.Lots) > 0) || len(o.Lots) == 0 && !reflect.DeepEqual(before, o) {
			return "the count without a seed does not predict the lot"
		}
	}
	var valid tally.Votes
	for _, first := range o.Totals {
		valid += tally.Votes(first) * tally.OneVote
	}
	var lost tally.Votes
	for _, s := range o.Stages {
		sum := s.NonTransferable
		for _, v := range s.Votes {
			sum += v
		}
		if sum != valid || s.NonTransferable < lost {
			return "a stage does not conserve votes"
		}
		lost = s.NonTransferable
	}
	for a := range o.Pairwise {
		condorcet := !slices.ContainsFunc(without(notWithdrawn(c), a), func(b int) bool {
			return o.Pairwise[a][b] <= o.Pairwise[b][a]
		})
		if condorcet && o.Cast > 0 && !c.Options[a].Withdrawn && o.Winners[0] != a {
			return "the Condorcet winner does not win"
		}
	}
	return ""
}

// TestLotsAreFair checks that each of k equals wins one in k lots, within three standard deviations.
func TestLotsAreFair(t *testing.T) {
	tier.Long(t)
	const seeds = 10_000
	for pollType, k := range map[tally.Type]int{tally.TypeApprove: 2, tally.TypeElect: 3, tally.TypeDraw: 5} {
		c, wins := tally.Contest{Type: pollType, Clauses: pollType.Defaults()}, make([]int, k)
		var votes []tally.Vote
		for i := range k {
			vote := tally.Vote{Voter: person(i), Marks: []int{tally.MarkIn}}
			if pollType != tally.TypeDraw {
				c.Options, vote.Marks = append(c.Options, tally.Candidate{}), []int{i}
			}
			votes = append(votes, vote)
		}
		for i := range seeds {
			seed := tally.NewSeed(record.ID{}, fmt.Append(nil, i))
			c.Seed = &seed
			if o := c.Count(votes); pollType == tally.TypeDraw {
				wins[o.Chosen[0][1]]++
			} else {
				wins[o.Winners[0]]++
			}
		}
		p := 1 / float64(k)
		for _, n := range wins {
			if math.Abs(float64(n)-seeds*p) > 3*math.Sqrt(seeds*p*(1-p)) {
				t.Errorf("%s: wins are %v", pollType, wins)
			}
		}
		t.Logf("%s: wins are %v", pollType, wins)
	}
}

// BenchmarkTargetSTV counts 10,000 full rankings of 30 candidates. The target is 100 ms and 50 MB.
func BenchmarkTargetSTV(b *testing.B) {
	r := rand.New(rand.NewPCG(1, 1))
	c := tally.Contest{Type: tally.TypeElect, Options: make([]tally.Candidate, 30), Seats: 9, Seed: &tally.Seed{}}
	votes := make([]tally.Vote, 10_000)
	for i := range votes {
		votes[i].Marks = r.Perm(len(c.Options))
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for b.Loop() {
		if o := c.Count(votes); len(o.Winners) != c.Seats {
			b.Fatalf("elected %v", o.Winners)
		}
	}
	runtime.ReadMemStats(&after)
	target.AtMost(b, float64(after.TotalAlloc-before.TotalAlloc)/1e6/float64(b.N), "MB/op", 50)
	target.MeanTime(b, b.N, 100*time.Millisecond)
}
