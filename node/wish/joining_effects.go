package wish

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/desk"
)

// joiningEffects describes the effects that concern agreements, admission and suspension.
var joiningEffects = []EffectSpec{
	{
		kind: proposal.EffectSuspend, group: peopleGroup, title: reason.New("propose/suspend"),
		fields: []field{personField(MemberStatuses), suspensionDaysField()},
	},
	{
		kind: proposal.EffectReinstate, group: peopleGroup, title: reason.New("propose/reinstate"),
		fields: []field{suspendedPersonField()},
	},
	{
		kind: proposal.EffectAgreement, group: rulesGroup, title: reason.New("propose/agreement"),
		fields: []field{textField("agreement", ",TITLE", reason.New("form/agreement-title"))},
	},
}

func suspensionDaysField() field {
	f := countField("length", ",DAYS", reason.New("form/suspension-days"),
		func(e *proposal.Effect, n uint32) { e.Days = n })
	f.Optional, f.scan = false, scanLastItem
	return f
}

func suspendedPersonField() field {
	f := personField(TraderStatuses)
	f.choices = func(v *desk.View) []Choice {
		return personChoices(v, func(m member.Member) bool { return !m.Gone() && v.State.People.Suspensions.Has(m.ID) })
	}
	return f
}

// checkAgreementText refuses a proposal that would adopt an agreement without a text.
func checkAgreementText(cmd OpenProposal, effects []proposal.Effect) error {
	adopts := func(e proposal.Effect) bool { return e.Kind == proposal.EffectAgreement }
	if cmd.Draft == "" && text.Line(cmd.Text) == "" && slices.ContainsFunc(effects, adopts) {
		return reason.New("agreement/no-text")
	}
	return nil
}
