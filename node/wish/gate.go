package wish

import (
	"slices"
	"strings"

	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// gatedRecords returns the statements of w. It is the gate for co-ops that must upgrade: they get only the commands
// that [worksBeforeUpgrade] accepts, so all others can rely on the features of [coop/node/desk.WorkingRules].
func (a *Author) gatedRecords(cmd Command) ([]Unsigned, error) {
	if err := a.CheckNewWork(); err != nil && !worksBeforeUpgrade(cmd) {
		return nil, err
	}
	return cmd.Records(a)
}

// Upkeep is a command of the program's own that continues what people have begun, or that wraps another command.
// It works under every version of the rules.
type Upkeep func(*Author) ([]Unsigned, error)

func (u Upkeep) Records(a *Author) ([]Unsigned, error) { return u(a) }

func (Upkeep) WorksBeforeUpgrade() bool { return true }

// worksBeforeUpgrade reports whether cmd declares that it is no new business; see [Command].
func worksBeforeUpgrade(cmd Command) bool {
	exempt, ok := cmd.(interface{ WorksBeforeUpgrade() bool })
	return ok && exempt.WorksBeforeUpgrade()
}

// upgradeEffects adopt later rules, or give a co-op the voters and tellers that it needs for that.
var upgradeEffects = []string{proposal.EffectRules, proposal.EffectRest, proposal.EffectRecover, proposal.EffectTellers}

// EffectWorksBeforeUpgrade reports whether a co-op that must upgrade can still propose a kind of effect.
func EffectWorksBeforeUpgrade(kind string) bool { return slices.Contains(upgradeEffects, kind) }

// WorksBeforeUpgrade reports whether cmd is a plain vote of the members, on [upgradeEffects] and nothing else.
func (cmd OpenProposal) WorksBeforeUpgrade() bool {
	isYesOrNo := (cmd.Type == "" || cmd.Type == string(tally.TypeSimple)) && len(cmd.Options) == 0
	standsAlone := cmd.Meeting == "" && cmd.Board == "" && cmd.Template == "" && cmd.Follows == "" &&
		cmd.Continues == ""
	if !isYesOrNo || !standsAlone || len(cmd.Effects)+len(cmd.Changes) == 0 {
		return false
	}
	for _, typed := range cmd.Effects {
		if kind, _, _ := strings.Cut(typed, ":"); !EffectWorksBeforeUpgrade(kind) {
			return false
		}
	}
	return !slices.ContainsFunc(cmd.Changes, func(c Change) bool { return !EffectWorksBeforeUpgrade(c.Kind) })
}
