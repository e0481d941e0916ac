package webtest

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"coop/crdt/rules/proposal"
)

// wrongValue returns a value that a field does not accept. It is no number, date or name, and too long for a text.
func wrongValue(field *html.Node) string {
	switch name := Attribute(field, "name"); {
	case Attribute(field, "inputmode") != "":
		return "x"
	case field.Data == "textarea" && (name == "text" || name == "agenda"):
		return strings.Repeat("x", proposal.MaxTextLen+1)
	case field.Data == "textarea":
		return strings.Repeat("x", 40_000)
	}
	return strings.Repeat("x", 5000)
}

// unreadFields lists, by route, action and name, the fields that an action ignores.
var unreadFields = []string{
	"/offers/{id} unsay new", "/orders/{id} save q", // they belong to another button
	"/books/bank/new propose holder", // the account is a cash box
}

// rowField matches the fields of forms that have any number of like rows. Only the rows in use are checked.
var rowField = regexp.MustCompile(`^(pledge|owes|amount|reason|name|shares)-`)

// ignores reports whether a field has no effect. key is as in [unreadFields].
func (form FilledForm) ignores(key, name string) bool {
	return slices.Contains(unreadFields, key) || (rowField.MatchString(name) && form.Values.Get(name) == "")
}

// checkMarks sends a valid form once for each field into which a user types, with a wrong value there, and checks that
// the answer marks that field alone.
func (f FormTrial) checkMarks(at, do string, fields []string) {
	f.T.Helper()
	page := f.Get(at)
	form, ok := f.fillReview(at, page, fields)
	if !ok {
		form, _ = FillForm(f.T, at, page, do, fields...)
	}
	route, _, _ := strings.Cut(at, "?")
	route = PatternOf(route)
	for _, field := range form.typed {
		name := Attribute(field, "name")
		key := route + " " + do + " " + name
		if form.ignores(key, name) {
			continue
		}
		wrong := FilledForm{Action: form.Action, Values: maps.Clone(form.Values)}
		wrong.Values.Set(name, wrongValue(field))
		wrong.Values.Del("once")
		CheckMarked(f.T, key, f.Submit(wrong), name)
	}
}

// CheckMarked checks that the answer to a form marks one field.
func CheckMarked(t *testing.T, form, answer, want string) {
	t.Helper()
	if got := MarkedFields(t, answer); got != want {
		_, errors, _ := strings.Cut(answer, "data-code=")
		t.Errorf("%s marks %q, want %q: %.40q %.200s", form, got, want, errors, MainText("<main "+errors))
	}
}

// MarkedFields returns the names of the fields that are marked as invalid. It checks that an error links to each, and
// that none is hidden in closed details.
func MarkedFields(t *testing.T, page string) string {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	var fields []string
	for field := range root.Descendants() {
		if Attribute(field, "aria-invalid") != "true" {
			continue
		}
		mistake, _, _ := strings.Cut(Attribute(field, "aria-describedby"), " ")
		if !strings.Contains(page, `id="`+mistake+`" href="#`+Attribute(field, "id")+`"`) {
			t.Errorf("no mistake leads to %s", Attribute(field, "name"))
		}
		for above := range field.Ancestors() {
			if above.Data == "details" && !strings.Contains(AttributeNames(above), "open") {
				t.Errorf("%s is closed", Attribute(field, "name"))
			}
		}
		fields = append(fields, Attribute(field, "name"))
	}
	return strings.Join(fields, " ")
}

// AttributeNames returns the names of an element's attributes.
func AttributeNames(n *html.Node) (names string) {
	for _, a := range n.Attr {
		names += a.Key + " "
	}
	return names
}
