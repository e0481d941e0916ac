package decideapi

import (
	"slices"

	"coop/node/command"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/words"
)

type (
	// EffectKind is a [command.EffectKind] in the reader's language.
	EffectKind struct {
		Kind  string
		Group *api.Localized // nil if menus leave the kind out
		Title *api.Localized
	}

	// FormField is a [command.FormField] in the reader's language.
	FormField struct {
		Name     string
		Input    command.Input
		Optional bool
		Intro    *api.Localized
		Label    *api.Localized
		Empty    *api.Localized
		Choices  []FormChoice
	}

	// FormChoice is a [command.Choice] in the reader's language.
	FormChoice struct {
		Value    string
		Name     string // as a user wrote it
		Label    *api.Localized
		Note     string
		Detail   *api.Localized
		Selected bool
	}
)

// EffectKinds lists the kinds of effects that a proposal can have.
func EffectKinds(pr *api.Presenter) (kinds []EffectKind) {
	for _, k := range service.AllEffects.Kinds() {
		kinds = append(kinds, EffectKind{Kind: k.Kind, Group: pr.Localize(k.Group), Title: pr.Localize(k.Title)})
	}
	return kinds
}

// EffectForm returns the fields that an effect of a kind needs, in the reader's language and with named choices in
// alphabetical order.
func EffectForm(pr *api.Presenter, kind string, preset command.Values) (form []FormField) {
	fields, _ := service.AllEffects.Form(pr.View, kind, preset)
	byName := words.Order()
	for _, f := range fields {
		out := FormField{
			Name: f.Name, Input: f.Input, Optional: f.Optional,
			Intro: pr.Localize(f.Intro), Label: pr.Localize(f.Label), Empty: pr.Localize(f.Empty),
		}
		for _, c := range f.Choices {
			out.Choices = append(out.Choices, FormChoice{
				Value: c.Value, Name: c.Name, Label: pr.Localize(c.Label), Note: c.Note, Detail: pr.Localize(c.Detail),
				Selected: c.Selected,
			})
		}
		slices.SortStableFunc(out.Choices, func(a, b FormChoice) int { return byName(a.Name, b.Name) })
		form = append(form, out)
	}
	return form
}
