package kit

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html"

	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/service"
	"coop/ui/api"
)

// A rejected form is shown again below a summary of its errors, which takes the focus. Each error links to its field,
// and the field refers back to it. This file adds those links to the rendered page, so templates need not.

// ErrorFields maps an error code, or its part before the slash, to the form fields that can cause it, most likely
// first. A name that ends in * is a prefix.
type ErrorFields map[string][]string

// NamedField stands, among the fields of an error, for the one that the error's first argument names.
const NamedField = "{0}"

// Mistakes returns the individual errors of a rejected form.
func (f Frame) Mistakes() (all []api.Localized) {
	if f.Err == nil || f.clash != nil { // the layout shows a clash
		return nil
	}
	if f.Err.Code == "fields/wrong" && len(f.Err.Args) == 1 {
		_ = ConvertArg(f.Err.Args[0], &all) // on failure, the combined error is shown
	}
	if len(all) == 0 {
		all = []api.Localized{f.Err.Localized}
	}
	return all
}

// ConvertArg converts an argument of a message, which may have been decoded from JSON, to the type of into.
func ConvertArg(arg, into any) error {
	b, err := json.Marshal(arg)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, into)
}

// candidates returns the fields that can have caused an error, most likely first.
func (e ErrorFields) candidates(why api.Localized) (fields []string) {
	family, _, _ := strings.Cut(why.Code, "/")
	for _, name := range slices.Concat(e[why.Code], e[family]) {
		if name != NamedField {
			fields = append(fields, name)
		} else if len(why.Args) > 0 { // a peer may send such a code without arguments
			name, _ := why.Args[0].(string)
			fields = append(fields, name, strings.TrimSuffix(name, "s")) // "photos" come from the field "photo"
		}
	}
	for _, arg := range why.Args {
		var inner api.Localized
		if ConvertArg(arg, &inner) == nil && inner.Code != "" {
			fields = append(fields, e.candidates(inner)...)
		}
	}
	return fields
}

// chooseField returns the field of a form that caused an error, or nil. Of the fields that can have caused it, it
// prefers one whose value is malformed or is quoted by the error. Otherwise it takes the most likely one. A prefix
// stands for the fields that were filled in, and among several of those it does not guess.
func (f Frame) chooseField(why api.Localized, fields map[string]*html.Node) (likeliest *html.Node) {
	for _, candidate := range f.Site.SuspectFields(why) {
		names := []string{candidate}
		if prefix, ok := strings.CutSuffix(candidate, "*"); ok {
			names = slices.DeleteFunc(slices.Sorted(maps.Keys(fields)), func(name string) bool {
				return !strings.HasPrefix(name, prefix) || f.Form.Get(name) == ""
			})
		}
		for _, name := range names {
			field, value := fields[name], strings.TrimSpace(NormalizeNewlines(f.Form.Get(name)))
			if field != nil && value != "" && (isMalformed(field, value) || quotes(why, value)) {
				return field
			}
		}
		if likeliest == nil && len(names) == 1 {
			likeliest = fields[names[0]]
		}
	}
	return likeliest
}

// isMalformed reports whether a field for a date or a time has another kind of value.
func isMalformed(field *html.Node, value string) bool {
	switch attr(field, "type") {
	case "date":
		_, err := parse.Day(value)
		return err != nil
	case "time":
		_, ok := parse.Clock(value)
		return !ok
	}
	return false
}

// quotes reports whether an error, or one within it, has a value as an argument. It may give a long one by its length
// or its beginning.
func quotes(why api.Localized, value string) bool {
	const long, quoted = 100, 30
	length := utf8.RuneCountInString(value)
	return slices.ContainsFunc(why.Args, func(arg any) bool {
		var inner api.Localized
		var number int
		return arg == any(value) || arg == any(text.Begin(value, quoted)) ||
			(length > long && ConvertArg(arg, &number) == nil && number == length) ||
			(ConvertArg(arg, &inner) == nil && quotes(inner, value))
	})
}

// markErrors returns a rendered page with links between its errors and their fields.
func (f Frame) markErrors(page []byte) ([]byte, error) {
	root, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	form, fields := postedForm(root, f.Form)
	if slices.ContainsFunc(slices.Collect(maps.Keys(fields)), f.Form.Has) {
		setAttr(form, "data-refused", "") // for typed.js, which would take its values for saved ones
	}
	for i, why := range f.Mistakes() {
		if field := f.chooseField(why, fields); field != nil {
			linkError(root, "wrong-"+strconv.Itoa(i), field)
		}
	}
	var out bytes.Buffer
	err = html.Render(&out, root)
	return out.Bytes(), err
}

// linkError links an error and its field to each other, and opens any <details> that hides the field.
func linkError(root *html.Node, mistake string, field *html.Node) {
	if attr(field, "id") == "" {
		setAttr(field, "id", "at-"+mistake)
	}
	setAttr(field, "aria-invalid", "true")
	setAttr(field, "aria-describedby", strings.TrimSpace(mistake+" "+attr(field, "aria-describedby")))
	for n := range root.Descendants() {
		if attr(n, "id") == mistake {
			setAttr(n, "href", "#"+attr(field, "id"))
		}
	}
	for n := range field.Ancestors() {
		if n.Data == "details" {
			setAttr(n, "open", "")
		}
	}
}

// postedForm returns the form that was posted, and its visible fields by name. That is the form on the page whose
// buttons, hidden values and field names match most of what was posted.
func postedForm(root *html.Node, posted url.Values) (found *html.Node, fields map[string]*html.Node) {
	best := -1
	for form := range root.Descendants() {
		if form.Data != "form" || attr(form, "method") != "post" {
			continue
		}
		same, own := 0, map[string]*html.Node{}
		for n := range root.Descendants() {
			name := attr(n, "name")
			apart := attr(n, "form") != "" && attr(n, "form") == attr(form, "id")
			within := apart || slices.Contains(slices.Collect(n.Ancestors()), form)
			switch {
			case name == "" || !within:
			case n.Data == "button" || attr(n, "type") == "hidden":
				if slices.Contains(posted[name], attr(n, "value")) {
					same++
				}
			case own[name] == nil:
				own[name] = n
				if posted.Has(name) {
					same++
				}
			}
		}
		if same > best {
			best = same
			found, fields = form, own
		}
	}
	return found, fields
}

// attr returns the value of an attribute, or "" if it is absent.
func attr(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func setAttr(n *html.Node, name, value string) {
	n.Attr = slices.DeleteFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
	n.Attr = append(n.Attr, html.Attribute{Key: name, Val: value})
}

// Why returns err in the page's language.
func (f Frame) Why(err error) *api.Error { return f.LocalizeError(err) }

// FindReason returns the first reason with the given code, searching said and the reasons among its arguments. It
// returns nil if there is none.
func FindReason(said *api.Localized, code string) *api.Localized {
	if said == nil || said.Code == code {
		return said
	}
	for _, arg := range said.Args {
		if inner, ok := arg.(*api.Localized); ok {
			if found := FindReason(inner, code); found != nil {
				return found
			}
		}
	}
	return nil
}

// TopUpHelps reports whether a message advises a top-up.
func (f Frame) TopUpHelps(said api.Localized) bool {
	return said.Hint == f.LocalizeError(service.TopUpRemedy()).Hint
}
