package parse

import (
	"os"
	"strings"
	"testing"
	"time"
)

func TestDocumentedFormsOfAValueAgree(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/input.md")
	if err != nil {
		t.Fatal(err)
	}
	at := func(hour, minute int, zone *time.Location) func(string) bool {
		return func(s string) bool {
			m, _ := Time(s)
			return m.Start.Equal(time.Date(2027, 1, 31, hour, minute, 0, 0, zone))
		}
	}
	for kind, isRight := range map[string]func(string) bool{
		"Date": at(0, 0, time.Local), "Date and time": at(9, 30, time.Local), "With a time zone": at(9, 30, time.UTC),

		"Time of day": func(s string) bool { c, _ := Clock(s); return c.Format(time.TimeOnly) == "09:30:00" },
		"Month":       func(s string) bool { m, _ := Month(s); return m.Format(time.DateOnly) == "2027-01-01" },
		"Duration":    func(s string) bool { d, _ := Duration(s); return d == 48*time.Hour },
		"Percentage":  func(s string) bool { n, _ := Percent(s); return n == 55_000 },

		"Pieces, and other whole numbers": func(s string) bool { n, _ := Int[int](s); return n == 10 },
	} {
		_, row, _ := strings.Cut(string(page), "| "+kind+" | `")
		row, _, _ = strings.Cut(row, "` |")
		for example := range strings.SplitSeq(row, "`, `") {
			if !isRight(example) {
				t.Errorf("%s: %q has another value, or none", kind, example)
			}
		}
	}
}
