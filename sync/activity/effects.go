package activity

import (
	"time"

	"coop/crdt/bank"
	"coop/crdt/books"
	"coop/crdt/fund"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/proposal"
)

// Setup returns the effects that prepare a co-op for all that an [Actor] does. The first period ended a month before
// now, so that tellers close it.
func Setup(people *member.State, now time.Time) []proposal.Effect {
	unit, first := people.Units[0].Code, now.UTC().AddDate(0, 0, -62)
	clause := func(name string, n int64) proposal.Effect {
		return proposal.Effect{Kind: proposal.EffectBylaw, Name: name, Amount: n}
	}
	effects := []proposal.Effect{
		clause(member.PeriodFirst, int64(first.Year()*100+int(first.Month()))),
		clause(member.ProxyMax, 2),
		clause(member.ShareNotice, 1),
		proposal.NewEffect(proposal.EffectCapital, books.CapitalBody{Code: shareCode, Unit: unit, Price: sharePrice}),
		proposal.NewEffect(proposal.EffectOutside,
			bank.AccountBody{Name: bankName, Unit: unit, Kind: ledger.OwnerBank, Currency: "EUR"}),
	}
	for id, m := range people.Members.All() {
		if m.Full() && !m.Holds(member.Treasurer) {
			role := proposal.Effect{Kind: proposal.EffectOffice, Member: id, Name: member.Auditor, On: true}
			effects = append(effects, role)
			break
		}
	}
	for _, levy := range levies(unit) {
		effects = append(effects, proposal.NewEffect(proposal.EffectLevy, levy))
	}
	return effects
}

// Effect returns a random effect of rules version 2, or one that gives someone a role that they need.
func (a *Actor) Effect() proposal.Effect {
	unit, who := a.unit(), a.somebody()
	disputed, _ := pick(a, a.Deals.AllOpen())
	audited := a.Books.Audited()
	effects := []proposal.Effect{
		{Kind: proposal.EffectOffice, Member: who, Name: member.Auditor, On: true},
		{Kind: proposal.EffectOffice, Member: who, Name: member.Treasurer, On: true},
		{Kind: proposal.EffectTask, Member: who, Text: "Fix the roof"},
		proposal.NewEffect(proposal.EffectSettle, proposal.SettleBody{Deal: disputed.ID, Amount: 1, Unit: unit}),
		proposal.NewEffect(proposal.EffectFund, fund.FundBody{Name: "Roof", Unit: unit, Amount: 5, Purpose: "Tiles"}),
		proposal.NewEffect(proposal.EffectRound,
			fund.RoundBody{Unit: unit, Amount: 60, ClosesAt: a.Now + day, Title: "Spring"}),
		proposal.NewEffect(proposal.EffectAdjust,
			books.AdjustBody{From: a.People.Coop, To: who, Unit: unit, Amount: a.amount(), Note: "Correction"}),
		proposal.NewEffect(proposal.EffectBalances, books.BalancesBody{Source: "Foodsoft", Unit: unit,
			Balances: []books.OpeningBalance{{Key: who.Short(), Account: who, Amount: a.amount()}}}),
		proposal.NewEffect(proposal.EffectEstate, books.EstateBody{Member: who, Unit: unit}),
		proposal.NewEffect(proposal.EffectDividend, books.DividendBody{
			Unit: unit, Amount: 1 + a.Int64N(100), From: max(audited, 2) - 1, To: audited, Cash: 100,
		}),
	}
	return effects[a.IntN(len(effects))]
}
