package api

import (
	"strconv"

	"coop/node/format/sheet"
)

// Rows returns a statement as a table for spreadsheets, with local days. Scripts rely on the header, so it is not
// translated.
func (s StatementResponse) Rows() [][]sheet.Cell {
	rows := [][]sheet.Cell{
		sheet.Texts("day", "with", "change", "balance", "unit", "note", "final", "id", "purpose", "helper"),
	}
	for _, m := range s.Movements {
		rows = append(rows, []sheet.Cell{
			sheet.Date(m.Date()), sheet.Text(m.Other.Name), sheet.Number(m.Change), sheet.Number(m.Balance),
			sheet.Text(s.Unit), sheet.Text(m.Note), sheet.Text(strconv.FormatBool(m.Committed)),
			sheet.Text(m.ID.String()), sheet.Text(m.Purpose), sheet.Text(m.Acted.HelperName()),
		})
	}
	return rows
}
