package wish

import (
	"coop/crdt/reason"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// dealEffects describes the effects that concern deals.
var dealEffects = []EffectSpec{{
	kind: proposal.EffectSettle, group: moneyGroup, title: reason.New("propose/settle"),
	fields: []field{disputeField(), settlementField()},
}}

// disputeField is a disputed deal.
func disputeField() field {
	form := FormField{
		Name: "deal", Input: InputOne, Label: reason.New("form/dispute"), Empty: reason.New("form/no-dispute"),
	}
	return offering(disputeChoices, bodyField(form, ",DEAL",
		func(a *Author, typed string, _ Values, b *proposal.SettleBody) error {
			d, err := desk.FindDeal(a.State, typed)
			b.Deal, b.Unit = d.ID, d.Unit
			return err
		}))
}

func disputeChoices(v *desk.View) (choices []Choice) {
	for x := range v.State.Deals.AllOpen() {
		if x.Status == deal.Disputed {
			choices = append(choices, Choice{
				Value: x.ID.String(), Name: v.RequestedTitle(x),
				Detail: reason.New("form/dispute-parties", x.Recipient(), x.Provider()),
			})
		}
	}
	return choices
}

// settlementField is the amount to pay for the deal in [disputeField], in that deal's unit.
func settlementField() field {
	form := FormField{Name: "amount", Input: InputLine, Label: reason.New("form/settlement")}
	return scannedBy(scanRest, bodyField(form, ",AMOUNT",
		func(a *Author, typed string, _ Values, b *proposal.SettleBody) (err error) {
			_, b.Amount, err = a.findWithAmount(b.Deal.String(), typed)
			return err
		}))
}
