package decide

import (
	"html/template"
	"slices"

	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// fieldFold is a group of an effect's fields that most proposals leave empty.
type fieldFold struct {
	Title template.HTML
	names []string

	Controls []control
	Open     bool // whether one of them has a value
}

// foldsOf returns the folds of an effect's form, without their controls.
func foldsOf(f kit.Frame, kind string) []fieldFold {
	switch kind {
	case proposal.EffectBudget:
		return []fieldFold{{Title: f.Say("Pay in instalments"), names: []string{"parts", "apart"}}}
	case proposal.EffectStorefront:
		return []fieldFold{
			{
				Title: f.Say("Name, contact details and notices"),
				names: []string{"name", "contact", "pickup", "legal", "privacy"},
			},
			{Title: f.Say("Decisions and licence"), names: []string{"publish", "licence"}},
		}
	}
	return nil
}

// effectForm has the controls of an effect: those that are always shown, and the folded ones.
type effectForm struct {
	Shown []control
	Folds []fieldFold
}

// EffectForm sorts the effect's fields into their folds.
func (p proposePage) EffectForm(f kit.Frame) effectForm {
	form := effectForm{Folds: foldsOf(f, p.Kind)}
	for _, field := range p.Fields {
		c := control{field, p, f}
		i := slices.IndexFunc(form.Folds, func(fold fieldFold) bool {
			return slices.ContainsFunc(fold.names, func(name string) bool { return p.prefix+name == field.Name })
		})
		if i < 0 {
			form.Shown = append(form.Shown, c)
			continue
		}
		fold := &form.Folds[i]
		fold.Controls = append(fold.Controls, c)
		fold.Open = fold.Open || f.Form.Get(field.Name) != "" || p.query.Get(field.Name) != ""
	}
	form.Folds = slices.DeleteFunc(form.Folds, func(fold fieldFold) bool { return fold.Controls == nil })
	return form
}

// hideStorefrontSwitch leaves out the choice to close the storefront while there is none.
func (p *proposePage) hideStorefrontSwitch(pr *api.Presenter) {
	if _, open := pr.State.Sales.Storefront(); open || p.Kind != proposal.EffectStorefront {
		return
	}
	for i, field := range p.Fields {
		if field.Name == "state" {
			p.Fields[i].Input = command.InputHidden
		}
	}
}
