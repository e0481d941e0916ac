package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

func TestEarlyCloseIsStatedForOnePollAndOneClose(t *testing.T) {
	ana := newMill(t, member.Rules-1).ana
	poll, other := record.ID{1}, record.ID{2}
	closes := func() record.ID {
		body := record.Marshal(proposal.CloseBody{Proposals: []record.ID{poll}})
		return ana.write(proposal.KindClose, body)
	}
	ana.write(coop.KindAck, ana.c.AckBody())
	ana.write(coop.KindAck, coop.EarlyCloseBody(poll))
	equal(t, "the announced rules", ana.c.AnnouncedRules(ana.device()), member.Rules)
	ana.write(coop.KindAck, nil)
	first := closes()
	equal(t, "the poll that it names", ana.c.ClosedEarly(poll, first), true)
	equal(t, "another poll", ana.c.ClosedEarly(other, first), false)
	equal(t, "a later close", ana.c.ClosedEarly(poll, closes()), false)
}
