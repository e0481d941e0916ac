package sheet

import (
	"slices"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/node/format/charset"
)

// Separators are the cell separators that [Read] detects. Among equally good ones, the first wins.
const Separators = "\t;|,"

var (
	// sepLine matches the line with which a spreadsheet declares its separator.
	sepLine = lazy.Regexp(`^(?i:"?sep=([^"\n])"?)\n`)
	// textFormula matches ="0012", which exporters write to keep leading zeros.
	textFormula = lazy.Regexp(`^="([^"]*)"$`)

	decimalComma = lazy.Regexp(`\d,\d`)
	lineEndings  = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n")
)

// readCSV splits text into rows. It detects the separator if that is 0.
func readCSV(text charset.Decoded, separator rune) (File, error) {
	s := scanner{rest: lineEndings.Replace(text.Text), line: 1}
	if m := sepLine().FindStringSubmatch(s.rest); m != nil {
		s.rest = s.rest[len(m[0]):]
		s.row = 1
		s.line = 2
		if separator == 0 {
			separator = []rune(m[1])[0]
		}
	}
	if separator == 0 {
		separator = detectSeparator(s.rest)
	}
	s.separator = string(separator)
	var c collector
	for s.rest != "" {
		row, err := s.next()
		if err == nil {
			err = c.add(row)
		}
		if err != nil {
			return File{}, err
		}
	}
	c.endSheet("")
	return File{CSV, c.sheets, separator, text.Encoding, text.Notice}, nil
}

// detectSeparator returns the separator that splits the most of the first rows into the same number of cells.
func detectSeparator(text string) rune {
	const maxRows, maxBytes = 200, 64 << 10
	text = strings.TrimLeft(text, "\n")
	text = text[:min(len(text), maxBytes)]
	best, most := ',', 0
	for _, separator := range Separators {
		s, rowsOfWidth := scanner{rest: text, separator: string(separator)}, map[int]int{}
		for s.rest != "" && s.row < maxRows {
			before := s.rest
			row, err := s.next()
			if err != nil {
				break
			}
			line := before[:len(before)-len(s.rest)]
			if row.Width < 2 || (separator == ',' && most > 1 && strings.ContainsRune(line, best) &&
				!strings.Contains(decimalComma().ReplaceAllString(line, ""), ",")) {
				continue
			}
			rowsOfWidth[row.Width]++
		}
		for _, n := range rowsOfWidth {
			if n > most {
				best, most = separator, n
			}
		}
	}
	return best
}

// scanner reads CSV rows. Unlike encoding/csv it takes a quotation mark inside a cell literally, as in 28", and still
// refuses one that is never closed. Empty cells at the end of a row cost no memory.
type scanner struct {
	rest      string // the unread text, with \n as the only line ending
	separator string
	row       int    // the number of the last row read
	line      int    // the number of the line at which rest begins
	buffer    []Cell // reused for each row
}

func (s *scanner) next() (Row, error) {
	s.row++
	row := Row{Number: s.row, Cells: s.buffer[:0]}
	for more := true; more; {
		text, err := s.cell()
		if err != nil {
			return Row{}, reason.New("import/row", s.row, err)
		}
		row.Width++
		if text != "" && !isBlank(text) {
			if row.Width > MaxColumns {
				return Row{}, tooWide(s.row, row.Width+s.countSeparators())
			}
			if text[0] == '=' {
				text = textFormula().ReplaceAllString(text, "$1")
			}
			for len(row.Cells) < row.Width-1 {
				row.Cells = append(row.Cells, Cell{})
			}
			row.Cells = append(row.Cells, Cell{Text: text})
		}
		s.rest, more = strings.CutPrefix(s.rest, s.separator)
	}
	s.rest = strings.TrimPrefix(s.rest, "\n")
	s.line++
	s.buffer, row.Cells = row.Cells, slices.Clone(row.Cells)
	return row, nil
}

// countSeparators counts the separators in the rest of the line.
func (s *scanner) countSeparators() int {
	line, _, _ := strings.Cut(s.rest, "\n")
	return strings.Count(line, s.separator)
}

// cell reads up to the next separator or line ending.
func (s *scanner) cell() (string, error) {
	if open := strings.TrimLeft(s.rest, " "); strings.HasPrefix(open, `"`) {
		end := closingQuote(open)
		if end < 0 {
			return "", reason.New("row/quotes", s.line, s.line+strings.Count(strings.TrimRight(open, "\n"), "\n"))
		}
		inside, after := open[1:end], open[end+1:]
		if s.separator != " " {
			after = strings.TrimLeft(after, " ")
		}
		lines := strings.Count(inside, "\n")
		if s.atEnd(after) {
			s.rest, s.line = after, s.line+lines
			return strings.ReplaceAll(inside, `""`, `"`), nil
		}
		if lines > 0 || strings.Contains(inside, s.separator) {
			return "", reason.New("row/quotes", s.line, s.line+lines)
		}
		// The cell only begins with a quotation, as in: "Gala" apples.
	}
	end := 0
	for !s.atEnd(s.rest[end:]) {
		end++
	}
	text := s.rest[:end]
	s.rest = s.rest[end:]
	return text, nil
}

// atEnd reports whether a cell ends where rest begins.
func (s *scanner) atEnd(rest string) bool {
	return rest == "" || rest[0] == '\n' || (rest[0] == s.separator[0] && strings.HasPrefix(rest, s.separator))
}

// closingQuote returns the index of the quotation mark that closes the one at the start of s, or -1.
func closingQuote(s string) int {
	for i := 1; i < len(s); i++ {
		if s[i] == '"' {
			if !strings.HasPrefix(s[i+1:], `"`) {
				return i
			}
			i++
		}
	}
	return -1
}
