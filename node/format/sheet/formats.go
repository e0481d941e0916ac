//go:build !js

package sheet

import (
	"math"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"coop/crdt/lazy"
)

// numberFormat is the meaning that an Excel number format gives a number.
type numberFormat struct {
	date, clock, percent bool
	digits               int    // the width to which a code is padded with zeros, or 0
	decimals             int    // the decimals shown
	unit                 string // the literal text, such as a currency
}

// formats interprets numbers by the styles of a workbook.
type formats struct {
	book     *excelize.File
	from1904 bool // whether dates count from 1904 instead of 1900
	codes    map[int]string
	parsed   map[int]numberFormat // by format ID
}

func newFormats(book *excelize.File) *formats {
	f := &formats{book: book, codes: map[int]string{}, parsed: map[int]numberFormat{}}
	if props, err := book.GetWorkbookProps(); err == nil && props.Date1904 != nil {
		f.from1904 = *props.Date1904
	}
	if book.Styles != nil && book.Styles.NumFmts != nil {
		for _, custom := range book.Styles.NumFmts.NumFmt {
			f.codes[custom.NumFmtID] = custom.FormatCode
		}
	}
	return f
}

// of returns the number format of a style.
func (f *formats) of(style int) numberFormat {
	styles := f.book.Styles
	if styles == nil || styles.CellXfs == nil || style < 0 || style >= len(styles.CellXfs.Xf) ||
		styles.CellXfs.Xf[style].NumFmtID == nil {
		return numberFormat{}
	}
	id := *styles.CellXfs.Xf[style].NumFmtID
	if code, custom := f.codes[id]; custom {
		if _, ok := f.parsed[id]; !ok {
			f.parsed[id] = parseFormat(code)
		}
		return f.parsed[id]
	}
	// The built-in formats of ECMA-376, part 1, section 18.8.30.
	return numberFormat{
		decimals: map[int]int{2: 2, 4: 2, 7: 2, 8: 2, 39: 2, 40: 2, 43: 2, 44: 2}[id],
		percent:  id == 9 || id == 10,
		date:     (id >= 14 && id <= 17) || id == 22 || (id >= 27 && id <= 31) || id == 36 || (id >= 50 && id <= 58),
		clock:    (id >= 18 && id <= 21) || id == 32 || id == 33 || (id >= 45 && id <= 47),
	}
}

// formatToken matches one piece of a format code: quoted text, an escaped character, a currency, another bracket,
// padding, or any other character.
var formatToken = lazy.Regexp(`"([^"]*)"|\\(.)|\[\$([^\]-]*)[^\]]*\]|(\p{Sc})|\[[^\]]*\]|[_*].|(?i:general)|(.)`)

var elapsedTime = lazy.Regexp(`(?i)^\[(h+|m+)\]$`)

// parseFormat interprets the section of a format code that applies to positive numbers.
func parseFormat(code string) (f numberFormat) {
	const maxCodeLen = 255 // as in Excel
	var signs string
	for _, m := range formatToken().FindAllStringSubmatch(code[:min(len(code), maxCodeLen)], -1) {
		if m[5] == ";" {
			break
		}
		f.unit += m[1] + m[2] + m[3] + m[4]
		signs += strings.ToLower(m[5])
		f.clock = f.clock || elapsedTime().MatchString(m[0])
	}
	f.unit = strings.TrimSpace(f.unit)
	f.percent, f.date = strings.Contains(signs, "%"), strings.ContainsAny(signs, "dy")
	hasHours := strings.Contains(signs, "h") && !strings.ContainsAny(signs, "0#?")
	f.clock = !f.date && (f.clock || hasHours || strings.Contains(signs, ":"))
	if _, fraction, _ := strings.Cut(strings.TrimSpace(signs), "."); strings.Trim(fraction, "0") == "" {
		f.decimals = len(fraction)
	}
	if len(signs) > 1 && strings.Trim(signs, "0") == "" && f.unit == "" {
		f.digits = len(signs)
	}
	return f
}

// cell converts the stored value of a number.
func (f *formats) cell(raw string, style int) Cell {
	format := f.of(style)
	x, err := strconv.ParseFloat(raw, 64)
	const lastDay = 2_958_465 // 31 December 9999
	switch inRange := err == nil && math.Abs(x) <= lastDay; {
	case format.date && inRange && x >= 0:
		if t, err := excelize.ExcelDateToTime(x, f.from1904); err == nil {
			return dateCell(t)
		}
	case format.clock && inRange:
		return durationCell(x * 24 * 60)
	case format.percent:
		return numberCell(raw, 100, "%")
	case len(raw) < format.digits && raw != "" && strings.Trim(raw, "0123456789") == "":
		return Cell{Text: strings.Repeat("0", format.digits-len(raw)) + raw}
	}
	return numberCell(raw, 1, format.unit).rounded(format.decimals)
}
