package webtest

import (
	"regexp"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"coop/internal/lab/nodetest"
)

// WantNoText checks that a page contains none of the given texts.
func WantNoText(t testing.TB, page string, unwanted ...string) {
	t.Helper()
	for _, w := range unwanted {
		if strings.Contains(MainText(page), w) {
			t.Errorf("the page says %q:\n%s", w, MainText(page))
		}
	}
}

// FilledValue returns the value of a hidden field.
func FilledValue(t testing.TB, page, field string) string {
	t.Helper()
	found := regexp.MustCompile(`type="hidden" name="` + field + `" value="([^"]*)"`).FindStringSubmatch(page)
	if found == nil {
		t.Fatalf("the page has no hidden field %s:\n%s", field, MainText(page))
	}
	return html.UnescapeString(found[1])
}

// FieldValue returns the value of the first field with the given name.
func FieldValue(t testing.TB, page, field string) string {
	t.Helper()
	found := regexp.MustCompile(`name="` + field + `" value="([^"]*)"`).FindStringSubmatch(page)
	if found == nil {
		t.Fatalf("the page has no field %s:\n%s", field, MainText(page))
	}
	return found[1]
}

// WantOnPage checks that the main part of a page has a text.
func WantOnPage(t *testing.T, p *User, path, text string) {
	t.Helper()
	if page := MainText(p.Get(path)); !strings.Contains(page, text) {
		t.Errorf("%s does not say %q:\n%s", path, text, page)
	}
}

// WantInCalendar checks that a person's calendar file has some lines.
func WantInCalendar(t *testing.T, h *nodetest.House, lines ...string) {
	t.Helper()
	file, _ := OpenAsMember(t, h).Fetch("/meetings/calendar")
	for _, l := range lines {
		if !strings.Contains(file, l+"\r\n") {
			t.Errorf("the calendar lacks %q:\n%s", l, file)
		}
	}
}

// HiddenValue returns the value of a hidden field.
func HiddenValue(page, name string) string {
	_, rest, _ := strings.Cut(page, `type="hidden" name="`+name+`" value="`)
	value, _, _ := strings.Cut(rest, `"`)
	return value
}

// Attribute returns the value of an attribute, or "" if it is absent.
func Attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}
