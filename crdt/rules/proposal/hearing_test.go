package proposal_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// hears checks that a proposal against member 7 waits for the hearing although all agree, and then carries it out.
func (w boardWorld) hears(id record.ID) {
	w.t.Helper()
	w.votes(id, "yyyyyyy")
	w.is(id, proposal.StatusOpen)
	if days := (w.closingTime(id, closesAt) - closesAt) / pollDay; days != 14 {
		w.t.Errorf("tellers wait %d days, want 14", days)
	}
	w.must(w.close(0, id))
	w.must(w.carry(id))
}

func (w boardWorld) expel(i int) record.ID {
	return w.open(0, proposal.Governance, proposal.Effect{Kind: proposal.EffectExpel, Member: who(i)})
}

func interim(i int, expulsion record.ID) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectInterim, Member: who(i), Proposal: expulsion}
}

func TestExpulsionNeedsHearing(t *testing.T) {
	w := newBoardWorld(t)
	w.hears(w.expel(7))
	w.hasVote(7, false)
	w.must(w.carry(w.expel(8), 0, 1, 2, 3)) // a guest

	w.people.Rules = 2
	earlier := w.expel(6)
	w.people.Rules = 3
	w.must(w.carry(earlier, 0, 1, 2, 3))
}

func TestExpulsionOfPromotedGuestNeedsHearing(t *testing.T) {
	w := newBoardWorld(t)
	id := w.expel(8)
	w.must(w.people.MakeMember([]record.ID{who(8)}))
	wants(t, w.carry(id, 0, 1, 2, 3, 4), "hearing/missed")
}

func TestInterimSuspensionEnds(t *testing.T) {
	for name, end := range map[string]func(boardWorld, record.ID){
		"withdrawn": func(w boardWorld, id record.ID) { w.must(w.withdraw(0, id)) },
		"rejected":  func(w boardWorld, id record.ID) { w.votes(id, "nnnn") },
		"passed":    boardWorld.hears,
	} {
		w := newBoardWorld(t)
		id := w.expel(7)
		w.must(w.carry(w.poll(motionFor(interim(7, id))), 0, 1, 2, 3))
		if x, _ := w.people.Suspensions.Get(who(7)); x.Days != 30 {
			t.Errorf("suspended for %d days, want 30", x.Days)
		}
		if end(w, id); w.people.Suspensions.Len() > 0 {
			t.Errorf("the expulsion was %s, and the suspension goes on", name)
		}
		w.hasVote(7, name != "passed")
	}
}

func TestInterimSuspensionIsBound(t *testing.T) {
	w := newBoardWorld(t)
	id := w.expel(7)
	wants(t, w.apply(interim(6, id)), "hearing/no-expulsion")
	w.must(w.apply(interim(7, id)))
	w.must(w.people.Reinstate(who(7)))
	wants(t, w.apply(interim(7, id)), "hearing/interim-used")
	w.must(w.apply(proposal.Effect{Kind: proposal.EffectSuspend, Member: who(7), Days: 5}))
	w.must(w.withdraw(0, id))
	w.hasVote(7, false)
	wants(t, w.apply(interim(7, id)), "hearing/no-expulsion")
}
