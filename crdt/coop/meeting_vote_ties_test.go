package coop_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func TestCastingVoteOnABoard(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.seatBoard(idsOf(h.bo, h.cy, h.dee, h.all[5], h.all[6])...)
	call := meetingCall(h.bo, h.cy)
	call.Board = "board"
	h.at = h.do(h.bo, meeting.KindCall, call)
	votes := slices.Concat(named(yes, h.bo, h.cy), named(no, h.dee, h.all[5]))
	slices.SortFunc(votes, byDirector)
	b := proposal.ConclusionBody{Poll: h.motion(byBoard), Revision: 1, Votes: votes, Casting: "yes"}
	h.bylaw(member.CastingVote, 0, member.ByChair)
	h.refused(h.bo, "room/no-casting", proposal.KindConclude, b)
	for vote, want := range map[string]proposal.Status{"yes": passed, "no": rejected} {
		b.Poll, b.Casting = h.motion(byBoard), vote
		h.do(h.bo, proposal.KindConclude, b)
		h.do(h.cy, proposal.KindConclude, b)
		h.ends(b.Poll, want, "")
	}
}

func TestSecondRoundWithoutAMajority(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.dee, h.all[5], h.all[6]), fill("cook"))
	h.list(idsOf(h.all...))
	for want, b := range map[string]proposal.CountBody{
		"[0] []":     {Totals: []uint32{4, 1, 1}},
		"[] [0 1 2]": {Totals: []uint32{3, 2, 1}, Lot: 7},
		"[1] []":     {Totals: []uint32{3, 2, 1}, RunOff: []uint32{2, 3, 0}},
	} {
		b.Poll, b.Voters = id, 6
		r := h.result(b, proposal.Declaring{Majority: true}).Result
		equal(t, "winners and tied", fmt.Sprint(r.Winners, r.Tied), want)
	}
}
