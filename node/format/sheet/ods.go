package sheet

import (
	"encoding/xml"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/lazy"
)

// odsReader collects the cells of an OpenDocument spreadsheet from the tokens of its content.xml.
type odsReader struct {
	collector
	hiddenStyles map[string]bool // names of the table styles that hide a sheet
	style        string          // the name of the style being defined
	table        xml.StartElement
	row          Row
	rowRepeats   int
	columns      int // the cells of the current row so far, including blank ones
	cell         xml.StartElement
	text         strings.Builder // what the current cell shows
	paragraphs   int             // the paragraphs begun in the current cell
	inParagraph  bool
	skipDepth    int // the depth inside a comment, drawing or hidden sheet
}

func readODS(content []byte) (File, error) {
	r := &odsReader{hiddenStyles: map[string]bool{}}
	err := walk(content, func(token xml.Token, _ int64) error {
		switch t := token.(type) {
		case xml.StartElement:
			r.start(t)
		case xml.EndElement:
			return r.end(t.Name.Local)
		case xml.CharData:
			if r.inParagraph && r.skipDepth == 0 {
				r.text.Write(t)
			}
		}
		if r.text.Len() > maxTokenBytes || len(r.sheets) > maxSheets {
			return errComplex()
		}
		return nil
	})
	return File{Format: ODS, Sheets: r.sheets}, err
}

func (r *odsReader) start(e xml.StartElement) {
	if r.skipDepth > 0 || e.Name.Local == "annotation" || e.Name.Space == "draw" ||
		(e.Name.Local == "table" && r.hiddenStyles[attribute(e, "style-name")]) {
		r.skipDepth++
		return
	}
	switch e.Name.Local {
	case "style":
		r.style = attribute(e, "name")
	case "table-properties":
		r.hiddenStyles[r.style] = r.style != "" && attribute(e, "display") == "false"
	case "table":
		r.table, r.row = e, Row{}
	case "table-row":
		r.row.Cells, r.columns, r.rowRepeats = nil, 0, count(e, "number-rows-repeated")
		visibility := attribute(e, "visibility")
		r.row.Hidden = visibility == "collapse" || visibility == "filter"
	case "table-cell", "covered-table-cell":
		r.cell, r.paragraphs = e, 0
		r.text.Reset()
	case "p", "h":
		r.paragraphs++
		if r.paragraphs > 1 {
			r.text.WriteByte('\n')
		}
		r.inParagraph = true
	case "s":
		r.text.WriteString(strings.Repeat(" ", min(count(e, "c"), 64)))
	case "tab":
		r.text.WriteByte('\t')
	case "line-break":
		r.text.WriteByte('\n')
	}
}

func (r *odsReader) end(name string) error {
	if r.skipDepth > 0 {
		r.skipDepth--
		return nil
	}
	switch name {
	case "p", "h":
		r.inParagraph = false
	case "table-cell", "covered-table-cell":
		cell, first := odsCell(r.cell, r.text.String()), r.columns
		r.columns = min(r.columns+count(r.cell, "number-columns-repeated"), maxRepeats)
		if isBlank(cell.Text) {
			return nil
		}
		if r.columns > MaxColumns {
			return tooWide(r.row.Number+1, r.columns)
		}
		r.row.Cells = append(r.row.Cells, make([]Cell, first-len(r.row.Cells))...)
		r.row.Cells = append(r.row.Cells, slices.Repeat([]Cell{cell}, r.columns-first)...)
	case "table-row":
		if len(r.row.Cells) == 0 {
			r.row.Number += r.rowRepeats
			return nil
		}
		for range r.rowRepeats {
			r.row.Number++
			row := r.row
			row.Cells = slices.Clone(row.Cells)
			if err := r.add(row); err != nil {
				return err
			}
		}
	case "table":
		r.endSheet(attribute(r.table, "name"))
	}
	return nil
}

// maxRepeats caps repeat counts, so that sums of them cannot overflow. It exceeds every limit.
const maxRepeats = 1 << 24

// count returns the value of a repeat attribute, which is 1 by default.
func count(e xml.StartElement, name string) int {
	n, _ := strconv.Atoi(attribute(e, name))
	return min(max(n, 1), maxRepeats)
}

var (
	shownNumber = lazy.Regexp(`\d([\d.,'’\x{a0}\x{202f} ]*\d)?(E[+-]\d+)?`)
	notDigit    = lazy.Regexp(`\D`)
	zeroPadded  = lazy.Regexp(`^0\d+$`)
	isoDuration = lazy.Regexp(`^(-?)P(?:(\d{1,7})D)?(?:T(?:(\d{1,8})H)?(?:(\d{1,9})M)?(?:(\d{1,9}(?:\.\d+)?)S)?)?$`)
)

// odsCell converts a cell, given its element and the text that it shows.
func odsCell(e xml.StartElement, shown string) Cell {
	switch attribute(e, "value-type") {
	case "percentage":
		return numberCell(attribute(e, "value"), 100, "%")
	case "float", "currency":
		if zeroPadded().MatchString(shown) {
			break
		}
		// The first number is the value. Another belongs to the unit, as in "2.49 €/100 g".
		unit := strings.Trim(shown, "-−() ")
		number := shownNumber().FindString(unit)
		cell := numberCell(attribute(e, "value"), 1, strings.Trim(strings.Replace(unit, number, "", 1), "-− \u00a0"))
		// The last separator is the decimal one if rounding there gives the digits shown.
		rounded := cell.rounded(len(number) - 1 - strings.LastIndexAny(number, ".,"))
		if digits(rounded.Text) == digits(number) {
			return rounded
		}
		return cell
	case "date":
		for _, layout := range []string{time.DateOnly, "2006-01-02T15:04:05"} {
			if t, err := time.Parse(layout, attribute(e, "date-value")); err == nil {
				return dateCell(t)
			}
		}
	case "time": // a format such as HH:MM shows neither a sign nor whole days
		if minutes, ok := parseDuration(attribute(e, "time-value")); ok {
			return durationCell(minutes)
		}
	}
	return Cell{Text: shown}
}

// parseDuration parses a duration of ISO 8601, such as "-PT30H15M00S".
func parseDuration(s string) (minutes float64, ok bool) {
	m := isoDuration().FindStringSubmatch(s)
	if m == nil {
		return 0, false
	}
	for i, factor := range []float64{24 * 60, 60, 1, 1.0 / 60} {
		n, _ := strconv.ParseFloat(m[1]+m[2+i], 64) // an absent part is zero
		minutes += n * factor
	}
	return minutes, true
}

func digits(s string) string { return notDigit().ReplaceAllString(s, "") }

// dateCell returns the cell for a date, with the time of day unless that is midnight.
func dateCell(t time.Time) Cell {
	return Cell{Text: strings.TrimSuffix(t.Round(time.Second).Format(time.DateTime), " 00:00:00"), Kind: KindDate}
}
