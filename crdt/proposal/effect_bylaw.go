package proposal

import (
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
)

// EffectBylaw sets the clause Name of the bylaws to the number Amount or the text Text.
const EffectBylaw = "bylaw"

var bylawEffect = effectSpec{
	rule:       Constitutional,
	usedFields: func(e Effect) Effect { return Effect{Name: e.Name, Amount: e.Amount, Text: e.Text} },
	checkRefs:  func(people *member.State, e Effect) error { return people.CheckClause(e.Name, e.Amount, e.Text) },
	apply:      func(on Subjects, _ Proposal, e Effect) error { return on.People.SetClause(e.Name, e.Amount, e.Text) },
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		if e.Text != "" {
			return reason.New("does/bylaw", e.Name, e.Text)
		}
		return reason.New("does/bylaw", e.Name, e.Amount)
	},
}
