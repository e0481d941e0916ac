package coop_test

import (
	"testing"

	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/wage"
)

func TestMeetingLowersAPayRate(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	id := h.noticeRuns(h.motion(proposal.NewEffect(proposal.EffectPayRate, wage.Rate{From: 100, Unit: "euro", Amount: 1800})))
	p := h.ana.proposal(id)
	h.do(h.bo, proposal.KindFloorAmend,
		proposal.FloorAmendBody{Poll: id, Revision: 1, Title: "Pay 16", Doc: p.Doc, Version: p.Version, Amounts: []int64{1600}})
	h.count(idsOf(h.all...), hands(id, 6, 1))
	h.closePoll(id)
	s := h.ana.c.State()
	got, _ := s.Wages.RateOn(s.People, h.eli.id(), 200)
	equal(t, "the rate", got.Amount, 1600)
}
