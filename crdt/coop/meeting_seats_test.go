package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func replacing(until int64, outgoing ...*testDevice) proposal.Effect {
	return proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: "board", Until: until}.Replacing(idsOf(outgoing...)))
}

// Bo stays. Cy loses her seat to Dee, and wins the vacant one for a shorter term.
func TestStaggeredElectionsInEitherOrder(t *testing.T) {
	for _, reversed := range []bool{false, true} {
		h := newHallIn(t, 7, member.Rules)
		h.seatBoard(idsOf(h.bo, h.cy, h.all[6])...)
		h.leave(h.all[6])
		for code, c := range map[string]struct {
			seats int
			fill  proposal.Effect
		}{"board/election-seats": {1, replacing(0, h.bo, h.cy)}, "board/overfull": {2, replacing(0)}} {
			terms := h.electionTerms(tally.TypeApprove, c.seats, h.dee, h.cy)
			terms.Title, terms.Rule, terms.Effects, terms.ClosesAt = "Board", proposal.Ordinary, []proposal.Effect{c.fill}, h.clock+1e9
			kind, body, err := terms.Record(h.bo.c.People(), h.bo.id())
			equal(t, "the terms", errorText(err), "")
			h.hole(true, h.bo, code, kind, body)
		}
		ids := []record.ID{
			h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.dee, h.cy), replacing(3000, h.cy)),
			h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.cy, h.all[5]), replacing(1000)),
		}
		if reversed {
			slices.Reverse(ids)
		}
		for _, id := range ids {
			h.count(idsOf(h.all[:6]...), proposal.CountBody{Poll: h.noticeRuns(id), Totals: []uint32{5, 1}, Voters: 6})
			h.closePoll(id)
			noneFailed(t, h.ana.proposal(id))
		}
		s := h.ana.c.State()
		equalSlices(t, "the board", s.People.Holders("board"), idsOf(h.bo, h.cy, h.dee))
		next, _ := s.Proposals.Terms.Get("board")
		equal(t, "the first term to end", next.Until, 1000)
		equal(t, "Dee's term", s.Proposals.TermOf("board", h.dee.id()).Until, 3000)
		equal(t, "Bo's term", s.Proposals.TermOf("board", h.bo.id()).Until, 0)
	}
}

func TestBoardDecidesByTheVotesCast(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.seatBoard(idsOf(h.bo, h.cy, h.dee, h.all[5], h.all[6])...)
	call := meetingCall(h.bo, h.cy)
	call.Board = "board"
	h.at = h.do(h.bo, meeting.KindCall, call)
	bySeats := h.motion(byBoard)
	h.bylaw(member.BoardDecides, 0, member.ByVotesCast)
	carried, money, thin := h.motion(byBoard), h.boardBudget(), h.motion(byBoard)
	for _, id := range []record.ID{bySeats, carried, money} {
		h.cast(id, h.all[3:4], no)
		h.end(id, named(yes, h.bo, h.cy)...)
	}
	h.end(thin, named(yes, h.bo, h.cy)...)
	h.ends(bySeats, rejected, "")
	h.ends(carried, passed, "")
	h.ends(money, rejected, "")
	h.ends(thin, rejected, proposal.EndInquorate)
}

func TestConvenerCannotChooseWhoStays(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	terms := h.electionTerms(tally.TypeApprove, 1, h.dee)
	h.decide(proposal.NewEffect(proposal.EffectMandate,
		proposal.MandateBody{Role: member.Treasurer, Seats: 1, Type: tally.TypeApprove, Convener: h.bo.id()}))
	for key := range h.bo.c.State().Proposals.Mandates.All() {
		terms.Mandate = key.Decision
	}
	terms.Title, terms.Rule, terms.ClosesAt = "Treasurer", proposal.Ordinary, h.clock+1e9
	terms.Effects = []proposal.Effect{
		proposal.NewEffect(proposal.EffectFill, proposal.Fill{Role: member.Treasurer}.Replacing(nil)),
	}
	kind, body, err := terms.Record(h.bo.c.People(), h.bo.id())
	equal(t, "the terms", errorText(err), "")
	h.hole(true, h.bo, "election/part-with-mandate", kind, body)
}

func TestMandateElectsOnceDespiteAShelvedElection(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.decide(proposal.NewEffect(proposal.EffectMandate,
		proposal.MandateBody{Role: "cook", Seats: 1, Type: tally.TypeApprove, Convener: h.bo.id()}))
	elect := func(candidate *testDevice) record.ID {
		terms := h.electionTerms(tally.TypeApprove, 1, candidate)
		for key := range h.bo.c.State().Proposals.Mandates.All() {
			terms.Mandate = key.Decision
		}
		return h.opens(h.bo, terms, fill("cook"))
	}
	first, second := elect(h.dee), record.ID{}
	h.list(idsOf(h.all...))
	h.crossed(proposal.CountBody{Poll: first, Totals: []uint32{7}, Voters: 7}, func() {
		h.do(h.bo, proposal.KindDrop, proposal.ItemBody{Poll: first})
		second = elect(h.cy)
	})
	h.cast(second, h.all[:4], 0)
	h.conclude(second)
	h.ends(second, rejected, proposal.EndRepeated)
	h.elects(first, h.dee)
}

func TestBoardCorrectsItsVotesUntilTheyTakeEffect(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.seatBoard(idsOf(h.bo, h.cy, h.dee, h.all[5], h.all[6])...)
	id := h.boardBudget()
	h.end(id, named(yes, h.bo, h.cy, h.dee, h.all[5])...)
	h.refused(h.bo, "room/concluded", proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1})
	right := append(named(yes, h.bo, h.cy, h.dee), named(no, h.all[6])...)
	slices.SortFunc(right, func(a, b proposal.NamedVote) int { return a.Director.Compare(b.Director) })
	h.end(id, right...)
	h.ends(id, open, "")
	h.cast(id, h.all[3:4], yes)
	h.ends(id, passed, "")
	equal(t, "the count", h.ana.proposal(id).Count, proposal.Count{Yes: 3, No: 1})
}

func TestShelvedElectionYieldsToANewerOneForItsRole(t *testing.T) {
	for _, role := range []string{"cook", "gardener"} {
		h := newHallIn(t, 7, member.Rules)
		first := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.dee), fill(role))
		h.do(h.bo, proposal.KindDrop, proposal.ItemBody{Poll: first})
		second := h.noticeRuns(h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.cy), fill("cook")))
		h.count(idsOf(h.all...), proposal.CountBody{Poll: second, Totals: []uint32{7}, Voters: 7})
		h.elects(second, h.cy)
		equal(t, role+" takes a result", h.ana.c.State().Proposals.Shelved(h.ana.proposal(first)), role != "cook")
	}
}

func TestOnlyTheCandidateUndoesTheirRefusal(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.dee, h.cy), fill("cook"))
	h.withdraws(id, h.dee)
	h.refused(h.bo, "room/has-declined", proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.dee.id()})
	h.stands(id, h.dee)
	h.cast(id, h.all, 0)
	h.end(id)
	h.elects(id, h.dee)
}
