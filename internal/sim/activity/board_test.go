package activity_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
)

// TestDishonestBoardStaysWithinCharter lets a board of three vote for whatever its members propose, amid all other
// business.
func TestDishonestBoardStaysWithinCharter(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	outcomes := map[string]int{}
	for seed := range *seeds {
		w := newWorld(*firstSeed+seed, member.Rules)
		seated := w.People().Voters()[:3]
		w.decide(activity.BoardSetup(w.People(), seated...)...)
		for i := 1; i <= 60; i++ {
			if w.step(); i == 30 {
				w.decide(proposal.Effect{Kind: proposal.EffectBoardRenew, Name: "Council"})
			}
			if a := w.actorFor(w.State(), oneOf(w, seated...)); a != nil {
				w.passOnBoard(a, outcomes)
			}
		}
		must(activity.CheckState(&w.State().Acts))
		must(w.checkAnotherOrder())
	}
	for _, code := range []string{"granted", "board/ceiling", "board/total", "board/no-power", "board/undeclared"} {
		if outcomes[code] == 0 {
			t.Errorf("no outcome %q among %v", code, outcomes)
		}
	}
}

// passOnBoard has a board pass a motion by a, and counts what became of it by reason code.
func (w *world) passOnBoard(a *activity.Actor, outcomes map[string]int) {
	id := w.write(a.Key.Public(), a.State, proposal.KindPoll, a.BoardMotion())
	w.conclude(id)
	problem, _ := w.State().Problem(id)
	outcomes[problem.Reason.Code]++
	p, _ := w.State().Proposals.Proposals.Get(id)
	for _, why := range p.Failed {
		outcomes[why.Code]++
	}
	if granted, _ := w.People().Granted.Get(id); granted > 0 {
		outcomes["granted"]++
	}
}

// prepareFor takes the steps by which an effect on a board, a class or a hearing succeeds, which are rare by chance.
// Whoever loses their vote gets it back, so that the co-op keeps enough voters. It then lets the effect fail.
func (w *world) prepareFor(kind string) {
	voters := w.People().Voters()
	a := w.actorFor(w.State(), oneOf(w, voters...))
	if a == nil || !w.People().Has(member.Boards) {
		return
	}
	mayLoseVote := func(id record.ID) bool { return id != a.Me.ID && !w.People().IsTeller(id) }
	accused := voters[max(0, slices.IndexFunc(voters, mayLoseVote))]
	switch kind {
	case proposal.EffectByBoard, proposal.EffectBoardRecall, proposal.EffectBoardLimit:
		w.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: a.Me.ID, Name: "cook", On: true})
		w.decideOn(proposal.EffectBoard, true)
		a.State = w.State()
		w.passOnBoard(a, map[string]int{})
	case proposal.EffectClassDemote:
		w.demote(accused)
		w.decide(proposal.Effect{Kind: proposal.EffectClassMove, Members: []record.ID{accused}, Name: "Users"})
	case proposal.EffectInterim:
		kind, body, err := motion([]proposal.Effect{{Kind: proposal.EffectExpel, Member: accused}}).Record(a.People, a.Me.ID)
		must(err)
		id, _ := w.writeIfAllowed(a.Key.Public(), kind, body)
		w.decide(proposal.Effect{Kind: proposal.EffectInterim, Member: accused, Proposal: id})
		w.writeIfAllowed(a.Key.Public(), proposal.KindWithdraw, record.Marshal(proposal.NameBody{Proposal: id}))
	case proposal.EffectClass, proposal.EffectClassEnd:
	default:
		return
	}
	w.decideOn(kind, false)
}
