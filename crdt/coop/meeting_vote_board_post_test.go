package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func (h *hall) post(role string, candidate *testDevice) record.ID {
	h.t.Helper()
	return h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, candidate), fill(role), byBoard)
}

func (b boardroom) choose(role string, candidate *testDevice) {
	b.end(b.post(role, candidate), named(0, b.bo, b.cy, b.fay)...)
	equal(b.t, "chosen as "+role, b.ana.member(candidate).Holds(role), true)
}

var financeCharter = proposal.NewEffect(proposal.EffectBoard, member.Charter{
	Name: "Finance", Seats: []member.SeatGroup{{Role: "finance", Count: 2}}, Months: 12, Unit: "euro",
})

func TestCharterVacatesHoldersWhomABoardChose(t *testing.T) {
	for _, adopts := range []bool{false, true} {
		b := newBoardroomIn(t, 5)
		b.choose("finance", b.bo)
		if b.appoint(b.eli, "finance"); adopts {
			b.adopt(member.Rules)
		}
		b.decide(financeCharter)
		equal(t, "the board's choice has a seat", b.ana.member(b.bo).Holds("finance"), !adopts)
		equal(t, "the members' choice has a seat", b.ana.member(b.eli).Holds("finance"), true)
		if adopts {
			b.appoint(b.bo, "finance")
			b.decide(financeCharter)
			equal(t, "the members have chosen Bo too", b.ana.member(b.bo).Holds("finance"), true)
		}
	}
}

func TestBoardCannotFillARoleThatTheMembersFilled(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	b.choose("chair", b.bo)
	b.choose("chair", b.cy)
	id := b.post("ombud", b.bo)
	b.appoint(b.eli, "ombud")
	b.end(id, named(0, b.bo, b.cy, b.fay)...)
	equal(t, "the effect", b.ana.proposal(id).Failed[0].Code, "board/members-role")
	equalSlices(t, "the holders", b.ana.c.People().Holders("ombud"), idsOf(b.eli))
}

func TestBoardChoosesNoHelperWhileTheMembersVote(t *testing.T) {
	b := newBoardroomIn(t, member.Rules)
	b.choose("clerk", b.cy)
	body := member.DevicelessBody{Names: []string{"Pat"}, Helpers: []member.HelperTerms{
		{Role: "carer", May: member.AllScopes}, {Role: "clerk", May: member.AllScopes},
	}}
	id := b.opens(b.ana, proposal.Terms{Type: tally.TypeSimple}, proposal.NewEffect(proposal.EffectDeviceless, body))
	b.choose("carer", b.bo)
	b.cast(id, b.all[:4], yes)
	equal(t, "chosen during the vote", b.ana.member(b.bo).Holds("carer"), false)
	equal(t, "chosen before it", b.ana.member(b.cy).Holds("clerk"), true)
}

func TestNewBoardChoosesItsOfficersOnTheEvening(t *testing.T) {
	for _, challenged := range []bool{false, true} {
		h := newHallIn(t, 7, member.Rules)
		h.seatBoard(idsOf(h.dee, h.all[5], h.all[6])...)
		election := h.noticeRuns(h.opens(h.bo, h.electionTerms(tally.TypeApprove, 3, h.bo, h.cy, h.dee), fill("board")))
		prepared, call := h.post("clerk", h.cy), meetingCall(h.bo, h.cy)
		call.Board = "Board"
		h.refused(h.bo, "board/officer", meeting.KindCall, call)
		h.count(idsOf(h.all...), proposal.CountBody{Poll: election, Totals: []uint32{7, 6, 5}, Voters: 7})
		equalSlices(t, "the voters on a post", h.ana.proposal(prepared).Voters, idsOf(h.bo, h.cy, h.dee))

		h.at = h.do(h.bo, meeting.KindCall, call)
		h.end(h.post("chair", h.bo), named(0, h.bo, h.cy)...)
		equal(t, "Bo is the chair", h.ana.member(h.bo).Holds("chair"), true)
		money := h.boardBudget()
		refuse(t, h.bo.tries(proposal.KindCast, vote(money, proposal.Yes)), "vote/not-asked")
		h.refused(h.bo, "board/officer", proposal.KindConclude,
			proposal.ConclusionBody{Poll: money, Revision: 1, Votes: named(no, h.dee)})

		if challenged {
			h.demand(election, h.all[5:7]...)
			equalSlices(t, "the voters during a challenge", h.ana.proposal(prepared).Voters, h.ana.proposal(money).Voters)
			h.demand(election, h.dee)
		} else {
			h.closePoll(election)
		}
		equal(t, "Bo stays the chair", h.ana.member(h.bo).Holds("chair"), !challenged)
	}
}

func TestRecountedBoardCanReplaceItsOfficers(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.seatBoard(idsOf(h.dee, h.all[5], h.all[6])...)
	terms := h.electionTerms(tally.TypeApprove, 3, h.bo, h.cy, h.dee, h.all[5])
	election, call := h.noticeRuns(h.opens(h.bo, terms, fill("board"))), meetingCall(h.bo, h.cy)
	call.Board = "Board"
	h.count(idsOf(h.all...), proposal.CountBody{Poll: election, Totals: []uint32{5, 6, 6, 4}, Voters: 7})
	general, boardMeeting := h.at, h.do(h.bo, meeting.KindCall, call)
	h.at = boardMeeting
	h.end(h.post("chair", h.bo), named(0, h.bo, h.cy)...)

	h.at = general
	h.count(idsOf(h.all...), proposal.CountBody{Poll: election, Totals: []uint32{4, 6, 6, 5}, Voters: 7})
	equalSlices(t, "the chair after the recount", h.ana.c.People().Holders("chair"), idsOf(h.bo))
	h.at = boardMeeting
	again := h.post("chair", h.cy)
	equalSlices(t, "the voters", h.ana.proposal(again).Voters, idsOf(h.cy, h.dee, h.all[5]))
	h.end(again, named(0, h.cy, h.dee)...)
	equalSlices(t, "the new chair", h.ana.c.People().Holders("chair"), idsOf(h.cy))
}
