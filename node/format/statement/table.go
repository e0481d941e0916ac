package statement

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"coop/crdt/amount"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// table is a sheet whose columns are known.
type table struct {
	columns
	layout   Layout
	header   []string
	headings []string    // the header as [tabular.SplitHeading] folds it; nil if the table has none
	preamble []sheet.Row // the rows before the header
	rows     []sheet.Row // those after the header
	dated    []sheet.Row // the rows that have a date
	fees     []int       // the column of fees, if the amount is already net
	spare    []int       // the columns without a role
	former   columns     // those from which earlier releases read the day, the amount and the name

	currency     string // from the heading of the amount
	marksCredits bool   // whether no amount is negative, and only some are marked as positive
	isNet        bool   // whether the fee is already subtracted from the amount
	isAfterFees  bool   // whether the amount is what arrived, so that only money out lacks the fee
	oneBalance   bool   // whether one running balance explains all rows of each account, so they share a currency
	marks        amount.Marks
	dateOrder    string            // see [Layout.Dates]
	usualSign    map[string]Amount // how most debits and fees are written; one with the other sign is a refund
	mixedSigns   map[Amount]Amount // see [table.findReversals]
	words        map[string]string // [Layout.Words], by [foldWord]
}

// readTable reads a CSV file or a spreadsheet.
func readTable(data []byte, layout Layout) (File, error) {
	limits := tableLimits()
	limits.Assumed = layout.EarlierEncoding
	file, err := tabular.Open(data, sheet.Layout{Encoding: layout.Encoding}, limits, hasEntries)
	if err != nil {
		return File{}, err
	}
	if slices.ContainsFunc(file.Sheets, hasHugeCell) {
		return File{}, errTooComplex()
	}
	f := File{Format: FormatTable}
	f.noteEncoding(file.Encoding, file.Notice)
	picked, err := f.pickSheets(file, layout.Sheet)
	if err != nil {
		return f, err
	}
	for _, s := range picked {
		if err := f.addSheet(s, layout); err != nil {
			return f, err
		}
	}
	return f, nil
}

// pickSheets returns the chosen ones among the sheets that have entries, or asks for them. A choice may be remembered
// from another file, so the only sheet with entries overrides it.
func (f *File) pickSheets(file tabular.Source, chosen string) ([]sheet.Sheet, error) {
	if file.Format == sheet.CSV {
		return file.Picked, nil
	}
	fitting := tabular.Names(file.Picked)
	picked, err := tabular.FindSheets(file.Sheets, chosen, func(s sheet.Sheet) bool {
		return slices.Contains(fitting, s.Name)
	})
	wrong := err != nil || !slices.Contains(fitting, picked[0].Name)
	if len(fitting) == 1 {
		if wrong {
			f.Doubts = append(f.Doubts, reason.New("table/other-sheet", chosen, fitting[0]))
		}
		return file.Picked, nil
	}
	f.Sheets = fitting
	if wrong || chosen == "" {
		return nil, reason.New("table/which-sheets", fitting)
	}
	return picked, nil
}

// hasEntries reports whether a sheet may be a statement. One with a huge cell is refused later, so it is not searched.
func hasEntries(s sheet.Sheet, _ rune) bool {
	return hasHugeCell(s) || slices.ContainsFunc(s.Rows, func(r sheet.Row) bool {
		return slices.ContainsFunc(r.Texts(), tabular.IsDay) && slices.ContainsFunc(r.Texts(), isAmount)
	})
}

// addSheet appends the statements of one sheet to f.
func (f *File) addSheet(s sheet.Sheet, layout Layout) error {
	t, err := findTable(s, layout)
	f.Header = t.header
	if err != nil {
		return err
	}
	t.layout, t.words = layout, layout.foldedWords()
	t.dated = slices.DeleteFunc(slices.Clone(t.rows), func(r sheet.Row) bool { return !t.isDated(r) })
	t.findFormerColumns()
	t.inferRoles()
	f.MentionedIBAN = cmp.Or(f.MentionedIBAN, t.mentionedIBAN(), t.leadingNumber())
	f.Columns = map[string]string{}
	for role, indexes := range t.columns {
		f.Columns[role] = t.title(indexes[0])
	}
	t.findMarks()
	if err := t.findDateOrder(); err != nil {
		return err
	}
	if f.Unknown, err = t.unknownWords(); err != nil {
		return err
	}
	return t.readRows(f)
}

// findTable finds the header row, or the first entry of a table without one.
func findTable(s sheet.Sheet, layout Layout) (table, error) {
	var missing error
	t, fit, err := tabular.FindHeader(s.Rows, layout.HeaderRow, func(i int) (table, tabular.Fit) {
		t, ok, absent := tableAt(s.Rows, i, layout)
		switch missing = cmp.Or(missing, absent); {
		case ok:
			return t, tabular.Certain
		case slices.ContainsFunc(t.header, tabular.IsDay): // an entry is shown only if no row looks like a header
			return t, tabular.Fit(min(len(t.header), 2))
		}
		return t, tabular.Fit(len(t.header))
	})
	switch {
	case err != nil || fit == tabular.Certain:
		return t, err
	case len(t.header) < 2:
		return table{}, reason.New("statement/format")
	}
	return t, cmp.Or[error](missing, reason.New("statement/columns"))
}

// tableAt returns the table that begins with the row i, and whether it has the columns that it needs.
func tableAt(rows []sheet.Row, i int, layout Layout) (t table, ok bool, err error) {
	t = table{header: rows[i].Texts(), preamble: rows[:i], rows: rows[i+1:]}
	padded := append(slices.Clone(t.header), make([]string, max(0, rows[i].Width-len(t.header)))...)
	if t.columns, err = tableSpec().BestColumns(padded, layout.Columns); err != nil || !t.complete() {
		return t, false, err
	}
	if t.isDated(rows[i]) {
		t.rows = rows[i:]
		maps.DeleteFunc(t.columns, func(role string, _ []int) bool { return !layout.chose(role) })
		return t, t.complete(), nil
	}
	for _, cell := range padded {
		heading, _ := tabular.SplitHeading(cell)
		t.headings = append(t.headings, heading)
	}
	// Numbers fit any row, so the header is the one with known headings, or else the one above the first entry.
	known, _ := tableSpec().BestColumns(padded, nil)
	next := slices.IndexFunc(t.rows[:min(len(t.rows), maxMisdated)], func(r sheet.Row) bool { return !t.isMisdated(r) })
	aboveEntry := next >= 0 && t.isDated(t.rows[next])
	return t, !layout.numbered() || aboveEntry || columns(known).complete() || layout.HeaderRow != 0, nil
}

func (t *table) isDated(row sheet.Row) bool { return tabular.IsDay(t.cell(row.Texts(), "day")) }

// maxMisdated bounds the search for the first entry with a readable date.
const maxMisdated = 1000

var likeDay = lazy.Regexp(`^\d{1,4}\D+\d+\D+\d{2,4}$|^\d\d?\D+\d{2,4}$`)

// isMisdated reports whether a row is an entry apart from its date, so that it must not be taken for a header.
func (t *table) isMisdated(row sheet.Row) bool {
	cells := row.Texts()
	return likeDay().MatchString(t.cell(cells, "day")) && isAmount(t.amountText(cells)) && !t.isDated(row)
}

// mentionedIBAN returns the first IBAN in the rows before the header, or "".
func (t *table) mentionedIBAN() string {
	for _, row := range t.preamble {
		for _, text := range row.Texts() {
			for _, number := range []string{mtAccount(text), ibanInText().FindString(text)} {
				if ValidIBAN(number) {
					return number
				}
			}
		}
	}
	return ""
}

// amountColumn returns the column of the amounts, or else that of the credits.
func (t *table) amountColumn() int { return slices.Concat(t.columns["amount"], t.columns["in"])[0] }

// title returns a column's heading as it is written, or else its number.
func (t *table) title(column int) string {
	if t.headings != nil && column < len(t.header) {
		return first(t.header[column], strconv.Itoa(column+1))
	}
	return strconv.Itoa(column + 1)
}

// heading returns a column's folded heading, or "".
func (t *table) heading(column int) string {
	if column < len(t.headings) {
		return t.headings[column]
	}
	return ""
}

// findMarks sets the decimal separator to the layout's, or else to the first that an amount reveals.
func (t *table) findMarks() {
	t.marks = tabular.Marks(t.layout.Decimal)
	for _, row := range t.rows {
		for _, role := range []string{"amount", "in", "out", "balance"} {
			if t.marks != amount.Unknown {
				return
			}
			m, ok := splitMoney(t.cell(row.Texts(), role))
			if ok && row.Cell(t.columns[role][0]).Kind == sheet.KindText {
				_, t.marks, _ = amount.Read(m.number, amount.Unknown)
			}
		}
	}
}

// findDateOrder sets the order of dates to the layout's, or else to the one that they reveal.
func (t *table) findDateOrder() (err error) {
	if t.dateOrder = t.layout.Dates; t.dateOrder != "" {
		return nil
	}
	days := make([]string, len(t.dated))
	for i, row := range t.dated {
		days[i] = t.cell(row.Texts(), "day")
	}
	t.dateOrder, err = tabular.DateOrder(days, t.marks)
	return err
}
