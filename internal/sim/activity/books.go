package activity

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

// The terms that [Setup] decides. They are fixed, so that [Check] can recompute the levies.
const (
	dues           = 7
	demurrageRate  = 30_000 // millionths
	demurrageFloor = 20
	sharePrice     = 25
	shareCode      = "share"
	bankName       = "Bank"
)

func openClaims(a *Actor) iter.Seq[fund.Claim]     { return a.Funds.OpenClaims() }
func openRounds(a *Actor) iter.Seq[fund.Round]     { return a.Funds.OpenRounds() }
func openJournals(a *Actor) iter.Seq[fund.Journal] { return a.Funds.OpenJournals() }
func payouts(a *Actor) iter.Seq[bank.Payout]       { return values(a.Bank.Payouts.All()) }

var booksWriters = map[string]writer{
	bank.KindBook:          (*Actor).book,
	bank.KindPayout:        func(a *Actor) any { return bank.PayoutBody{Unit: a.unit(), Amount: 1 + a.Int64N(20)} },
	bank.KindPayoutDecline: on(payouts, func(_ *Actor, p bank.Payout) any { return bank.DeclineBody{Payout: p.ID} }),

	fund.KindClaim: rarely(func(a *Actor) any {
		b := fund.ClaimBody{Unit: a.unit(), Amount: a.amount(), Fund: a.fund(), Text: "Paint"}
		if a.People.Has(member.Categories) && a.varies(2) {
			b.Purpose = fund.Purpose{Day: a.recentDay(), Split: category.Whole(category.OtherSpending, b.Amount)}
		}
		return b
	}),
	fund.KindClaimAnswer: on(openClaims, func(a *Actor, c fund.Claim) any {
		return fund.AnswerBody{ID: c.ID, Yes: !a.chance(5), Note: "Checked"}
	}),
	fund.KindClaimCancel: rarely(on(openClaims, func(_ *Actor, c fund.Claim) any { return fund.NameBody{ID: c.ID} })),
	fund.KindProject: on(openRounds, func(a *Actor, r fund.Round) any {
		return fund.ProjectBody{Round: r.ID, Title: "Shed " + a.randomID().Short(), Target: 1 + a.Int64N(20)}
	}),
	fund.KindPledge: on(openRounds, func(a *Actor, r fund.Round) any {
		p, _ := pick(a, a.Funds.ProjectsOf(r.ID))
		return fund.PledgeBody{Round: r.ID, Pledges: []fund.Pledge{{Project: p.ID, Amount: 1 + a.Int64N(10)}}}
	}),
	fund.KindRoundClose: rarely(on(openRounds, func(_ *Actor, r fund.Round) any { return fund.NameBody{ID: r.ID} })),
	fund.KindBill: rarely(func(a *Actor) any {
		lines := []fund.BillLine{{From: a.randomPerson(), Amount: a.amount()}}
		b := fund.BillBody{Unit: a.unit(), Note: "Rent", To: a.fund(), Lines: lines}
		if a.People.Has(member.DatedPayments) && lines[0].Amount%2 == 0 {
			b.Day, b.Category = ledger.DayAt(a.Now)-lines[0].Amount%40, category.Sales
		}
		return b
	}),
	fund.KindJournal: rarely(func(a *Actor) any {
		leg := func(from, to record.ID) fund.Leg {
			return fund.Leg{From: from, To: to, Unit: a.unit(), Amount: a.amount()}
		}
		return fund.JournalBody{Note: "Swap", Legs: []fund.Leg{leg(a.Me.ID, a.account()), leg(a.account(), a.Me.ID)}}
	}),
	fund.KindJournalAnswer: on(openJournals, func(a *Actor, j fund.Journal) any {
		return fund.AnswerBody{ID: j.ID, Yes: !a.chance(5)}
	}),

	period.KindEnd: rarely(func(a *Actor) any { return period.EndBody{Period: a.Books.Closed() + 1} }),
	period.KindSign: func(a *Actor) any {
		p, _ := a.Books.Periods.Get(a.Books.Closed())
		return period.SignBody{Period: p.Number, Digest: p.Digest}
	},
	period.KindShareBuy: rarely(func(a *Actor) any {
		class, _ := a.Books.Classes.Get(shareCode)
		return period.BuyBody{Code: shareCode, Count: 1 + a.Int64N(4), Price: class.Price}
	}),
	period.KindShareReturn: rarely(func(a *Actor) any {
		return period.ReturnBody{Code: shareCode, Count: 1, Gift: a.chance(4)}
	}),
	period.KindShareTransfer: rarely(func(a *Actor) any {
		b := period.TransferBody{Code: shareCode, Count: 1, To: a.randomPerson()}
		for _, i := range a.Books.Instructions.All() {
			if a.BooksEnv().MayConfirm(a.Me, i) {
				return period.TransferBody{Code: i.Code, Count: i.Count, To: i.To, Holder: i.Holder}
			}
		}
		for k, h := range a.Books.Holdings.All() {
			if h.Count > 0 && a.BooksEnv().CheckRecorder(a.Me, k.Holder) == nil && a.chance(2) {
				b.Holder = k.Holder
			}
		}
		return b
	}),
}

// levies returns the levies that [Setup] decides.
func levies(unit string) []period.LevyBody {
	return []period.LevyBody{
		{Name: "dues", Unit: unit, Kind: ledger.LevyDues, Amount: dues},
		{Name: "hoarding", Unit: unit, Kind: ledger.LevyDemurrage, Rate: demurrageRate, Floor: demurrageFloor},
		{Name: "trade", Unit: unit, Kind: ledger.LevyTrade, Rate: 20_000},
	}
}
