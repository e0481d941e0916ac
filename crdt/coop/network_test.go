package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
)

// linkedMill is in a network with a limit of 1000. Bo is its delegate and helps Mrs Lind, and Ana is its officer.
type linkedMill struct {
	helpedMill
	outside record.ID
}

func ringTerms(id byte, limit int64, delegate *testDevice) proposal.Effect {
	return proposal.NewEffect(proposal.EffectNetwork, network.Terms{
		ID: record.ID{id}, Name: "Ring", Unit: "hour", Limit: limit, Delegates: []record.ID{delegate.id()},
	})
}

func newLinkedMill(t *testing.T) linkedMill {
	m := newHelpedMill(t)
	m.decide(ringTerms(1, 1000, m.bo))
	link, _ := m.ana.c.State().Network.Link()
	return linkedMill{m, link.Account}
}

func onceOf(key byte, from, to record.ID, amount int64) network.OnceBody {
	return network.OnceBody{Key: record.ID{key}, From: from, To: to, Unit: "hour", Amount: amount}
}

func returning(id record.ID) network.FinishBody {
	return network.FinishBody{Payment: id, Refusal: network.NoAddress}
}

func (m *mill) hasHours(owner record.ID, want int64) {
	m.t.Helper()
	equal(m.t, "balance", m.ana.c.State().Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: owner}).Balance, want)
}

func (m *mill) carries(who *testDevice, b network.OnceBody, want network.Refusal) record.ID {
	m.t.Helper()
	id := m.do(who, network.KindOnce, b)
	got, _ := m.ana.c.State().Network.Outcomes.Get(network.Key(b.From, b.Key))
	equal(m.t, "outcome", got, network.Outcome{Record: id, Refusal: want})
	return id
}

func TestNetworkKeyHasOneOutcome(t *testing.T) {
	m := newLinkedMill(t)
	paid := m.carries(m.bo, onceOf(1, m.outside, m.cy.id(), 600), "")
	m.carries(m.bo, onceOf(2, m.outside, m.cy.id(), 401), network.OverLimit)
	m.carries(m.bo, onceOf(3, m.outside, m.till, 1), network.NoMember)
	givenUp := onceOf(4, m.outside, m.cy.id(), 0)
	givenUp.Refusal = network.NoFit
	m.carries(m.bo, givenUp, network.NoFit)
	for key := range byte(4) {
		m.refused(m.bo, network.Done, network.KindOnce, onceOf(key+1, m.outside, m.cy.id(), 1))
	}
	m.sendsHours(m.cy, "outside/no-refund", ledger.TransferBody{To: m.outside, Amount: 1, Reverses: paid})
	m.refused(m.bo, network.Done, network.KindFinish, returning(paid))
	m.hasHours(m.cy.id(), 600)
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
}

func TestNetworkDelegateGainsNothingAlone(t *testing.T) {
	m := newLinkedMill(t)
	m.household(m.dee, m.bo)
	m.refused(m.bo, "outside/not-delegate", network.KindOnce, onceOf(1, m.cy.id(), m.eli.id(), 5))
	m.refused(m.bo, "outside/not-delegate", network.KindOnce, onceOf(1, m.bo.id(), m.eli.id(), 5))
	m.refused(m.ana, "outside/not-delegate", network.KindOnce, onceOf(1, m.outside, m.eli.id(), 5))
	m.refused(m.cy, "outside/not-delegate", network.KindReport, network.Report{})
	m.carries(m.bo, onceOf(1, m.outside, m.lind, 5), "")
	for i, used := range []*testDevice{m.bo, m.dee} {
		b := onceOf(byte(2+i), m.outside, used.id(), 5)
		m.refused(m.bo, network.OwnBenefit, network.KindOnce, b)
		m.refused(m.cy, "outside/not-delegate", network.KindOnce, b)
		m.carries(m.ana, b, "")
	}
	own := m.sendsHours(m.bo, "", ledger.TransferBody{To: m.outside, Amount: 5})
	m.refused(m.bo, network.OwnBenefit, network.KindFinish, returning(own))
	m.decide(ringTerms(1, 1000, m.cy))
	m.refused(m.bo, "outside/not-delegate", network.KindOnce, onceOf(9, m.outside, m.eli.id(), 5))
}

func TestNetworkReturnsAPaymentWholeAndOnce(t *testing.T) {
	m := newLinkedMill(t)
	m.decide(proposal.NewEffect(proposal.EffectLevy,
		period.LevyBody{Name: "Fee", Unit: "hour", Kind: ledger.LevyTrade, Rate: 100_000}))
	pay := func(n int64) ledger.TransferBody { return ledger.TransferBody{To: m.outside, Unit: "hour", Amount: n} }
	slip := m.spends(110, ledger.KindTransfer, record.Marshal(pay(100)))
	m.do(m.bo, network.KindFinish, returning(slip))
	equal(t, "the helper's spending", m.spentFor(m.lind, m.bo), 0)

	sent := m.sendsHours(m.eli, "", pay(1000))
	m.hasHours(m.eli.id(), -1100)
	m.sendsHours(m.cy, "outside/limit", pay(1))
	m.carries(m.bo, onceOf(1, m.outside, m.cy.id(), 1001), "")
	m.refused(m.bo, network.Waits, network.KindFinish, returning(sent))
	m.decide(ringTerms(1, 0, m.bo), proposal.NewEffect(proposal.EffectAdjust,
		period.AdjustBody{From: m.id, To: m.outside, Unit: "hour", Amount: 1, Note: "Dues"}))
	m.sendsHours(m.cy, "outside/closed", pay(1))
	m.carries(m.bo, onceOf(2, m.outside, m.cy.id(), 1), network.Closed)
	m.effectFails(ringTerms(2, 5, m.bo), "outside/second")
	m.force(m.eli, member.KindLeave, nil)
	m.do(m.bo, network.KindFinish, returning(sent))
	m.refused(m.bo, network.Done, network.KindFinish, returning(sent))
	m.hasHours(m.eli.id(), 0)
	s := m.ana.c.State()
	equal(t, "decided", s.Network.Adjusted(s.Ledger), 1)
}

func TestNetworkMembersPayOnlyTheirOwn(t *testing.T) {
	m := newMill(t, member.Rules)
	m.bylaw(member.MembersAre, 0, member.Coops)
	m.effectFails(ringTerms(1, 5, m.bo), "outside/nested")
	bo, cy := m.bo.id(), m.cy.id()
	m.refused(m.cy, "outside/not-delegate", network.KindOnce, onceOf(1, bo, cy, 5))
	m.carries(m.dee, onceOf(1, m.dee.id(), cy, 1_000_000), network.OverLimit) // this leaves Bo's key unused
	delivered, open := m.carries(m.bo, onceOf(1, bo, cy, 5), ""), m.carries(m.bo, onceOf(2, bo, cy, 7), "")
	m.do(m.cy, network.KindFinish, network.FinishBody{Payment: delivered})
	m.refused(m.cy, network.Done, network.KindFinish, returning(delivered))
	m.sendsHours(m.cy, "outside/no-refund", ledger.TransferBody{To: bo, Amount: 5, Reverses: delivered})
	m.refused(m.bo, "outside/not-delegate", network.KindFinish, returning(open))
	m.refused(m.ana, "outside/not-delegate", network.KindFinish, returning(open))
	m.force(m.cy, member.KindLeave, nil)
	m.do(m.ana, network.KindFinish, returning(open))
	m.hasHours(bo, -5)
	m.do(m.bo, network.KindHome, network.Home{Coop: record.ID{1}})
	m.refused(m.bo, network.Done, network.KindHome, network.Home{Coop: record.ID{2}})
}

func TestNetworkIsUnknownToEarlierRules(t *testing.T) {
	m := newMill(t, member.Networks.Since()-1)
	for _, kind := range []string{network.KindOnce, network.KindFinish, network.KindHome, network.KindReport} {
		_, problem := m.force(m.bo, kind, record.MarshalFields(network.Home{}))
		refuse(t, problem, "act/unknown")
		equal(t, "a helper's scope", coop.ScopeOf(kind), 0)
	}
	m.effectFails(ringTerms(1, 5, m.bo), member.NeedsUpgrade)
	refuse(t, errorText(m.ana.c.People().CheckClause(member.MembersAre, 0, member.Coops)), "clause/unknown")
}

func TestNetworkOfficerCannotPayWhoeverNamesADelegate(t *testing.T) {
	m := newLinkedMill(t)
	m.shareAccount(m.dee, m.bo)
	b := onceOf(1, m.outside, m.dee.id(), 1000)
	m.refused(m.ana, "outside/not-delegate", network.KindOnce, b)
	m.carries(m.bo, b, "")
	m.refused(m.bo, "helper/approved-money", coop.KindOnBehalf, requestFor(m.dee.id(), m.eli.id(), 1))
}

func TestNetworkPaymentIsNotReturnedAgainByADecision(t *testing.T) {
	m := newLinkedMill(t)
	for _, delegateFirst := range []bool{false, true} {
		sent := m.sendsHours(m.eli, "", ledger.TransferBody{To: m.outside, Amount: 100})
		correction := proposal.NewEffect(proposal.EffectAdjust,
			period.AdjustBody{From: m.outside, To: m.eli.id(), Unit: "hour", Amount: 100, Corrects: sent, Note: "Lost"})
		if !delegateFirst {
			m.decide(correction)
		}
		m.do(m.bo, network.KindFinish, returning(sent))
		m.effectFails(correction, "reversal/too-much")
		m.hasHours(m.eli.id(), 0)
	}
}
