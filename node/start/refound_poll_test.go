package start_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/successor"
)

func TestOtherTypesOfPollDoNotReturnAsYesNoVotes(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Does(decide.OpenProposal{Title: "Soup"})
	ana.Votes(ana.Does(decide.OpenProposal{Title: "Shed", Type: "consent"}), "consent")
	v := ana.See()
	from := successor.Source{State: v.State, Me: v.Me.ID, Text: func(proposal.Proposal) string { return "" }}
	plan := successor.NewPlan(from, record.ID{1}, "Carried")
	if len(plan.Proposals) != 1 || plan.Proposals[0].Title != "Soup" || len(plan.Lost) != 1 {
		t.Errorf("carried %+v, lost %+v", plan.Proposals, plan.Lost)
	}
}

func TestSecretPollDoesNotReturnAsPublicVote(t *testing.T) {
	tier.Long(t)
	_, ana, rest := nodetest.Willow(t, true, "Bo", "Cy", "Di", "Ed")
	nodetest.Decide([]string{"trustees:Ana,Bo,Cy"}, append(rest, ana)...)
	ana.Does(decide.OpenProposal{Title: "Soup", Secret: true})
	v := ana.See()
	from := successor.Source{State: v.State, Me: v.Me.ID, Text: func(proposal.Proposal) string { return "" }}
	if plan := successor.NewPlan(from, record.ID{1}, "Carried"); len(plan.Proposals) != 0 || len(plan.Lost) != 1 {
		t.Errorf("carried %+v, lost %+v", plan.Proposals, plan.Lost)
	}
}
