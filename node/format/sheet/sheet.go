// Package sheet reads and writes tables: CSV with any separator, Excel workbooks (xlsx) and, for reading only,
// OpenDocument spreadsheets (ods).
//
// Files come from outside the co-op, so [Read] bounds their size, nesting and expansion before it interprets them. It
// returns cells as they are, and leaves headers and meanings to the caller.
package sheet

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"math"
	"math/big"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/charset"
)

// Limits of a file. Empty rows, and empty cells at the end of a row, do not count. Callers say in [Options] how the
// user is told about them.
const (
	MaxBytes   = 4 << 20
	MaxRows    = 50_000 // in all sheets together
	MaxColumns = 256

	maxCells     = 1_000_000
	maxTextBytes = 16 << 20 // in all cells together; workbooks can repeat a long text at little cost
	maxSheets    = 100
)

// Format is the format of a file.
type Format string

// The formats that [Read] recognizes by a file's content.
const (
	CSV  Format = "csv"
	XLSX Format = "xlsx"
	ODS  Format = "ods"
)

// Kind is the type of a cell. All cells of a CSV file are text.
type Kind uint8

// The kinds of cells.
const (
	KindText   Kind = iota
	KindNumber      // the text is a decimal number such as "-1234.5", whatever the file's language
	KindDate        // the text is "2006-01-02" or "2006-01-02 15:04:05", without a time zone
)

// Cell is one cell of a table.
type Cell struct {
	Text string
	Kind Kind
	Unit string // what a workbook shows beside a number, such as "€/kg" or "%"; 7% is the number 7
}

// Row is a row that has at least one cell that is not blank.
type Row struct {
	Number int    // the row number that a spreadsheet shows, from 1
	Cells  []Cell // without blank cells at the end
	Width  int    // for CSV, the number of cells including blank ones at the end; otherwise 0
	Hidden bool   // whether a workbook hides the row, by hand or with a filter
}

// Cell returns the cell with index i, or an empty cell if there is none.
func (r Row) Cell(i int) Cell {
	if i < 0 || i >= len(r.Cells) {
		return Cell{}
	}
	return r.Cells[i]
}

// Texts returns the text of each cell.
func (r Row) Texts() []string {
	texts := make([]string, len(r.Cells))
	for i, c := range r.Cells {
		texts[i] = c.Text
	}
	return texts
}

// Sheet is one table of a file.
type Sheet struct {
	Name string // empty for CSV
	Rows []Row
}

// File is the result of [Read].
type File struct {
	Format    Format
	Sheets    []Sheet // the visible sheets that have rows; at least one
	Separator rune    // CSV only
	Encoding  string  // CSV only

	Notice *reason.Reason // see [charset.Decoded]
}

// Options override what [Read] detects in a CSV file, and what it says about its limits.
type Options struct {
	Encoding  string // the one that the user has chosen; see [charset.Decode]
	Assumed   string // the encoding that applies if the user has chosen none
	Separator rune
	MaxBytes  int // replaces [MaxBytes], unless it is 0

	// TooLarge and TooManyRows replace the general errors for a file beyond [MaxBytes] and [MaxRows]. Only the caller
	// knows whether it has a lower limit, and how such a file can be made smaller.
	TooLarge, TooManyRows error
}

// Read reads a table from r.
func Read(r io.Reader, o Options) (File, error) {
	maxBytes := cmp.Or(o.MaxBytes, MaxBytes)
	data, err := io.ReadAll(io.LimitReader(r, int64(maxBytes)+1))
	if err != nil {
		return File{}, err
	}
	var f File
	switch {
	case len(data) > maxBytes:
		err = cmp.Or[error](o.TooLarge, reason.New("table/large", maxBytes>>20))
	case bytes.HasPrefix(data, []byte("PK\x03\x04")):
		f, err = readWorkbook(data)
	case bytes.HasPrefix(data, []byte("\xd0\xcf\x11\xe0")):
		err = reason.New("sheet/old-workbook")
	case bytes.HasPrefix(data, []byte("%PDF-")):
		err = reason.New("sheet/not-a-table")
	default:
		var text charset.Decoded
		if text, err = charset.Decode(data, o.Encoding, o.Assumed); err == nil {
			f, err = readCSV(text, o.Separator)
		}
	}
	switch {
	case err == nil && len(f.Sheets) == 0:
		err = reason.New("table/empty")
	case reason.Is(err, "table/many-rows"):
		err = cmp.Or(o.TooManyRows, err)
	}
	if err != nil {
		return File{}, err
	}
	return f, nil
}

// collector gathers the rows of a file, and enforces the limits.
type collector struct {
	sheets            []Sheet
	current           Sheet
	rows, cells, text int // totals so far
}

// add appends a row to the current sheet, unless it is blank.
func (c *collector) add(r Row) error {
	for len(r.Cells) > 0 && isBlank(r.Cells[len(r.Cells)-1].Text) {
		r.Cells = r.Cells[:len(r.Cells)-1]
	}
	if len(r.Cells) == 0 {
		return nil
	}
	c.rows, c.cells = c.rows+1, c.cells+len(r.Cells)
	for _, cell := range r.Cells {
		c.text += len(cell.Text) + len(cell.Unit)
		if strings.Contains(cell.Text, "\ufffd") {
			return reason.New("import/row", r.Number, reason.New("sheet/lost-character"))
		}
	}
	switch {
	case len(r.Cells) > MaxColumns:
		return tooWide(r.Number, len(r.Cells))
	case c.rows > MaxRows:
		return reason.New("table/many-rows", MaxRows)
	case c.cells > maxCells:
		return reason.New("sheet/many-cells", maxCells)
	case c.text > maxTextBytes:
		return reason.New("sheet/inflates", maxTextBytes>>20)
	}
	c.current.Rows = append(c.current.Rows, r)
	return nil
}

// endSheet keeps the current sheet if it has rows.
func (c *collector) endSheet(name string) {
	if len(c.current.Rows) > 0 {
		c.sheets = append(c.sheets, Sheet{name, c.current.Rows})
	}
	c.current = Sheet{}
}

func tooWide(row, columns int) error {
	return reason.New("import/row", row, reason.New("table/many-columns", columns, MaxColumns))
}

func isBlank(s string) bool { return strings.TrimSpace(s) == "" }

// numberCell returns the cell for a workbook's number, multiplied by scale. Like a spreadsheet, it keeps 15 digits,
// which hides the errors of binary fractions.
func numberCell(raw string, scale float64, unit string) Cell {
	x, err := strconv.ParseFloat(raw, 64)
	if x *= scale; err != nil || math.IsNaN(x) || math.Abs(x) > 1e30 {
		return Cell{Text: raw}
	}
	if x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'e', 14, 64), 64); math.Abs(x) < 1e-12 {
		x = 0
	}
	return Cell{strconv.FormatFloat(x, 'f', -1, 64), KindNumber, unit}
}

// durationCell returns the cell for a length of time or a time of day, such as "-6:30".
func durationCell(minutes float64) Cell {
	n, sign := int64(math.Round(minutes)), ""
	if n < 0 {
		n, sign = -n, "-"
	}
	return Cell{Text: fmt.Sprintf("%s%d:%02d", sign, n/60, n%60)}
}

// rounded returns a number with the decimals that the workbook shows, as it would be saved in CSV. It keeps the exact
// value if fewer than two are shown, since those may hide cents.
func (c Cell) rounded(decimals int) Cell {
	if c.Kind != KindNumber || decimals < 2 || decimals > 15 {
		return c
	}
	if x, ok := new(big.Rat).SetString(c.Text); ok {
		c.Text = x.FloatString(decimals)
	}
	return c
}
