package market

import (
	"coop/crdt/reason"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/view"
)

// DealEffects describes the effects that concern deals.
var DealEffects = []command.EffectSpec{{
	Kind: proposal.EffectSettle, Group: command.MoneyGroup, Title: reason.New("propose/settle"),
	Fields: []command.Field{disputeField(), settlementField()},
}}

// disputeField is a disputed deal.
func disputeField() command.Field {
	form := command.FormField{
		Name: "deal", Input: command.InputOne, Label: reason.New("form/dispute"), Empty: reason.New("form/no-dispute"),
	}
	return command.Offering(disputeChoices, command.BodyField(form, ",DEAL",
		func(a *command.Author, typed string, _ command.Values, b *proposal.SettleBody) error {
			d, err := view.FindDeal(a.State, typed)
			b.Deal, b.Unit = d.ID, d.Unit
			return err
		}))
}

func disputeChoices(v *view.View) (choices []command.Choice) {
	for x := range v.State.Deals.AllOpen() {
		if x.Status == deal.Disputed {
			choices = append(choices, command.Choice{
				Value: x.ID.String(), Name: RequestedTitle(v, x),
				Detail: reason.New("form/dispute-parties", x.Recipient(), x.Provider()),
			})
		}
	}
	return choices
}

// settlementField is the amount to pay for the deal in [disputeField], in that deal's unit.
func settlementField() command.Field {
	form := command.FormField{Name: "amount", Input: command.InputLine, Label: reason.New("form/settlement")}
	return command.ScannedBy(command.ScanRest, command.BodyField(form, ",AMOUNT",
		func(a *command.Author, typed string, _ command.Values, b *proposal.SettleBody) (err error) {
			_, b.Amount, err = findWithAmount(a, b.Deal.String(), typed)
			return err
		}))
}
