package listing

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// ReadTable parses a CSV file with [ReadRows]. Cells may be separated by commas, semicolons, tabs or
// vertical bars, and text that is not Unicode is read as Windows-1252.
//
// Deprecated: Use package coop/node/pricelist, which also reads workbooks and other encodings.
func ReadTable(r io.Reader, o TableOptions) Table {
	data, err := io.ReadAll(io.LimitReader(r, MaxFileLen+1))
	if err == nil && len(data) > MaxFileLen {
		err = reason.New("table/large", MaxFileLen>>20)
	}
	var encoding string
	if err == nil {
		data, encoding, err = decode(data)
	}
	if err != nil {
		return Table{Bad: []RowError{{Why: err}}, Encoding: encoding}
	}
	best := ','
	skipped := 0
	known := 0
	if m := sepForm().FindSubmatch(data); m != nil {
		best = []rune(string(m[1]))[0]
		skipped = 1
		data = data[len(m[0]):]
	} else {
		for _, sep := range separators {
			cols, _ := findHeader(newSheet(data, sep.comma).read(0, headerWithin+1), o)
			if len(cols.of) > known {
				best, known = sep.comma, len(cols.of)
			}
		}
	}
	t := ReadRows(newSheet(data, best).read(skipped, headerWithin+MaxFileRows+2), best, o)
	t.Encoding = encoding
	return t
}

// read returns up to limit rows that are not blank. skipped rows came before them.
func (s *sheet) read(skipped, limit int) (rows []SourceRow) {
	for len(rows) < limit {
		cells, err := s.next()
		if err == io.EOF {
			break
		}
		if filled := trimEmpty(cells); err != nil || len(filled) > 0 {
			rows = append(rows, SourceRow{Number: skipped + s.row, Cells: filled, Width: len(cells), Err: err})
		}
	}
	return rows
}

// separatorName returns the name of a cell separator for [Table].Separator.
func separatorName(comma rune) string {
	for _, sep := range separators {
		if sep.comma == comma {
			return sep.name
		}
	}
	return strings.Trim(string(comma), "\x00")
}

// otherFormats are the magic numbers of files that people mistake for CSV: ZIP (xlsx, ods), OLE
// (xls) and PDF.
var otherFormats = []string{"PK\x03\x04", "\xd0\xcf\x11\xe0", "%PDF-"}

// decode converts data to UTF-8 and returns the name of the detected encoding. Spreadsheets and
// shops use several encodings and rarely declare them.
func decode(data []byte) (text []byte, name string, err error) {
	for _, begin := range otherFormats {
		if bytes.HasPrefix(data, []byte(begin)) {
			return nil, "", reason.New("table/not-csv")
		}
	}
	var e encoding.Encoding
	switch {
	case bytes.HasPrefix(data, []byte("\ufeff")):
		data = data[len("\ufeff"):]
		name = "UTF-8"
	case bytes.HasPrefix(data, []byte("\xff\xfe")), alternatesWithZeros(data, 1):
		name, e = "UTF-16", unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case bytes.HasPrefix(data, []byte("\xfe\xff")), alternatesWithZeros(data, 0):
		name, e = "UTF-16", unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	case utf8.Valid(data):
		name = "UTF-8"
	default:
		name, e = "Windows-1252", charmap.Windows1252
	}
	if e != nil {
		if data, err = e.NewDecoder().Bytes(data); err != nil {
			return nil, name, err
		}
	}
	if bad := bytes.Index(data, []byte("\ufffd")); !utf8.Valid(data) || (e != nil && bad >= 0) {
		return nil, name, reason.New("table/unknown-encoding")
	}
	if !bytes.Contains(data, []byte("\n")) { // classic Mac OS line endings
		data = bytes.ReplaceAll(data, []byte("\r"), []byte("\n"))
	}
	return data, name, nil
}

// alternatesWithZeros reports whether data begins with a zero in every second byte, starting at
// from, as Latin text in UTF-16 does.
func alternatesWithZeros(data []byte, from int) bool {
	if len(data) < 8 {
		return false
	}
	for i := from; i < 8; i += 2 {
		if data[i] != 0 {
			return false
		}
	}
	return data[1-from] != 0
}

// sheet reads CSV rows and numbers them as a spreadsheet does, counting empty lines.
type sheet struct {
	data   []byte
	reader *csv.Reader
	row    int // number of the last row read
	line   int // number of the line after that row
}

func newSheet(data []byte, comma rune) *sheet {
	s := &sheet{data: data, reader: csv.NewReader(bytes.NewReader(data)), line: 1}
	s.reader.FieldsPerRecord = -1
	s.reader.Comma = comma
	return s
}

// sepForm matches the "sep=" line with which a spreadsheet declares its separator.
var sepForm = lazy.Regexp(`^(?i:"?sep=([^"\r\n])"?)\r?\n`)

// separators are the cell separators to try, with their names for [Table].Separator.
var separators = []struct {
	comma rune
	name  string
}{{',', "commas"}, {';', "semicolons"}, {'\t', "tabs"}, {'|', "bars"}}

// next returns the cells of the next row, or io.EOF at the end. After any other error, that row is
// skipped and reading can continue.
func (s *sheet) next() ([]string, error) {
	from := s.reader.InputOffset()
	cells, err := s.reader.Read()
	if err == io.EOF {
		return nil, err
	}
	start := 0
	if parse := (*csv.ParseError)(nil); errors.As(err, &parse) {
		start = parse.StartLine
		err = reason.New("row/quotes", start, parse.Line)
	} else {
		start, _ = s.reader.FieldPos(0)
	}
	s.row += 1 + start - s.line
	s.line += bytes.Count(s.data[from:s.reader.InputOffset()], []byte("\n"))
	return cells, err
}

// trimEmpty removes the empty cells that spreadsheets append to rows.
func trimEmpty(cells []string) []string {
	for len(cells) > 0 && strings.TrimSpace(cells[len(cells)-1]) == "" {
		cells = cells[:len(cells)-1]
	}
	return cells
}
