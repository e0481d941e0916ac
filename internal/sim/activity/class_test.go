package activity_test

import (
	"reflect"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

// TestClassesSurviveCaches checks the electorate, which is not stored, and a board after a start from the caches.
func TestClassesSurviveCaches(t *testing.T) {
	w := newWorld(0, member.Rules)
	voters := w.People().Voters()
	who := voters[slices.IndexFunc(voters, func(id record.ID) bool { return !w.People().IsTeller(id) })]
	w.decide(activity.BoardSetup(w.People(), who)...)
	w.demote(who)
	w.commit()
	before, err := w.People().Board("Council")
	must(err)
	must(w.restart(w.caches()))
	if after, _ := w.People().Board("Council"); !reflect.DeepEqual(after, before) {
		t.Errorf("the board %+v became %+v", before, after)
	}
	if slices.Contains(w.People().Voters(), who) {
		t.Error("a member of a class without a vote is in the electorate")
	}
}

// demote has the co-op create a class without a vote, and move a member to it.
func (w *world) demote(who record.ID) {
	w.decide(proposal.NewEffect(proposal.EffectClass, member.Class{Name: "Users"}),
		proposal.NewEffect(proposal.EffectClass, member.Class{Name: "Investors", NoVote: true}))
	// Nobody can propose their own demotion.
	others := slices.DeleteFunc(slices.Clone(w.People().Voters()), func(id record.ID) bool { return id == who })
	w.decideAs(oneOf(w, others...), proposal.Effect{Kind: proposal.EffectClassDemote, Member: who, Name: "Investors"})
}
