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

// Limits of a file that is imported: each row becomes a record for ever.
const (
	MaxFileLen  = 4 << 20 // bytes; 10,000 rows of a price list are about 700 KiB
	MaxFileRows = 10_000  // below the header

	maxColumns   = 200 // shops write a hundred and more
	headerWithin = 30  // rows: banks and shops write some lines above the header

	maxErrors = 1000 // that are said of a file: nobody reads on
)

// RowError is what is wrong with a cell, row or file.
type RowError struct {
	Row    int    // as a spreadsheet counts: the first is 1. 0: the file as a whole
	Column string // as the header names it. Empty: the row as a whole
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

func (e RowError) Error() string { return e.reason().Error() }

// own are the columns that WriteCSV writes and ReadTable reads.
var exportColumns = []string{"title", "kind", "text", "category", "tags", "price", "quantity", "place", "expires", "status",
	"code", "list"}

// apart is a further column that WriteCSV writes for people: what else was put into the fields of a row by who did not
// know of the other. ReadTable passes over it, so that a file settles nothing but what somebody changes in it.
const conflictsColumn = "apart"

// TableOptions say how a file is read.
type TableOptions struct {
	Reader                    // Marks Unknown: as the file shows itself
	Columns map[string]string // names of columns by what they are about, beside those that are known
	List    string            // the name of the list; "": as the rows say, by a column list or the supplier
}

// Table is a file of listings that was read.
type Table struct {
	Rows      []Row      // the good ones
	Bad       []RowError // an error for each cell that is not good, in the order of the rows
	Encoding  string     // in which it is written
	Separator string     // what separates its cells
	Marks     amount.Marks
	Shown     reason.Reason    // where the file shows that; zero: nowhere
	Unused    []string         // columns that are not known
	Sums      []*reason.Reason // rows that only add up others

	badHeader bool // what is bad is what the columns are called
}

// Err returns all that is bad as one error, whose code says what would mend it, or nil.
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

// unclear reports whether an amount can be read in two ways.
func isAmbiguous(err error) bool {
	two := (*amount.Unclear)(nil)
	return errors.As(err, &two)
}

// Row is a row of a table, fit for Create.
type Row struct {
	Draft
	Row    int      // as a spreadsheet counts
	Fields []string // that the file has columns for
}

// cells are the cells of a row by what they are about.
type cells map[string]string

// ReadTable reads a file of listings: what WriteCSV wrote, or the price list of a
// supplier or a shop. One of the first rows names the columns; they stand in any
// order, under the names that shops in several languages give them. A title must
// be there, and a price or a kind. Commas, semicolons, tabs or bars separate cells.
//
// How the file marks decimals is found out once, from all its amounts: one that
// can be read in two ways is read as the others are, and is an error where those
// do not tell.
//
// Shops sell one thing in several sizes or colours: the title of such a row has its
// variant too, and what the row leaves out is as in the row above. A row that says
// nothing in any known column is passed over.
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

// begin finds what separates the cells and which row is the header, and returns
// the sheet behind that row.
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

// twoRows returns the names that a header has together with the row below it, as where cells were
// merged, and the sheet behind both; nil if that row is the first of the list.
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

// noHeader says what is wrong with the first row of a file without a header.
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

// name is the word for what separates the cells.
func (s *sheet) name() string {
	for _, sep := range separators {
		if sep.comma == s.reader.Comma {
			return sep.name
		}
	}
	return string(s.reader.Comma)
}

// line is a row that was read and not understood yet.
type line struct {
	row   int
	cells cells
}

// empty reports whether no known column says anything: shops write rows of a further
// picture, or of a sum.
func (l line) empty() bool {
	for _, cell := range l.cells {
		if strings.TrimSpace(cell) != "" {
			return false
		}
	}
	return true
}

// variants are the fields that tell apart what is sold under one title.
var variants = []string{"variant", "variant_2", "variant_3"}

// goOn takes from the row above what a row leaves out that only says what else there
// is of the same thing: another size or colour.
func (l line) inheritFrom(above line) {
	other := slices.ContainsFunc(variants, func(v string) bool { return clean(l.cells[v]) != "" })
	if !other || clean(l.cells["title"]) != "" {
		return
	}
	for field, cell := range above.cells {
		if clean(l.cells[field]) == "" && !slices.Contains(variants, field) && !slices.Contains(perVariantFields, field) {
			l.cells[field] = cell
		}
	}
}

// ownOfVariant are the fields that a row of a variant says for itself.
var perVariantFields = []string{"price", "quantity", "code"}

// titleOf is the title with the variant, but for the word that shops write where
// there is only one.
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

// fill reads the rows below the header.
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

// mixedDecimals says that a file marks decimals in two ways.
const mixedDecimals = "decimals/mixed"

// showMarks finds out how the file marks decimals. Two amounts that show different
// ways are an error of the whole file: then it is not ok.
func (t *Table) detectMarks(lines []line, o TableOptions) (ok bool) {
	var first [3]reason.Reason // where each way is shown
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

// broken is what a spreadsheet writes into a cell whose formula fails, in any language.
var formulaError = regexp.MustCompile(`^(#[\p{Lu}/0]+[!?]|#N/?[AVD]|Err:[0-9]+)$`)

// take reads one row.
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

// draft reads the cells of a row.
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
		switch { // a price that was read above and is bad now is so by its unit
		case e.field == "price" && cols.has("unit"):
			e.field = "unit"
		case e.field == "text" && cols.has("note"):
			e.field = "note"
		}
		bad = append(bad, e)
	}
	return d, bad
}

// textOf is the text of a listing with what else a price list says, under the names that its header
// has for that.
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

// listOf is the name of the list that a row belongs to.
func (o TableOptions) listOf(r cells, cols columns) string {
	switch {
	case o.List != "":
		return o.List
	case cols.has("list"):
		return r["list"]
	case clean(r["supplier"]) != "":
		return r["supplier"]
	case cols.has("kind"):
		return "" // somebody's own listings
	}
	return PriceList
}

// PriceList is what a list is called that nobody named.
const PriceList = "price list"

// priceOf reads the price of a row: its unit may stand in the cell, in a column of
// its own, or in the header. What it buys may stand in the cell, elsewhere in the row
// (per), or in the header.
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

// perOf is what the price of a row buys: its unit, or as many of it as a column says
// that the price is for.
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

// statusOf reads whether something is to be had.
func statusOf(cell string) Status {
	switch strings.ToLower(clean(cell)) {
	case "x", "no", "nein", "non", "0", "false", "out of stock", "nicht lieferbar", "ausgelistet", "draft", "archived":
		return Closed
	case "yes", "ja", "oui", "1", "true", "in stock", "lieferbar", "active":
		return Open
	}
	return Status(cell)
}

// days are how people and spreadsheets write a day that can be read in one way only: with
// dots the day comes first wherever people write dots.
var dayLayouts = []string{time.DateOnly, "2006/1/2", "2.1.2006", "2.1.06"}

// ParseDay reads a day, and returns when it begins at a place.
func ParseDay(typed string, at *time.Location) (begins time.Time, ok bool) {
	for _, day := range dayLayouts {
		if t, err := time.ParseInLocation(day, typed, at); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

// parseTime reads a moment, or a day, which lasts until midnight UTC. Nothing is 0.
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

// A spreadsheet runs a cell that begins with = + - or @ as a formula. So
// WriteCSV puts a ' before that and ReadTable takes one off, both wherever a cell
// may begin for a spreadsheet that takes other separators than ours and then
// reads our quotation marks as something else.
var (
	formula = regexp.MustCompile(`(^|[;\t\r\n])([ "]*)('*[=+\-@＝＋－＠])`)
	guarded = regexp.MustCompile(`(^|[;\t\r\n])([ "]*)'('*[=+\-@＝＋－＠])`)
)

// Guard returns what somebody wrote as a cell that no spreadsheet runs.
func Guard(cell string) string   { return formula.ReplaceAllString(cell, "$1$2'$3") }
func unguard(cell string) string { return guarded.ReplaceAllString(cell, "$1$2$3") }

// WriteCSV writes listings as a file that spreadsheets open without running
// anything in it and that ReadTable reads as the same drafts. It is UTF-8 without
// a byte order mark and has no ids and owners.
func WriteCSV(w io.Writer, listings iter.Seq[Draft]) error {
	out, columns := csv.NewWriter(w), append(slices.Clone(exportColumns), conflictsColumn)
	out.Write(columns) // errors stay until Flush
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

// Keys are what a row of a list names a listing by: its code, and its title with
// what the price buys. Two listings of different lists have no key in common.
func Keys(d Draft) (keys []string) {
	list := string(d.Kind) + "\x00" + Fold(d.List) + "\x00"
	if d.Code != "" {
		keys = append(keys, list+"code\x00"+d.Code)
	}
	price, _ := ParsePrice(d.Price, "")
	return append(keys, list+"title\x00"+Fold(d.Title)+"\x00"+Fold(price.Per))
}

// Onto returns a listing with what the row says of it. What the file has no column
// for stays; what is in a list is open.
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
