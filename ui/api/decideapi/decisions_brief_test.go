package decideapi

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

func TestBriefEffectCountsThePeopleThatItLeavesOut(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	err := ana.Node.Read(t.Context(), func(v *view.View) {
		pr := api.NewPresenter(v, words.Speaker{Language: words.English})
		for people, named := range map[int]int{1: 1, 10: 10, 11: 5, 100: 5} {
			got := briefEffect(pr, proposal.Effect{Kind: proposal.EffectMembers, Members: make([]record.ID, people)})
			if len(got.Who) != named || got.MoreWho != people-named {
				t.Errorf("of %d people, %d are named and %d counted", people, len(got.Who), got.MoreWho)
			}
		}
	})
	if err != nil {
		t.Fatal(err)
	}
}
