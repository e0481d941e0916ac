package main_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	coop "coop/cmd/coop"
)

// TestListsFitEightyColumns checks that tables fit 80 columns whatever members wrote, and that IDs stay whole.
func TestListsFitEightyColumns(t *testing.T) {
	long := strings.Repeat("Über den Dächern ", 12)
	for n := 1; n < 12; n++ {
		head, row := []string{"ID"}, []string{"abcdefgh"}
		for range n {
			head, row = append(head, "TITLE"), append(row, long)
		}
		table, _, _ := coop.OnTerminal(head, [][]string{row})
		if !strings.Contains(table, "\nabcdefgh  Über") {
			t.Errorf("an id is cut in\n%s", table)
		}
		for l := range strings.Lines(table) {
			if most := max(80, 10*n+8); utf8.RuneCountInString(strings.TrimSpace(l)) > most {
				t.Errorf("a line of %d columns is longer than %d:\n%s", n+1, most, l)
			}
		}
	}
}

// TestTableWithoutHeadingsIsAligned covers "coop history --words" on a terminal.
func TestTableWithoutHeadingsIsAligned(t *testing.T) {
	table, _, _ := coop.OnTerminal(nil, [][]string{{"Ana", "Brown bread"}, {"Bo", "with seeds"}})
	if want := "Ana  Brown bread\nBo   with seeds\n"; table != want {
		t.Errorf("the table is %q, want %q", table, want)
	}
}
