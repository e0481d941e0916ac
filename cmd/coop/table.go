package main

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"unicode/utf8"
)

// table prints rows, with headings on a terminal. With --quiet it prints only the
// first column, which holds IDs, or names for things that have none.
func (t *terminal) table(head []string, rows [][]string) {
	if t.quiet {
		for _, r := range rows {
			fmt.Fprintln(t.out, r[0])
		}
		return
	}
	if !t.tty {
		for _, r := range rows {
			fmt.Fprintln(t.out, t.pipedRow(r))
		}
		return
	}
	head = slices.Clone(head)
	for i, heading := range head {
		head[i] = t.label(heading)
	}
	w := tabwriter.NewWriter(t.out, 0, 0, 2, ' ', 0)
	for _, r := range fitted(visibleColumns(append([][]string{head}, rows...)), t.width) {
		fmt.Fprintln(w, strings.Join(r, "\t"))
	}
	w.Flush()
}

// forPrograms is the heading of a column that appears only in a pipe.
const forPrograms = "-"

// visibleColumns drops the columns that are headed [forPrograms].
func visibleColumns(rows [][]string) [][]string {
	out := make([][]string, len(rows))
	for i, r := range rows {
		for at, cell := range r {
			if rows[0][at] != forPrograms {
				out[i] = append(out[i], cell)
			}
		}
	}
	return out
}

// defaultWidth is assumed for a terminal that does not report its width.
const defaultWidth = 80

// minCellWidth is the width below which cells are not cut, so short IDs stay whole.
const minCellWidth = 8

// fitted truncates the widest cells until each row fits the width. The full text is
// available in a pipe and from the show commands.
func fitted(rows [][]string, width int) [][]string {
	widths := make([]int, len(rows[0]))
	total := -2 // columns are two spaces apart
	for at := range widths {
		for _, r := range rows {
			widths[at] = max(widths[at], utf8.RuneCountInString(r[at]))
		}
		total += widths[at] + 2
	}
	for ; total > width && slices.Max(widths) > minCellWidth; total-- {
		widths[slices.Index(widths, slices.Max(widths))]--
	}
	for _, r := range rows {
		for at, cell := range r {
			if letters := []rune(cell); len(letters) > widths[at] {
				r[at] = string(letters[:widths[at]-1]) + "…"
			}
		}
	}
	return rows
}

// tabbed joins cells with tabs. It quotes those that contain a quote or a tab, as
// spreadsheets and hledger expect.
func tabbed(row []string) string {
	cells := slices.Clone(row)
	for i, c := range cells {
		if strings.ContainsAny(c, "\"\t") {
			cells[i] = `"` + strings.ReplaceAll(c, `"`, `""`) + `"`
		}
	}
	return strings.Join(cells, "\t")
}
