package payments

import (
	"slices"

	"coop/crdt/rules/ledger"
	"coop/node/command"
	"coop/node/view"
)

// AcceptAlways turns on auto-accept for payments up to an amount in one unit. The
// settings for other units are kept.
type AcceptAlways struct {
	Max  string   `json:"max"` // the largest payment to accept automatically
	Unit string   `json:"unit,omitempty"`
	From []string `json:"from,omitempty"` // the payers it applies to; empty means everyone
}

func (cmd AcceptAlways) Records(a *command.Author) ([]command.Unsigned, error) {
	u, most, err := command.ReadPositiveAmount(a.State, cmd.Max, cmd.Unit)
	if err != nil {
		return nil, err
	}
	clause := ledger.Accept{Unit: u.Code, Max: most}
	if clause.From, err = a.FindMembers(cmd.From); err != nil {
		return nil, err
	}
	return command.SingleRecord(ledger.KindRule, ledger.RuleBody{Accepts: append(ruleWithout(a, u.Code), clause)}), nil
}

// AcceptByHand turns off auto-accept.
type AcceptByHand struct {
	Unit string `json:"unit,omitempty"` // the unit to turn it off for; empty means all
}

func (cmd AcceptByHand) Records(a *command.Author) ([]command.Unsigned, error) {
	if cmd.Unit == "" {
		return command.SingleRecord(ledger.KindRule, ledger.RuleBody{Accepts: []ledger.Accept{}}), nil
	}
	u, err := view.FindUnit(a.State, cmd.Unit)
	if err != nil {
		return nil, err
	}
	return command.SingleRecord(ledger.KindRule, ledger.RuleBody{Accepts: ruleWithout(a, u.Code)}), nil
}

// ruleWithout returns this member's auto-accept settings for all units but the given
// one.
func ruleWithout(a *command.Author, unit string) []ledger.Accept {
	clauses, _ := a.State.Ledger.Rules.Get(a.Me.ID)
	return slices.DeleteFunc(slices.Clone(clauses), func(c ledger.Accept) bool { return c.Unit == unit })
}
