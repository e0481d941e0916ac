package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

func (h *hall) stands(id record.ID, d *testDevice) {
	h.do(d, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: d.id()})
}

func TestLateNomineeNeedsVotesForASpareSeat(t *testing.T) {
	for _, c := range []struct {
		name  string
		votes bool
		who   int
	}{{"no vote", false, 11}, {"own vote", true, 11}} {
		t.Run(c.name, func(t *testing.T) {
			h := newHall(t, 12)
			h.seatBoard(idsOf(h.bo, h.cy, h.dee)...)
			id := h.opens(h.bo, h.electionTerms(tally.TypeElect, 3, h.bo, h.cy), fill("board"))
			h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Ranked: []proposal.RankedPaper{
				{Marks: []uint16{0, 1}, Copies: 5}, {Marks: []uint16{1, 0}, Copies: 5}}})
			late := h.all[c.who]
			scrutineer := proposal.NominateBody{Poll: id, Person: h.all[4].id()}
			equal(t, "a scrutineer stands", h.all[4].tries(proposal.KindNominate, record.MarshalFields(scrutineer)), "room/concerned")
			h.stands(id, late)
			if c.votes {
				h.cast(id, []*testDevice{late}, 2)
			}
			h.tellerAfter(20)
			h.ends(id, passed, "")
			equal(t, "the late nominee is a director", h.ana.member(late).Holds("board"), false)
		})
	}
}

func TestLateNominationElectsNoRejectedCandidate(t *testing.T) {
	for _, name := range []string{"control", "nomination"} {
		t.Run(name, func(t *testing.T) {
			h := newHall(t, 12)
			id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.dee), fill("cook"))
			h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Totals: []uint32{10, 1}, Voters: 10})
			if name != "control" {
				h.stands(id, h.all[11])
			}
			h.tellerAfter(20)
			h.ends(id, passed, "")
			equal(t, "Dee, with 1 of 10, is elected", h.ana.member(h.dee).Holds("cook"), false)
		})
	}
}

func TestAbsenteesAreAskedAgainAfterAProvisionalCount(t *testing.T) {
	for _, name := range []string{"control", "before", "concurrent"} {
		t.Run(name, func(t *testing.T) {
			h := newHall(t, 9)
			id := h.motion(budgetFor(h.bo, 900_000))
			if name == "before" {
				h.cast(id, h.all[5:], no)
			} else if name == "concurrent" {
				for _, d := range h.all[5:] {
					d.signs(d.ballot(id, no))
				}
			}
			h.count(idsOf(h.all[:5]...), hands(id, 3, 2))
			if name == "control" {
				h.cast(id, h.all[5:], no)
			}
			if name != "control" {
				equal(t, "asked again", h.ana.c.State().Proposals.Asked(h.ana.proposal(id), h.all[8].id()), true)
				h.cast(id, h.all[8:], no)
			}
			equal(t, "still asked", h.ana.c.State().Proposals.Asked(h.ana.proposal(id), h.all[7].id()), false)
			h.tellerAfter(20)
			h.ends(id, rejected, "")
		})
	}
}

func TestWitnessesDoNotEndTheNotice(t *testing.T) {
	h := newHall(t, 12)
	id := h.motion(budgetFor(h.bo, 900_000))
	h.count(idsOf(h.all[:5]...), hands(id, 5, 0))
	h.demand(id, h.all[10:]...)
	h.cast(id, h.all[5:11], no)
	h.do(h.cy, proposal.KindWitness, h.witnessing(id))
	h.do(h.dee, proposal.KindWitness, h.witnessing(id))
	equal(t, "an absentee's ballot", h.all[11].tries(h.all[11].ballot(id, no)), "")
	h.tellerAfter(20)
	h.ends(id, rejected, "")
}

func TestBallotsAfterTheNoticeJoinNoRestoredCount(t *testing.T) {
	h := newHall(t, 12)
	id := h.motion(budgetFor(h.bo, 900_000))
	h.count(idsOf(h.all[:7]...), hands(id, 2, 5))
	h.cast(id, h.all[7:8], yes)
	h.clock += 10 * 24 * 3600_000
	h.do(h.ana, proposal.KindNotice, proposal.NoticeBody{Notice: h.at, Polls: []record.ID{id}})
	equal(t, "a ballot after the notice", h.all[8].tries(h.all[8].ballot(id, yes)), "vote/in-room")
	h.demand(id, h.all[8:10]...)
	h.cast(id, h.all[8:11], yes)
	h.do(h.cy, proposal.KindWitness, h.witnessing(id))
	h.do(h.dee, proposal.KindWitness, h.witnessing(id))
	h.tellerAfter(20)
	h.ends(id, rejected, "")
}

func TestCopyOfAnItemAllowsNoSecondReferral(t *testing.T) {
	h := newHall(t, 12)
	id, foe := h.motion(), h.all[11]
	h.count(idsOf(h.all...), hands(id, 8, 4))
	h.demand(id, h.all[8:]...)
	elsewhere := h.do(foe, meeting.KindCall, meetingCall(foe, h.dee))
	h.opens(foe, proposal.Terms{Type: tally.TypeSimple, Meeting: elsewhere, Follows: id})
	h.at = h.do(h.bo, meeting.KindCall, meetingCall(h.bo, h.cy))
	id = h.opens(h.bo, proposal.Terms{Type: tally.TypeSimple, Meeting: h.at, Follows: id})
	h.count(idsOf(h.all...), hands(id, 8, 4))
	h.demand(id, h.all[8:]...)
	if h.ana.pollOf(id).End == proposal.EndReferred {
		t.Error("a third referred it again")
	}
}

func TestLapsedAdmissionErasesNoApplication(t *testing.T) {
	m := newMill(t, member.Rules)
	guest := m.ana.join("Gus")
	m.all = append(m.all, guest)
	guest.writeApplication("My answers")
	m.expire()
	equal(t, "before", m.ana.has("My answers"), true)
	at := m.do(m.dee, meeting.KindCall, meetingCall(m.dee, m.cy))
	m.opens(m.dee, proposal.Terms{Type: tally.TypeSimple, Meeting: at}, promotion(guest))
	m.do(m.dee, meeting.KindCancel, meeting.CancelBody{Meeting: at})
	m.expire()
	equal(t, "the application is kept", m.ana.has("My answers"), true)
}

func TestLinkedMembersDataExpires(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.bo, member.Sponsor)
	id := m.onPaper(1)[0]
	guest := m.bo.join("Neighbour 0")
	m.all = append(m.all, guest)
	guest.writeApplication("I was ill")
	guest.writeProfile("14 Alder Row")
	m.settle()
	m.signedBy(member.DevicelessChange{Member: id, What: member.ChangeLink, Guest: guest.id()}, m.ana, m.bo)
	m.afterDays(15, m.ana, m.cy)
	m.expire()
	m.leave(guest)
	m.expire()
	left, _ := m.ana.c.People().Members.Get(id)
	equal(t, "gone", left.Gone(), true)
	equal(t, "the application remains", m.ana.has("I was ill"), false)
	equal(t, "the profile remains", m.ana.has("14 Alder Row"), false)
}

func TestLostRunOffKeepsTheFirstRoundsWinner(t *testing.T) {
	tier.Long(t)
	for _, name := range []string{"control", "none", "two ballots"} {
		t.Run(name, func(t *testing.T) {
			h := newHall(t, 9)
			h.bylaw(member.PollClause("approve", member.PollTie), 0, string(tally.TieAgain))
			id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.cy, h.dee), fill("cook"))
			h.cast(id, h.all[:4], 0, 1)
			h.cast(id, h.all[4:8], 0, 2)
			h.conclude(id)
			h.ends(id, passed, proposal.EndRunOff)
			next := h.ana.pollOf(id).Next
			h.cast(next, h.all[:2], 0)
			switch name {
			case "control":
				h.cast(next, h.all[2:4], 0)
			case "none":
				h.cast(next, h.all[2:8])
			}
			h.closePoll(next)
			equal(t, "Bo, with 8 of 8, holds the role", h.ana.member(h.bo).Holds("cook"), true)
		})
	}
}

func TestAuthorizingARoleVoidsNoElection(t *testing.T) {
	for _, name := range []string{"control", "authorization"} {
		t.Run(name, func(t *testing.T) {
			h := newHall(t, 7)
			pat := h.onPaper(1)[0]
			h.seatBoard(idsOf(h.all[4:7]...)...)
			id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 3, h.bo, h.cy), fill("board"))
			h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: pat})
			h.cast(id, h.all, 0, 1, 2)
			h.end(id)
			if name != "control" {
				h.do(h.ana, member.KindAuthorize, member.AuthorizeBody{Owner: pat,
					Terms: member.HelperTerms{Role: "board", May: member.ScopeShifts}})
			}
			h.closePoll(id)
			h.ends(id, passed, "")
			equal(t, "Bo is a director", h.ana.member(h.bo).Holds("board"), true)
			equal(t, "an old director stays", h.ana.member(h.eli).Holds("board"), false)
		})
	}
}

func TestMemberRenewsTheHelperWhoIsTheOnlyOfficer(t *testing.T) {
	m := newMill(t, member.Rules)
	m.decide(proposal.NewEffect(proposal.EffectDeviceless,
		member.DevicelessBody{Names: []string{"Pat"}, Helpers: []member.HelperTerms{euroHelper(m.ana, 1000)}}))
	pat := member.DevicelessID(m.id, "Pat")
	pay := paymentFor(pat, m.id, record.ID{}, 100)
	equal(t, "before", m.ana.tries(coop.KindOnBehalf, pay), "")
	b := work(m.bo, 20_000, 60)
	b.Lines[0].Worker = pat
	m.do(m.ana, hours.KindAdd, b)
	renew := member.AuthorizeBody{Owner: pat, Terms: euroHelper(m.ana, 1000)}
	m.refused(m.bo, "helper/no-officer", member.KindAuthorize, member.AuthorizeBody{Owner: pat, Terms: euroHelper(m.ana, 1001)})
	m.do(m.bo, member.KindAuthorize, renew)
	m.appoint(m.cy, member.Sponsor)
	m.refused(m.bo, "helper/no-officer", member.KindAuthorize, renew)
	equal(t, "after entering Pat's hours", m.ana.tries(coop.KindOnBehalf, pay), "")
}

func TestWitnessesAreOfTwoHouseholds(t *testing.T) {
	h := newHall(t, 12)
	h.household(h.cy, h.dee)
	id := h.motion()
	h.count(idsOf(h.all[:10]...), hands(id, 8, 2))
	h.demand(id, h.all[8:10]...)
	h.do(h.cy, proposal.KindWitness, h.witnessing(id))
	if h.dee.tries(proposal.KindWitness, h.witnessing(id)) == "" {
		t.Error("both witnesses use one account")
	}
}

func TestLateNominationInTheAppElectsNoRejectedCandidate(t *testing.T) {
	h := newHall(t, 12)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.bo, h.dee), fill("cook"))
	h.cast(id, h.all[:3], 0, 1)
	h.cast(id, h.all[3:10], 0)
	h.end(id)
	h.stands(id, h.all[11])
	h.cast(id, h.all[11:], 2)
	h.tellerAfter(20)
	h.ends(id, passed, "")
	equal(t, "Dee, with 3 of 11, is elected", h.ana.member(h.dee).Holds("cook"), false)
}

func TestNomineeOfWhomTheRoomHadNotHeardChangesNoResult(t *testing.T) {
	tier.Long(t)
	for _, kind := range []tally.Type{tally.TypeApprove, tally.TypeElect} {
		for _, when := range []string{"during the count", "before a correction"} {
			h := newHall(t, 12)
			seats, late := 2, h.all[11]
			b := proposal.CountBody{Totals: []uint32{9, 1}, Voters: 9}
			if kind == tally.TypeElect {
				seats, b = 3, proposal.CountBody{Ranked: []proposal.RankedPaper{{Marks: []uint16{0, 1}, Copies: 9}}}
			}
			b.Poll = h.opens(h.bo, h.electionTerms(kind, seats, h.bo, h.dee), fill("cook"))
			if when == "before a correction" {
				h.count(idsOf(h.all[:10]...), b)
			}
			h.stands(b.Poll, late)
			if b.OnPaper = true; kind == tally.TypeApprove {
				b.Totals = []uint32{9, 1, 0} // as a count that was bound to two candidates resolves
			}
			h.count(idsOf(h.all[:10]...), b)
			h.cast(b.Poll, []*testDevice{late}, 2)
			h.tellerAfter(20)
			h.ends(b.Poll, passed, "")
			if h.ana.member(late).Holds("cook") || h.ana.member(h.dee).Holds("cook") != (kind == tally.TypeElect) {
				t.Errorf("%s, nominated %s: the winners are %v", kind, when, h.ana.pollOf(b.Poll).Winners)
			}
		}
	}
}

func TestCandidatesHouseholdDoesNotCountTheElection(t *testing.T) {
	for _, scrutineerHelps := range []bool{true, false} {
		h := newHall(t, 7)
		if scrutineerHelps {
			h.household(h.dee, h.ana)
		} else {
			h.household(h.ana, h.dee)
		}
		id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.cy, h.dee), fill("cook"))
		err := h.ana.c.State().Proposals.CheckScrutineer(h.ana.c.People(), h.ana.id(), h.ana.proposal(id))
		equal(t, "while Dee stands", errorText(err), "room/concerned")

		nomination := proposal.NominateBody{Poll: id, Person: h.dee.id(), Withdraw: true}
		h.do(h.dee, proposal.KindNominate, nomination)
		h.count(idsOf(h.all...), proposal.CountBody{Poll: id, Totals: []uint32{3, 4}, Voters: 7})
		nomination.Withdraw = false
		h.refused(h.dee, "room/concerned", proposal.KindNominate, nomination)
	}
}

func TestAdmissionThatNobodyCouldVoteOnErasesNoApplication(t *testing.T) {
	tier.Long(t)
	m := newMill(t, member.Rules)
	m.withTrustees()
	guest := m.ana.join("Gus")
	m.all = append(m.all, guest)
	guest.writeApplication("My answers")
	m.settle()
	id := m.opens(m.dee, proposal.Terms{Type: tally.TypeSimple, Secret: true}, promotion(guest))
	m.closePoll(id)
	m.ends(id, rejected, proposal.EndNoKey)
	m.expire()
	equal(t, "the application is kept", m.ana.has("My answers"), true)
}

func TestAdmissionWithTooFewSecretBallotsErasesNoApplication(t *testing.T) {
	tier.Long(t)
	m := newMill(t, member.Rules)
	work := m.withTrustees()
	guest := m.ana.join("Gus")
	m.all = append(m.all, guest)
	guest.writeApplication("My answers")
	m.settle()
	id := m.opens(m.dee, proposal.Terms{Type: tally.TypeSimple, Secret: true}, promotion(guest))
	m.do(m.bo, proposal.KindSupport, proposal.SupportBody{Poll: id})
	work()
	for _, d := range m.all[:3] {
		d.seals(id, d.id(), yes)
	}
	m.settle()
	m.closePoll(id)
	m.ends(id, rejected, proposal.EndTooFew)
	m.expire()
	equal(t, "the application is kept", m.ana.has("My answers"), true)
}

func TestOfficersNomineeTakesNoSpareSeatWithoutAVote(t *testing.T) {
	h := newHall(t, 12)
	id, late := h.opens(h.bo, h.electionTerms(tally.TypeElect, 3, h.bo, h.dee), fill("cook")), h.all[11]
	h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: late.id()})
	papers := []proposal.RankedPaper{{Marks: []uint16{0, 1}, Copies: 9}}
	h.count(idsOf(h.all[:10]...), proposal.CountBody{Poll: id, Ranked: papers, OnPaper: true})
	h.tellerAfter(20)
	h.ends(id, passed, "")
	equalSlices(t, "the winners", h.ana.pollOf(id).Winners, []int{0, 1})
}
