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

func asking(key byte, to record.ID, amount int64) network.RequestBody {
	return network.RequestBody{Key: record.ID{key}, To: to, Amount: amount}
}

func approving(request record.ID) network.AnswerBody { return network.AnswerBody{Request: request} }

func (m *mill) waitingRequests() int {
	s := m.ana.c.State()
	return len(s.Network.Requests(s.People))
}

func TestNetworkRequestIsPaidOnceAndAsAsked(t *testing.T) {
	m := newLinkedMill(t)
	bo := m.bo.id()
	m.refused(m.cy, "outside/not-delegate", network.KindRequest, asking(1, m.cy.id(), 5))
	m.refused(m.bo, "outside/needless-request", network.KindRequest, asking(1, m.cy.id(), 5))
	m.refused(m.bo, "amount/out-of-range", network.KindRequest, asking(1, bo, 0))
	first := m.do(m.bo, network.KindRequest, asking(1, bo, 200))
	m.refused(m.bo, network.Done, network.KindRequest, asking(1, bo, 900))
	m.hasHours(bo, 0)
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())

	m.do(m.ana, network.KindAnswer, approving(first))
	m.refused(m.ana, network.Done, network.KindAnswer, approving(first))
	m.refused(m.ana, network.Done, network.KindOnce, onceOf(1, m.outside, bo, 200))
	m.refused(m.bo, network.Done, network.KindRequest, asking(1, bo, 200))
	m.hasHours(bo, 200)

	overtaken := m.do(m.bo, network.KindRequest, asking(2, bo, 30))
	m.carries(m.ana, onceOf(2, m.outside, bo, 30), "")
	m.refused(m.ana, network.Done, network.KindAnswer, approving(overtaken))
	tooMuch := m.do(m.bo, network.KindRequest, asking(3, bo, 771))
	m.do(m.ana, network.KindAnswer, approving(tooMuch))
	doubted := m.do(m.bo, network.KindRequest, asking(4, bo, 1))
	m.do(m.ana, network.KindAnswer, network.AnswerBody{Request: doubted, Decline: true})
	for key, want := range map[byte]network.Refusal{3: network.OverLimit, 4: network.Closed} {
		got, _ := m.ana.c.State().Network.Outcomes.Get(network.Key(m.outside, record.ID{key}))
		equal(t, "refusal", got.Refusal, want)
	}
	m.hasHours(bo, 230)
	equal(t, "requests", m.waitingRequests(), 0)
}

func TestNetworkRequestNeedsAnIndependentApprover(t *testing.T) {
	m := newLinkedMill(t)
	forBo := m.do(m.bo, network.KindRequest, asking(1, m.bo.id(), 5))
	m.refused(m.bo, "outside/not-approver", network.KindAnswer, approving(forBo))
	m.refused(m.cy, "outside/not-approver", network.KindAnswer, approving(forBo)) // Ana is an officer

	m.decide(ringTerms(1, 1000, m.ana))
	m.household(m.ana, m.dee)
	m.shareAccount(m.ana, m.cy)
	guest := m.ana.join("Fay")
	m.settle()
	guest.pull(m.ana)
	forAna := m.do(m.ana, network.KindRequest, asking(2, m.ana.id(), 7))
	refuse(t, guest.pull(m.ana).tries(network.KindAnswer, approving(forAna)), "outside/not-approver")
	for _, unfit := range []*testDevice{m.ana, m.dee} {
		m.refused(unfit, "outside/not-approver", network.KindAnswer, approving(forAna))
	}
	m.refused(m.cy, "outside/not-delegate", network.KindOnce, onceOf(2, m.outside, m.ana.id(), 7))
	m.do(m.cy, network.KindAnswer, approving(forAna))
	m.hasHours(m.ana.id(), 7)
	m.refused(m.cy, "helper/approved-money", coop.KindOnBehalf, requestFor(m.ana.id(), m.eli.id(), 1))
}

func TestNetworkRequestReturnsADelegatesPayment(t *testing.T) {
	m := newLinkedMill(t)
	m.decide(proposal.NewEffect(proposal.EffectLevy,
		period.LevyBody{Name: "Fee", Unit: "hour", Kind: ledger.LevyTrade, Rate: 100_000}))
	refundOf := func(step record.ID, amount int64) network.RequestBody {
		return network.RequestBody{Key: step, To: m.bo.id(), Amount: amount, Refusal: network.NoAddress}
	}
	own := m.sendsHours(m.bo, "", ledger.TransferBody{To: m.outside, Amount: 100})
	others := m.sendsHours(m.eli, "", ledger.TransferBody{To: m.outside, Amount: 100})
	m.refused(m.bo, "outside/malformed", network.KindRequest, refundOf(own, 99))
	m.refused(m.bo, "outside/malformed", network.KindRequest, refundOf(others, 100))
	m.refused(m.bo, "outside/no-step", network.KindRequest, refundOf(record.ID{1}, 100))
	request := m.do(m.bo, network.KindRequest, refundOf(own, 100))
	m.refused(m.ana, "outside/declined-refund", network.KindAnswer, network.AnswerBody{Request: request, Decline: true})
	m.hasHours(m.bo.id(), -110)
	m.do(m.ana, network.KindAnswer, approving(request))
	m.hasHours(m.bo.id(), 0)
	m.refused(m.bo, network.Done, network.KindRequest, refundOf(own, 100))

	delivered := m.sendsHours(m.bo, "", ledger.TransferBody{To: m.outside, Amount: 100})
	request = m.do(m.bo, network.KindRequest, refundOf(delivered, 100))
	m.do(m.bo, network.KindFinish, network.FinishBody{Payment: delivered})
	m.refused(m.ana, network.Done, network.KindAnswer, approving(request))
	m.hasHours(m.bo.id(), -110)
}

func TestNetworkDelegateFinishesWhatAVoteReturned(t *testing.T) {
	for _, rules := range []int64{member.Networks.Since(), member.Rules} {
		m := newMill(t, rules)
		m.decide(ringTerms(1, 1000, m.bo))
		link, _ := m.ana.c.State().Network.Link()
		own := m.sendsHours(m.bo, "", ledger.TransferBody{To: link.Account, Amount: 100})
		half := proposal.NewEffect(proposal.EffectAdjust,
			period.AdjustBody{From: link.Account, To: m.bo.id(), Unit: "hour", Amount: 50, Corrects: own, Note: "Lost"})
		for range 2 {
			m.refused(m.bo, network.OwnBenefit, network.KindFinish, returning(own))
			m.decide(half)
		}
		if member.NetworkRequests.In(rules) {
			m.do(m.bo, network.KindFinish, returning(own))
		} else {
			m.refused(m.bo, network.OwnBenefit, network.KindFinish, returning(own))
		}
		m.hasHours(m.bo.id(), 0)
	}
}

func TestNetworkRequestsEndWithTheirAuthorsOffice(t *testing.T) {
	m := newLinkedMill(t)
	var last record.ID
	for key := range byte(100) {
		last = m.do(m.bo, network.KindRequest, asking(key, m.bo.id(), 1))
	}
	m.refused(m.bo, network.Full, network.KindRequest, asking(100, m.bo.id(), 1))
	m.decide(ringTerms(1, 1000, m.cy))
	m.decide(ringTerms(1, 1000, m.bo))
	m.refused(m.ana, network.Done, network.KindAnswer, approving(last))
	last = m.do(m.bo, network.KindRequest, asking(0, m.bo.id(), 1))
	m.suspend(m.bo)
	m.refused(m.ana, network.Done, network.KindAnswer, approving(last))
}

// changedTerms returns an effect that differs from [ringTerms] as change says.
func changedTerms(e proposal.Effect, change func(*network.Terms)) proposal.Effect {
	terms := proposal.BodyOf[network.Terms](e)
	change(&terms)
	return proposal.NewEffect(proposal.EffectNetwork, terms)
}

func TestNetworkVoteChangesOnlyItsOwnTerms(t *testing.T) {
	m := newLinkedMill(t)
	onlyLimit := func(t *network.Terms) { t.KeepsDelegates = true }
	onlyDelegates := func(t *network.Terms) { t.KeepsLimit = true }
	want := func(limit int64, closed bool, delegate *testDevice) {
		t.Helper()
		link, _ := m.ana.c.State().Network.Link()
		equal(t, "limit", link.Terms.Limit, limit)
		equal(t, "closed", link.Closed, closed)
		equal(t, "delegate", link.Terms.Delegates[0], delegate.id())
	}
	m.decide(changedTerms(ringTerms(1, 1000, m.cy), onlyDelegates))
	m.decide(changedTerms(ringTerms(1, 500, m.bo), onlyLimit))
	want(500, false, m.cy)
	m.decide(changedTerms(ringTerms(1, 0, m.bo), onlyLimit))
	m.decide(changedTerms(ringTerms(1, 1000, m.dee), onlyDelegates))
	want(500, true, m.dee)
	m.effectFails(changedTerms(ringTerms(2, 5, m.bo), onlyLimit), "outside/none")
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
}

func TestNetworkVoteStatesTheUnit(t *testing.T) {
	m := newMill(t, member.Networks.Since())
	want := func(unit string, required bool) {
		t.Helper()
		gotUnit, gotRequired := m.ana.c.State().Network.StatedUnit()
		equal(t, "stated unit", gotUnit, unit)
		equal(t, "whether it is required", gotRequired, required)
	}
	inEuros := changedTerms(ringTerms(1, 1000, m.bo), func(t *network.Terms) { t.Unit = "euro" })
	atPar := changedTerms(inEuros, func(t *network.Terms) { t.NetworkUnit = "hour" })
	m.decide(inEuros)
	m.effectFails(ringTerms(1, 1000, m.bo), "outside/unit")
	for _, kind := range []string{network.KindRequest, network.KindAnswer} {
		_, problem := m.force(m.bo, kind, record.MarshalFields(network.AnswerBody{}))
		refuse(t, problem, "act/unknown")
	}
	m.adopt(member.Rules)
	m.decide(inEuros)
	want("", false)
	m.decide(atPar)
	m.decide(inEuros)
	want("hour", true)
	equal(t, "description", atPar.Says(nil).Code, "does/network-rate")

	m.decide(ringTerms(1, 1000, m.bo))
	want("", true)
	link, _ := m.ana.c.State().Network.Link()
	sent := m.sendsHours(m.eli, "", ledger.TransferBody{To: link.Account, Amount: 5})
	m.do(m.bo, network.KindFinish, returning(sent))
	m.effectFails(inEuros, "outside/unit")
}

// TestNetworkRequestCountsOnlyForTheAccountItWasSignedFor has Bo request 500 without knowing of a vote on the link.
func TestNetworkRequestCountsOnlyForTheAccountItWasSignedFor(t *testing.T) {
	for name, c := range map[string]struct {
		votes    func(bo *testDevice) []proposal.Effect
		requests int
	}{
		"another limit": {func(bo *testDevice) []proposal.Effect {
			return []proposal.Effect{ringTerms(1, 900, bo)}
		}, 1},
		"another unit": {func(bo *testDevice) []proposal.Effect {
			return []proposal.Effect{changedTerms(ringTerms(1, 1000, bo), func(t *network.Terms) { t.Unit = "euro" })}
		}, 0},
		"another network": {func(bo *testDevice) []proposal.Effect {
			return []proposal.Effect{ringTerms(1, 0, bo), ringTerms(2, 1000, bo)}
		}, 0},
	} {
		m := newLinkedMill(t)
		kind, body := m.bo.c.Bind(network.KindRequest, encodeBody(asking(1, m.bo.id(), 500)))
		for _, e := range c.votes(m.bo) {
			m.decide(e)
		}
		m.bo.add(m.bo.sign(kind, body))
		m.settle()
		equal(t, "requests after a vote for "+name, m.waitingRequests(), c.requests)
	}
}
