package wish

import (
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/parse"
	"coop/node/desk"
)

// pollEffects describes the effects that concern polls.
var pollEffects = []EffectSpec{
	{
		kind: proposal.EffectMandate, group: peopleGroup, title: reason.New("propose/mandate"),
		fields: []field{mandateRoleField(), mandateSeatsField(), mandateTypeField(), convenerField()},
	},
	{kind: proposal.EffectFill, title: reason.New("propose/fill"), fields: []field{fillRoleField(), endOfTermField()}},
}

func mandateRoleField() field {
	f := officeField()
	f.syntax, f.scan = []string{",OFFICE"}, scanItem
	f.read = func(_ *Author, v Values, e *proposal.Effect) error {
		editBody(e, func(b *proposal.MandateBody) { b.Role = v.get("office") })
		return nil
	}
	return f
}

func mandateSeatsField() field {
	form := FormField{Name: "seats", Input: InputNumber, Label: reason.New("form/election-seats")}
	return bodyField(form, ",SEATS", func(_ *Author, typed string, _ Values, b *proposal.MandateBody) error {
		n, ok := parse.Int[uint32](typed)
		if !ok {
			return reason.New("request/number", "seats", typed)
		}
		b.Seats = n
		return nil
	})
}

func mandateTypeField() field {
	return field{
		FormField: FormField{Name: "method", Input: InputOne, Label: reason.New("form/election-type")},
		choices: func(*desk.View) (choices []Choice) {
			for i, t := range proposal.ElectionTypes() {
				choices = append(choices, Choice{Value: string(t), Label: member.PollTypeName(t), Selected: i == 0})
			}
			return choices
		},
		syntax: []string{",TYPE"},
		scan:   scanItem,
		read: func(_ *Author, v Values, e *proposal.Effect) error {
			editBody(e, func(b *proposal.MandateBody) { b.Type = tally.Type(v.get("method")) })
			return nil
		},
	}
}

func convenerField() field {
	f := personField(MemberStatuses).labelled(reason.New("form/convener"))
	f.read = func(a *Author, v Values, e *proposal.Effect) error {
		m, err := desk.FindMember(a.State, v.get("who"))
		editBody(e, func(b *proposal.MandateBody) { b.Convener = m.ID })
		return err
	}
	return f
}

func fillRoleField() field {
	form := FormField{Name: "role", Input: InputLine, Label: reason.New("form/office")}
	return bodyField(form, ",OFFICE", func(_ *Author, typed string, _ Values, b *proposal.Fill) error {
		b.Role = RoleName(typed)
		return nil
	})
}

func endOfTermField() field {
	form := FormField{Name: "until", Input: InputLine, Optional: true, Label: reason.New("form/end-of-term")}
	return bodyField(form, "[,UNTIL]", func(a *Author, typed string, _ Values, b *proposal.Fill) (err error) {
		b.Until, err = a.parseEndOfTerm(typed)
		return err
	})
}
