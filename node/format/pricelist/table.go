package pricelist

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
	"coop/node/format/sheet"
)

// supplierSheet is one sheet of a supplier's file, before its rows become articles.
type supplierSheet struct {
	Catalogue // with the choices that apply to this sheet
	header    header
	rows      []listing.SourceRow
	unread    unreadCells
}

// readTable reads the articles of a CSV file or a workbook.
func (c *Catalogue) readTable(file []byte, units []string, ctx Context) {
	earlier, given := parseLayout(ctx.Layout("")), *c
	sheets := map[string]*supplierSheet{}
	interpret := func(s sheet.Sheet, separator rune) listing.Table {
		one := &supplierSheet{Catalogue: given}
		one.read(s, separator, units, earlier)
		if sheets[s.Name] == nil || one.HasHeader() {
			sheets[s.Name] = one
		}
		return one.Table
	}
	limits := sheet.Options{Encoding: c.Options.Encoding, Assumed: earlier.Encoding, MaxBytes: MaxCatalogueBytes}
	list := read(file, limits, c.Options.Sheet, interpret)
	if len(list.Bad) > 0 && reason.Is(list.Bad[0].Why, "table/which-sheet") && sheets[earlier.Sheet] != nil {
		list = read(file, limits, earlier.Sheet, interpret)
	}
	s := sheets[list.Sheet]
	if s == nil {
		c.List = list
		return
	}
	*c = s.Catalogue
	c.List = list
	c.noteEncoding(earlier)
	if len(c.Bad) == 0 {
		r := newRowReader(c, ctx)
		r.unread = s.unread
		r.readRows()
	}
	c.Rows = nil
	if given.hasChoices() {
		c.Layout = layout{s.header.digest(), c.HeaderRow, rolesOf(c.Table), c.Sheet, c.Options.Encoding,
			c.Options.Decimals, c.Pricing}.String()
	}
}

// read finds the columns of a sheet, and the rows that have a usable price.
func (s *supplierSheet) read(source sheet.Sheet, separator rune, units []string, earlier layout) {
	shown := source.Rows
	if !s.Pricing.HiddenRows {
		shown = slices.DeleteFunc(slices.Clone(shown), func(r sheet.Row) bool { return r.Hidden })
		s.count("supplier/hidden-rows", len(source.Rows)-len(shown))
	}
	s.rows = sourceRows(shown)
	o, _ := s.Options.forTable(units) // see [ReadCatalogue]
	o.Columns = nameColumns(shown, o)
	s.Options.Columns, s.header = o.Columns, findHeader(shown, o)
	if earlier.Headings != "" && s.header.digest() != earlier.Headings && o.HeaderRow == 0 {
		if h := findHeader(shown, listing.TableOptions{HeaderRow: earlier.HeaderRow}); h.digest() == earlier.Headings {
			s.header = h
		}
	}
	if s.header.digest() == earlier.Headings {
		s.recall(earlier, s.header)
		o, _ = s.Options.forTable(units)
	}
	var unclear []listing.RowError
	o.HeaderRow = cmp.Or(o.HeaderRow, s.header.row)
	if o.Roles == nil {
		o.Columns, unclear = s.header.chooseColumns(o.Columns)
	} else {
		o.Columns = nil
	}
	s.Table = readInParts(s.rows, separator, o)
	if len(unclear) > 0 {
		inRows := func(b listing.RowError) bool { return b.Row != s.HeaderRow }
		s.Bad = append(unclear, slices.DeleteFunc(s.Bad, inRows)...)
	}
	for i, b := range s.Bad {
		if reason.Is(b.Why, "table/unknown-columns") {
			s.Bad[i].Why = reason.New("supplier/no-name-column", s.header.texts())
		} else if reason.Is(b.Why, "column/missing") {
			s.Bad[i].Column, s.Bad[i].Why = "", reason.New("supplier/no-price-column", s.header.texts())
		}
	}
	s.skipRemarks()
	s.skipUnpriced()
	s.unread, s.rows = s.collectUnread(), nil
}

// readInParts is [listing.ReadRows] without its limit on rows. All parts have the columns and the decimal separator of
// the first part that reveals them.
func readInParts(rows []listing.SourceRow, separator rune, o listing.TableOptions) listing.Table {
	end := min(len(rows), listing.MaxFileRows)
	t := readPart(rows[:end], separator, o)
	if !t.HasHeader() || (len(t.Bad) > 0 && t.Bad[0].Row <= t.HeaderRow) {
		return t
	}
	top, later := listing.SourceRow{Number: t.HeaderRow}, o
	for _, c := range t.Columns {
		top.Cells = append(top.Cells, c.Heading)
	}
	later.Roles = rolesOf(t)
	later.Columns = nil
	later.Marks = t.Marks
	t.Rows = slices.Grow(t.Rows, len(rows)-end)
	for rest := range slices.Chunk(rows[end:], listing.MaxFileRows) {
		part := readPart(append([]listing.SourceRow{top}, rest...), separator, later)
		if part.Marks != t.Marks && t.Marks == amount.Unknown {
			o.Marks = part.Marks
			return readInParts(rows, separator, o)
		}
		t.Rows, t.Bad = append(t.Rows, part.Rows...), append(t.Bad, part.Bad...)
		t.Sums, t.Notes = append(t.Sums, part.Sums...), append(t.Notes, part.Notes...)
	}
	return t
}

// readPart is [listing.ReadRows] without what only listings need, which takes much memory in a long file.
func readPart(rows []listing.SourceRow, separator rune, o listing.TableOptions) listing.Table {
	t := readRounded(rows, separator, o)
	for i := range t.Rows {
		t.Rows[i].Fields, t.Rows[i].Text = nil, ""
	}
	return t
}

// unusablePrices are the codes of errors that concern only the price of one row. Others, such as an unclear decimal
// separator, cast doubt on the whole file.
var unusablePrices = []string{"price/zero", "price/empty", "price/goes-on", "price/no-range", "price/swap-for-nothing",
	"amount/none", "amount/below-zero", "import/formula", "import/hidden-number"}

// skipUnpriced lists the rows without a usable price, and drops their errors.
func (s *supplierSheet) skipUnpriced() {
	roles, column := rolesOf(s.Table), strings.ToLower(columnOf(s.Table, "price").Heading)
	unpriced := map[int]bool{}
	for _, b := range s.Bad {
		if b.Row > s.HeaderRow && b.Column == column && slices.Contains(unusablePrices, reason.Of(b.Why).Code) {
			unpriced[b.Row] = true
		}
	}
	s.Bad = slices.DeleteFunc(s.Bad, func(b listing.RowError) bool { return unpriced[b.Row] })
	for _, row := range s.rows {
		cell := func(field string) string {
			if at := slices.Index(roles, field); at >= 0 && at < len(row.Cells) {
				return text.Line(row.Cells[at])
			}
			return ""
		}
		if unpriced[row.Number] {
			s.skip(row.Number, cmp.Or(cell("title"), cell("code")), cell("price"))
		}
	}
}

// skipRemarks lists the short rows whose only text is in a column that is not read, and drops their errors. Other short
// rows remain errors, because their cells may have shifted or the file may be cut off.
func (s *supplierSheet) skipRemarks() {
	filled := func(cell string) bool { return cell != "" }
	byNumber := func(r listing.SourceRow, n int) int { return r.Number - n }
	s.Bad = slices.DeleteFunc(s.Bad, func(b listing.RowError) bool {
		at, found := slices.BinarySearchFunc(s.rows, b.Row, byNumber)
		if !found || !reason.Is(b.Why, "row/short") {
			return false
		}
		cells := s.rows[at].Cells // the last is never blank
		first := slices.IndexFunc(cells, filled)
		if first < 1 || first != len(cells)-1 || first >= len(s.Columns) || s.Columns[first].Field != "" {
			return false
		}
		s.Notes = append(s.Notes, reason.New("import/section", b.Row, Clip(text.Line(cells[first]), maxCellLen)))
		return true
	})
}
