package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

const (
	open, passed, rejected = proposal.StatusOpen, proposal.StatusPassed, proposal.StatusRejected
	yes, no                = tally.MarkYes, tally.MarkNo
)

func TestTwoMembersCannotTakeTheBoard(t *testing.T) {
	h := newHall(t, 8)
	h.seatBoard(idsOf(h.ana, h.dee, h.eli)...)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 3, h.bo, h.cy), fill("board"))
	h.cast(id, h.all[1:3], 0, 1)
	h.end(id)
	h.signMinutes()
	h.tellerAfter(12)
	h.ends(id, open, "")

	h.do(h.dee, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.dee.id()})
	h.cast(id, h.all[3:], 2)
	h.tellerAfter(15)
	h.ends(id, passed, "")
	equal(t, "the board", h.ana.c.People().Holders("board")[0], h.dee.id())
	equal(t, "its size", len(h.ana.c.People().Holders("board")), 1)
}

func TestLateNominationGivesTimeToVote(t *testing.T) {
	h := newHall(t, 5)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo), fill("cook"))
	h.cast(id, h.all[1:4], 0)
	h.end(id)
	h.clock += 13 * 24 * 3600_000
	h.do(h.dee, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.dee.id()})
	h.tellerAfter(2)
	h.ends(id, open, "")
	h.tellerAfter(3)
	h.ends(id, passed, "")
}

func TestConclusionIsFinalOnceTheNoticeHasRun(t *testing.T) {
	h := newHall(t, 5)
	id, election := h.motion(), h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo), fill("cook"))
	h.tellerAfter(13)
	equal(t, "stated after 13 days", h.ana.pollOf(id).Conduct.NoticeRun, false)
	h.refused(h.dee, "room/no-notice-due", proposal.KindNotice, proposal.NoticeBody{Notice: h.at, Polls: []record.ID{id}})
	h.refused(h.ana, "room/no-notice-due", proposal.KindNotice, proposal.NoticeBody{Notice: id, Polls: []record.ID{id}})
	h.tellerAfter(14)
	h.cast(id, h.all[1:2], yes)
	h.end(id)
	h.end(election)
	h.cast(id, h.all[1:], no)
	h.refused(h.dee, "room/no-nominations", proposal.KindNominate, proposal.NominateBody{Poll: election, Person: h.dee.id()})
	h.closePoll(id)
	equal(t, "the count", h.ana.proposal(id).Count, proposal.Count{Yes: 1})
}

func TestMovingAMeetingVoidsTheStatementOfNotice(t *testing.T) {
	h := newHall(t, 5)
	id := h.motion()
	h.tellerAfter(14)
	h.do(h.bo, meeting.KindMove, meeting.MoveBody{Meeting: h.at, Title: "Sooner", Version: []record.ID{agendaID}, Start: 50})
	equal(t, "the notice has run", h.ana.pollOf(id).Conduct.NoticeRun, false)
}

func TestOnlyAFirstBallotReopensAProvisionalConclusion(t *testing.T) {
	h := newHall(t, 5)
	h.bylaw(member.ProxyMax, 2, "")
	id := h.motion()
	h.cast(id, h.all[1:3], yes)
	h.end(id)
	h.cast(id, h.all[1:2], no)
	h.do(h.eli, proposal.KindProxy, proposal.ProxyBody{Holder: h.cy.id()})
	_, proxies := h.ana.c.State().Proposals.Forecast(h.ana.c.People(), h.ana.proposal(id))
	equal(t, "after a changed ballot", h.ana.proposal(id).Count, proposal.Count{Yes: 2})
	equal(t, "proxies that were granted too late", len(proxies), 0)
	h.cast(id, h.all[3:4], no)
	h.cast(id, h.all[1:2], no)
	equal(t, "after a first ballot", h.ana.proposal(id).Count, proposal.Count{Yes: 1, No: 2})
}

func TestOnlyEveryVotersOwnBallotWaivesTheNotice(t *testing.T) {
	h := newHall(t, 5)
	id := h.motion()
	h.cast(id, h.all[:4], yes)
	h.end(id)
	h.tellerAfter(0)
	h.ends(id, open, "")
	h.cast(id, h.all[4:], no)
	h.tellerAfter(0)
	h.ends(id, passed, "")

	h.onPaper(1)
	id = h.motion()
	h.cast(id, h.all, yes)
	h.end(id)
	h.tellerAfter(0)
	h.ends(id, open, "")
}

func TestAbsenteesJoinACountAtShortNotice(t *testing.T) {
	h := newHall(t, 9)
	early, due := h.motion(budgetFor(h.bo, 900_000)), h.motion()
	h.count(idsOf(h.all[:4]...), hands(early, 3, 0))
	equal(t, "a second vote by someone present", h.dee.tries(proposal.KindCast, vote(early, proposal.No)), "vote/in-room")
	h.cast(early, h.all[5:], no)
	equal(t, "the count", h.ana.proposal(early).Count, proposal.Count{Yes: 3, No: 4})
	h.tellerAfter(14)
	h.ends(early, rejected, "")

	h.count(nil, hands(due, 3, 0))
	equal(t, "a vote after the notice", h.all[8].tries(proposal.KindCast, vote(due, proposal.No)), "vote/in-room")
}

func TestRunOffStandsWhileTheSameCandidatesAreTied(t *testing.T) {
	tier.Long(t)
	for name, c := range map[string]struct {
		absentees [][]int
		winner    int
	}{
		"only a nomination": {nil, 1},
		"the tie remains":   {[][]int{{0}, {1}}, 1},
		"the tie is broken": {[][]int{{0}}, 0},
	} {
		h := newHall(t, 9)
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo, h.cy), fill("cook"))
		h.count(idsOf(h.all[:6]...), proposal.CountBody{Poll: id, Totals: []uint32{3, 3}, Voters: 6, RunOff: []uint32{2, 4}})
		h.do(h.dee, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: h.dee.id()})
		for i, marks := range c.absentees {
			h.cast(id, h.all[6+i:7+i], marks...)
		}
		h.closePoll(id)
		equal(t, name, slices.Equal(h.ana.pollOf(id).Winners, []int{c.winner}), true)
	}
}

func TestNewMemberVotesUntilTheItemIsConcluded(t *testing.T) {
	h := newHall(t, 5)
	waiting, concluded := h.motion(), h.motion()
	h.cast(concluded, h.all[:3], yes)
	h.end(concluded)
	h.grow(6)
	h.cast(waiting, h.all[5:], yes)
	refuse(t, h.all[5].tries(proposal.KindCast, vote(concluded, proposal.No)), "vote/not-asked")
	there := h.ana.c.State().Proposals.Membership(h.ana.c.People(), h.ana.proposal(concluded))
	equal(t, "the members in its second count", there.Members, 5)
}

func TestAttendanceGivesAVoteInTheAppNoQuorum(t *testing.T) {
	h := newHall(t, 12)
	h.bylaw(member.MeetingQuorum, 50, "")
	id := h.motion(proposal.NewEffect(proposal.EffectAdjust,
		period.AdjustBody{From: h.id, To: h.bo.id(), Unit: "euro", Amount: 900_000, Note: "Mine"}))
	h.count(idsOf(h.all...), hands(h.motion(), 1, 0))
	h.cast(id, h.all[:5], yes)
	h.end(id)
	h.closePoll(id)
	h.ends(id, rejected, proposal.EndInquorate)
}

func TestMoneyNeedsThreeOwnVotesInTheApp(t *testing.T) {
	h := newHall(t, 8)
	h.bylaw(member.ProxyMax, 2, "")
	h.do(h.dee, proposal.KindProxy, proposal.ProxyBody{Holder: h.bo.id()})
	two, three, opinion := h.motion(budgetFor(h.bo, 100)), h.motion(budgetFor(h.bo, 100)), h.motion()
	election := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo), fill("cook"))
	h.cast(two, h.all[1:3], yes)
	h.cast(opinion, h.all[1:3], yes)
	h.cast(election, h.all[1:3], 0)
	h.cast(three, h.all[:3], yes)
	for _, id := range []record.ID{two, three, opinion, election} {
		h.end(id)
		h.closePoll(id)
	}
	h.ends(two, rejected, proposal.EndFewVotes)
	h.ends(election, rejected, "")
	h.ends(three, passed, "")
	h.ends(opinion, passed, "")
}

func TestDemandNeverPassesWhatTheRoomDefeated(t *testing.T) {
	h := newHall(t, 5)
	present := append(h.onPaper(30), idsOf(h.all...)...)
	id := h.motion(budgetFor(h.bo, 900_000))
	h.count(present, hands(id, 3, 32))
	h.demand(id, h.bo, h.cy)
	h.cast(id, h.all[1:4], yes)
	h.cast(id, []*testDevice{h.ana, h.eli}, no)
	h.closePoll(id)
	h.ends(id, rejected, proposal.EndUnconfirmed)
}

func TestSuspendedCountStandsOnlyIfConfirmed(t *testing.T) {
	h := newHall(t, 12)
	byApp, byWitnesses, byNobody := h.motion(budgetFor(h.bo, 100)), h.motion(budgetFor(h.bo, 100)), h.motion()
	for _, id := range []record.ID{byApp, byWitnesses, byNobody} {
		h.count(idsOf(h.all[:10]...), hands(id, 8, 2))
		h.refused(h.cy, "room/not-suspended", proposal.KindWitness, h.witnessing(id))
		h.demand(id, h.all[8:10]...)
	}
	h.cast(byApp, h.all[:3], yes)

	witnessing := h.witnessing(byWitnesses)
	h.refused(h.ana, "room/no-witness", proposal.KindWitness, witnessing)
	h.refused(h.bo, "room/no-witness", proposal.KindWitness, witnessing)
	h.refused(h.all[11], "room/not-present", proposal.KindWitness, witnessing)
	h.refused(h.cy, "room/not-waiting", proposal.KindWitness, proposal.WitnessBody{Poll: byWitnesses, Count: h.at})
	h.do(h.cy, proposal.KindWitness, witnessing)
	h.refused(h.cy, "room/signed", proposal.KindWitness, witnessing)
	h.do(h.dee, proposal.KindWitness, witnessing)
	h.do(h.dee, proposal.KindWitness, h.witnessing(byNobody))

	h.tellerAfter(30)
	h.ends(byApp, passed, "")
	h.ends(byWitnesses, passed, "")
	equal(t, "the restored count", h.ana.proposal(byWitnesses).Count, proposal.Count{Yes: 8, No: 2})
	h.ends(byNobody, rejected, proposal.EndUnconfirmed)
}

func TestAThirdCanDelayAnItemOnce(t *testing.T) {
	h := newHall(t, 12)
	first := h.motion()
	h.count(idsOf(h.all...), hands(first, 8, 4))
	h.demand(first, h.all[9:]...)
	h.ends(first, open, "")
	h.demand(first, h.all[8])
	h.ends(first, rejected, proposal.EndReferred)

	h.at = h.do(h.bo, meeting.KindCall, meetingCall(h.bo, h.cy))
	again := h.opens(h.bo, proposal.Terms{Type: tally.TypeSimple, Meeting: h.at, Follows: first})
	h.count(idsOf(h.all...), hands(again, 8, 4))
	h.demand(again, h.all[8:]...)
	h.do(h.bo, proposal.KindWitness, h.witnessing(again))
	h.do(h.cy, proposal.KindWitness, h.witnessing(again))
	h.closePoll(again)
	h.ends(again, passed, "")
}

func TestRejectedCandidateIsNotElected(t *testing.T) {
	for _, kind := range []tally.Type{tally.TypeApprove, tally.TypeElect} {
		h := newHall(t, 7)
		h.appoint(h.dee, "cook")
		inApp := h.opens(h.bo, h.electionTerms(kind, 1, h.cy), fill("cook"))
		h.cast(inApp, h.all[:3], 0)
		h.cast(inApp, h.all[3:6])
		h.conclude(inApp)
		h.ends(inApp, rejected, "")

		onPaper := h.opens(h.bo, h.electionTerms(kind, 1, h.cy), fill("cook"))
		b := proposal.CountBody{Poll: onPaper, OnPaper: true, None: 3, Blank: 1, Spoiled: 1, Totals: []uint32{2}, Voters: 5}
		if kind == tally.TypeElect {
			b.Totals, b.Voters, b.Ranked = nil, 0, []proposal.RankedPaper{{Marks: []uint16{0}, Copies: 2}}
		}
		h.count(idsOf(h.all...), b)
		a, _ := h.ana.c.State().Proposals.Assemblies.Get(h.at)
		b.Roll, b.Revision, b.Spoiled = a.Roll.Record, 1, 2
		h.refused(h.ana, "room/cast", proposal.KindCount, b)
		h.closePoll(onPaper)
		h.ends(onPaper, rejected, "")
		equal(t, "the holder stays", h.ana.member(h.dee).Holds("cook"), true)
	}
}

func TestWithdrawnCandidateCountsButCannotReturn(t *testing.T) {
	h := newHall(t, 5)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.cy, h.eli), fill("cook"))
	nomination := proposal.NominateBody{Poll: id, Person: h.eli.id(), Withdraw: true}
	h.do(h.eli, proposal.KindNominate, nomination)
	h.count(idsOf(h.all...), proposal.CountBody{Poll: id, Totals: []uint32{4, 0}, Voters: 5})
	nomination.Withdraw = false
	h.refused(h.eli, "room/concerned", proposal.KindNominate, nomination)
	h.closePoll(id)
	h.ends(id, passed, "")
}

func TestMemberWithoutDeviceCanHoldARoleThatSignsNothing(t *testing.T) {
	h := newHall(t, 5)
	neighbour := h.onPaper(1)[0]
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo), fill("cook"))
	h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: neighbour})
	h.cast(id, h.all, 1)
	h.conclude(id)
	equal(t, "elected", slices.Equal(h.ana.c.People().Holders("cook"), []record.ID{neighbour}), true)
	h.effectFails(proposal.Effect{Kind: proposal.EffectOffice, Member: neighbour, Name: member.Buyer, On: true}, "deviceless/cannot")
}

func TestOpenItemKeepsItsCountingAtTheAdoption(t *testing.T) {
	h := &hall{mill: newMill(t, rules3)}
	h.at = h.do(h.bo, meeting.KindCall, meetingCall(h.bo, h.cy))
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo), fill("cook"))
	h.decide(proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules})
	h.cast(id, h.all[:1], 0)
	h.cast(id, h.all[1:])
	h.conclude(id)
	h.ends(id, passed, "")
}

func TestAddendumNeedsBothOfficersAndFinalMinutes(t *testing.T) {
	h := newHall(t, 5)
	typo := meeting.AddendumBody{Meeting: h.at, Text: "Read 900 for 90."}
	signed := func() int {
		all, _ := h.ana.c.State().Meetings.Addenda.Get(h.at)
		return len(all.Signed)
	}
	h.refused(h.bo, "meeting/not-final", meeting.KindAddendum, typo)
	h.signMinutes()
	h.refused(h.dee, "meeting/not-signer", meeting.KindAddendum, typo)
	h.refused(h.bo, "meeting/addendum-length", meeting.KindAddendum, meeting.AddendumBody{Meeting: h.at, Text: " "})
	h.do(h.bo, meeting.KindAddendum, typo)
	h.do(h.bo, meeting.KindAddendum, typo)
	h.do(h.cy, meeting.KindAddendum, meeting.AddendumBody{Meeting: h.at, Text: "Read 9 for 90."})
	equal(t, "signed without agreement", signed(), 0)
	h.do(h.cy, meeting.KindAddendum, typo)
	equal(t, "signed", signed(), 1)
}

func TestMinutesCountTheMembersOfTheMeetingsDay(t *testing.T) {
	for rules, members := range map[int64]uint32{rules3: 8, member.Rules: 6} {
		h := &hall{mill: newMill(t, rules)}
		h.at = h.do(h.bo, meeting.KindCall, meetingCall(h.bo, h.cy))
		h.grow(6)
		h.clock += 7 * 24 * 3600_000
		h.grow(9)
		h.leave(h.dee)
		preview, minutes := meeting.Meeting{ID: h.at}, meetingMinutes(h.at, 1, h.bo, h.cy, h.dee)
		h.ana.c.CountAttendance(&preview, minutes.Present)
		h.do(h.bo, meeting.KindSign, minutes)
		h.do(h.cy, meeting.KindSign, minutes)
		m, _ := h.ana.c.State().Meetings.Meetings.Get(h.at)
		equal(t, "members", m.Members, members)
		equal(t, "Dee, who has left since, is counted", m.Counted == 3, rules == member.Rules)
		equal(t, "members before the signatures", preview.Members, members)
	}
}
