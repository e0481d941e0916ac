package proposal

import (
	"coop/crdt/ledger"
	"coop/crdt/reason"
)

// EffectErase erases Doc, a listing or a comment, whoever wrote it.
const EffectErase = "erase"

var eraseEffect = kind{
	rule: Governance,
	uses: func(e Effect) Effect { return Effect{Doc: e.Doc} },
	act:  func(on Subjects, p Proposal, e Effect) error { return on.Erase(e.Doc, p.ID) },
	says: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/erase", e.Doc) },
}
