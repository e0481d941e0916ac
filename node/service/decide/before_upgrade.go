package decide

import (
	"slices"
	"strings"

	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/command"
)

// These commands are no new business, so they work in a co-op that must upgrade.

func (Vote) WorksBeforeUpgrade() bool               { return true }
func (CastBallot) WorksBeforeUpgrade() bool         { return true }
func (VoteByProxy) WorksBeforeUpgrade() bool        { return true }
func (SupportProposal) WorksBeforeUpgrade() bool    { return true }
func (CloseProposal) WorksBeforeUpgrade() bool      { return true }
func (RevokeProxy) WorksBeforeUpgrade() bool        { return true }
func (DeletePollTemplate) WorksBeforeUpgrade() bool { return true }
func (WithdrawProposal) WorksBeforeUpgrade() bool   { return true }
func (WithdrawPoll) WorksBeforeUpgrade() bool       { return true }
func (SecondChange) WorksBeforeUpgrade() bool       { return true }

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
	return !slices.ContainsFunc(cmd.Changes, func(c command.Change) bool { return !EffectWorksBeforeUpgrade(c.Kind) })
}
