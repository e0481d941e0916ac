package sheet_test

import (
	"bytes"
	"testing"

	"coop/node/format/sheet"
)

func TestWrittenCellsCannotChangeTheDirection(t *testing.T) {
	rows := [][]sheet.Cell{sheet.Texts("a\u202eb\u2067", "\u202e=1")}
	var csv, xlsx bytes.Buffer
	if err := sheet.WriteCSV(&csv, rows, false); err != nil || csv.String() != "\ufeffab,'=1\n" {
		t.Errorf("CSV: got %+q, %v", &csv, err)
	}
	if err := sheet.WriteXLSX(&xlsx, sheet.Tab{Name: "A", Rows: rows}); err != nil {
		t.Fatal(err)
	}
	if f, err := sheet.Read(&xlsx, sheet.Options{}); err != nil || f.Sheets[0].Rows[0].Cell(0).Text != "ab" {
		t.Errorf("workbook: got %+v, %v", f, err)
	}
}
