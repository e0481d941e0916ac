package proposal

import (
	"fmt"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectBylaw sets the clause Name of the bylaws to the number Amount or the text Text.
const EffectBylaw = "bylaw"

var bylawEffect = effectSpec{
	rule:       Constitutional,
	usedFields: func(e Effect) Effect { return Effect{Name: e.Name, Amount: e.Amount, Text: e.Text} },
	checkRefs:  func(people *member.State, e Effect) error { return people.CheckClause(e.Name, e.Amount, e.Text) },
	apply:      func(on Subjects, _ Proposal, e Effect) error { return on.People.SetClause(e.Name, e.Amount, e.Text) },
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		if c, _ := member.FindClause(e.Name); c.Added != nil {
			return reason.New("does/clause", c.Added.Group, c.Added.Label, describeValue(c, e))
		}
		if e.Text != "" {
			return reason.New("does/bylaw", e.Name, e.Text)
		}
		return reason.New("does/bylaw", e.Name, e.Amount)
	},
}

// describeValue returns the value that e gives to the added clause c, as a message argument.
func describeValue(c member.Clause, e Effect) any {
	for _, choice := range c.Added.Choices {
		if choice.Value == e.Text {
			return choice.Label
		}
	}
	switch _, unit, _ := strings.Cut(e.Name, "/"); {
	case c.IsText():
		return e.Text
	case c.Name == member.PeriodFirst:
		return fmt.Sprintf("%d-%02d", e.Amount/100, e.Amount%100)
	case c.Kind == member.ClausePercent:
		return fmt.Sprintf("%d%%", e.Amount)
	case c.PerUnit():
		return fmt.Sprintf("%d %s", e.Amount, unit)
	}
	return e.Amount
}
