package proposal

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
)

// The effects that concern funds, with their bodies. See [NewEffect].
const (
	EffectFund  = "fund"  // [fund.FundBody]
	EffectRound = "round" // [fund.RoundBody]
)

// fundEffects are the effects that concern funds and budget rounds.
var fundEffects = map[string]effectSpec{
	EffectFund:  fundEffect(fund.Env.PutFund, describeFund),
	EffectRound: fundEffect(fund.Env.OpenRound, describeRound),
}

func fundEffect[B interface{ Check() error }](
	apply func(fund.Env, B) error, describe func(B) *reason.Reason,
) effectSpec {
	return withBody(effectSpec{
		rule: Governance,
		apply: func(on Subjects, p Proposal, e Effect) error {
			env := fund.Env{People: on.People, Ledger: on.Ledger, Funds: on.Funds, Act: p.ID, Time: on.Time}
			return apply(env, BodyOf[B](e))
		},
		describe: func(_ *ledger.State, e Effect) *reason.Reason { return describe(BodyOf[B](e)) },
	}, func(b B) error { return b.Check() })
}

func describeFund(b fund.FundBody) *reason.Reason {
	what := reason.New("does/fund", b.Name)
	if b.Amount > 0 {
		what = reason.New("does/fund-grant", b.Name, reason.Amount{N: b.Amount, Unit: b.Unit})
	}
	if b.Purpose == "" {
		return what
	}
	return reason.New("does/fund-purpose", what, b.Purpose)
}

func describeRound(b fund.RoundBody) *reason.Reason {
	sum, end := reason.Amount{N: b.Amount, Unit: b.Unit}, time.UnixMilli(b.ClosesAt).UTC()
	if b.Fund == (record.ID{}) {
		return reason.New("does/round", b.Title, sum, end)
	}
	return reason.New("does/round-fund", b.Title, sum, end, b.Fund)
}
