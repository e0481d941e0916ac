package lines

import (
	"strings"
	"testing"
)

func TestChangedLinesAreAppliedToThePresentText(t *testing.T) {
	for _, c := range []struct{ name, old, edited, present, want string }{
		{"a line at the end", "code1 key", "code1 key dog", "code2 key", "code2 key dog"},
		{"a replaced line", "code1 key", "code2 key", "code1 key dog", "code2 key dog"},
		{"both add", "code", "code dog", "code cat", "code cat dog"},
		{"both add the same", "code", "code dog", "code dog", "code dog"},
		{"both replace", "code1 key", "code2 key", "code3 key", "code2 key"},
		{"a removed line", "code key", "key", "code key dog", "key dog"},
		{"beside a line that is gone", "code1 key1", "code2 key1", "code1 key2", "code1 key2 code2"},
		{"the first text", "", "dog", "code", "code dog"},
		{"an erased text", "code", "code dog", "", "dog"},
	} {
		lines := func(words string) string { return strings.ReplaceAll(words, " ", "\n") }
		got := Merge(lines(c.edited), Mark(lines(c.old), lines(c.edited)), lines(c.present))
		if got != lines(c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, lines(c.want))
		}
	}
}

func FuzzMergeLines(f *testing.F) {
	f.Add("a\nb", "a\nc\n\nb", []byte{1, 3, 2})
	f.Fuzz(func(t *testing.T, old, edited string, marks []byte) {
		Merge(edited, marks, old)
		if got := Merge(edited, Mark(old, edited), old); got != edited {
			t.Errorf("an edit of the unchanged text gives %q, want %q", got, edited)
		}
	})
}
