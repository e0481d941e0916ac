package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectOutside creates a bank account or a cash box, or replaces its details. Its body is a
// [bank.AccountBody].
const EffectOutside = "outside"

// bankEffects are the effects that concern bank and cash accounts.
var bankEffects = map[string]effectSpec{
	EffectOutside: withBody(effectSpec{
		rule: Governance,
		checkRefs: func(people *member.State, e Effect) error {
			return BodyOf[bank.AccountBody](e).CheckUnit(people)
		},
		apply: func(on Subjects, _ Proposal, e Effect) error {
			return on.Bank.PutAccount(on.People, on.Ledger, BodyOf[bank.AccountBody](e))
		},
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			b := BodyOf[bank.AccountBody](e)
			if b.Kind == ledger.OwnerCash {
				return reason.New("does/cash-box", b.Name, b.Currency)
			}
			return reason.New("does/bank-account", b.Name, b.Currency)
		},
	}, bank.AccountBody.Check),
}
