package coop_test

import (
	"testing"

	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func TestMeetingOfTwoBoardsCountsOne(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.seatBoard(idsOf(h.bo, h.cy, h.all[5])...)
	election := h.noticeRuns(h.opens(h.bo, h.electionTerms(tally.TypeApprove, 3, h.bo, h.cy, h.dee), fill("board")))
	h.count(idsOf(h.all...), proposal.CountBody{Poll: election, Totals: []uint32{7, 6, 5}, Voters: 7})
	call := meetingCall(h.bo, h.cy)
	call.Board = "Board"
	h.at = h.do(h.bo, meeting.KindCall, call)
	wantAllPresent := func(when string) {
		s, m := h.ana.c.State(), meeting.Meeting{ID: h.at}
		s.Proposals.CountAttendance(s.People, &m, s.People.RoomVoters(), idsOf(h.bo, h.cy, h.dee))
		equal(t, "the attendance "+when, [2]uint32{m.Counted, m.Members}, [2]uint32{3, 3})
	}
	wantAllPresent("at the start")
	h.end(h.post("chair", h.bo), named(0, h.bo, h.cy, h.dee)...)
	h.end(h.boardBudget(), named(no, h.bo, h.cy)...)
	wantAllPresent("after an item of each board")
}
