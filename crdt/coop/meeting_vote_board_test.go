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

var byBoard = proposal.NewEffect(proposal.EffectByBoard, proposal.Delegation{Board: "Board"})

// newBoardroom is a hall in which the board of Bo, Cy and Dee meets.
func newBoardroom(t *testing.T) *hall {
	h := newHall(t, 7)
	h.seatBoard(idsOf(h.bo, h.cy, h.dee)...)
	call := meetingCall(h.ana, h.eli)
	call.Board = "board"
	h.refused(h.ana, "board/officer", meeting.KindCall, call)
	call.Chair, call.Secretary = h.bo.id(), h.cy.id()
	h.at = h.do(h.bo, meeting.KindCall, call)
	return h
}

func (h *hall) boardBudget() record.ID {
	concerns := proposal.Delegation{Board: "Board", Concerns: idsOf(h.eli)}
	return h.motion(budgetFor(h.eli, 100), proposal.NewEffect(proposal.EffectByBoard, concerns))
}

func named(mark int, directors ...*testDevice) (votes []proposal.NamedVote) {
	for _, id := range idsOf(directors...) {
		votes = append(votes, proposal.NamedVote{Director: id, Marks: []uint16{uint16(mark)}, Reason: "because"})
	}
	return votes
}

func TestBoardItemWaitsForDissentAndNeedsNoTeller(t *testing.T) {
	h := newBoardroom(t)
	id, all := h.boardBudget(), h.boardBudget()
	h.cast(id, h.all[1:3], yes)
	h.ends(id, open, "")
	h.end(id, named(no, h.dee)...)
	h.ends(id, passed, "")
	equal(t, "the count", h.ana.proposal(id).Count, proposal.Count{Yes: 2, No: 1})
	noneFailed(t, h.ana.proposal(id))

	h.cast(all, h.all[1:3], yes)
	h.cast(all, h.all[3:4], no)
	h.officerAcknowledges()
	h.ends(all, passed, "")
}

func TestRecordedVotesAloneMoveNoMoney(t *testing.T) {
	h := newBoardroom(t)
	signed, unsigned, opinion := h.boardBudget(), h.boardBudget(), h.motion(byBoard)
	for _, id := range []record.ID{signed, unsigned, opinion} {
		h.end(id, named(yes, h.bo, h.cy, h.dee)...)
	}
	h.ends(opinion, passed, "")
	h.cast(signed, h.all[1:2], yes)
	h.cast(unsigned, h.all[1:2], yes)
	h.ends(signed, open, "")
	h.cast(signed, h.all[3:4], yes)
	h.ends(signed, passed, "")
	noneFailed(t, h.ana.proposal(signed))
	h.closePoll(unsigned)
	h.ends(unsigned, rejected, proposal.EndUnsigned)
}

func TestDirectorsOwnBallotComesBeforeARecordedOne(t *testing.T) {
	h := newBoardroom(t)
	id := h.opens(h.bo, proposal.Terms{Type: tally.TypeConsent, Meeting: h.at}, byBoard)
	h.cast(id, h.all[3:4], 0)
	h.refused(h.bo, "vote/not-asked", proposal.KindConclude, proposal.ConclusionBody{Poll: id, Revision: 1, Votes: named(1, h.eli)})
	h.end(id, named(1, h.bo, h.cy, h.dee)...)
	h.ends(id, rejected, "")

	members := h.motion()
	h.refused(h.bo, "board/no-named-votes", proposal.KindConclude,
		proposal.ConclusionBody{Poll: members, Revision: 1, Votes: named(yes, h.dee)})
}

func TestBoardElectsOnlyToPostsWithoutPowers(t *testing.T) {
	h := newBoardroom(t)
	terms := h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee)
	id := h.opens(h.bo, terms, fill("chair"), byBoard)
	paper := proposal.NamedVote{Marks: []uint16{1}}
	h.refused(h.bo, "room/cast", proposal.KindConclude,
		proposal.ConclusionBody{Poll: id, Revision: 1, Votes: slices.Repeat([]proposal.NamedVote{paper}, 4)})
	h.end(id, proposal.NamedVote{Marks: []uint16{0}}, paper, paper)
	equal(t, "elected on paper", h.ana.member(h.dee).Holds("chair"), true)
	h.refused(h.bo, "board/papers", proposal.KindConclude,
		proposal.ConclusionBody{Poll: h.boardBudget(), Revision: 1, Votes: []proposal.NamedVote{paper, paper}})

	helpers := []member.HelperTerms{{Role: "carer", May: member.AllScopes}}
	h.decide(proposal.NewEffect(proposal.EffectDeviceless, member.DevicelessBody{Names: []string{"Pat"}, Helpers: helpers}))
	for _, role := range []string{"board", "carer"} {
		terms.Title, terms.Rule, terms.ClosesAt = "A post", proposal.Governance, 1
		terms.Effects = []proposal.Effect{fill(role), byBoard}
		kind, body, _ := terms.Record(h.bo.c.People(), h.bo.id())
		refuse(t, h.bo.tries(kind, body), "board/post")
	}
}

func TestFinalMinutesConcludeWhatTheBoardCarried(t *testing.T) {
	h := newBoardroom(t)
	carried, short := h.boardBudget(), h.boardBudget()
	h.cast(carried, h.all[1:3], yes)
	h.cast(short, h.all[1:2], yes)
	h.signMinutes()
	h.ends(carried, passed, "")
	h.ends(short, rejected, proposal.EndLapsed)
	a, _ := h.ana.c.State().Proposals.Assemblies.Get(h.at)
	equal(t, "the quorum", a.Final, proposal.Quorum{Applies: true, Members: 3, Counted: 2, Needed: 2})
}

func TestDissenterConfirmsWithoutChangingTheCount(t *testing.T) {
	h := newBoardroom(t)
	id := h.boardBudget()
	h.cast(id, h.all[1:2], yes)
	h.end(id, slices.SortedFunc(slices.Values(append(named(yes, h.cy), named(no, h.dee)...)), byDirector)...)
	h.ends(id, open, "")
	h.cast(id, h.all[3:4], yes)
	h.ends(id, passed, "")
	noneFailed(t, h.ana.proposal(id))
	equal(t, "the count", h.ana.proposal(id).Count, proposal.Count{Yes: 2, No: 1})
}

func TestBoardItemFollowsTheSeats(t *testing.T) {
	h := newBoardroom(t)
	id := h.motion(byBoard)
	h.cast(id, h.all[3:4], yes)
	h.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: h.dee.id(), Name: "board"},
		proposal.Effect{Kind: proposal.EffectOffice, Member: h.eli.id(), Name: "board", On: true})
	refuse(t, h.dee.tries(proposal.KindCast, vote(id, proposal.Yes)), "vote/not-asked")
	h.cast(id, h.all[4:5], no)
	h.cast(id, h.all[1:2], yes)
	h.end(id, named(no, h.cy)...)
	h.ends(id, rejected, "")
	equal(t, "the count", h.ana.proposal(id).Count, proposal.Count{Yes: 1, No: 2})
}

func byDirector(a, b proposal.NamedVote) int { return a.Director.Compare(b.Director) }

func TestBoardWithTooFewDevicesIsToldSo(t *testing.T) {
	h := newHall(t, 5)
	h.seatBoard(append(h.onPaper(2), h.bo.id())...)
	for _, id := range idsOf(h.ana, h.eli) { // scrutineers could sign in their place
		h.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: id, Name: member.Scrutineer})
	}
	id := h.motion(byBoard)
	h.ends(id, open, "")
	concerns := proposal.NewEffect(proposal.EffectByBoard, proposal.Delegation{Board: "Board", Concerns: idsOf(h.cy)})
	terms := proposal.Terms{Type: tally.TypeSimple, Meeting: h.at, OpenBody: proposal.OpenBody{
		Title: "Soap", Rule: proposal.Governance, ClosesAt: h.clock + 1e9,
		Effects: []proposal.Effect{budgetFor(h.cy, 100), concerns},
	}}
	kind, body, _ := terms.Record(h.bo.c.People(), h.bo.id())
	equal(t, "a budget", h.bo.tries(kind, body), "board/too-few-devices(Board, 2, 1)")
}

func TestLaterElectionLeavesABoardsDecision(t *testing.T) {
	h := newBoardroom(t)
	id := h.boardBudget()
	h.end(id, slices.SortedFunc(slices.Values(append(named(yes, h.cy, h.dee), named(no, h.bo)...)), byDirector)...)
	h.cast(id, h.all[3:4], yes)
	h.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: h.dee.id(), Name: "board"},
		proposal.Effect{Kind: proposal.EffectOffice, Member: h.ana.id(), Name: "board", On: true})
	h.ends(id, open, "")
	refuse(t, h.ana.tries(proposal.KindCast, vote(id, proposal.Yes)), "vote/not-asked")
	h.cast(id, h.all[2:3], yes)
	h.ends(id, passed, "")
	noneFailed(t, h.ana.proposal(id))
	for _, d := range []*testDevice{h.bo, h.cy} {
		h.do(d, meeting.KindSign, meetingMinutes(h.at, 1, h.bo, h.cy, h.dee))
	}
	a, _ := h.ana.c.State().Proposals.Assemblies.Get(h.at)
	equal(t, "the quorum", a.Final, proposal.Quorum{Applies: true, Members: 3, Counted: 3, Needed: 2})
}

func TestBoardMeetingKeepsADirectorAsOfficer(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.seatBoard(idsOf(h.bo, h.cy, h.dee)...)
	call := meetingCall(h.bo, h.cy)
	call.Board = "board"
	b := meeting.AppointBody{Meeting: h.do(h.bo, meeting.KindCall, call), Chair: h.ana.id(), Secretary: h.eli.id()}
	h.refused(h.bo, "board/officer", meeting.KindAppoint, b)
	b.Chair = h.dee.id()
	h.do(h.bo, meeting.KindAppoint, b)
}

func TestDirectorsVoteOutlastsTheirDeparture(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	leaver, outvoted := h.all[5], h.all[6]
	h.seatBoard(idsOf(h.bo, h.cy, h.dee, leaver, outvoted)...)
	id := h.boardBudget()
	votes := append(named(yes, h.bo, h.cy, leaver), named(no, h.dee, outvoted)...)
	slices.SortFunc(votes, byDirector)
	h.end(id, votes...)
	leaver.act(member.KindLeave, nil)
	h.settle()
	h.ends(id, open, "")
	h.cast(id, h.all[3:4], yes)
	h.ends(id, passed, "")
}

func TestCorrectionKeepsADepartedDirectorInTheQuorum(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	leaver := h.all[5]
	h.seatBoard(idsOf(h.bo, h.cy, h.dee, leaver, h.all[6])...)
	id, votes := h.boardBudget(), named(yes, h.bo, h.cy, leaver)
	slices.SortFunc(votes, byDirector)
	h.end(id, votes...)
	leaver.act(member.KindLeave, nil)
	h.settle()
	votes[0].Reason = "Urgent"
	h.end(id, votes...)
	h.cast(id, h.all[3:4], yes)
	equal(t, "the budget", h.ana.proposal(id).Status, proposal.StatusPassed)
}
