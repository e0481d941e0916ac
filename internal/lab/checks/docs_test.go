package checks

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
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

// readDoc returns the text of a page.
func readDoc(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// manual returns the README and the pages under docs by path, each as one line. It leaves out the specification,
// and code, which may quote the program.
func manual(t *testing.T) map[string]string {
	t.Helper()
	pages := map[string]string{}
	for _, doc := range documents(t) {
		doc = filepath.ToSlash(doc)
		if doc == "README.md" || strings.HasPrefix(doc, "docs/") && !strings.HasPrefix(doc, "docs/protocol/") {
			pages[doc] = strings.Join(strings.Fields(code.ReplaceAllString(readDoc(t, doc), "…")), " ")
		}
	}
	return pages
}

func TestOnlyUpgradingDescribesOlderVersions(t *testing.T) {
	const upgrading = "docs/admin/upgrading.md"
	pages := manual(t)
	for pattern, alsoIn := range map[string][]string{
		`(?i)\brules,? (in |older than )?(version )?\d|version \d of the rules|(with|under|on) (older|earlier) rules`: nil,
		// This page describes the tests against earlier releases.
		`(?i)\b(releases?|Coop) \[?\d\.\d`: {"docs/internals/testing.md"},
	} {
		version := regexp.MustCompile(pattern)
		if !version.MatchString(pages[upgrading]) {
			t.Errorf("%s matches nothing in %s", pattern, upgrading)
		}
		for doc, text := range pages {
			allowed := doc == upgrading || slices.Contains(alsoIn, doc)
			if found := version.FindString(text); found != "" && !allowed {
				t.Errorf("%s has %q: say what differs between versions in %s", doc, found, upgrading)
			}
		}
	}
}

// TestCaveatsHaveOnePlace checks the caveats that concern many pages. The README may repeat each once.
func TestCaveatsHaveOnePlace(t *testing.T) {
	pages := manual(t)
	for caveat, place := range map[string]string{
		"no cryptographer": "docs/members/secret-ballots.md",
		"no real phone":    "docs/members/phone.md",
		"model-made":       "docs/members/guide.md",
		"ship an update":   "docs/admin/phone-hosting.md",
		"never run on":     "docs/admin/install.md",
		"tax invoices":     "docs/limitations.md",
		"card payments":    "docs/limitations.md",
		"post-quantum":     "docs/limitations.md",
	} {
		if !strings.Contains(strings.ToLower(pages[place]), caveat) {
			t.Errorf("%s does not say %q", place, caveat)
		}
		for doc, text := range pages {
			n := strings.Count(strings.ToLower(text), caveat)
			if doc != place && (n > 1 || n == 1 && doc != "README.md") {
				t.Errorf("%s repeats %q: link to %s", doc, caveat, place)
			}
		}
	}
}

// TestReadmeFiguresAreTheMeasuredOnes checks that each figure is in a row that performance.md has too.
func TestReadmeFiguresAreTheMeasuredOnes(t *testing.T) {
	measured := strings.ToLower(readDoc(t, "docs/internals/performance.md"))
	figure, found := regexp.MustCompile(`\d ([mµ]?s|seconds|[kMG]i?B)\b`), 0
	for line := range strings.Lines(readDoc(t, "README.md")) {
		if !figure.MatchString(line) {
			continue
		}
		found++
		if row := strings.Trim(line, "| \n"); !strings.Contains(measured, " "+strings.ToLower(row)) {
			t.Errorf("the README has %q, which is no row of performance.md", row)
		}
	}
	if found == 0 {
		t.Error("found no figure in the README")
	}
}
