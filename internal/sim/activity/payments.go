package activity

import (
	"iter"
	"math"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
)

func recentPayments(a *Actor) iter.Seq[ledger.Payment] { return a.Ledger.Latest(math.MaxInt64) }
func myPending(a *Actor) iter.Seq[ledger.Payment]      { return slices.Values(a.Ledger.Pending(a.Me.ID)) }
func budgets(a *Actor) iter.Seq[ledger.BudgetKey]      { return keys(a.Ledger.Budgets.All()) }

var answerPayment = on(myPending, func(_ *Actor, p ledger.Payment) any { return ledger.AnswerBody{ID: p.ID} })

var paymentWriters = map[string]writer{
	ledger.KindTransfer: (*Actor).transfer,
	ledger.KindRequest: rarely(func(a *Actor) any {
		return ledger.RequestBody{From: a.randomPerson(), Unit: a.unit(), Amount: a.amount()}
	}),
	ledger.KindAccept:  answerPayment,
	ledger.KindDecline: rarely(answerPayment),
	ledger.KindCancel:  rarely(answerPayment),
	ledger.KindRule: rarely(func(a *Actor) any {
		return ledger.RuleBody{Accepts: []ledger.Accept{{Unit: a.unit(), Max: 2 * a.amount()}}}
	}),
	ledger.KindInstalment: on(budgets, func(a *Actor, k ledger.BudgetKey) any {
		b, _ := a.Ledger.Budgets.Get(k)
		return ledger.InstalmentBody{Proposal: k.Proposal, Line: k.Line, Number: b.Made + 1, Amount: 1 + b.Next()/2}
	}),
}

// transfer returns a new payment, one that answers a request, or a refund. It also refunds refunds, and the payments
// that other subjects derive.
func (a *Actor) transfer() any {
	p, ok := pick(a, where(recentPayments(a), func(p ledger.Payment) bool {
		if p.Asked {
			return p.From == a.Me.ID && p.Status == ledger.StatusPending
		}
		return p.To == a.Me.ID && p.Status == ledger.StatusAccepted && (p.Reverses != record.ID{} || a.chance(2))
	}))
	switch {
	case !ok || a.chance(4):
		return ledger.TransferBody{To: oneOf(a, a.randomPerson(), a.account()), Unit: a.unit(), Amount: a.amount()}
	case p.Asked:
		return ledger.TransferBody{To: p.To, Unit: p.Unit, Amount: p.Amount, Request: p.ID}
	}
	return ledger.TransferBody{To: p.From, Unit: p.Unit, Amount: max(1, p.Amount/(1+a.Int64N(3))), Reverses: p.ID}
}

var slipWriters = map[string]writer{ledger.KindDated: (*Actor).slip}

// slip returns a payment or a request, often of the last few days and sometimes of last year. It also refunds
// those that went to the treasury.
func (a *Actor) slip() any {
	if p, ok := pick(a, a.Ledger.LatestOf(a.People.Coop, math.MaxInt64)); ok && a.Ledger.StatedDay(p) != 0 {
		return ledger.DatedBody{
			Day: a.Ledger.StatedDay(p), From: p.To, To: p.From, Unit: p.Unit, Amount: 1 + p.Amount/2, Reverses: p.ID,
		}
	}
	age := a.Int64N(oneOf[int64](a, 5, 40, 400))
	return ledger.DatedBody{
		Day:  int64(bank.DayOf(time.UnixMilli(a.Now).UTC())) - age,
		From: oneOf(a, a.Me.ID, a.randomPerson()), To: oneOf(a, a.Me.ID, a.randomPerson(), a.People.Coop),
		Unit: a.unit(), Amount: a.amount(), Copy: uint32(age % 2),
	}
}
