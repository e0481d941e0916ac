package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/year"
)

// EffectAccounts adopts the accounts of a financial year. Its body is a [year.AdoptBody].
const EffectAccounts = "accounts"

// EffectOpening states the opening balance sheet. Its body is a [year.OpeningBody].
const EffectOpening = "opening"

// yearEffects are the effects that concern financial years.
var yearEffects = map[string]effectSpec{EffectAccounts: accountsEffect(), EffectOpening: openingEffect()}

func accountsEffect() effectSpec {
	spec := withBody(effectSpec{
		rule:  Governance,
		apply: func(on Subjects, p Proposal, e Effect) error { return on.Years.Adopt(p.ID, BodyOf[year.AdoptBody](e)) },
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			return reason.New("does/accounts", BodyOf[year.AdoptBody](e).Year().Name())
		},
	}, year.AdoptBody.Check)
	spec.since = member.FinancialYears.Since()
	return spec
}

func openingEffect() effectSpec {
	spec := withBody(effectSpec{
		rule: Governance,
		apply: func(on Subjects, p Proposal, e Effect) error {
			env := on.Years
			env.Time = on.Time
			return env.Open(p.ID, BodyOf[year.OpeningBody](e))
		},
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			b := BodyOf[year.OpeningBody](e)
			return reason.New("does/opening", b.Day.String(), len(b.Items))
		},
	}, year.OpeningBody.Check)
	spec.since = member.OpeningSheet.Since()
	return spec
}
