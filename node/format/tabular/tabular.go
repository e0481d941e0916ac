// Package tabular finds the sheet, the header and the columns of a table that a user brings, and reports its doubts.
//
// An importer describes its fields in a [Spec] and calls [Read]. If one reading is likelier than the others, the result
// has it with a warning. If none is, or the user can be asked, the error is a question that a field of [sheet.Layout]
// answers.
//
// Bank statements and price lists have vocabularies of their own, and also infer columns from their contents. They
// pass that knowledge to the single steps: [Open], [FindHeader], and [Spec.BestColumns] or [ChosenColumns].
package tabular

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

// Kind is the type of a field's values.
type Kind int

// The kinds of fields.
const (
	Text Kind = iota
	Amount
	Day
)

// Field is something that an importer reads from a column.
type Field struct {
	Name     string // as in [sheet.Layout.Columns]
	Kind     Kind
	Headings string // separated by spaces, each as [Fold] returns it
	Required bool
	Expected bool   // whether to warn if it has no column while others with text are not read
	Unless   string // a field whose column makes this one optional

	// These apply to [Spec.BestColumns].
	Several bool     // whether it takes every column that fits
	Parts   []string // the fields that replace it, if the user has chosen a column for each
}

// Spec describes the tables that an importer reads. Only Fields is needed.
type Spec struct {
	Fields []Field
	Limits sheet.Options // without the chosen encoding

	// Positional is how many of the first fields a table without a header has, in order. With 0 it needs a header.
	Positional int
	// Leftmost makes the first of several columns that fit a field the likeliest. For amounts, it must also be the only
	// one whose heading is exact, or the only one that mentions Year.
	Leftmost bool
	Year     string
	// Joins makes it likely that several sheets continue each other, unless two give an amount for the same value of
	// the first field.
	Joins bool

	// Export recognizes the header of another program's export, and returns the columns that its format fixes. If it is
	// set, only one sheet is read, and the caller accounts for the rows and cells that no field has.
	Export func(header []string) (columns map[string]int, ok bool)
}

// Table is the result of [Read]. The header and the columns are those of the first sheet that was read.
type Table struct {
	Header    []string       // nil if it has none
	Columns   map[string]int // the index of each field that has a column
	Above     []sheet.Row    // the rows before the header
	Rows      []Row
	Separator rune // of a CSV file
	Warnings  []*reason.Reason
}

// Row is a row below the header.
type Row struct {
	sheet.Row
	values map[string]sheet.Cell
}

// Value returns the cell of a field. An amount has a leading minus sign if it is negative, no separator that the
// rest of the table is needed to understand, and the unit of its format or heading. A day is written as 2006-01-02.
// Anything else stays as it is, for the importer to parse or reject.
func (r Row) Value(field string) sheet.Cell { return r.values[field] }

// Text returns the text of [Row.Value].
func (r Row) Text(field string) string { return r.values[field].Text }

// IsTotal reports whether the row begins with a label such as "Total". That may also be someone's name.
func (r Row) IsTotal() bool {
	first := slices.IndexFunc(r.Cells, func(c sheet.Cell) bool { return strings.TrimSpace(c.Text) != "" })
	return hasWord(TotalLabels, firstWord(r.Cell(first).Text))
}

// Read reads a CSV file or a workbook.
func Read(data []byte, l sheet.Layout, s Spec) (Table, error) {
	if err := s.check(l); err != nil {
		return Table{}, err
	}
	r := &reader{Spec: s, layout: l}
	file, err := Open(data, l, s.Limits, r.fits)
	if err != nil {
		return Table{}, err
	}
	if file.Notice != nil {
		r.warnings = append(r.warnings, file.Notice)
	}
	r.separator = file.Separator
	parts, err := r.pickParts(file.Sheets, file.Picked)
	if err != nil {
		return Table{}, err
	}
	t := Table{Header: parts[0].header, Columns: parts[0].columns, Above: parts[0].above, Separator: file.Separator}
	for _, p := range parts {
		if err := r.chooseColumns(p); err != nil {
			return Table{}, err
		}
		rows, err := r.readRows(p)
		if err != nil {
			return Table{}, err
		}
		t.Rows = append(t.Rows, rows...)
	}
	t.Warnings = r.warnings
	return t, nil
}

func (s Spec) names() (all []string) {
	for _, f := range s.Fields {
		all = append(all, f.Name)
	}
	return all
}

// check rejects a layout with an unknown field or option.
func (s Spec) check(l sheet.Layout) error {
	names := s.names()
	for _, name := range slices.Sorted(maps.Keys(l.Columns)) {
		if !slices.Contains(names, name) {
			return reason.New("table/no-such-field", name, names)
		}
	}
	return CheckFormats(l.Dates, l.Decimals)
}

// CheckFormats rejects an unknown order of dates or decimal separator. Both may be empty.
func CheckFormats(dates, decimals string) error {
	return cmp.Or(CheckOption(dates, "dmy", "mdy", "ymd"), CheckOption(decimals, "point", "comma"))
}

// CheckOption rejects a choice that is neither empty nor one of the options.
func CheckOption(chosen string, options ...string) error {
	if chosen != "" && !slices.Contains(options, chosen) {
		return reason.New("statement/option", chosen, options)
	}
	return nil
}

// reader is the state of one call of [Read].
type reader struct {
	Spec
	layout    sheet.Layout
	separator rune
	warnings  []*reason.Reason
}

// guess returns the question if the user can be asked. Otherwise it warns that the answer was assumed.
func (r *reader) guess(question *reason.Reason, answer string) error {
	if r.layout.Ask {
		return question
	}
	r.warnings = append(r.warnings, reason.New("table/guessed", question, answer))
	return nil
}
