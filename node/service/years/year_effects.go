package years

import (
	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/node/command"
	"coop/node/view"
)

// YearEffects describes the effects that concern financial years.
var YearEffects = []command.EffectSpec{{
	Kind: proposal.EffectAccounts, Group: command.MoneyGroup, Title: reason.New("propose/accounts"),
	Fields: []command.Field{command.Offering(adoptableYears, command.BodyField(command.FormField{
		Name: "year", Input: command.InputOne, Label: reason.New("form/year"),
		Empty: reason.New("form/no-audited-year"),
	}, ",YEAR", readAdoption))},
}}

func readAdoption(a *command.Author, typed string, _ command.Values, b *year.AdoptBody) error {
	y, err := FindYear(a.View, typed)
	if err != nil {
		return err
	}
	*b = year.AdoptBody{First: y.First, Until: y.Until, Digest: a.State.YearEnv().Digest(y)}
	return CheckYearOver(a.View, y)
}

func adoptableYears(v *view.View) (choices []command.Choice) {
	for _, y := range v.State.YearEnv().UpTo(v.Today()) {
		if MayAdoptYear(v, y) {
			choices = append(choices, command.Choice{Value: y.Name(), Name: y.Name(), Selected: choices == nil})
		}
	}
	return choices
}
