package words

import (
	"slices"
	"testing"
)

func TestEnglishHasEachCodeOnceWithAKnownStatus(t *testing.T) {
	seen := map[string]bool{}
	for lines := range entries("en") {
		code, e, _ := parseEnglish(lines)
		if seen[code] {
			t.Errorf("%s has two messages", code)
		}
		if !slices.Contains([]Status{"", Refused, Usage, NotFound, Pending, Unavailable, Failed}, e.Status) {
			t.Errorf("%s has the unknown status %q", code, e.Status)
		}
		seen[code] = true
	}
}

func TestPagesReplaceOnlyWhatAnEntryNames(t *testing.T) {
	for _, c := range []struct {
		lines            []string
		terminal, onPage Entry
	}{
		{[]string{"a/b usage", "text"}, Entry{"text", "", Usage}, Entry{"text", "", Usage}},
		{[]string{"a/b", "text", "hint", "page hint:"}, Entry{"text", "hint", ""}, Entry{"text", "", ""}},
		{[]string{"a/b", "text", "page hint: go: now"}, Entry{"text", "", ""}, Entry{"text", "go: now", ""}},
		{[]string{"a/b failed", "text", "hint", "page text: new"}, Entry{"text", "hint", Failed}, Entry{"new", "hint", Failed}},
	} {
		if code, terminal, onPage := parseEnglish(c.lines); code != "a/b" || terminal != c.terminal || onPage != c.onPage {
			t.Errorf("%q gives %s, %+v and %+v", c.lines, code, terminal, onPage)
		}
	}
}
