package proposal

import (
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// The effects that concern membership.
const (
	EffectAgreement = "agreement" // adopts the proposal's text as the membership agreement, with the title Text
	EffectSuspend   = "suspend"   // suspends Member for Days
	EffectReinstate = "reinstate" // ends the suspension of Member
)

// joiningEffects are the effects that concern agreements, admission and suspension.
var joiningEffects = map[string]effectSpec{
	EffectAgreement: agreementEffect, EffectSuspend: suspendEffect, EffectReinstate: reinstateEffect,
}

var agreementEffect = effectSpec{
	rule:       Constitutional,
	since:      2,
	usedFields: func(e Effect) Effect { return Effect{Text: e.Text} },
	checkForm: func(e Effect) error {
		if e.Text == "" || utf8.RuneCountInString(e.Text) > MaxTitleLen {
			return reason.New("agreement/title", MaxTitleLen)
		}
		return text.CheckLine(e.Text)
	},
	apply: func(on Subjects, p Proposal, e Effect) error {
		on.People.Adopt(member.Agreement{Decision: p.ID, Title: e.Text})
		return nil
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/agreement", e.Text) },
}

var suspendEffect = effectSpec{
	rule:           Governance,
	since:          2,
	excludesTarget: true,
	noticeClause:   member.HearingDays,
	usedFields:     func(e Effect) Effect { return Effect{Member: e.Member, Days: e.Days} },
	checkForm: func(e Effect) error {
		if e.Days < 1 || e.Days > member.MaxSuspensionDays {
			return reason.New("suspension/days", member.MaxSuspensionDays)
		}
		return nil
	},
	checkRefs: checkMemberExists,
	apply: func(on Subjects, p Proposal, e Effect) error {
		return on.People.Suspend(e.Member, e.Days, len(p.Voters), on.Time)
	},
	describe: func(_ *ledger.State, e Effect) *reason.Reason {
		if e.Days == 1 {
			return reason.New("does/suspend-one-day", e.Member)
		}
		return reason.New("does/suspend", e.Member, e.Days)
	},
}

var reinstateEffect = effectSpec{
	rule:       Governance,
	since:      2,
	usedFields: onlyMember,
	checkRefs:  checkMemberExists,
	apply:      func(on Subjects, _ Proposal, e Effect) error { return on.People.Reinstate(e.Member) },
	describe:   func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/reinstate", e.Member) },
}

// Suspension returns the effect by which p would suspend someone, and whether it has one.
func (p Proposal) Suspension() (Effect, bool) {
	if len(p.Effects) != 1 || (p.Effects[0].Kind != EffectSuspend && p.Effects[0].Kind != EffectInterim) {
		return Effect{}, false
	}
	return p.Effects[0], true
}
