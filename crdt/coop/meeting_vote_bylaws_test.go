package coop_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

func TestItemKeepsItsNoticePeriod(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	daysOf := func(id record.ID) int64 {
		held := func(record.ID) (int64, bool) { return 0, true }
		end, _ := h.ana.c.State().Proposals.ItemTimes(h.ana.c.People(), h.ana.proposal(id), held)
		return end / (24 * time.Hour).Milliseconds()
	}
	first := h.motion()
	for _, days := range []int64{30, 5} {
		h.bylaw(member.MeetingNotice, days, "")
		equal(t, "the notice of the earlier item", daysOf(first), 14)
		equal(t, "the notice of a new item", daysOf(h.motion()), days)
	}
	late := h.motion()
	h.list(idsOf(h.all[:5]...))
	h.declare(h.result(hands(late, 3, 2), proposal.Declaring{Early: true}))
	equal(t, "the notice after an early result", daysOf(late), 5)
}

func TestMeetingKeepsItsProxies(t *testing.T) {
	h := newHallIn(t, 7, member.Rules)
	h.bylaw(member.ProxyMax, 1, "")
	id := h.motion()
	h.bylaw(member.ProxyMax, 0, "")
	roll := proposal.RollBody{
		Meeting: h.at, Present: idsOf(h.bo, h.cy),
		Proxies: []proposal.WrittenProxy{{Member: h.dee.id(), Holder: h.bo.id()}},
	}
	h.do(h.ana, proposal.KindRoll, roll)
	h.do(h.eli, proposal.KindRoll, roll)
	equal(t, "present or represented", h.result(hands(id, 2, 1), proposal.Declaring{}).Result.Counted, 3)
}
