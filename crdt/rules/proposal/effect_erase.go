package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
)

// EffectErase erases the listing or comment Doc, regardless of its author.
const EffectErase = "erase"

var eraseEffect = effectSpec{
	rule:       Governance,
	usedFields: func(e Effect) Effect { return Effect{Doc: e.Doc} },
	apply:      func(on Subjects, p Proposal, e Effect) error { return on.Erase(e.Doc, p.ID) },
	describe:   func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/erase", e.Doc) },
}
