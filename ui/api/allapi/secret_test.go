package allapi_test

import (
	"testing"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

func TestSecretTurnoutIncludesProxiesBeforeTheClose(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo", "Chi", "Dee", "Eli")
	all, bo, chi := append([]*nodetest.House{ana}, rest...), rest[0], rest[1]
	nodetest.Decide([]string{"trustees:Ana,Dee,Eli", "bylaw:proxy-max=1"}, all...)
	chi.Does(decide.SetProxy{Holder: "Bo"})
	id := ana.Does(decide.OpenProposal{Title: "Van", Secret: true})
	nodetest.AwaitSame(all...)
	bo.Does(decide.SupportProposal{Proposal: id.String()})
	bo.Await("the key", func(v *view.View) bool { return v.State.Committed.Proposals.CheckSecretVoting(id) == nil })
	bo.Does(decide.VoteByProxy{Proposal: id.String(), Grantor: "Chi", Choices: []string{string(proposal.No)}})

	var p decideapi.Proposal
	var err error
	unread := bo.Read(t.Context(), func(v *view.View) {
		p, err = decideapi.ProposalRoute.Answer(api.NewPresenter(v, words.Speaker{Language: words.English}), api.IDRequest{ID: id.String()})
	})
	if unread != nil || err != nil {
		t.Fatal(unread, err)
	}
	if r := p.Result; r.Cast != 1 || r.Outstanding != 4 || len(p.Silent) != 4 {
		t.Errorf("%d cast, %d outstanding and %d silent, want 1, 4 and 4", r.Cast, r.Outstanding, len(p.Silent))
	}
}
