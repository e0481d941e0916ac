package kit

import (
	"html/template"
	"net/url"
	"strings"
)

// This file serves the templates in pages/partials/parts.html. A page builds their data in a pipeline:
//
//	{{template "input" .Input "day" (say "Date") `type="date" required` | initially .D.Today | hint (say "…")}}
//	{{template "input" .Input "note" (say "Note") `maxlength="500"` | editing .D.Note}}
//	{{template "select" .Input "who" (say "Member") `required` | options .D.People | emptyOption (say "…")}}
//	{{template "choice" .Radio "per" "kg" (say "By weight") | initially .D.Per | hint (say "…")}}
//	{{template "button-form" .ButtonForm "cancel" (say "Cancel") "btn quiet" | sending "id" .D.ID}}
//	{{template "header" header (say "New shift") | back "/shifts" (say "Shifts") | lede (say "…")}}

// partialFuncs are the functions for those pipelines.
var partialFuncs = template.FuncMap{
	"plainInput": plainInput,
	"initially":  func(value any, in FormInput) FormInput { in.Initial, in.Blank = value, false; return in },
	"editing":    func(value any, in FormInput) FormInput { in.Initial, in.Editing = value, true; return in },
	"hint":       func(text template.HTML, in FormInput) FormInput { in.Hint = text; return in },
	"withID":     func(id string, in FormInput) FormInput { in.ID = id; return in },

	"suggestions": suggestions,
	"options":     func(list any, in FormInput) FormInput { in.Options = list; return in },
	"emptyOption": func(label template.HTML, in FormInput) FormInput { in.EmptyOption = label; return in },

	"checkedIf": checkedIf,
	"class":     func(class string, in FormInput) FormInput { in.Class = class; return in },

	"sending":   func(name string, value any, b buttonForm) buttonForm { b.Name, b.Value = name, value; return b },
	"postTo":    func(path string, b buttonForm) buttonForm { b.Path = path; return b },
	"asActions": func(b buttonForm) buttonForm { b.AsActions = true; return b },

	"header": func(title template.HTML) pageHeader { return pageHeader{Title: title} },
	"lede":   func(text template.HTML, h pageHeader) pageHeader { h.Lede = text; return h },
	"narrow": func(h pageHeader) pageHeader { h.Narrow = true; return h },
	"back": func(path string, label template.HTML, h pageHeader) pageHeader {
		h.BackPath, h.BackLabel = path, label
		return h
	},
}

// FormInput is an input, select, checkbox or radio button with its label.
type FormInput struct {
	Name, ID    string
	Label, Hint template.HTML
	Attributes  template.HTMLAttr // all others; a template can pass only a constant
	Multiline   bool
	Blank       bool // whether it has no value attribute
	Editing     bool // whether Initial is a saved value, which the form sends along for [Request.Edited]
	Initial     any
	posted      url.Values

	// For a select:
	Options     any           // a slice whose elements have an ID and a Name
	EmptyOption template.HTML // the label of a first option that selects none of them

	// For a checkbox or radio button:
	Type   string
	Option string // the value that it posts when checked
	Class  string // further classes of its label
}

// Input returns an input that is empty at first.
func (f Frame) Input(name string, label template.HTML, attributes template.HTMLAttr) FormInput {
	return FormInput{Name: name, ID: name, Label: label, Attributes: attributes, Initial: "", posted: f.Form}
}

// TextArea is like [Frame.Input] for several lines.
func (f Frame) TextArea(name string, label template.HTML, attributes template.HTMLAttr) FormInput {
	in := f.Input(name, label, attributes)
	in.Multiline = true
	return in
}

// plainInput returns an input that ignores what was posted, such as one for a file or a passphrase.
func plainInput(name string, label template.HTML, attributes template.HTMLAttr) FormInput {
	return FormInput{Name: name, ID: name, Label: label, Attributes: attributes, Blank: true}
}

// Checkbox returns a checkbox that posts option. It is checked at first if option is its initial value.
func (f Frame) Checkbox(name, option string, label template.HTML) FormInput {
	return FormInput{Type: "checkbox", Name: name, Option: option, Label: label, posted: f.Form}
}

// Radio is like [Frame.Checkbox] for a radio button.
func (f Frame) Radio(name, option string, label template.HTML) FormInput {
	return FormInput{Type: "radio", Name: name, Option: option, Label: label, posted: f.Form}
}

// checkedIf makes a checkbox or radio button follow condition, whatever was posted.
func checkedIf(condition any, in FormInput) FormInput {
	in.posted, in.Initial = nil, nil
	if checked, _ := template.IsTrue(condition); checked {
		in.Initial = in.Option
	}
	return in
}

// Value returns what was posted in the input, or else its initial value.
func (in FormInput) Value() any { return Frame{Form: in.posted}.Was(in.Name, in.Initial) }

// Original returns the value that the form started with, also after an error. It is "" for an unchecked checkbox.
func (in FormInput) Original() any {
	f, name := Frame{Form: in.posted}, originalPrefix+in.Name
	switch {
	case in.Type != "checkbox":
		return f.Was(name, in.Initial)
	case f.Has(name, in.Option, in.Initial):
		return in.Option
	}
	return ""
}

// Has reports whether option is selected or checked. See [Frame.Has].
func (in FormInput) Has(option string) bool {
	return Frame{Form: in.posted}.Has(in.Name, option, in.Initial)
}

// buttonForm is a form that shows only one button.
type buttonForm struct {
	Once, Label   template.HTML
	Action, Class string // of the button
	Name          string // of an optional hidden field
	Value         any    // of that field
	Path          string // where it posts, if not to its own page
	AsActions     bool   // whether it is laid out as a row of actions
}

// ButtonForm returns a form whose button runs action.
func (f Frame) ButtonForm(action string, label template.HTML, class string) buttonForm {
	return buttonForm{Once: f.Once(), Label: label, Action: action, Class: class}
}

// pageHeader is the title of a page, with an optional link above it and an optional introduction below.
type pageHeader struct {
	Title, Lede, BackLabel template.HTML
	BackPath               string
	ByUser                 bool // whether a user wrote the title
	Narrow                 bool // whether it is only as wide as the text column
}

// userTitle returns the header of a page whose title a user wrote.
func (v Translator) userTitle(title string) pageHeader {
	return pageHeader{Title: v.titled(title), ByUser: true}
}

// suggestions renders the options of a datalist. A loop in a template is too slow for hundreds of names.
func suggestions(values []string) template.HTML {
	var b strings.Builder
	for _, value := range values {
		b.WriteString(`<option value="` + template.HTMLEscapeString(value) + `">`)
	}
	return template.HTML(b.String())
}

// FormOf returns the frame for one of a page's forms. It has the posted fields only if that form was sent.
func (f Frame) FormOf(action string) Frame {
	if f.Form.Get("do") != action {
		f.Form = nil
	}
	return f
}
