package proposal

import (
	"coop/crdt/ledger"
	"coop/crdt/reason"
)

// EffectRules has later acts judged by version Amount of the rules.
const EffectRules = "rules"

var rulesEffect = kind{
	rule: Constitutional,
	uses: func(e Effect) Effect { return Effect{Amount: e.Amount} },
	act:  func(on Subjects, _ Proposal, e Effect) error { return on.People.SetRules(e.Amount) },
	says: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/rules", e.Amount) },
}
