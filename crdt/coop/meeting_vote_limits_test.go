package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
)

func TestBallotOffersWhomItMarks(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 2, h.cy, h.dee), fill("cook"))
	h.cast(id, h.all[:2], 0, 1)
	unbound := proposal.BallotBody{Poll: id, Revision: 1, Marks: []uint16{0, 1}, Unseen: []uint16{1}}
	h.cy.add(h.cy.sign(proposal.KindBallot, record.MarshalFields(unbound)))
	h.cast(id, h.all[3:], 0)
	h.end(id)
	h.elects(id, h.cy) // Dee has three of seven ballots
}

func TestLeaverIsNoAbsentee(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	id := h.motion(budgetFor(h.dee, 900))
	h.cast(id, h.all[6:], yes)
	h.leave(h.all[6])
	h.count(idsOf(h.all...), hands(id, 3, 3))
	h.closePoll(h.noticeRuns(id))
	h.ends(id, rejected, "")
}

func TestHelperCannotDeclineForTheirRival(t *testing.T) {
	for _, stake := range []string{"stands", "holds the role"} {
		t.Run(stake, func(t *testing.T) {
			h := newHallIn(t, 7, member.Rules)
			paper, loser := h.onPaper(1), h.eli // Eli is their helper
			if stake != "stands" {
				h.appoint(h.eli, "cook")
				loser = h.dee
			}
			id := h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, loser), fill("cook"))
			h.do(h.bo, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: paper[0]})
			h.cast(id, h.all[:3], 0)
			h.cast(id, h.all[3:], 1)
			if stake != "stands" {
				h.end(id)
			}
			h.force(h.eli, proposal.KindNominate, record.MarshalFields(standDown(id, paper[0])))
			h.conclude(id)
			equalSlices(t, "the cooks", h.ana.c.People().Holders("cook"), paper)
		})
	}
}

func TestSecretRepeatYieldsUntilItIsDecrypted(t *testing.T) {
	tier.Long(t)
	h := newHallIn(t, 7, member.Rules)
	work := h.withTrustees()
	id, repeat := h.motion(budgetFor(h.dee, 900)), record.ID{}
	h.list(idsOf(h.all...))
	h.crossed(hands(id, 6, 1), func() {
		h.do(h.bo, proposal.KindDrop, proposal.ItemBody{Poll: id})
		terms := proposal.Terms{Type: tally.TypeSimple, Meeting: h.at, Follows: id, Repeat: true}
		repeat = h.secretPoll(terms, budgetFor(h.dee, 900))
		for _, d := range h.all {
			d.seals(repeat, d.id(), yes)
		}
		h.settle()
		h.conclude(repeat)
	})
	work()
	h.closePoll(id)
	h.ends(id, passed, "")
	h.ends(repeat, rejected, proposal.EndRepeated)
}

func TestRepeatYieldsToTheWinnersOfAFirstRound(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.bylaw(member.PollClause("approve", member.PollTie), 0, string(tally.TieAgain))
	terms := h.electionTerms(tally.TypeApprove, 2, h.dee, h.bo, h.cy)
	id, repeat := h.opens(h.bo, terms, fill("cook")), record.ID{}
	h.list(idsOf(h.all...))
	h.crossed(proposal.CountBody{Poll: id, Totals: []uint32{6, 4, 4}, Voters: 7}, func() {
		h.do(h.bo, proposal.KindDrop, proposal.ItemBody{Poll: id})
		terms.Follows = id
		repeat = h.opens(h.bo, terms, fill("cook"))
	})
	h.elects(id, h.dee)
	h.elects(proposal.RunOffID(id), h.dee) // nobody voted
	h.cast(repeat, h.all, 1, 2)
	h.end(repeat)
	h.elects(repeat, h.dee)
}

func TestTiedCandidateWhoDeclinedCanStandInTheRunOff(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.bylaw(member.PollClause("approve", member.PollTie), 0, string(tally.TieAgain))
	id := h.noticeRuns(h.opens(h.bo, h.electionTerms(tally.TypeApprove, 1, h.bo, h.dee, h.cy), fill("cook")))
	h.count(idsOf(h.all...), proposal.CountBody{Poll: id, Totals: []uint32{1, 3, 3}, Voters: 7})
	h.withdraws(id, h.dee)
	h.closePoll(id)
	runOff := proposal.RunOffID(id)
	equalSlices(t, "who cannot win", h.ana.pollOf(runOff).Retired(), []int{0})
	h.stands(runOff, h.dee)
	h.cast(runOff, h.all, 0)
	h.end(runOff)
	h.elects(runOff, h.dee)
}
