package webtest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// CheckHarmless checks that a page has no injected element, attribute or address, and that right-to-left text is
// isolated.
func CheckHarmless(t *testing.T, path, page string) *html.Node {
	t.Helper()
	readNoscript := html.ParseOptionEnableScripting(false) // or its elements would be one text
	root, err := html.ParseWithOptions(strings.NewReader(page), readNoscript)
	if err != nil {
		t.Fatal(err)
	}
	if strings.ContainsAny(page, "\u202e\u2066") {
		t.Errorf("%s has characters that turn others", path)
	}
	for n := range root.Descendants() {
		// a single letter is a monogram
		if n.Type == html.TextNode && strings.Contains(n.Data, "שר") && !isIsolated(n) {
			var around strings.Builder
			html.Render(&around, n.Parent)
			t.Errorf("%s turns what stands beside %q: %.300s", path, n.Data, &around)
		}
		if n.Type != html.ElementNode {
			continue
		}
		illustratesGuide := n.Data == "img" && strings.HasPrefix(path, "/help/") &&
			strings.HasPrefix(Attribute(n, "src"), "/help-pictures/")
		if slices.Contains([]string{"img", "iframe", "style", "base", "object", "embed"}, n.Data) && !illustratesGuide {
			t.Errorf("%s has a <%s>", path, n.Data)
		}
		for _, attr := range n.Attr {
			own := regexp.MustCompile(`^(/$|/[^/\\]|[#?])`).MatchString(attr.Val)
			away := n.Data == "a" && strings.HasPrefix(attr.Val, "http") && strings.Contains(rel(n), "noopener")
			if strings.HasSuffix(path, "/notice") { // a draft without a recipient, in which all text is escaped
				own = own || regexp.MustCompile(`^mailto:\?subject=[\w%.~-]*(&body=[\w%.~-]*)?$`).MatchString(attr.Val)
			}
			if strings.HasPrefix(path, "/storefront/preview/") { // the site's files link to each other by name
				own = own || regexp.MustCompile(`^[a-z0-9-]+\.(html|css|atom|csv)$`).MatchString(attr.Val)
			}
			switch {
			case strings.HasPrefix(attr.Key, "on"), attr.Key == "style":
				t.Errorf("%s has %s=%q", path, attr.Key, attr.Val)
			case slices.Contains([]string{"href", "src", "action", "formaction"}, attr.Key) && !own && !away:
				t.Errorf("%s leads to %q", path, attr.Val)
			}
		}
	}
	return root
}

// isIsolated reports whether a text node is isolated from its neighbours or has none.
func isIsolated(text *html.Node) bool {
	for n := text.Parent; n != nil; n = n.Parent {
		if slices.Contains([]string{"bdi", "textarea", "option", "title", "code"}, n.Data) ||
			(n.Namespace == "svg" && slices.Contains(n.Attr, html.Attribute{Key: "unicode-bidi", Val: "isolate"})) {
			return true
		}
	}
	block := slices.Contains([]string{"p", "li", "dd", "td", "h1", "h2", "h3"}, text.Parent.Data)
	if text.PrevSibling == nil && text.NextSibling == nil {
		return block
	}
	// A paragraph of user text may contain the user's links, but none of the program's words.
	written := func(a html.Attribute) bool { return a.Key == "class" && a.Val == "prose words" }
	return block && len(text.Parent.Attr) == 0 && slices.ContainsFunc(text.Parent.Parent.Attr, written)
}

func rel(n *html.Node) string {
	for _, attr := range n.Attr {
		if attr.Key == "rel" {
			return attr.Val
		}
	}
	return ""
}

// CheckPageTexts checks that a page has each of the texts, or lacks those that start with "!".
func CheckPageTexts(t *testing.T, p *User, path string, texts ...string) {
	t.Helper()
	page := MainText(p.Get(path))
	for _, text := range texts {
		if bare, lacks := strings.CutPrefix(text, "!"); strings.Contains(page, bare) == lacks {
			t.Errorf("%s: want %q in:\n%s", path, text, page)
		}
	}
}
