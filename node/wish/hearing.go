package wish

import (
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// hearingEffects describes the interim suspension, which the page of an expulsion offers.
var hearingEffects = []EffectSpec{
	{kind: proposal.EffectInterim, title: reason.New("propose/suspend-interim"), fields: []field{accusedField()}},
}

// accusedField is a member whose expulsion is being voted on.
func accusedField() field {
	f := personField(MemberStatuses)
	f.choices = func(v *desk.View) []Choice {
		return personChoices(v, func(m member.Member) bool { return m.Full() && v.Expulsion(m.ID) != nil })
	}
	f.read = func(a *Author, v Values, e *proposal.Effect) error {
		m, err := desk.FindMember(a.State, v.get("who"))
		if p := a.Expulsion(m.ID); p != nil {
			e.Proposal = p.ID
		}
		e.Member = m.ID
		return err
	}
	return f
}
