package wish

import (
	"coop/crdt/deal"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/node/desk"
)

// dealEffects describes the effects that concern deals.
var dealEffects = []effectSpec{{
	kind: proposal.EffectSettle, group: moneyGroup, title: reason.New("propose/settle"),
	fields: []field{disputeField(), settlementField()},
}}

// disputeField is a disputed deal.
func disputeField() field {
	return field{
		FormField: FormField{
			Name: "deal", Input: InputOne, Label: reason.New("form/dispute"), Empty: reason.New("form/no-dispute"),
		},
		choices: disputeChoices,
		syntax:  []string{",DEAL"},
		scan:    scanItem,
		read: func(a *Author, v Values, e *proposal.Effect) error {
			d, err := desk.FindDeal(a.State, v.get("deal"))
			editBody(e, func(b *proposal.SettleBody) { b.Deal, b.Unit = d.ID, d.Unit })
			return err
		},
	}
}

func disputeChoices(d *desk.Desk) (choices []Choice) {
	for x := range d.State.Deals.AllOpen() {
		if x.Status == deal.Disputed {
			choices = append(choices, Choice{
				Value: x.ID.String(), Name: x.Title,
				Detail: reason.New("form/dispute-parties", x.Recipient(), x.Provider()),
			})
		}
	}
	return choices
}

// settlementField is the amount to pay for the deal in [disputeField], in that deal's unit.
func settlementField() field {
	return field{
		FormField: FormField{Name: "amount", Input: InputLine, Label: reason.New("form/settlement")},
		syntax:    []string{",AMOUNT"},
		scan:      scanRest,
		read: func(a *Author, v Values, e *proposal.Effect) error {
			_, amount, err := a.findWithAmount(proposal.BodyOf[proposal.SettleBody](*e).Deal.String(), v.get("amount"))
			editBody(e, func(b *proposal.SettleBody) { b.Amount = amount })
			return err
		},
	}
}
