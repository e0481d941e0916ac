package webtest

import (
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// CheckFolded checks that the named fields are on a page, and folded away. A name that begins with ! must be in sight.
func CheckFolded(t *testing.T, page string, names ...string) {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	folded := map[string]bool{}
	for n := range root.Descendants() {
		if n.Data == "input" || n.Data == "select" || n.Data == "textarea" {
			folded[Attribute(n, "name")] = slices.ContainsFunc(slices.Collect(n.Ancestors()), isClosedFold)
		}
	}
	for _, name := range names {
		name, inSight := strings.CutPrefix(name, "!")
		if got, ok := folded[name]; !ok {
			t.Errorf("the page has no field %q", name)
		} else if got == inSight {
			t.Errorf("field %q is folded away: %t, want %t", name, got, !inSight)
		}
	}
}

func isClosedFold(n *html.Node) bool {
	return n.Data == "details" && !slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == "open" })
}
