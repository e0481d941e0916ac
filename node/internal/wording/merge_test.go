package wording

import (
	"strings"
	"testing"
)

func TestAmendmentsToDifferentParagraphsMerge(t *testing.T) {
	const base = "a|b|c"
	lines := strings.NewReplacer("|", "\n").Replace
	for _, c := range []struct{ current, proposed, want string }{
		{"A|b|c", "a|B|c", "A|B|c"},
		{"A|b|c|", "a|b|c|d", "A|b|c|d"},
		{"b|c", "a|b|C", "b|C"},
		{"a|b|c|d", "a|b|c|e", "a|b|c|d|e"},
		{"A|b|c", "A|b|C", "A|b|C"},
		{"A|b|c", "X|b|c", ""},
		{"a|c", "a|B|c", ""},
	} {
		got, ok := MergeParagraphs(lines(base), lines(c.current), lines(c.proposed))
		if got != lines(c.want) || ok != (c.want != "") {
			t.Errorf("%s and %s: got %q (%v), want %s", c.current, c.proposed, got, ok, c.want)
		}
	}
}

// FuzzParagraphEdits checks that an amendment which changes nothing keeps the current text.
func FuzzParagraphEdits(f *testing.F) {
	f.Add("a\n\nb\n\nc", "b\n\na\nd")
	f.Add("", "a\nb")
	f.Fuzz(func(t *testing.T, base, current string) {
		got, ok := MergeParagraphs(base, current, base)
		long := strings.Count(base, "\n") >= maxMergedParagraphs
		if !long && (!ok || strings.TrimRight(got, "\n") != strings.TrimRight(current, "\n")) {
			t.Errorf("got %q (%v), want %q", got, ok, current)
		}
	})
}
