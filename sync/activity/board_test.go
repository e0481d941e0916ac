package activity_test

import (
	"testing"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/sync/activity"
)

// TestDishonestBoard lets a board of three vote for whatever its members propose, amid all other business.
func TestDishonestBoard(t *testing.T) {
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

// prepareFor does what an effect on a board, a class or a hearing needs in order to succeed, which is rare by chance.
func (w *world) prepareFor(kind string) {
	a := w.actorFor(w.State(), oneOf(w, w.People().Voters()...))
	if a == nil || !w.People().Has(member.Boards) {
		return
	}
	switch kind {
	case proposal.EffectByBoard, proposal.EffectBoardRecall:
		w.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: a.Me.ID, Name: "cook", On: true})
		w.decideOn(proposal.EffectBoard, true)
		w.passOnBoard(w.actorFor(w.State(), a.Me.ID), map[string]int{})
	case proposal.EffectClassDemote:
		w.decideOn(proposal.EffectClass, true)
		w.decideOn(proposal.EffectClass, true)
	case proposal.EffectInterim:
		expel, _ := a.EffectOf(proposal.EffectExpel)
		if kind, body, err := motion([]proposal.Effect{expel}).Record(a.People, a.Me.ID); err == nil {
			w.writeIfAllowed(a.Key.Public(), kind, body)
		}
	}
}
