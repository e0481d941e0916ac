package wish

import (
	"testing"

	"coop/crdt/fund"
	"coop/crdt/reason"
)

func TestBatchFileRowsGivePayerAmountAndNote(t *testing.T) {
	for _, c := range []struct{ file, name, amount, unit, note, code string }{
		{file: "Bo,12.50\n", name: "Bo", amount: "12.50"},
		{file: "\ufeffBetrag (€);Zimmer;Mitglied\r\n12,50;7;Bo\r\n", name: "Bo", amount: "12,50", unit: "€"},
		{file: "name,amount,note\nBo,12,50\n", name: "Bo", amount: "12", note: "50"},
		{file: "Bo,\"12,50\",Oil\n\n", name: "Bo", amount: "12,50", note: "Oil"},
		{file: "Bo,12,50\n", code: "import/row"},
		{file: "name,amount\nBo,12,50\n", code: "import/row"},
		{file: "room,amount\n7,12\n", code: "batch/no-column"},
		{file: "name,amount,sum\nBo,1,2\n", code: "batch/column-twice"},
		{file: "\n", code: "table/empty"},
	} {
		rows, err := BatchFile{Table: []byte(c.file)}.rows(columnPayer, columnAmount, columnNote)
		if c.code != "" {
			if !reason.Is(err, c.code) {
				t.Errorf("%q: got %v, want %s", c.file, err, c.code)
			}
			continue
		}
		if err != nil || len(rows) != 1 {
			t.Fatalf("%q: %d rows, %v", c.file, len(rows), err)
		}
		r := rows[0]
		got := [...]string{r.text(columnPayer), r.text(columnAmount), r.cells[columnAmount].Unit, r.text(columnNote)}
		if got != [...]string{c.name, c.amount, c.unit, c.note} {
			t.Errorf("%q: got %q", c.file, got)
		}
	}
}

func FuzzBatchFile(f *testing.F) {
	f.Add([]byte("from,to,amount (euro),unit\nAna,Bo,1.50,\n"))
	f.Add([]byte("Ana;Bo;1,50;euro\n"))
	f.Fuzz(func(t *testing.T, file []byte) {
		rows, err := BatchFile{Table: file}.rows(columnPayer, columnPayee, columnAmount, columnUnit)
		if err != nil && rows != nil || len(rows) > fund.MaxBillLines {
			t.Errorf("%d rows, %v", len(rows), err)
		}
	})
}

func TestBatchErrorsAreListedByRow(t *testing.T) {
	err := eachRow([]batchRow{{number: 2}, {number: 5}}, func(batchRow) error { return reason.New("bill/to-oneself") })
	rows := reason.Of(err).Args[0].List()
	if len(rows) != 2 || rows[1].Reason().Code != "import/row" || rows[1].Reason().Args[0].Number() != 5 {
		t.Errorf("got %v", err)
	}
}
