package coop_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
)

// TestArchiveCanServeAsTeller has an archive and one of two other tellers confirm a payment and close a vote.
func TestArchiveCanServeAsTeller(t *testing.T) {
	for _, rules := range []int64{2, member.Rules} {
		m := newMill(t, rules)
		pi := m.ana.join("Pi")
		m.decide(proposal.Effect{Kind: proposal.EffectArchive, Member: pi.id()})
		try := func(kind string, body []byte) string { return errorText(pi.pull(m.ana).c.Try(pi.device(), kind, body)) }
		poll := m.ana.open()
		expire := record.MarshalFields(order.DeadlineBody{Order: poll})
		refuse(t, try(order.KindExpire, expire), "member/archive")
		archive := try(order.KindExpire, expire)
		equal(t, "it may reveal without a seat", try(proposal.KindReveal, nil) != archive, rules > 2)
		seats := []record.Key{pi.device(), m.ana.device(), m.bo.device()}
		m.decided(proposal.Effect{Kind: proposal.EffectTellers, Keys: seats})
		if equal(t, "it has a seat", m.ana.c.People().IsTeller(pi.id()), rules > 2); rules == 2 {
			continue
		}
		refuse(t, try(order.KindExpire, expire), "order/")
		refuse(t, try(proposal.KindCast, vote(poll, proposal.Yes)), "member/archive")
		refuse(t, try(ledger.KindTransfer, transfer(m.id, 1)), "member/archive")
		refuse(t, try(member.KindLeave, nil), "member/teller")

		m.bo.pay(m.id, 3)
		commitAll(pi, m.bo)
		for _, teller := range []*testDevice{pi, m.bo} {
			due, _ := teller.c.Due(teller.device(), time.UnixMilli(m.clock).AddDate(0, 0, 31))
			for _, r := range due {
				teller.act(r.Kind, r.Body)
			}
		}
		commitAll(pi, m.bo)
		equal(t, "pending acts", m.bo.c.Provisional(), 0)
		equal(t, "the vote is open", m.bo.proposal(poll).Status == proposal.StatusOpen, false)
		same(pi, m.ana.pull(pi))
	}
}
