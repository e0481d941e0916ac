package sheet_test

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"coop/internal/lab/target"
	"coop/internal/lab/tier"
	"coop/node/format/sheet"
)

// show reads a file and prints each row as its number and cells. A number is marked # and a date @.
func show(data []byte) string {
	f, err := sheet.Read(bytes.NewReader(data), sheet.Options{})
	if err != nil {
		return err.Error()
	}
	var lines []string
	for _, s := range f.Sheets {
		for _, r := range s.Rows {
			line := fmt.Sprint(s.Name, r.Number)
			for _, c := range r.Cells {
				line += "|" + []string{"", "#", "@"}[c.Kind] + c.Text + c.Unit
			}
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, " / ")
}

func archive(parts ...string) []byte {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for pair := range slices.Chunk(parts, 2) {
		part, _ := w.Create(pair[0])
		part.Write([]byte(pair[1]))
	}
	w.Close()
	return out.Bytes()
}

func ods(rows string) []byte {
	return archive("mimetype", "application/vnd.oasis.opendocument.spreadsheet",
		"content.xml", `<doc><table:table table:name="A">`+rows+`</table:table></doc>`)
}

func xlsx(rows, shared string) []byte {
	return archive("xl/workbook.xml", `<workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" `+
		`xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">`+
		`<sheets><sheet name="A" sheetId="1" r:id="a"/></sheets></workbook>`,
		"_rels/.rels", `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`+
			`<Relationship Id="b" Target="xl/workbook.xml" Type="http://schemas.openxmlformats.org/officeDocument/2006/`+
			`relationships/officeDocument"/></Relationships>`,
		"xl/_rels/workbook.xml.rels", `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`+
			`<Relationship Id="a" Target="worksheets/sheet1.xml"/></Relationships>`,
		"xl/sharedStrings.xml", `<sst xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">`+shared+`</sst>`,
		"xl/worksheets/sheet1.xml", `<worksheet><sheetData>`+rows+`</sheetData></worksheet>`)
}

func TestCSVIsReadAsPeopleSaveIt(t *testing.T) {
	for file, want := range map[string]string{
		"a,b\n\n,,\nTyre 28\" x 1.5,2,,\n":                `1|a|b / 4|Tyre 28" x 1.5|2`,
		"a;b\r\"Gala\" apples;1,5\r":                      `1|a|b / 2|"Gala" apples|1,5`,
		"a, b\n\"x\ny\", \"1,5\" \nc,d":                   "1|a| b / 2|x\ny|1,5 / 3|c|d",
		"sep=:\na:b,c\n":                                  "2|a|b,c",
		"Hill, Dale\nMay, 2031\na;b\nx;1,5\ny;2,5\nz;3,5": "1|Hill, Dale / 2|May, 2031 / 3|a|b / 4|x|1,5 / 5|y|2,5 / 6|z|3,5",
		"a,b\nx;y,1\nz;w,2\n":                             "1|a|b / 2|x;y|1 / 3|z;w|2",
		"a\t\tb\n=\"0012\"\t\t1\n":                        "1|a||b / 2|0012||1",
	} {
		if got := show([]byte(file)); got != want {
			t.Errorf("%q: got %q, want %q", file, got, want)
		}
	}
}

// TestEveryFormGivesTheSameCells saves random tables with each separator, encoding and line ending, and as a workbook.
func TestEveryFormGivesTheSameCells(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	words := []string{"Käse", "2,50", "1.20", `28"`, `"Gala"`, "a;b", "one, two", "x\ny", "a|b", "0012", "5 €", "=1+1"}
	encodings := []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM, charmap.Windows1252, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
	}
	for i := range 400 {
		want := [][]string{[]string{"code", "name", "price", "unit", "note"}[:2+random.IntN(4)]}
		tab := sheet.Tab{Header: want[0]}
		for range 1 + random.IntN(6) {
			var row []string
			for range want[0] {
				row = append(row, words[random.IntN(len(words))])
			}
			want, tab.Rows = append(want, row), append(tab.Rows, sheet.Texts(row...))
		}
		var file bytes.Buffer
		if i%40 == 0 {
			if err := sheet.WriteXLSX(&file, tab); err != nil {
				t.Fatal(err)
			}
		} else {
			w := csv.NewWriter(encodings[random.IntN(len(encodings))].NewEncoder().Writer(&file))
			w.Comma, w.UseCRLF = rune(sheet.Separators[random.IntN(len(sheet.Separators))]), random.IntN(2) == 0
			w.WriteAll(want)
		}
		f, err := sheet.Read(bytes.NewReader(file.Bytes()), sheet.Options{Encoding: "Windows-1252"})
		if err != nil {
			t.Fatalf("%q: %v", file.Bytes(), err)
		}
		var got [][]string
		for _, r := range f.Sheets[0].Rows {
			got = append(got, r.Texts())
		}
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("%q: got %q, want %q", file.Bytes(), got, want)
		}
	}
}

func TestExcelFormatsKeepTheirMeaning(t *testing.T) {
	book := excelize.NewFile()
	for i, c := range []struct {
		value  any
		format string
	}{
		{0.1 + 0.2, "General"}, {1234.5, `#,##0.00\ [$€-407]`}, {2.485, `0.00 "€/100 g"`}, {0.07, "0%"}, {12, "0000"},
		{72716, "dd/mm/yyyy"}, {0.0625, "[h]:mm"}, {"1.234", "@"}, {4012345678901, "0.00E+00"},
		{0.0625, `h"h"mm`}, {0.0625, "[m]"}, {1.5, `0.0 "h"`},
	} {
		at, _ := excelize.CoordinatesToCellName(i+1, 3)
		style, _ := book.NewStyle(&excelize.Style{CustomNumFmt: &c.format})
		book.SetCellValue("Sheet1", at, c.value)
		book.SetCellStyle("Sheet1", at, at, style)
	}
	book.NewSheet("Hidden")
	book.SetCellValue("Hidden", "A1", "secret")
	book.SetSheetVisible("Hidden", false)
	file, _ := book.WriteToBuffer()
	want := "Sheet13|#0.3|#1234.50€|#2.49€/100 g|#7%|0012|@2099-01-31|1:30|1.234|#4012345678901|1:30|1:30|#1.5h"
	if got := show(file.Bytes()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestOpenDocumentCellsKeepTheirMeaning(t *testing.T) {
	got := show(ods(`<table-row number-rows-repeated="2"><table-cell number-columns-repeated="16384"/></table-row>
		<table-row><table-cell><annotation><p>ask Bo</p></annotation><p>Rye<s/><span>bread</span></p><p>new</p></table-cell>
		<covered-table-cell/><table-cell value-type="currency" value="1234.5"><p>1.234,50 €/100 g</p></table-cell>
		<table-cell value-type="percentage" value="0.07" number-columns-repeated="2"><p>7%</p></table-cell>
		<table-cell value-type="date" date-value="2099-01-31"><p>31.01.99</p></table-cell>
		<table-cell value-type="float" value="12"><p>0012</p></table-cell></table-row>
		<table-row number-rows-repeated="1048000"><table-cell/></table-row>`))
	if want := "A3|Rye bread\nnew||#1234.50€/100 g|#7%|#7%|@2099-01-31|0012"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWrittenTextIsNeverAFormula(t *testing.T) {
	day := time.Date(2031, 6, 15, 23, 30, 0, 0, time.FixedZone("", -10*3600))
	rows := [][]sheet.Cell{{
		sheet.Text("=1+1"), sheet.Text("a,@b"), sheet.Number("-12.50"), sheet.Number("=2"), sheet.Date(day),
		sheet.Number("1234567890123456.78"),
	}}
	var file bytes.Buffer
	want := "\ufeff'=1+1;a,'@b;-12,50;'=2;2031-06-15;1234567890123456,78\n"
	if err := sheet.WriteCSV(&file, rows, true); err != nil || file.String() != want {
		t.Errorf("got %q, %v, want %q", &file, err, want)
	}
	file.Reset()
	err := sheet.WriteXLSX(&file, sheet.Tab{Name: "a/b", Rows: rows}, sheet.Tab{Name: "A:B", Header: []string{"0012"}})
	want = "a b1|=1+1|a,@b|#-12.50|=2|@2031-06-15|1234567890123456.78 / A B 21|0012"
	if got := show(file.Bytes()); err != nil || got != want {
		t.Errorf("got %s, %v, want %s", got, err, want)
	}
}

// refused lists files that are damaged or exceed a limit, each with its error code.
func refused() map[string]struct {
	code string
	file []byte
} {
	many := strings.Repeat
	return map[string]struct {
		code string
		file []byte
	}{
		"oversize":         {"table/large", []byte(many("a", sheet.MaxBytes+1))},
		"only commas":      {"table/empty", []byte(many(",", sheet.MaxBytes))},
		"wide":             {"table/many-columns", []byte(many("a,", 1<<20))},
		"long":             {"table/many-rows", []byte(many("a\n", 1<<20))},
		"sparse":           {"sheet/many-cells", []byte(many(many(",", 255)+"a\n", 4000))},
		"open quote":       {"row/quotes", []byte("a,b\n\"x,1\ny,2\n")},
		"stray quote":      {"row/quotes", []byte("a,b\n\"x,1\n\"y\",2\n")},
		"xls":              {"sheet/old-workbook", []byte("\xd0\xcf\x11\xe0")},
		"docx":             {"sheet/not-a-table", archive("word/document.xml", "<a/>")},
		"cut off":          {"sheet/damaged", ods("")[:60]},
		"inflating":        {"sheet/inflates", ods(many(" ", 17<<20))},
		"nested ods":       {"sheet/too-complex", ods(many("<a>", 100_000))},
		"nested xlsx":      {"sheet/too-complex", xlsx(many("<a>", 100_000), "")},
		"many tags":        {"sheet/too-complex", ods(many("<a/>", 1_500_000))},
		"attributes":       {"sheet/too-complex", xlsx("<row"+many(` a=""`, 100_000)+"/>", "")},
		"repeated rows":    {"table/many-rows", ods(`<table-row number-rows-repeated="999999999"><table-cell><p>a</p></table-cell></table-row>`)},
		"repeated columns": {"table/many-columns", ods(`<table-row><table-cell number-columns-repeated="999999999"><p>a</p></table-cell></table-row>`)},
		"far column":       {"table/many-columns", xlsx(`<row><c r="XFD1"><v>1</v></c></row>`, "")},
		"rows disordered":  {"sheet/damaged", xlsx(`<row r="2"/><row r="1"/>`, "")},
		"mismatched tags":  {"sheet/damaged", xlsx(`<row><c><v>1</c></v></row>`, "")},
		"lost character":   {"sheet/lost-character", ods("<table-row><table-cell><p>K\ufffdse</p></table-cell></table-row>")},
		"repeated text": {"sheet/inflates", xlsx(many("<row>"+many(`<c t="s"><v>0</v></c>`, 100)+"</row>", 20),
			"<si><t>"+many("a", 30_000)+"</t></si>")},
	}
}

func TestBadFilesAreRefusedInBoundedMemory(t *testing.T) {
	tier.Long(t)
	for name, tt := range refused() {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		got := show(tt.file)
		runtime.ReadMemStats(&after)
		if allocated := (after.TotalAlloc - before.TotalAlloc) >> 20; !strings.Contains(got, tt.code) || allocated > 128 {
			t.Errorf("%s: got %.80q after allocating %d MiB, want %s", name, got, allocated, tt.code)
		}
	}
}

// BenchmarkTargetRefuseTable reports the longest time that it takes to refuse a file. The target is one second.
func BenchmarkTargetRefuseTable(b *testing.B) {
	files, slowest := refused(), time.Duration(0)
	late := files["nested xlsx"]
	late.file = xlsx("<row>"+strings.Repeat("<a/>", 1_499_000)+strings.Repeat("<a>", 100), "")
	files["nested at the end"] = late
	for b.Loop() {
		for _, tt := range files {
			start := time.Now()
			show(tt.file)
			slowest = max(slowest, time.Since(start))
		}
	}
	target.AtMost(b, slowest.Seconds(), "s/slowest", 1)
}

func FuzzRead(f *testing.F) {
	f.Add("a;b\n\"x\"\"\";1,5\r\n", uint8(0))
	f.Add(`<table-row number-rows-repeated="2"><table-cell value-type="float" value="1"><p>1 €</p></table-cell></table-row>`, uint8(1))
	f.Add(`<row r="2"><c r="B2" t="s"><v>0</v></c><c s="1"><f>1+1</f><v>2</v></c></row>`, uint8(2))
	f.Fuzz(func(t *testing.T, content string, format uint8) {
		data := []byte(content)
		switch format % 3 {
		case 1:
			data = ods(content)
		case 2:
			data = xlsx(content, "<si><t>a</t></si>")
		}
		file, _ := sheet.Read(bytes.NewReader(data), sheet.Options{})
		for _, s := range file.Sheets {
			last := 0
			for _, r := range s.Rows {
				if r.Number <= last || len(r.Cells) == 0 || len(r.Cells) > sheet.MaxColumns ||
					strings.ContainsRune(strings.Join(r.Texts(), ""), '\ufffd') {
					t.Fatalf("after row %d: %+v", last, r)
				}
				last = r.Number
			}
		}
	})
}
