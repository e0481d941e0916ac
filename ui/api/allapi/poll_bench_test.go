package allapi_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/target"
	floods "coop/internal/sim/flood"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// BenchmarkTargetVoting reports the median time to check, sign and apply a ballot among 1,000 members, whose target is
// 5 ms, and the time to answer the query for the result of an election with 30 candidates.
func BenchmarkTargetVoting(b *testing.B) {
	const members, candidates = 1000, 30
	village, r := floods.NewVillage(members, 0), rand.New(rand.NewPCG(1, 2))
	var cache view.Cache // as a node keeps it
	viewOf := func(who int) *view.View {
		v := &view.View{Subjects: service.Subjects, Coop: village.Coop, State: village.State(), Device: village.Pens[who].Key.Public(), Now: time.UnixMilli(1_800_000_000_000)}
		v.Load = func(ref history.Ref) *record.Record { return village.Held[ref] }
		v.Me, _ = v.State.People.Author(v.Device)
		v.Known, v.Cache = true, &cache
		return v
	}
	do := func(who int, cmd command.Command) string {
		records, err := service.NewAuthor(viewOf(who)).Permitted(cmd)
		if err != nil {
			b.Fatal(err)
		}
		id := village.Write(who, records[0].Kind, records[0].Body).ID
		village.State()
		return id.String()
	}
	everyone := func(id string, choices func() []string) float64 {
		var took []time.Duration
		for who := range members {
			start := time.Now()
			do(who, decide.CastBallot{Proposal: id, Choices: choices()})
			if took = append(took, time.Since(start)); who%50 == 49 {
				village.Minute()
			}
		}
		slices.Sort(took)
		return took[members/2].Seconds() * 1000
	}
	upgrade, err := proposal.Open(village.People(), record.ID{}, proposal.OpenBody{
		Title: "Upgrade", Rule: proposal.Constitutional, ClosesAt: 1,
		Effects: []proposal.Effect{{Kind: proposal.EffectRules, Amount: member.Rules}},
	})
	if err != nil {
		b.Fatal(err)
	}
	everyone(village.Write(0, proposal.KindOpen, upgrade).ID.String(), func() []string { return []string{"yes"} })
	election := decide.OpenProposal{Title: "Board", Type: "elect", Seats: 5}
	var names []string
	for i := range candidates {
		names = append(names, fmt.Sprint("Member ", i))
		election.Options = append(election.Options, decide.PollOption{Person: names[i]})
	}
	for b.Loop() {
		motion, id := do(0, decide.OpenProposal{Title: "Shed", Type: "consent"}), do(0, election)
		target.AtMost(b, everyone(motion, func() []string { return []string{"consent"} }), "ms/vote", 5)
		b.ReportMetric(everyone(id, func() []string {
			r.Shuffle(candidates, func(i, j int) { names[i], names[j] = names[j], names[i] })
			return names
		}), "ms/ranking")
		start := time.Now()
		p, err := decideapi.ProposalRoute.Answer(api.NewPresenter(viewOf(0), words.Speaker{Language: words.English}), api.IDRequest{ID: id})
		if err != nil || p.Result.Cast != members {
			b.Fatalf("%d ballots, %v", p.Result.Cast, err)
		}
		b.ReportMetric(time.Since(start).Seconds()*1000, "ms/result")
	}
}
