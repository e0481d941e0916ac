// Package pricelist reads a price list from a CSV file or a workbook. It joins package sheet, which yields the cells,
// to [listing.ReadRows], which interprets them. [Read] returns listings. [ReadCatalogue] returns a supplier's articles,
// and also reads the wholesalers' format BNN 3.
package pricelist

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/node/format/charset"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// Options are a user's corrections to how a file is read. The zero value detects everything.
type Options struct {
	// the text encoding of a file that is not UTF-8, such as "Windows-1252"
	Encoding string `json:"encoding,omitempty"`
	// the sheet of a workbook; needed if several have a price list
	Sheet string `json:"sheet,omitempty"`
	// the number of the row with the headings
	HeaderRow int `json:"header_row,omitempty"`
	// the field that each column holds, or "" to ignore it; replaces columns
	Roles []string `json:"roles,omitempty"`
	// additional column names, by the field that they hold; "" leaves a field without a column
	Columns map[string]string `json:"columns,omitempty"`
	// "point" or "comma"; empty detects it from the file
	Decimals string `json:"decimals,omitempty"`
	// the unit of prices that name none
	Unit string `json:"unit,omitempty"`
	// the name of the price list; empty uses each row's own
	List string `json:"list,omitempty"`
}

// List is a price list as it was read. Its columns are described even if it has errors, so that the user can correct
// them.
type List struct {
	listing.Table
	Format sheet.Format // empty if the file could not be read at all
	Sheet  string       // the sheet that was read
	Sheets []string     // the sheets of a workbook

	notice *reason.Reason // see [charset.Decoded]
}

// Read reads a price list for a co-op with the given units. Dates are days in the local time zone. The error is for
// invalid options. What is wrong with the file is in the list: see [List.Check].
func Read(file []byte, units []string, o Options) (List, error) {
	options, err := o.forTable(units)
	if err != nil {
		return List{}, err
	}
	limits := sheet.Options{Encoding: o.Encoding, TooManyRows: reason.New("table/many-rows", listing.MaxFileRows)}
	return read(file, limits, o.Sheet, func(s sheet.Sheet, separator rune) listing.Table {
		rows, named := sourceRows(s.Rows), options
		named.Columns = nameColumns(s.Rows, options)
		if h := findHeader(s.Rows, named); h.fields["title"] && h.fields["price"] && named.Roles == nil {
			named.HeaderRow = h.row
		}
		return readRounded(rows, separator, named)
	}), nil
}

// interpreter turns the cells of a sheet into a table.
type interpreter func(s sheet.Sheet, separator rune) listing.Table

// Check returns an error if the list must not be imported as it is: it has errors, or the user has yet to name its
// encoding in [Options].
func (l List) Check() error {
	if len(l.Bad) > 0 && reason.Is(l.Bad[0].Why, charset.Question) {
		return l.Bad[0].Why
	}
	return l.Err()
}

func (o Options) forTable(units []string) (t listing.TableOptions, err error) {
	t = listing.TableOptions{
		Reader: listing.Reader{Unit: o.Unit, Units: units}, Columns: o.Columns, List: o.List, Roles: o.Roles,
		HeaderRow: o.HeaderRow, Location: time.Local,
	}
	if column, ok := o.Columns["name"]; ok { // as price lists call it
		t.Columns = maps.Clone(o.Columns)
		t.Columns["title"] = column
		delete(t.Columns, "name")
	}
	if u := amount.Among(o.Unit, units); o.Unit != "" && u != "" && u != o.Unit {
		return t, reason.New("import/unit", o.Unit, u, units)
	}
	switch o.Decimals {
	case "":
	case amount.Point.String():
		t.Marks = amount.Point
	case amount.Comma.String():
		t.Marks = amount.Comma
	default:
		return t, reason.New("import/decimals", o.Decimals)
	}
	return t, nil
}

// read reads the sheet with the given name or, if that is empty, the only one that has a price list.
func read(file []byte, o sheet.Options, name string, interpret interpreter) (l List) {
	tables := map[string]listing.Table{}
	tableOf := func(s sheet.Sheet, separator rune) listing.Table {
		key := s.Name + string(separator)
		if _, done := tables[key]; !done {
			tables[key] = interpret(s, separator)
		}
		return tables[key]
	}
	fits := func(s sheet.Sheet, separator rune) bool { return tableOf(s, separator).HasHeader() }
	f, err := tabular.Open(file, sheet.Layout{Sheet: name, Encoding: o.Encoding}, o, fits)
	if f.Sheets != nil {
		l.Format = f.Format
		l.Encoding = cmp.Or(f.Encoding, "UTF-8")
		l.notice = f.Notice
	}
	if len(f.Picked) > 1 {
		err = reason.New("table/which-sheet", tabular.Names(f.Picked))
	}
	if l.Format != sheet.CSV {
		l.Sheets = tabular.Names(f.Sheets)
	}
	if f.Picked != nil {
		table := tableOf(f.Picked[0], f.Separator)
		table.Encoding = l.Encoding
		l.Table, l.Sheet = table, f.Picked[0].Name
	}
	if err != nil {
		return l.refuse(err)
	}
	return l
}

// refuse returns l with an error that concerns the whole file, and without rows.
func (l List) refuse(why error) List {
	l.Table = listing.Table{
		Bad: []listing.RowError{{Why: why}}, Encoding: l.Encoding, HeaderRow: l.HeaderRow, Columns: l.Columns,
	}
	return l
}

// sourceRows converts the rows of a sheet. A workbook's number is followed by its unit, as the user sees it.
func sourceRows(all []sheet.Row) []listing.SourceRow {
	rows := make([]listing.SourceRow, len(all))
	for i, r := range all {
		rows[i] = listing.SourceRow{Number: r.Number, Cells: r.Texts(), Width: r.Width}
		if !slices.ContainsFunc(r.Cells, func(c sheet.Cell) bool { return c.Kind == sheet.KindNumber }) {
			continue
		}
		rows[i].Typed = make([]bool, len(r.Cells))
		for j, c := range r.Cells {
			rows[i].Typed[j] = c.Kind == sheet.KindNumber
			if c.Unit != "" {
				rows[i].Cells[j] += " " + c.Unit
			}
		}
	}
	return rows
}

// readRounded is [listing.ReadRows], but first rounds prices that have too many decimals, in place.
func readRounded(rows []listing.SourceRow, separator rune, o listing.TableOptions) listing.Table {
	t := listing.ReadRows(rows, separator, o)
	at := slices.Index(rolesOf(t), "price")
	isTooExact := func(b listing.RowError) bool { return reason.Is(b.Why, "price/many-decimals") }
	if at < 0 || !slices.ContainsFunc(t.Bad, isTooExact) {
		return t
	}
	for _, row := range rows {
		if at < len(row.Cells) {
			number, unit, _ := strings.Cut(strings.TrimSpace(row.Cells[at]), " ")
			row.Cells[at] = strings.TrimSpace(roundFormula(number) + " " + unit)
		}
	}
	return listing.ReadRows(rows, separator, o)
}

// roundFormula rounds the result of a formula such as =10/3 to the decimals that a price can have.
func roundFormula(cell string) string {
	at := strings.IndexAny(cell, ".,")
	if at < 1 || len(cell)-at-1 <= listing.MaxDecimals || !formulaResult().MatchString(cell) {
		return cell
	}
	rounded := exact(cell[:at]+"."+cell[at+1:], 0).FloatString(listing.MaxDecimals)
	return strings.Replace(rounded, ".", cell[at:at+1], 1)
}

var formulaResult = lazy.Regexp(`^\d{1,9}[.,]\d{1,17}$`)
