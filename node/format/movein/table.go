package movein

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/text"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// table is an export with a header row, while it is read into an [Export].
type table struct {
	*Export
	Options
	header    []string
	rows      []sheet.Row
	separator rune
	marks     amount.Marks   // the user's choice
	keys      map[string]int // the row of each key that was read
}

// format describes the tables of one program.
type format struct {
	keys, names, balances string // the headings of a list of accounts, unless its columns are fixed
	// recognize returns the function that reads a table with t's header, or nil, and the fixed columns of accounts.
	recognize func(t *table) (read func(), columns map[string]int)
	balance   func(*table, sheet.Row, int) (*big.Rat, error)
	encoding  string // the one that the program writes, if that is not Unicode
	unknown   error  // for any other table
}

func (f format) spec() tabular.Spec {
	return tabular.Spec{
		Fields: []tabular.Field{
			{Name: "key", Headings: f.keys, Required: true}, {Name: "name", Headings: f.names},
			{Name: "balance", Headings: f.balances, Kind: tabular.Amount, Required: true},
		},
		Limits: sheet.Options{Assumed: f.encoding, TooManyRows: reason.New("movein/many-rows", sheet.MaxRows)},
		Export: func(header []string) (map[string]int, bool) {
			read, columns := f.recognize(&table{header: header})
			return columns, read != nil || columns != nil
		},
	}
}

func (e *Export) readTable(data []byte, o Options, l sheet.Layout) error {
	f, known := map[Source]format{Komunitin: komunitin, TimeOverflow: timeOverflow}[o.Source]
	if !known {
		f = foodsoft
	}
	found, err := tabular.Read(data, l, f.spec())
	switch {
	case reason.Is(err, "table/which-sheet"):
		return reason.New("movein/sheets", err)
	case reason.Is(err, "table/no-column"):
		return f.unknown
	case err != nil:
		return err
	case found.Header == nil:
		return f.unknown
	}
	for _, row := range found.Above {
		e.leaveOut(row.Number, reason.New("movein/title-row"))
	}
	e.Warnings = found.Warnings
	t := &table{Export: e, Options: o, header: found.Header, separator: found.Separator, keys: map[string]int{},
		marks: tabular.Marks(l.Decimals)}
	balance, hasBalance := found.Columns["balance"]
	for _, row := range found.Rows {
		if hasBalance && balance < len(row.Cells) {
			row.Cells[balance] = row.Value("balance")
			if o.Source != TimeOverflow { // whose bare numbers are seconds
				row.Cells[balance] = tabular.MoveCurrency(row.Cells[balance])
			}
			if unit := row.Cells[balance].Unit; unit != "" && !slices.Contains(e.Currencies, unit) {
				e.Currencies = append(e.Currencies, unit)
			}
		}
		t.rows = append(t.rows, row.Row)
	}
	if read, _ := f.recognize(t); read != nil {
		read()
	} else {
		t.readBalances(found.Columns, f.balance)
	}
	return nil
}

// cell returns the text of a cell on one line. It returns "" for the column -1.
func cell(row sheet.Row, column int) string {
	return text.Line(row.Cell(column).Text)
}

func isOneOf(word string, words ...string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return text.Same(w, word) })
}

// column returns the first column that has one of the headings, or -1.
func (t *table) column(headings ...string) int {
	return slices.IndexFunc(t.header, func(h string) bool { return isOneOf(h, headings...) })
}

// each calls read for every row and records the errors. It lists the columns with content that are not among used.
func (t *table) each(kind Kind, used []int, read func(sheet.Row) error) {
	t.Kind = kind
	var unused []string
	for i, heading := range t.header {
		filled := func(r sheet.Row) bool { return cell(r, i) != "" }
		if !slices.Contains(used, i) && slices.ContainsFunc(t.rows, filled) {
			unused = append(unused, cmp.Or(heading, "?"))
		}
	}
	if unused != nil {
		t.LeftOut = append(t.LeftOut, reason.New("movein/columns", unused))
	}
	for _, row := range t.rows {
		if n := len(row.Cells); n > len(t.header) {
			t.check(row.Number, reason.New("row/long", n, len(t.header), string(cmp.Or(t.separator, ','))))
			continue
		}
		t.check(row.Number, read(row))
	}
}

// key returns a cell that identifies its row. No other row may have the same.
func (t *table) key(row sheet.Row, column int) (string, error) {
	key := cell(row, column)
	if key == "" || len(key) > period.MaxKeyLen {
		return "", t.badCell(row, column)
	}
	if earlier := t.keys[key]; earlier != 0 {
		return "", reason.New("movein/repeated", key, earlier)
	}
	t.keys[key] = row.Number
	return key, nil
}

func (t *table) badCell(row sheet.Row, column int) error {
	heading := cmp.Or(t.header[column], "#")
	if cell(row, column) == "" {
		return reason.New("movein/empty-cell", heading)
	}
	return reason.New("movein/bad-cell", text.Begin(cell(row, column), 40), heading)
}

// number parses a cell with a signed decimal number. The programs write decimal points, but a spreadsheet may have
// saved the file again, so a number such as 1.250 is accepted only from a workbook or a comma-separated file.
func (t *table) number(row sheet.Row, column int) (*big.Rat, error) {
	typed, marks := cell(row, column), t.marks
	if row.Cell(column).Kind == sheet.KindNumber ||
		(marks == amount.Unknown && t.separator == ',' && !strings.Contains(typed, ",")) {
		marks = amount.Point
	}
	digits, negative := strings.CutPrefix(strings.Replace(typed, "−", "-", 1), "-")
	plain, _, err := amount.Read(digits, marks)
	if reason.Is(err, "amount/unclear") {
		return nil, tabular.Explain(err)
	}
	n, ok := new(big.Rat).SetString(plain)
	if err != nil || !ok {
		return nil, t.badCell(row, column)
	}
	if negative {
		n.Neg(n)
	}
	return n, nil
}

// round returns n with the decimals of the co-op's unit, rounding halves away from zero. It records any change.
func (t *table) round(row sheet.Row, n *big.Rat) string {
	rounded := n.FloatString(t.Scale)
	if exact, _ := new(big.Rat).SetString(rounded); exact.Cmp(n) != 0 {
		t.leaveOut(row.Number, reason.New("movein/rounded", strings.TrimRight(n.FloatString(t.Scale+4), "0"), rounded))
	}
	return rounded
}

// readBalances reads one account from each row. The function value parses a cell of the column balance.
func (t *table) readBalances(columns map[string]int, value func(*table, sheet.Row, int) (*big.Rat, error)) {
	key := columns["key"]
	balance := columns["balance"]
	names := []int{}
	for _, field := range []string{"name", "contact"} {
		if column, ok := columns[field]; ok {
			names = append(names, column)
		}
	}
	contact := t.contactColumns(balance)
	t.each(KindBalances, slices.Concat(names, contact.used(), []int{key, balance}), func(row sheet.Row) (err error) {
		if label := cell(row, key); isOneOf(label, strings.Fields(tabular.TotalLabels)...) {
			t.LeftOut = append(t.LeftOut, reason.New("import/sum", row.Number, label))
			return nil
		}
		b := Balance{Row: row.Number, Contact: contact.read(row)}
		if b.Key, err = t.key(row, key); err != nil {
			return err
		}
		for _, column := range names {
			if name := cell(row, column); name != "" {
				b.Names = append(b.Names, name)
			}
		}
		if b.Names == nil {
			b.Names = []string{b.Key}
		}
		n, err := value(t, row, balance)
		if err != nil {
			return err
		}
		digits, negative := strings.CutPrefix(t.round(row, n), "-")
		if b.Amount, err = amount.Minor(digits, "", t.Scale, ledger.MaxAmount); err != nil {
			return t.badCell(row, balance)
		}
		if negative {
			b.Amount = -b.Amount
		}
		t.Balances = append(t.Balances, b)
		return nil
	})
}
