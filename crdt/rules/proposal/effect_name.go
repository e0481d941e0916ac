package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectName changes the co-op's name to Text.
const EffectName = "name"

var nameEffects = addedBy(member.Renaming, map[string]effectSpec{EffectName: {
	rule:       Constitutional,
	usedFields: func(e Effect) Effect { return Effect{Text: e.Text} },
	checkForm:  func(e Effect) error { return member.CheckCoopName(e.Text) },
	apply:      func(on Subjects, _ Proposal, e Effect) error { return on.People.RenameCoop(e.Text) },
	describe:   func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/name", e.Text) },
}})
