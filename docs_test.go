package coop_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestIndexListsEveryPage checks that docs/README.md links to each page, or to its folder.
func TestIndexListsEveryPage(t *testing.T) {
	index, err := os.ReadFile("docs/README.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, doc := range documents(t) {
		page, inDocs := strings.CutPrefix(filepath.ToSlash(doc), "docs/")
		folder, _ := filepath.Split(page)
		listed := strings.Contains(string(index), "]("+page+")") || strings.Contains(string(index), "]("+folder+")")
		if inDocs && page != "README.md" && !listed {
			t.Errorf("docs/README.md does not list %s", page)
		}
	}
}

// TestDocsFollowWordingRules checks the rules of CONTRIBUTING.md for docs that a pattern can find.
func TestDocsFollowWordingRules(t *testing.T) {
	for _, rule := range []struct{ folder, pattern, advice string }{
		{"docs/members/", "`|(?m)^ {4,}coop ", "pages for members have no commands"},
		{"docs/", `\$ .*bin/coop`, "write coop"},
		{"docs/", `\*\*[^*\n]+ → [^*\n]+\*\*`, "write › in a menu path"},
		{"docs/", `[Cc]hooses?\s+\*\*`, `write "select"`},
	} {
		pattern := regexp.MustCompile(rule.pattern)
		for _, doc := range documents(t) {
			b, err := os.ReadFile(doc)
			if err != nil {
				t.Fatal(err)
			}
			if found := pattern.Find(b); found != nil && strings.HasPrefix(filepath.ToSlash(doc), rule.folder) {
				t.Errorf("%s has %q: %s", doc, found, rule.advice)
			}
		}
	}
}
