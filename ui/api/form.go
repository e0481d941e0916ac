package api

import (
	"slices"

	"coop/node/command"
	"coop/node/service"
	"coop/ui/words"
)

type (
	// EffectKind is a [command.EffectKind] in the view's language.
	EffectKind struct {
		Kind  string
		Group *Localized // nil if menus leave the kind out
		Title *Localized
	}

	// FormField is a [command.FormField] in the view's language.
	FormField struct {
		Name     string
		Input    command.Input
		Optional bool
		Intro    *Localized
		Label    *Localized
		Empty    *Localized
		Choices  []FormChoice
	}

	// FormChoice is a [command.Choice] in the view's language.
	FormChoice struct {
		Value    string
		Name     string // as a user wrote it
		Label    *Localized
		Note     string
		Detail   *Localized
		Selected bool
	}
)

// EffectKinds lists the kinds of effects that a proposal can have.
func (pr *Presenter) EffectKinds() (kinds []EffectKind) {
	for _, k := range service.AllEffects.Kinds() {
		kinds = append(kinds, EffectKind{Kind: k.Kind, Group: pr.localize(k.Group), Title: pr.localize(k.Title)})
	}
	return kinds
}

// EffectForm returns [wish.EffectForm] in the view's language, with named choices
// in alphabetical order.
func (pr *Presenter) EffectForm(kind string, preset command.Values) (form []FormField) {
	fields, _ := service.AllEffects.Form(pr.View, kind, preset)
	byName := words.Order()
	for _, f := range fields {
		out := FormField{
			Name: f.Name, Input: f.Input, Optional: f.Optional,
			Intro: pr.localize(f.Intro), Label: pr.localize(f.Label), Empty: pr.localize(f.Empty),
		}
		for _, c := range f.Choices {
			out.Choices = append(out.Choices, FormChoice{
				Value: c.Value, Name: c.Name, Label: pr.localize(c.Label), Note: c.Note, Detail: pr.localize(c.Detail),
				Selected: c.Selected,
			})
		}
		slices.SortStableFunc(out.Choices, func(a, b FormChoice) int { return byName(a.Name, b.Name) })
		form = append(form, out)
	}
	return form
}
