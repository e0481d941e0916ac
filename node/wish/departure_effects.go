package wish

import (
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// departureEffects describes the effects that record a death or a resignation by letter.
var departureEffects = []EffectSpec{
	{
		kind: proposal.EffectDeparted, group: peopleGroup, title: reason.New("propose/departed"),
		fields: []field{personField(MemberStatuses), causeField()},
	},
	{
		kind: proposal.EffectEndMembership, group: peopleGroup, title: reason.New("propose/end-membership"),
		fields: []field{personField(TraderStatuses), causeField()},
	},
}

func causeField() field {
	return field{
		FormField: FormField{Name: "cause", Input: InputOne, Label: reason.New("form/cause")},
		choices: func(*desk.View) []Choice {
			return []Choice{
				{Value: member.ChangeResigned, Label: reason.New("form/resigned")},
				{Value: member.ChangeDied, Label: reason.New("form/died")},
			}
		},
		syntax: []string{",resigned", ",died"},
		scan:   scanLastItem,
		read: func(_ *Author, v Values, e *proposal.Effect) error {
			e.Name = v.get("cause")
			return member.CheckCause(e.Name)
		},
	}
}
