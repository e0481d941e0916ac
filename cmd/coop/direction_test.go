package main_test

import (
	"strings"
	"testing"

	coop "coop/cmd/coop"
)

// TestTerminalIsolatesRightToLeftText checks that a terminal isolates right-to-left text, so it reorders neither
// columns nor commands, and that output for programs has no isolates.
func TestTerminalIsolatesRightToLeftText(t *testing.T) {
	table, fields, json := coop.OnTerminal([]string{"WHO", "", "FOR"}, [][]string{{"דנה", "2.50", "לחם 3"}, {"Ana", "10.00", "bread"}})
	want := strings.NewReplacer("<", "\u2068", ">", "\u2069").Replace("WHO         FOR\n<דנה>  2.50   <לחם> 3\nAna  10.00  bread\n")
	if table != want {
		t.Errorf("the table is\n%q, want\n%q", table, want)
	}
	if want := "  who        \u2068דנה\u2069\n"; fields != want {
		t.Errorf("the line is %q, want %q", fields, want)
	}
	if want := `{"v":2,"Who":"דנה"}` + "\n"; json != want {
		t.Errorf("JSON is %q, want %q", json, want)
	}
}
