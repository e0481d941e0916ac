//go:build !js

package sheet

import (
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"

	"coop/crdt/lazy"
)

// WriteXLSX writes an Excel workbook. Numbers and dates are typed, and text is never a formula. A number with more
// digits than a spreadsheet keeps is written as text.
func WriteXLSX(w io.Writer, tabs ...Tab) error {
	book := bookWriter{excelize.NewFile(), map[string]int{}}
	defer book.Close()
	var names []string
	for i, tab := range tabs {
		name := sheetName(tab.Name, names)
		names = append(names, strings.ToLower(name))
		var err error
		if i == 0 {
			err = book.SetSheetName(book.GetSheetName(0), name)
		} else {
			_, err = book.NewSheet(name)
		}
		if err == nil {
			err = book.writeTab(name, tab)
		}
		if err != nil {
			return err
		}
	}
	return book.Write(w)
}

var notInSheetNames = lazy.Regexp(`[:\\/?*\[\]'\pC]`)

// sheetName returns a valid sheet name that is not among taken, which are in lower case.
func sheetName(name string, taken []string) string {
	name = strings.TrimSpace(notInSheetNames().ReplaceAllString(name, " "))
	for n := 1; ; n++ {
		letters, suffix := []rune(name), ""
		if n > 1 || name == "" {
			suffix = " " + strconv.Itoa(n)
		}
		letters = letters[:min(len(letters), excelize.MaxSheetNameLength)]
		for len(utf16.Encode(letters))+len(suffix) > excelize.MaxSheetNameLength {
			letters = letters[:len(letters)-1]
		}
		if unique := strings.TrimSpace(string(letters) + suffix); !slices.Contains(taken, strings.ToLower(unique)) {
			return unique
		}
	}
}

// bookWriter writes the sheets of a workbook.
type bookWriter struct {
	*excelize.File
	styles map[string]int // by number format
}

func (b bookWriter) writeTab(name string, tab Tab) error {
	out, err := b.NewStreamWriter(name)
	if err != nil {
		return err
	}
	rows := tab.Rows
	if len(tab.Header) > 0 {
		rows = append([][]Cell{Texts(tab.Header...)}, rows...)
		frozen := &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}
		if err := out.SetPanes(frozen); err != nil {
			return err
		}
	}
	for i, width := range columnWidths(rows) {
		if err := out.SetColWidth(i+1, i+1, float64(width)); err != nil {
			return err
		}
	}
	for i, row := range rows {
		values := make([]any, len(row))
		for j, c := range row {
			value, format := c.typed()
			style, err := b.style(format, i == 0 && len(tab.Header) > 0)
			if err != nil {
				return err
			}
			values[j] = excelize.Cell{StyleID: style, Value: value}
		}
		if err := out.SetRow("A"+strconv.Itoa(i+1), values); err != nil {
			return err
		}
	}
	return out.Flush()
}

func (b bookWriter) style(format string, bold bool) (id int, err error) {
	key := format + strconv.FormatBool(bold)
	id, ok := b.styles[key]
	if !ok {
		id, err = b.NewStyle(&excelize.Style{CustomNumFmt: &format, Font: &excelize.Font{Bold: bold, Size: 11}})
		b.styles[key] = id
	}
	return id, err
}

// typed returns the value of c for a workbook, and its number format.
func (c Cell) typed() (value any, format string) {
	const maxDigits = 15
	whole, fraction, _ := strings.Cut(strings.TrimPrefix(c.Text, "-"), ".")
	if c.isNumber() && len(whole)+len(fraction) <= maxDigits {
		x, _ := strconv.ParseFloat(c.Text, 64)
		return x, strings.TrimSuffix("0."+strings.Repeat("0", len(fraction)), ".")
	}
	if day, err := time.Parse(time.DateOnly, c.Text); err == nil && c.Kind == KindDate {
		return day, "yyyy-mm-dd"
	}
	if c.Text == "" {
		return nil, "@"
	}
	return withoutDirection(c.Text), "@"
}

// columnWidths returns widths, in characters, at which numbers and most text fit.
func columnWidths(rows [][]Cell) (widths []int) {
	const narrowest, widest = 10, 60
	for _, row := range rows {
		for i, c := range row {
			if i == len(widths) {
				widths = append(widths, narrowest)
			}
			widths[i] = min(max(widths[i], utf8.RuneCountInString(c.Text)+2), widest)
		}
	}
	return widths
}
