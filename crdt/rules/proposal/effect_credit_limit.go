package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
)

// EffectCreditLimit sets the credit limit of Member to Amount of Unit.
const EffectCreditLimit = "credit-limit"

var creditLimitEffect = effectSpec{
	rule:       Governance,
	usedFields: func(e Effect) Effect { return Effect{Member: e.Member, Unit: e.Unit, Amount: e.Amount} },
	checkForm:  func(e Effect) error { return checkNumber("amount/out-of-range", e.Amount, 0, MaxAmount) },
	checkRefs:  checkAccountExists,
	apply: func(on Subjects, _ Proposal, e Effect) error {
		return on.Ledger.SetLimit(on.People, e.Member, e.Unit, e.Amount)
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		return reason.New("does/credit-limit", e.Member, e.amount())
	},
}
