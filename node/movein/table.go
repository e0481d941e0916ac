package movein

import (
	"bytes"
	"cmp"
	"math/big"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/books"
	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/sheet"
)

// table is an export with a header row, while it is read into an [Export].
type table struct {
	*Export
	Options
	header    []string
	rows      []sheet.Row
	separator rune
	keys      map[string]int // the row of each key that was read
}

func (e *Export) readTable(data []byte, o Options) error {
	file, err := sheet.Read(bytes.NewReader(data), sheet.Options{
		Encoding:    o.Encoding,
		TooLarge:    reason.New("movein/large-table", sheet.MaxBytes>>20),
		TooManyRows: reason.New("movein/many-rows", sheet.MaxRows),
	})
	if o.Source == Foodsoft && file.Encoding == foodsoftEncoding {
		file.Doubt = nil
	}
	if err := cmp.Or(err, file.Doubt); err != nil {
		return err
	}
	if len(file.Sheets) > 1 {
		return reason.New("movein/sheets")
	}
	rows := file.Sheets[0].Rows
	for ; len(rows) > 0 && len(rows[0].Cells) < 2; rows = rows[1:] {
		e.leaveOut(rows[0].Number, reason.New("movein/title-row"))
	}
	t := table{Export: e, Options: o, separator: file.Separator, keys: map[string]int{}}
	if len(rows) > 0 {
		t.rows = rows[1:]
		for i := range rows[0].Cells {
			t.header = append(t.header, cell(rows[0], i))
		}
	}
	switch o.Source {
	case Komunitin:
		return t.readKomunitin()
	case TimeOverflow:
		return t.readTimeOverflow()
	}
	return t.readFoodsoft()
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
	if key == "" || len(key) > books.MaxKeyLen {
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
	typed, marks := cell(row, column), amount.Unknown
	if row.Cell(column).Kind == sheet.KindNumber || t.separator == ',' && !strings.Contains(typed, ",") {
		marks = amount.Point
	}
	digits, negative := strings.CutPrefix(strings.Replace(typed, "−", "-", 1), "-")
	plain, _, err := amount.Read(digits, marks)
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
func (t *table) readBalances(key, balance int, names []int, value func(sheet.Row, int) (*big.Rat, error)) {
	t.each(KindBalances, append(names, key, balance), func(row sheet.Row) (err error) {
		if label := cell(row, key); isOneOf(label, "total", "sum", "summe", "gesamt", "suma") {
			t.LeftOut = append(t.LeftOut, reason.New("import/sum", row.Number, label))
			return nil
		}
		b := Balance{Row: row.Number}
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
		n, err := value(row, balance)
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
