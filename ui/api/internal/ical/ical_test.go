package ical

import (
	"strings"
	"testing"
	"unicode/utf8"
)

// FuzzICalLine checks that any text becomes one content line, folded into short lines of whole characters.
func FuzzICalLine(f *testing.F) {
	f.Add(strings.Repeat("Größe; 🎉,\\", 30) + "\r\nEND:VEVENT\xff")
	f.Fuzz(func(t *testing.T, text string) {
		var w Writer
		want := "SUMMARY:" + Text(text)
		w.line(want)
		for line := range strings.SplitSeq(w.out.String(), "\r\n") {
			if len(line) > maxLine || !utf8.ValidString(line) || strings.ContainsAny(line, "\r\n") {
				t.Errorf("bad line %q", line)
			}
		}
		if got := strings.ReplaceAll(w.out.String(), "\r\n ", ""); got != want+"\r\n" || strings.Count(got, "\n") != 1 {
			t.Errorf("unfolded to %q, want %q", got, want)
		}
	})
}
