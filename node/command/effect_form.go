package command

import (
	"maps"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// Change is an effect given as named fields, as a form submits it.
type Change struct {
	Kind   string `json:"kind"`   // the kind of effect, such as "budget"
	Fields Values `json:"fields"` // the values by field name, such as "who", "amount" and "unit"
}

// Values holds the values of an effect's fields by field name.
type Values map[string][]string

// Get returns the first value of a field, or "".
func (v Values) Get(name string) string {
	if len(v[name]) == 0 {
		return ""
	}
	return v[name][0]
}

// Set replaces the values of a field with one.
func (v Values) Set(name, value string) { v[name] = []string{value} }

// Input is the kind of control that a form shows for a field.
type Input string

// The kinds of controls.
const (
	InputSelect      Input = "select"       // one of many choices
	InputOne         Input = "one"          // one of a few choices
	InputMany        Input = "many"         // any number of choices
	InputJoinRequest Input = "card"         // one recovery request; each note is a verification code
	InputAmount      Input = "amount"       // an amount, with its unit in the field "unit"
	InputLine        Input = "line"         // a line of text
	InputText        Input = "text"         // several lines of text
	InputNumber      Input = "number"       // a whole number
	InputHidden      Input = "hidden"       // a value that the link to the form supplies
	InputClause      Input = "clause"       // a clause of the bylaws
	InputClauseValue Input = "clause-value" // a value for the clause in the field "clause"
)

// FormField is one control of an effect's form.
type FormField struct {
	Name     string // its key in [Change.Fields]
	Input    Input
	Optional bool
	Intro    *reason.Reason // text to show before the field, or nil
	Label    *reason.Reason // its label; the hint, if any, is help text
	Choices  []Choice
	// Empty is set if the field needs a choice and there is none. It is shown in
	// place of the form.
	Empty *reason.Reason
}

// Choice is one of the values that a field offers.
type Choice struct {
	Value    string
	Name     string         // text that a user wrote, such as a member's name; "" if Label is set
	Label    *reason.Reason // text to translate, with help text as its hint; may be nil
	Note     string         // text to show as it is, such as a computer's name
	Detail   *reason.Reason // a further description, or nil
	Selected bool           // whether the form starts with this choice selected

	Alias string // another value by which a preset may select it
}

// Form returns the fields of the form for a kind of effect, and whether
// the kind exists. Choices that preset names start out selected.
func (all Effects) Form(v *view.View, kind string, preset Values) (fields []FormField, ok bool) {
	spec, ok := all.find(kind)
	for _, f := range spec.Fields {
		if f.Input != "" {
			fields = append(fields, f.formField(v, preset[f.Name]))
		}
		if f.Family != nil {
			fields = append(fields, f.Family(v)...)
		}
	}
	if spec.Before == "" {
		return fields, ok
	}
	if why := spec.NeedsBefore(v); why != nil {
		more, _ := all.Form(v, spec.Before, preset)
		more[0].Intro = why
		fields = append(fields, more...)
	}
	return fields, ok
}

func (f Field) formField(v *view.View, preset []string) FormField {
	out := f.FormField
	if f.Offer != nil {
		out.Choices = f.Offer(v)
	}
	for i, c := range out.Choices {
		if slices.Contains(preset, c.Value) || (c.Alias != "" && slices.Contains(preset, c.Alias)) {
			out.Choices[i].Selected = true
		}
	}
	if len(out.Choices) > 0 {
		out.Empty = nil
	}
	return out
}

// ChangeFromForm returns the change that a submitted form describes. It keeps
// only the values that belong to the form of that kind of effect.
func (all Effects) ChangeFromForm(kind string, submitted Values) Change {
	c := Change{Kind: kind, Fields: Values{}}
	spec, _ := all.find(kind)
	for _, name := range all.fieldNames(spec, submitted, func(f Field) bool { return f.Input != "" }) {
		for _, value := range submitted[name] {
			c.Fields[name] = append(c.Fields[name], strings.TrimSpace(strings.ReplaceAll(value, "\r\n", "\n")))
		}
	}
	return c
}

// fieldNames returns the keys in [Values] of the fields that keep selects,
// including those of a preceding effect, and those in given that belong to a field's family.
func (all Effects) fieldNames(s EffectSpec, given Values, keep func(Field) bool) (names []string) {
	before, _ := all.find(s.Before)
	for _, f := range slices.Concat(s.Fields, before.Fields) {
		if !keep(f) {
			continue
		}
		names = append(names, f.Name)
		if f.Input == InputAmount {
			names = append(names, "unit")
		}
		for name := range given {
			if f.Family != nil && strings.HasPrefix(name, f.Name+"-") {
				names = append(names, name)
			}
		}
	}
	return names
}

// ReadChange returns the effect that c describes, after the effect that must
// precede it if c has values for that too.
func (a *Author) ReadChange(c Change) (effects []proposal.Effect, err error) {
	spec, known := a.Effects.find(c.Kind)
	if !known {
		var kinds []string
		for _, s := range a.Effects {
			kinds = append(kinds, s.Kind)
		}
		return nil, reason.New("effect/kind", c.Kind, kinds)
	}
	names := a.Effects.fieldNames(spec, c.Fields, func(Field) bool { return true })
	for _, name := range slices.Sorted(maps.Keys(c.Fields)) {
		if !slices.Contains(names, name) {
			return nil, reason.New("request/field", name)
		}
	}
	specs := []EffectSpec{spec}
	if before, ok := a.Effects.find(spec.Before); ok && len(c.Fields[before.Fields[0].Name]) > 0 {
		specs = []EffectSpec{before, spec}
	}
	for _, s := range specs {
		e, err := a.readFields(s, c.Fields)
		if err != nil {
			return nil, err
		}
		effects = append(effects, e)
	}
	return effects, nil
}

func (a *Author) readFields(spec EffectSpec, values Values) (e proposal.Effect, err error) {
	e.Kind = spec.Kind
	for _, f := range spec.Fields {
		switch missing := values.Get(f.Name) == ""; {
		case len(values[f.Name]) > 1 && f.Input != InputMany:
			return e, reason.New("effect/one-value", f.Name)
		case missing && f.Input == "":
			continue // a later field's choice supplies it
		case missing && !f.Optional:
			return e, reason.New("effect/unsaid", f.Name)
		}
		if err := f.Read(a, values, &e); err != nil {
			return e, err
		}
	}
	return e, nil
}
