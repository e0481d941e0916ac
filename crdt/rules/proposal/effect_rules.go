package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
)

// EffectRules switches the co-op to version Amount of the rules for all later
// operations.
const EffectRules = "rules"

var rulesEffect = effectSpec{
	rule:       Constitutional,
	usedFields: func(e Effect) Effect { return Effect{Amount: e.Amount} },
	apply:      func(on Subjects, _ Proposal, e Effect) error { return on.People.SetRules(e.Amount) },
	describe:   func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/rules", e.Amount) },
}
