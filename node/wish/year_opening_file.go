package wish

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/crdt/year"
	"coop/node/sheet"
)

// The headings of the columns of an opening balance sheet.
var (
	openingNames    = strings.Fields("name account member item konto mitglied posten cuenta nombre socio")
	openingBalances = strings.Fields("balance amount saldo betrag guthaben importe")
	openingShares   = strings.Fields("shares anteile participaciones")
	openingClasses  = strings.Fields("class klasse clase")
)

// ReadOpeningFile returns the lines of a table with a column of names, and one of balances or shares. encoding may be
// empty.
func ReadOpeningFile(data []byte, encoding string) (lines []OpeningLine, err error) {
	file, err := sheet.Read(bytes.NewReader(data), sheet.Options{Encoding: encoding})
	if err := cmp.Or(err, file.Doubt); err != nil {
		return nil, err
	}
	for _, s := range file.Sheets {
		at := slices.IndexFunc(s.Rows, func(r sheet.Row) bool {
			return openingColumn(r, openingNames) >= 0 &&
				max(openingColumn(r, openingBalances), openingColumn(r, openingShares)) >= 0
		})
		if at < 0 {
			return nil, reason.New("opening/columns")
		}
		header := s.Rows[at]
		for _, r := range s.Rows[at+1:] {
			if len(r.Cells) > len(header.Cells) && file.Format == sheet.CSV {
				long := reason.New("row/long", len(r.Cells), len(header.Cells), string(file.Separator))
				return nil, reason.New("import/row", r.Number, long)
			}
			cell := func(headings []string) string { return text.Line(r.Cell(openingColumn(header, headings)).Text) }
			l := OpeningLine{cell(openingNames), cell(openingBalances), cell(openingShares), cell(openingClasses)}
			if l.Balance+l.Shares != "" {
				lines = append(lines, l)
			}
		}
	}
	if len(lines) == 0 || len(lines) > year.MaxOpeningItems {
		return nil, reason.New("opening/count", year.MaxOpeningItems)
	}
	return lines, nil
}

// openingColumn returns the first column whose heading begins with one of the words, or -1.
func openingColumn(header sheet.Row, words []string) int {
	return slices.IndexFunc(header.Cells, func(c sheet.Cell) bool {
		first, _, _ := strings.Cut(text.Fold(text.Line(c.Text)), " ")
		return slices.Contains(words, first)
	})
}
