package node_test

import (
	"slices"
	"testing"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/view"
)

// TestAwaitedVotesFollowTheUser checks that a copy of a desk for someone else does not reuse the cached votes.
func TestAwaitedVotesFollowTheUser(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, true, "Bo")
	ana.Votes(ana.Does(decide.OpenProposal{Title: "Fridge"}), proposal.Yes)
	bo := others[0].See().Me
	hasToVote := func(v *view.View) bool {
		return slices.ContainsFunc(service.Tasks(v), func(l view.TaskList) bool { return l.Kind == decide.TaskVote })
	}
	got := nodetest.Ask(ana, func(v *view.View) []bool {
		own := hasToVote(v)
		his := *v
		his.Me = bo
		return []bool{own, hasToVote(&his), hasToVote(&his), hasToVote(v)}
	})
	if want := []bool{false, true, true, false}; !slices.Equal(got, want) {
		t.Errorf("Ana, Bo, Bo and Ana have to vote: %v, want %v", got, want)
	}
}
