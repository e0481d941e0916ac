package coop_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
)

func TestLateClosingChargesTheMembersOfItsEnd(t *testing.T) {
	for rules, want := range map[int64][4]int64{4: {-1800, -1800, 0, -1000}, 5: {-1800, -1400, -500, -500}} {
		m := newMill(t, rules)
		m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.PeriodFirst, Amount: 209001})
		for _, c := range []member.Class{{Name: "Small", Dues: 500}, {Name: "Large", Dues: 900}} {
			c.Unit, c.OwnDues = "euro", true
			m.decide(proposal.NewEffect(proposal.EffectClass, c))
		}
		at := func(month time.Month, hour int) {
			m.clock = time.Date(2090, month, 1, hour, 0, 0, 0, time.UTC).UnixMilli()
		}
		enlarge := func(who *testDevice) {
			m.decide(proposal.Effect{Kind: proposal.EffectClassMove, Members: []record.ID{who.id()}, Name: "Large"})
		}
		at(time.February, 4) // still January in New York
		enlarge(m.cy)
		at(time.February, 6)
		enlarge(m.dee)
		fay := m.ana.join("Fay")
		m.decide(proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{fay.id()}})
		m.eli.act(member.KindLeave, nil)
		commitAll(m.all...)
		at(time.March, 9)
		for n := range period.PeriodNumber(2) {
			end := period.EndBody{Period: n + 1, Offset: (rules - 4) * 5 * time.Hour.Milliseconds()}
			m.do(m.ana, period.KindEnd, end)
			m.do(m.bo, period.KindEnd, end)
		}
		var got [4]int64
		for i, who := range []*testDevice{m.cy, m.dee, m.eli, fay} {
			got[i] = m.ana.c.State().Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: who.id()}).Balance
		}
		equal(t, "balances", got, want)
	}
}

func TestTwoVotersCanEndAProbation(t *testing.T) {
	for rules, want := range map[int64]bool{4: false, 5: true} {
		m := newMill(t, rules)
		for _, c := range []member.Class{{Name: "Members"}, {Name: "New", NoVote: true}} {
			m.decide(proposal.NewEffect(proposal.EffectClass, c))
		}
		m.do(m.eli, member.KindClassConsent, member.ClassConsentBody{Class: "New"})
		m.decide(proposal.Effect{Kind: proposal.EffectClassMove, Members: []record.ID{m.eli.id()}, Name: "New"})
		people := m.ana.c.State().People.Clone()
		equal(t, "on probation", people.Expel(m.eli.id(), 2) == nil, want)
		equal(t, "a voter", people.Expel(m.dee.id(), 2) == nil, false)
	}
}

func TestFalseDateDelaysDuesByOnePeriod(t *testing.T) {
	m := newMill(t, member.Rules)
	m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.PeriodFirst, Amount: 209001},
		proposal.NewEffect(proposal.EffectLevy, period.LevyBody{Name: "Dues", Unit: "euro", Kind: ledger.LevyDues, Amount: 500}))
	fay := m.ana.join("Fay")
	m.clock = period.MonthOf(209003).Start().UnixMilli() // it is still January
	m.decide(proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{fay.id()}})
	for n := range 3 {
		m.clock = period.MonthOf(209002 + int64(n)).Start().Add(time.Hour).UnixMilli()
		end := period.EndBody{Period: period.PeriodNumber(n + 1)}
		m.do(m.ana, period.KindEnd, end)
		m.do(m.bo, period.KindEnd, end)
	}
	equal(t, "balance", m.ana.c.State().Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: fay.id()}).Balance, -1000)
}
