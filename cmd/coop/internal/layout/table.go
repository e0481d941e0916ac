// Package layout arranges text for a terminal. It measures text in columns, fits
// tables to a width, and keeps right-to-left text from reordering its neighbours.
package layout

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

const (
	gap = 2 // between the cells of a row

	// minCellWidth is the width below which cells are not cut, so short IDs stay whole.
	minCellWidth = 8
)

// Width returns the number of terminal columns that s occupies.
func Width(s string) (columns int) {
	for _, r := range s {
		columns += runeWidth(r)
	}
	return columns
}

func runeWidth(r rune) int {
	const softHyphen = '\u00ad' // a format character that terminals print
	switch kind := width.LookupRune(r).Kind(); {
	case r != softHyphen && unicode.In(r, unicode.Mn, unicode.Me, unicode.Cf):
		return 0
	case 0x1160 <= r && r <= 0x11ff: // Hangul vowels and final consonants join the letter before them
		return 0
	case kind == width.EastAsianWide || kind == width.EastAsianFullwidth:
		return 2
	}
	return 1
}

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
	for at, r := range s {
		if columns -= runeWidth(r); columns < 1 {
			return s[:at] + "…"
		}
	}
	return s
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
