package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
)

func TestScrutineerSignsForADirectorWithoutADevice(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	paper, witness := h.onPaper(2), h.all[5]
	h.seatBoard(append(idsOf(h.bo, h.cy, h.dee), paper...)...)
	h.appoint(witness, member.Scrutineer)
	h.appoint(h.dee, member.Scrutineer)
	end := func(id record.ID, dee, onPaper int) proposal.WitnessBody {
		votes := append(named(yes, h.bo, h.cy), named(dee, h.dee)...)
		for _, director := range paper {
			votes = append(votes, proposal.NamedVote{Director: director, Marks: []uint16{uint16(onPaper)}})
		}
		slices.SortFunc(votes, byDirector)
		h.end(id, votes...)
		item, _ := h.bo.c.State().Proposals.Items.Get(id)
		return proposal.WitnessBody{Poll: id, Count: item.Close.Record}
	}
	id := h.boardBudget()
	mistaken := end(id, yes, no)
	right := end(id, no, yes)
	h.refused(witness, "room/not-waiting", proposal.KindWitness, mistaken)
	h.refused(h.all[6], "room/not-scrutineer", proposal.KindWitness, right)
	h.refused(h.eli, "board/no-witness", proposal.KindWitness, right) // the payee
	h.refused(h.dee, "board/no-witness", proposal.KindWitness, right)
	h.ends(id, open, "")
	h.do(witness, proposal.KindWitness, right)
	h.ends(id, passed, "")
	noneFailed(t, h.ana.proposal(id))
}

func TestOfficersAloneRecordOnlyABoardsTasks(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	paper := h.onPaper(2)
	h.seatBoard(append(idsOf(h.bo), paper...)...)
	h.appoint(h.cy, member.Scrutineer)
	var votes []proposal.NamedVote
	for _, director := range record.SortIDs(paper) {
		votes = append(votes, proposal.NamedVote{Director: director, Marks: []uint16{uint16(yes)}})
	}
	quotes := proposal.Effect{Kind: proposal.EffectTask, Member: h.dee.id(), Text: "Get quotes"}
	task, money := h.motion(byBoard, quotes), h.boardBudget()
	h.end(task, votes...)
	h.ends(task, passed, "")
	noneFailed(t, h.ana.proposal(task))
	h.end(money, votes...)
	item, _ := h.bo.c.State().Proposals.Items.Get(money)
	h.refused(h.cy, "board/no-witness", proposal.KindWitness, proposal.WitnessBody{Poll: money, Count: item.Close.Record})
	h.ends(money, open, "")
}

// carryOnPaper ends a board's item with the votes of some directors in favour, and returns what a witness signs.
func (h *hall) carryOnPaper(id record.ID, directors ...record.ID) proposal.WitnessBody {
	var votes []proposal.NamedVote
	for _, director := range record.SortIDs(directors) {
		votes = append(votes, proposal.NamedVote{Director: director, Marks: []uint16{uint16(yes)}})
	}
	h.end(id, votes...)
	item, _ := h.bo.c.State().Proposals.Items.Get(id)
	return proposal.WitnessBody{Poll: id, Count: item.Close.Record}
}

func TestBoardWitnessCountsOnlyWhileIndependent(t *testing.T) {
	tier.Long(t)
	for name, meanwhile := range map[string]func(*hall, *testDevice){
		"lives with a director": func(h *hall, w *testDevice) { h.household(h.dee, w) },
		"is suspended":          func(h *hall, w *testDevice) { h.suspend(w) },
		"leaves":                func(h *hall, w *testDevice) { h.leave(w) },
	} {
		t.Run(name, func(t *testing.T) {
			h := newHallIn(t, 7, member.Rules)
			directors, witness := append(idsOf(h.bo, h.dee), h.onPaper(3)...), h.all[5]
			h.seatBoard(directors...)
			h.appoint(witness, member.Scrutineer)
			signature := h.carryOnPaper(h.boardBudget(), directors...)
			h.do(witness, proposal.KindWitness, signature)
			meanwhile(h, witness)
			h.cast(signature.Poll, []*testDevice{h.dee}, yes)
			h.ends(signature.Poll, open, "")
			h.do(h.ana, proposal.KindWitness, signature)
			h.ends(signature.Poll, passed, "")
		})
	}
}

func TestBoardWitnessesReplaceOnlyThoseWhoCannotSign(t *testing.T) {
	h := newHallIn(t, 8, member.Rules)
	paper, signers := h.onPaper(2), idsOf(h.bo, h.all[6], h.all[7])
	h.seatBoard(append(paper, signers...)...)
	h.refused(h.ana, "board/no-witness-needed", proposal.KindWitness, h.carryOnPaper(h.boardBudget(), signers...))
}

func TestBoardNeedsOneDirectorsOwnSignature(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	paper := h.onPaper(3)
	h.seatBoard(append(idsOf(h.bo, h.dee), paper...)...)
	h.appoint(h.all[5], member.Scrutineer)
	forChair := proposal.NewEffect(proposal.EffectByBoard, proposal.Delegation{Board: "Board", Concerns: idsOf(h.bo)})
	signature := h.carryOnPaper(h.motion(budgetFor(h.bo, 500), forChair), paper...)
	h.do(h.ana, proposal.KindWitness, signature)
	h.do(h.eli, proposal.KindWitness, signature)
	h.refused(h.all[5], "board/no-witness-needed", proposal.KindWitness, signature)
}
