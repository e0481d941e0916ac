package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
)

// EffectSettle ends the dispute about a deal. Its body is a [SettleBody].
const EffectSettle = "settle"

// SettleBody says how much of a disputed deal's reservation is paid to the provider.
type SettleBody struct {
	Deal   record.ID `field:"1"`
	Amount int64     `field:"2"` // minor units
	Unit   string    `field:"3"` // the deal's, so that voters can read the amount
}

// dealEffects are the effects that concern deals, stock and reviews.
var dealEffects = map[string]effectSpec{
	EffectSettle: withBody(effectSpec{rule: Governance, apply: settleDeal, describe: describeSettlement},
		func(b SettleBody) error { return deal.CheckAmount(b.Amount) }),
}

func settleDeal(on Subjects, p Proposal, e Effect) error {
	b := BodyOf[SettleBody](e)
	env := deal.Env{People: on.People, Ledger: on.Ledger, Act: p.ID, Time: on.Time}
	return on.Deals.Settle(env, b.Deal, reason.Amount{N: b.Amount, Unit: b.Unit})
}

func describeSettlement(_ *ledger.State, e Effect) *reason.Reason {
	b := BodyOf[SettleBody](e)
	if b.Amount == 0 {
		return reason.New("does/settle-unpaid", b.Deal)
	}
	return reason.New("does/settle", b.Deal, reason.Amount{N: b.Amount, Unit: b.Unit})
}
