package tabular

import (
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

var payments = Spec{Fields: []Field{
	{Name: "name", Headings: "name", Required: true},
	{Name: "amount", Kind: Amount, Headings: "amount", Required: true},
	{Name: "day", Kind: Day, Headings: "date"},
}}

func TestValuesAreRewrittenOnlyIfClear(t *testing.T) {
	numbered := sheet.Layout{Columns: map[string]string{"name": "1", "amount": "2"}}
	for _, c := range []struct {
		file, want string
		layout     sheet.Layout
	}{
		{file: "Name;Amount|A;1:30|B;2 h|C;4,-|D;(-1)|E;1-2|F;-", want: "1:30|2 h|4,-|(-1)|1-2|0"},
		{file: "Name;Amount|A;(1.250)|B;1,50", want: "-1250|1,50"},
		{file: "Name;Amount|A;1.250|B;1,50|C;1.50", want: "1.250|1,50|1.50"},
		{file: "Name;Amount;Date|A;;01/02/2026|B;;01/13/2026|C;;soon", want: "2026-01-02|2026-01-13|soon"},
		{file: "Name;Amount;Date|A;;01/02/2026", want: "statement/date-order"},
		{"Name;Amount;Date|A;;01/02/2026", "2026-02-01", sheet.Layout{Dates: "dmy"}},
		{"Name;Amount|A;1|Amount;Name|2;B", "2", sheet.Layout{HeaderRow: 3}},
		{"Name;Amount|A;1", "table/no-such-row", sheet.Layout{HeaderRow: 3}},
		{"A;1|B;2", "1|2", numbered},
		{"Wer;Wieviel|B;2", "2", numbered},
		{"Name;2025|B;2", "2", numbered},
	} {
		table, err := Read([]byte(strings.ReplaceAll(c.file, "|", "\n")), c.layout, payments)
		var got []string
		if err != nil {
			got = []string{reason.Of(err).Code}
		}
		for _, r := range table.Rows {
			got = append(got, r.Text("amount")+r.Text("day"))
		}
		if strings.Join(got, "|") != c.want {
			t.Errorf("%s: got %q, want %s", c.file, got, c.want)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add("Title\nName;Amount (€);Amount 2;Date\nBo;(1.250,-);2;1/2/26\n", "3", uint8(0))
	f.Add("Bo,12.50\nTotal,-\n", "", uint8(3))
	f.Fuzz(func(t *testing.T, file, column string, mode uint8) {
		s, l := payments, sheet.Layout{HeaderRow: int(mode >> 6)}
		if s.Positional, s.Leftmost = int(mode&1)*3, mode&2 != 0; column != "" {
			l.Columns = map[string]string{"amount": column}
		}
		table, err := Read([]byte(file), l, s)
		if err != nil && (table.Rows != nil || reason.Of(err).Code == reason.CodeOther) {
			t.Errorf("%d rows with the error %v", len(table.Rows), err)
		}
		l.Ask = true
		if _, asked := Read([]byte(file), l, s); err == nil && asked != nil && table.Warnings == nil {
			t.Errorf("%v is guessed without a warning", asked)
		}
	})
}
