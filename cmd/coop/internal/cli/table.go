package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"coop/cmd/coop/internal/layout"
	"coop/ui/api"
)

// PrintTable prints rows, with headings on a terminal unless head is nil. With --quiet it prints only the
// first column, which holds IDs, or names for things that have none.
func (t *Terminal) PrintTable(head []string, rows [][]string) {
	if n := t.limit.rows; n > 0 && n < len(rows) {
		defer t.Note("  rows shown: %d of %d", n, len(rows))
		rows = rows[:n]
	}
	if t.Quiet {
		for _, r := range rows {
			fmt.Fprintln(t.Out, r[0])
		}
		return
	}
	if !t.TTY {
		for _, r := range rows {
			fmt.Fprintln(t.Out, JoinTabSeparated(r))
		}
		return
	}
	if head != nil {
		head = slices.Clone(head)
		for i, heading := range head {
			head[i] = t.Label(heading)
		}
		rows = visibleColumns(append([][]string{head}, rows...))
	}
	for _, l := range layout.Table(rows, t.Width) {
		fmt.Fprintln(t.Out, l)
	}
}

// PipeOnly is the heading of a column that appears only in a pipe.
const PipeOnly = "-"

// visibleColumns drops the columns that are headed [PipeOnly].
func visibleColumns(rows [][]string) [][]string {
	out := make([][]string, len(rows))
	for i, r := range rows {
		for at, cell := range r {
			if rows[0][at] != PipeOnly {
				out[i] = append(out[i], cell)
			}
		}
	}
	return out
}

// DefaultWidth is assumed for a terminal that does not report its width.
const DefaultWidth = 80

// JoinTabSeparated joins cells with tabs. It quotes those that contain a quote or a tab, as
// spreadsheets and hledger expect.
func JoinTabSeparated(row []string) string {
	cells := slices.Clone(row)
	for i, c := range cells {
		if strings.ContainsAny(c, "\"\t") {
			cells[i] = `"` + strings.ReplaceAll(c, `"`, `""`) + `"`
		}
	}
	return strings.Join(cells, "\t")
}

// PendingRows counts the unconfirmed rows of a table. A pipe gets the reason in a cell of each row. A terminal gets it
// once, below the table, because all rows wait for the same tellers.
type PendingRows struct {
	rows  int
	first string
}

// Cell counts a row unless why is nil, and returns its cell for a pipe.
func (w *PendingRows) Cell(why *api.Localized) string {
	if why == nil {
		return ""
	}
	w.first = cmp.Or(w.first, why.Text)
	w.rows++
	return Line(why.Text)
}

// PrintPendingSummary says below a terminal's table how many rows are unconfirmed, and why.
func (t *Terminal) PrintPendingSummary(w PendingRows) {
	if t.TTY && w.rows > 0 {
		t.Note("  not confirmed yet: %d (%s)", w.rows, w.first)
	}
}
