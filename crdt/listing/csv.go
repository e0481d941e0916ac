package listing

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"io"
	"iter"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"coop/crdt/amount"
	"coop/crdt/reason"
)

// Limits of an imported file. Every row becomes a permanent record.
const (
	MaxFileLen  = 4 << 20 // bytes; 10,000 rows of a price list are about 700 KiB
	MaxFileRows = 10_000  // not counting the header

	maxColumns   = 200 // shop exports can have more than a hundred
	headerWithin = 30  // rows searched for the header; banks and shops put text above it

	maxErrors = 1000 // errors reported per file; nobody reads more
)

// RowError is an error in a cell, a row or a whole file.
type RowError struct {
	Row    int    // the spreadsheet row number, from 1; 0 for the whole file
	Column string // the column's heading; empty for the whole row
	Why    error
}

func (e RowError) reason() *reason.Reason {
	switch {
	case e.Row == 0:
		return reason.Of(e.Why)
	case e.Column == "":
		return reason.New("import/row", e.Row, e.Why)
	}
	return reason.New("import/cell", e.Row, e.Column, e.Why)
}

// Error formats e for logs and tests.
func (e RowError) Error() string { return e.reason().Error() }

// exportColumns are the columns that [WriteCSV] writes and [ReadTable] reads back.
var exportColumns = []string{"title", "kind", "text", "category", "tags", "price", "quantity", "place", "expires",
	"status", "code", "list"}

// conflictsColumn is an informational column in which [WriteCSV] lists conflicting values from
// concurrent edits. [ReadTable] ignores it, so importing a file resolves only the conflicts that
// the user edited.
const conflictsColumn = "apart"

// TableOptions are the options of [ReadTable].
type TableOptions struct {
	Reader                    // if Marks is Unknown, it is detected from the file
	Columns map[string]string // headings by field name, in addition to the recognized ones
	List    string            // the price list's name; if empty, from the list or supplier column
}

// Table is the result of [ReadTable].
type Table struct {
	Rows      []Row      // the valid rows
	Bad       []RowError // one error per invalid cell, in row order
	Encoding  string     // the detected character encoding
	Separator string     // the name of the detected cell separator
	Marks     amount.Marks
	Shown     reason.Reason    // the cell that revealed Marks, or zero if none did
	Unused    []string         // headings of ignored columns
	Sums      []*reason.Reason // rows that were skipped as totals

	badHeader bool // the errors in Bad concern the header
}

// Err combines t.Bad into one error, whose code indicates the remedy. It returns nil if there are
// no errors.
func (t Table) Err() error {
	if len(t.Bad) == 0 {
		return nil
	}
	var all []*reason.Reason
	for _, b := range t.Bad[:min(len(t.Bad), maxErrors)] {
		all = append(all, b.reason())
	}
	if more := len(t.Bad) - len(all); more > 0 {
		all = append(all, reason.New("table/more-errors", more))
	}
	decimals := func(b RowError) bool {
		return reason.Is(b.Why, mixedDecimals) || t.Marks == amount.Unknown && isAmbiguous(b.Why)
	}
	switch {
	case t.badHeader:
		return reason.New("table/bad-header", all)
	case slices.ContainsFunc(t.Bad, decimals):
		return reason.New("table/bad-decimals", all)
	case !slices.ContainsFunc(t.Bad, func(b RowError) bool { return !reason.Is(b.Why, "price/no-unit") }):
		return reason.New("table/no-unit", all[:1])
	case t.Bad[0].Row == 0:
		return reason.New("table/bad", all)
	}
	return reason.New("table/bad-rows", all)
}

// isAmbiguous reports whether err is about a number with two possible readings.
func isAmbiguous(err error) bool {
	two := (*amount.Unclear)(nil)
	return errors.As(err, &two)
}

// Row is an imported row whose draft is valid for [Draft.Create].
type Row struct {
	Draft
	Row    int      // the spreadsheet row number
	Fields []string // the fields for which the file has columns
}

// cells maps field names to the cells of one row.
type cells map[string]string

// ReadTable parses a CSV file of listings: the output of [WriteCSV], or a price list from a
// supplier or shop. Cells may be separated by commas, semicolons, tabs or vertical bars.
//
// One of the first rows must be a header. Columns may be in any order, and common headings in
// several languages are recognized. A title column is required, along with a price or kind column.
// Rows that are empty in all recognized columns are skipped.
//
// The decimal separator is detected once, from all amounts in the file. An ambiguous amount follows
// the others, and is an error if they do not settle it.
//
// A row for a product variant, such as a size or colour, gets the variant appended to its title and
// inherits empty cells from the row above.
func ReadTable(r io.Reader, o TableOptions) (t Table) {
	fail := func(err error) Table {
		t.Bad = []RowError{{Why: err}}
		return t
	}
	data, err := io.ReadAll(io.LimitReader(r, MaxFileLen+1))
	if err != nil {
		return fail(err)
	}
	if len(data) > MaxFileLen {
		return fail(reason.New("table/large", MaxFileLen>>20))
	}
	if data, t.Encoding, err = decode(data); err != nil {
		return fail(err)
	}
	if len(bytes.TrimSpace(data)) == 0 {
		return fail(reason.New("table/empty"))
	}
	s, cols, width, bad := findHeader(data, o.Columns)
	if bad != nil {
		t.Bad, t.badHeader = bad, true
		return t
	}
	t.Unused, t.Separator = cols.unused, s.name()
	t.fill(s, cols, width, o)
	return t
}

// findHeader detects the cell separator and the header row. It returns a sheet positioned after the
// header.
func findHeader(data []byte, names map[string]string) (best *sheet, cols columns, width int, bad []RowError) {
	known := -1
	take := func(comma rune, body []byte, skipped int) {
		s := newSheet(body, comma)
		s.row = skipped
		for range headerWithin {
			header, err := s.next()
			if err == io.EOF {
				return
			}
			header = trimEmpty(header)
			if err != nil || len(header) > maxColumns {
				continue
			}
			at := s
			if two, both := twoRowHeader(s, skipped, header, names); two != nil {
				at, header = two, both
			}
			if c := findColumns(header, at.row, names); c.isHeader() && len(c.of) > known {
				best, cols, width, known = at, c, len(header), len(c.of)
				return
			}
		}
	}
	if m := sepForm.FindSubmatch(data); m != nil {
		take([]rune(string(m[1]))[0], data[len(m[0]):], 1)
	} else {
		for _, sep := range separators {
			take(sep.comma, data, 0)
		}
	}
	if best == nil {
		return nil, cols, 0, headerErrors(data, names)
	}
	return best, cols, width, cols.bad
}

// twoRowHeader checks whether the next row continues the header upper, as happens with merged
// cells. If so, it returns a sheet positioned after both rows, and the combined headings. Otherwise
// it returns nil.
func twoRowHeader(at *sheet, skipped int, upper []string, names map[string]string) (*sheet, []string) {
	one := findColumns(upper, at.row, nil)
	if !one.isHeader() {
		return nil, nil
	}
	s := newSheet(at.data, at.reader.Comma)
	for s.row = skipped; s.row < at.row; {
		s.next()
	}
	lower, err := s.next()
	if err != nil || strings.ContainsFunc(strings.Join(lower, ""), unicode.IsDigit) {
		return nil, nil
	}
	header := joinHeaderRows(upper, trimEmpty(lower))
	both := findColumns(header, s.row, names)
	if !both.isHeader() || len(both.of) <= len(one.of) && cellAt(lower, one.of["title"].at) != "" {
		return nil, nil
	}
	return s, header
}

// headerErrors explains why the first row of data is not a usable header.
func headerErrors(data []byte, names map[string]string) (bad []RowError) {
	for _, sep := range separators {
		s := newSheet(data, sep.comma)
		header, err := s.next()
		if err != nil {
			return []RowError{{Row: s.row, Why: err}}
		}
		if n := len(trimEmpty(header)); n > maxColumns {
			return []RowError{{s.row, "", reason.New("table/many-columns", n, maxColumns)}}
		}
		c := findColumns(trimEmpty(header), s.row, names)
		if found := append(c.bad, c.missing(s.row)...); bad == nil || c.has("title") {
			bad = found
		}
	}
	return bad
}

// name returns the name of s's cell separator.
func (s *sheet) name() string {
	for _, sep := range separators {
		if sep.comma == s.reader.Comma {
			return sep.name
		}
	}
	return string(s.reader.Comma)
}

// line is a row whose cells are assigned to fields but not yet parsed.
type line struct {
	row   int
	cells cells
}

// empty reports whether all recognized cells are blank. Shops export such rows for extra pictures
// or totals.
func (l line) empty() bool {
	for _, cell := range l.cells {
		if strings.TrimSpace(cell) != "" {
			return false
		}
	}
	return true
}

// variants are the fields that distinguish products with the same title.
var variants = []string{"variant", "variant_2", "variant_3"}

// inheritFrom fills l's empty cells from the row above, if l has a variant but no title.
func (l line) inheritFrom(above line) {
	other := slices.ContainsFunc(variants, func(v string) bool { return clean(l.cells[v]) != "" })
	if !other || clean(l.cells["title"]) != "" {
		return
	}
	for field, cell := range above.cells {
		if clean(l.cells[field]) == "" && !slices.Contains(variants, field) &&
			!slices.Contains(perVariantFields, field) {
			l.cells[field] = cell
		}
	}
}

// perVariantFields are the fields that a variant's row does not inherit.
var perVariantFields = []string{"price", "quantity", "code"}

// titleOf returns the title followed by the row's variants. It omits the placeholders that shops
// use for a product with a single variant.
func titleOf(r cells) string {
	title := r["title"]
	for _, v := range variants {
		if cell := clean(r[v]); clean(title) != "" && cell != "" &&
			!slices.Contains([]string{"default title", "regular"}, strings.ToLower(cell)) {
			title += ", " + cell
		}
	}
	return title
}

// fill parses the rows after the header into t.
func (t *Table) fill(s *sheet, cols columns, width int, o TableOptions) {
	var lines []line
	for n := 0; ; {
		row, err := s.next()
		if err == io.EOF {
			break
		}
		if err == nil && len(trimEmpty(row)) == 0 {
			continue
		}
		if n == MaxFileRows {
			t.Bad = append(t.Bad, RowError{s.row, "", reason.New("table/many-rows", MaxFileRows)})
			break
		}
		n++
		if err == nil {
			err = s.fits(row, width)
		}
		if err != nil {
			t.Bad = append(t.Bad, RowError{s.row, "", err})
			continue
		}
		l := line{s.row, cells{}}
		for field, c := range cols.of {
			l.cells[field] = unguard(row[c.at])
		}
		if l.empty() {
			continue
		}
		if sum := totalLabel(row); sum != "" && clean(l.cells["unit"]) == "" && !cols.has("kind") {
			t.Sums = append(t.Sums, reason.New("import/sum", s.row, sum))
			continue
		}
		if len(lines) > 0 {
			l.inheritFrom(lines[len(lines)-1])
		}
		lines = append(lines, l)
	}
	if o.Marks == amount.Unknown {
		if !t.detectMarks(lines, o) {
			return
		}
		o.Marks = t.Marks
	}
	t.Marks = o.Marks
	for _, l := range lines {
		t.addRow(l, cols, o)
	}
	slices.SortStableFunc(t.Bad, func(a, b RowError) int { return a.Row - b.Row })
}

// mixedDecimals is the reason code for a file that uses both decimal separators.
const mixedDecimals = "decimals/mixed"

// detectMarks sets t.Marks from the amounts in lines. If they use both separators, it records an
// error for the whole file and returns false.
func (t *Table) detectMarks(lines []line, o TableOptions) (ok bool) {
	var first [3]reason.Reason // the first evidence for each separator
	for _, l := range lines {
		for _, field := range []string{"price", "case_kg"} {
			parts, ok, err := amount.Take(l.cells[field], o.knows)
			if !ok || err != nil {
				continue
			}
			for _, number := range []string{parts.From, parts.To} {
				_, shows, err := amount.Read(number, amount.Unknown)
				if err == nil && shows != amount.Unknown && parts.Decimal() && first[shows].Zero() {
					first[shows] = *reason.New("decimals/shown", number, l.row)
				}
			}
		}
	}
	point, comma := first[amount.Point], first[amount.Comma]
	switch {
	case !point.Zero() && !comma.Zero():
		t.Bad = append(t.Bad, RowError{Why: reason.New(mixedDecimals, point, comma)})
		return false
	case !point.Zero():
		t.Marks, t.Shown = amount.Point, point
	case !comma.Zero():
		t.Marks, t.Shown = amount.Comma, comma
	}
	return true
}

// formulaError matches the value of a failed spreadsheet formula, in any language.
var formulaError = regexp.MustCompile(`^(#[\p{Lu}/0]+[!?]|#N/?[AVD]|Err:[0-9]+)$`)

// addRow parses l and appends it to t.Rows, or its errors to t.Bad.
func (t *Table) addRow(l line, cols columns, o TableOptions) {
	d, bad := o.draft(l.cells, cols)
	for field := range cols.of {
		if cell := clean(l.cells[field]); formulaError.MatchString(cell) && !cols.has("kind") {
			bad = []fieldError{{field, reason.New("import/formula", cell)}}
		}
	}
	for _, e := range bad {
		name := e.field
		if c, ok := cols.of[e.field]; ok {
			name = c.name
		}
		t.Bad = append(t.Bad, RowError{l.row, name, e.why})
	}
	if bad != nil {
		return
	}
	row := Row{Draft: d, Row: l.row}
	for field := range cols.of {
		row.Fields = append(row.Fields, field)
	}
	slices.Sort(row.Fields)
	t.Rows = append(t.Rows, row)
}

// draft converts the cells of a row to a validated draft.
func (o TableOptions) draft(r cells, cols columns) (d Draft, bad []fieldError) {
	note := func(field string, err error) {
		if err != nil {
			bad = append(bad, fieldError{field, err})
		}
	}
	d = Draft{
		Kind: Kind(r["kind"]), Title: titleOf(r), Category: r["category"], Tags: strings.Split(r["tags"], ","),
		Quantity: r["quantity"], Place: r["place"], Status: statusOf(r["status"]), Code: r["code"],
		List: o.listOf(r, cols),
	}
	if !cols.has("kind") {
		d.Kind = Offer
	}
	per, err := o.perOf(r)
	note("per", err)
	price, err := o.priceOf(r, cols, per)
	d.Price = price.String()
	if err == nil && price.Kind == PriceNone && !cols.has("kind") {
		err = reason.New("price/empty")
	}
	note("price", err)
	if kg := clean(r["case_kg"]); kg != "" {
		number, _, err := amount.Read(kg, o.Marks)
		if err != nil && !isAmbiguous(err) {
			err = reason.New("case/no-kilograms", kg)
		}
		note("case_kg", err)
		d.Quantity = strings.TrimPrefix(d.Quantity+", cases of "+amount.Plain(number)+" kg", ", ")
	}
	d.Text = textOf(r, cols)
	if d.Expires, err = parseTime(clean(r["expires"])); err != nil {
		note("expires", err)
	}
	d, more := d.check(nil)
	for _, e := range more {
		switch { // the price cell parsed above, so a new error in it comes from the unit column
		case e.field == "price" && cols.has("unit"):
			e.field = "unit"
		case e.field == "text" && cols.has("note"):
			e.field = "note"
		}
		bad = append(bad, e)
	}
	return d, bad
}

// textOf returns a row's text followed by its supplier, origin and note. Supplier and origin are
// labelled with the file's own headings.
func textOf(r cells, cols columns) string {
	text := r["text"]
	for _, field := range []string{"supplier", "origin", "note"} {
		cell := strings.TrimSpace(r[field])
		if cell == "" {
			continue
		}
		if name := cols.of[field].name; field != "note" && name != "" {
			first, size := utf8.DecodeRuneInString(name)
			cell = string(unicode.ToUpper(first)) + name[size:] + ": " + cell
		}
		text += "\n\n" + cell
	}
	if r["text"] == "" {
		text = strings.TrimPrefix(text, "\n\n")
	}
	return text
}

// listOf returns the name of the price list to which a row belongs.
func (o TableOptions) listOf(r cells, cols columns) string {
	switch {
	case o.List != "":
		return o.List
	case cols.has("list"):
		return r["list"]
	case clean(r["supplier"]) != "":
		return r["supplier"]
	case cols.has("kind"):
		return "" // a member's own listings
	}
	return PriceList
}

// PriceList is the default name of an imported price list.
const PriceList = "price list"

// priceOf parses a row's price. The unit comes from the cell, the currency column or the heading,
// in that order. The quantity priced comes from the cell, per or the heading.
func (o TableOptions) priceOf(r cells, cols columns, per string) (Price, error) {
	c := cols.of["price"]
	for _, money := range []string{c.money, clean(r["currency"])} {
		if money == "" {
			continue
		}
		unit, err := o.Reader.unit(money)
		if err != nil {
			return Price{}, err
		}
		o.Unit = unit
	}
	price, err := o.Reader.Price(r["price"])
	if price.Per == "" && (price.Kind == PriceAmount || price.Kind == PriceRange) {
		if price.Per = per; price.Per == "" {
			price.Per = c.per
		}
	}
	return price, err
}

// perOf returns the quantity that a row's price is for: its unit of measure, multiplied by the
// "per" column if that is a number.
func (o TableOptions) perOf(r cells) (string, error) {
	unit, per := strings.TrimLeft(clean(r["unit"]), "/ "), clean(r["per"])
	if per == "" || strings.ContainsFunc(per, unicode.IsLetter) {
		return cmp.Or(per, unit), nil
	}
	number, _, err := amount.Read(per, o.Marks)
	switch {
	case isAmbiguous(err):
		return "", err
	case err != nil || strings.Trim(number, "0.") == "":
		return "", reason.New("price/per-unknown", per)
	case number == "1":
		return unit, nil
	}
	return clean(amount.Plain(number) + " " + unit), nil
}

// statusOf converts an availability cell to a status.
func statusOf(cell string) Status {
	switch strings.ToLower(clean(cell)) {
	case "x", "no", "nein", "non", "0", "false", "out of stock", "nicht lieferbar", "ausgelistet", "draft", "archived":
		return Closed
	case "yes", "ja", "oui", "1", "true", "in stock", "lieferbar", "active":
		return Open
	}
	return Status(cell)
}

// dayLayouts are the unambiguous date formats. Wherever dates are written with dots, the day comes
// first.
var dayLayouts = []string{time.DateOnly, "2006/1/2", "2.1.2006", "2.1.06"}

// ParseDay parses a date and returns the start of that day in the location at.
func ParseDay(typed string, at *time.Location) (begins time.Time, ok bool) {
	for _, day := range dayLayouts {
		if t, err := time.ParseInLocation(day, typed, at); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

// parseTime parses an RFC 3339 time or a date to Unix milliseconds. A date means the end of that
// day in UTC, and "" means 0.
func parseTime(s string) (int64, error) {
	if s == "" {
		return 0, nil
	}
	if t, err := time.Parse(time.RFC3339, s); err == nil {
		return t.UnixMilli(), nil
	}
	if day, ok := ParseDay(s, time.UTC); ok {
		return day.AddDate(0, 0, 1).UnixMilli() - 1, nil
	}
	return 0, reason.New("date/unreadable", s)
}

// Spreadsheets evaluate a cell that begins with =, +, - or @ as a formula. [WriteCSV] inserts an
// apostrophe before such a character, and [ReadTable] removes one. Both also do so after
// semicolons, tabs and line breaks: a spreadsheet that assumes another separator misreads the
// quoting and may start a cell there.
var (
	formula = regexp.MustCompile(`(^|[;\t\r\n])([ "]*)('*[=+\-@＝＋－＠])`)
	guarded = regexp.MustCompile(`(^|[;\t\r\n])([ "]*)'('*[=+\-@＝＋－＠])`)
)

// Guard escapes user text so that a spreadsheet does not evaluate it as a formula.
func Guard(cell string) string   { return formula.ReplaceAllString(cell, "$1$2'$3") }
func unguard(cell string) string { return guarded.ReplaceAllString(cell, "$1$2$3") }

// WriteCSV writes listings as UTF-8 CSV without a byte order mark, IDs or owners. Cells are escaped
// with [Guard], and [ReadTable] reads the file back as the same drafts.
func WriteCSV(w io.Writer, listings iter.Seq[Draft]) error {
	out, columns := csv.NewWriter(w), append(slices.Clone(exportColumns), conflictsColumn)
	out.Write(columns) // out.Error reports any failure
	for d := range listings {
		r := cells{"tags": strings.Join(d.Tags, ", "), conflictsColumn: d.Apart}
		if d.Expires != 0 {
			r["expires"] = formatTime(d.Expires)
		}
		for _, f := range fields {
			r[f.name] = *f.at(&d)
		}
		line := make([]string, len(columns))
		for i, column := range columns {
			line[i] = Guard(r[column])
		}
		out.Write(line)
	}
	out.Flush()
	return out.Error()
}

// Keys returns the keys that match an imported row to an existing listing: its code, if it has one,
// and its title with the quantity priced. Listings in different price lists never share a key.
func Keys(d Draft) (keys []string) {
	list := string(d.Kind) + "\x00" + Fold(d.List) + "\x00"
	if d.Code != "" {
		keys = append(keys, list+"code\x00"+d.Code)
	}
	price, _ := ParsePrice(d.Price, "")
	return append(keys, list+"title\x00"+Fold(d.Title)+"\x00"+Fold(price.Per))
}

// Onto returns the listing was, updated with r. Fields for which the file has no column keep their
// values, except that a listed item is open by default.
func (r Row) Onto(was Draft) Draft {
	d := r.Draft
	has := func(fields ...string) bool {
		return slices.ContainsFunc(fields, func(f string) bool { return slices.Contains(r.Fields, f) })
	}
	for _, f := range []struct {
		has bool
		at  func(*Draft) *string
	}{
		{has("text", "supplier", "origin", "note"), func(d *Draft) *string { return &d.Text }},
		{has("category"), func(d *Draft) *string { return &d.Category }},
		{has("price"), func(d *Draft) *string { return &d.Price }},
		{has("quantity", "case_kg"), func(d *Draft) *string { return &d.Quantity }},
		{has("place"), func(d *Draft) *string { return &d.Place }},
		{has("code"), func(d *Draft) *string { return &d.Code }},
	} {
		if !f.has {
			*f.at(&d) = *f.at(&was)
		}
	}
	if !has("tags") {
		d.Tags = was.Tags
	}
	if !has("expires") {
		d.Expires = was.Expires
	}
	d.Photos = was.Photos // no file has any
	return d
}
