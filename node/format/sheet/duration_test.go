package sheet_test

import (
	"testing"

	"github.com/xuri/excelize/v2"
)

func TestExcelDurationsKeepTheirSign(t *testing.T) {
	book := excelize.NewFile()
	style, _ := book.NewStyle(&excelize.Style{CustomNumFmt: new("[h]:mm;-[h]:mm")})
	book.SetSheetRow("Sheet1", "A1", &[]float64{-0.25, 0.75, -1.5, -0.5 / 24, -1e-9})
	book.SetCellStyle("Sheet1", "A1", "E1", style)
	file, _ := book.WriteToBuffer()
	if got, want := show(file.Bytes()), "Sheet11|-6:00|18:00|-36:00|-0:30|0:00"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestOpenDocumentTimesAreReadFromTheirValue(t *testing.T) {
	for _, c := range []struct{ value, shown, want string }{
		{"-PT06H00M00S", "18:00", "-6:00"},
		{"PT30H15M00S", "06:15", "30:15"},
		{"PT14H30M00S", "02:30:00 PM", "14:30"},
		{"P1DT2H", "02:00", "26:00"},
		{"PT01H29M59.999S", "90", "1:30"},
		{"", "1:30", "1:30"},
	} {
		cell := `<table-cell value-type="time" time-value="` + c.value + `"><p>` + c.shown + `</p></table-cell>`
		if got := show(ods("<table-row>" + cell + "</table-row>")); got != "A1|"+c.want {
			t.Errorf("%s: got %s, want %s", c.value, got, c.want)
		}
	}
}
