package edit

import (
	"reflect"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/view"
)

// A Comparison shows an edit of one thing beside its present value. It can hold private text, so it must not be kept.
type Comparison struct {
	Title *reason.Reason
	Rows  []Row
	Notes []*reason.Reason // what else the user should know before they decide
}

// A Row has the two values of one part, with a message for each line.
type Row struct {
	Label        *reason.Reason
	Mine, Theirs []*reason.Reason // the edit's value and the present one; empty if there is none
}

// Compare returns the values of an open edit.
func (all Types) Compare(v *view.View, o Open) (list []Comparison) {
	v = v.Own()
	_, outcomes := all.evaluate(v, &o)
	for _, x := range outcomes {
		list = append(list, x.comparison(v))
	}
	return list
}

func (o outcome) comparison(v *view.View) Comparison {
	out := Comparison{Title: o.title(v)}
	if o.err != nil { // applying the edit fails with that reason
		return out
	}
	value := o.with(slices.Concat(o.merges, o.clashes)).Value
	names := o.differences(value, o.present)
	for _, name := range names {
		row := Row{Label: o.label(v, value, name), Mine: o.show(v, value, name)}
		if o.exists {
			row.Theirs = o.show(v, o.present, name)
		}
		out.Rows = append(out.Rows, row)
	}
	if !o.exists {
		out.Notes = append(out.Notes, reason.New("edit/removed"))
	} else {
		out.Notes = o.of.Consequences(v, o.present, value)
	}
	return out
}

func (o outcome) label(v *view.View, value any, name string) *reason.Reason {
	p, entry, _ := o.part(name)
	if p.LabelOf == nil {
		return p.Label
	}
	if o.contents(value, name)[0] == nil { // the edit removes the entry
		value = o.present
	}
	return p.LabelOf(v, value, entry)
}

func (o outcome) show(v *view.View, value any, name string) []*reason.Reason {
	p, entry, _ := o.part(name)
	if p.Show != nil {
		return p.Show(v, o.Key, value, entry)
	}
	switch field := reflect.ValueOf(value).FieldByName(name); field.Kind() {
	case reflect.Bool:
		return YesOrNo(field.Bool())
	case reflect.String:
		return Lines(field.String())
	default:
		return Value(field.Interface())
	}
}

// Lines is the result of a [Part.Show] for text that a user wrote.
func Lines(text string) (all []*reason.Reason) {
	for line := range strings.Lines(text) {
		all = append(all, Value(strings.TrimSpace(line))...)
	}
	return all
}

// Value is the result of a [Part.Show] for one argument of a message, such as an amount or a person.
func Value(arg any) []*reason.Reason { return []*reason.Reason{reason.New("edit/value", arg)} }

// YesOrNo is the result of a [Part.Show] for a switch.
func YesOrNo(on bool) []*reason.Reason {
	if on {
		return []*reason.Reason{reason.New("edit/yes")}
	}
	return []*reason.Reason{reason.New("edit/no")}
}

// Picture is the result of a [Part.Show] for a picture, which a message cannot show.
func Picture(exists bool) []*reason.Reason {
	if !exists {
		return nil
	}
	return []*reason.Reason{reason.New("edit/picture")}
}

// Plain returns the part that is one string, number or bool.
func Plain[T any](field string, label *reason.Reason) Part[T] {
	return Part[T]{Fields: []string{field}, Label: label}
}

// Shown returns the part whose value show words.
func Shown[T any](label *reason.Reason, show func(*view.View, Key, T) []*reason.Reason, fields ...string) Part[T] {
	return Part[T]{Fields: fields, Label: label, Show: func(v *view.View, key Key, value T, _ string) []*reason.Reason {
		return show(v, key, value)
	}}
}
