// Package layout arranges text for a terminal. It measures text in columns, fits
// tables to a width, and keeps right-to-left text from reordering its neighbours.
package layout

import (
	"slices"
	"strings"

	"github.com/mattn/go-runewidth"
)

const (
	gap = 2 // between the cells of a row

	// minCellWidth is the width below which cells are not cut, so short IDs stay whole.
	minCellWidth = 8
)

// softHyphen is a format character that terminals print, although runewidth gives it no width.
const softHyphen = "\u00ad"

// measure ignores the locale, so that characters of ambiguous width take one column everywhere.
var measure = &runewidth.Condition{StrictEmojiNeutral: true}

// Width returns the number of terminal columns that s occupies.
func Width(s string) int { return measure.StringWidth(s) + strings.Count(s, softHyphen) }

// Widest returns the greatest [Width] among cells.
func Widest(cells []string) (columns int) {
	for _, cell := range cells {
		columns = max(columns, Width(cell))
	}
	return columns
}

// Pad appends spaces to s until it is the given number of columns wide.
func Pad(s string, columns int) string { return s + strings.Repeat(" ", max(0, columns-Width(s))) }

// truncate returns s if it fits, and otherwise as much of it as fits before an ellipsis.
func truncate(s string, columns int) string {
	if Width(s) <= columns {
		return s
	}
	return measure.Truncate(strings.ReplaceAll(s, softHyphen, ""), columns, "…")
}

// Table returns the lines of a table with aligned columns. It truncates the widest cells
// until the lines fit maxWidth. All rows must have the same number of cells.
func Table(rows [][]string, maxWidth int) (lines []string) {
	if len(rows) == 0 {
		return nil
	}
	widths := make([]int, len(rows[0]))
	total := -gap
	for at := range widths {
		for _, r := range rows {
			widths[at] = max(widths[at], Width(r[at]))
		}
		total += widths[at] + gap
	}
	for ; total > maxWidth && slices.Max(widths) > minCellWidth; total-- {
		widths[slices.Index(widths, slices.Max(widths))]--
	}
	for _, r := range rows {
		var line strings.Builder
		for at, cell := range r {
			cell = truncate(cell, widths[at])
			if at < len(r)-1 {
				cell = Pad(cell, widths[at]+gap)
			}
			line.WriteString(cell)
		}
		lines = append(lines, line.String())
	}
	return lines
}
