package service_test

import (
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/fund"
	"coop/internal/lab/nodetest"
	"coop/node/service/payments"
)

func billOf(file string) payments.SendBill {
	return payments.SendBill{Note: "May", BatchFile: payments.BatchFile{Table: []byte(file)}}
}

func TestBatchFileRowsGivePayerAmountAndNote(t *testing.T) {
	ana, rest := willow(t, "Bo")
	for _, c := range []struct {
		file             string
		amount           int64
		unit, note, code string
	}{
		{file: "Bo,12.50\n", amount: 1250, unit: "hour"},
		{file: "\ufeffBetrag (€);Zimmer;Mitglied\r\n12,50;7;Bo\r\n", amount: 1250, unit: "euro"},
		{file: "name,amount,note\nBo,12,50\n", amount: 1200, unit: "hour", note: "50"},
		{file: "Bo,\"12,50\",Oil\n\n", amount: 1250, unit: "hour", note: "Oil"},
		{file: "Bo,12,50\n", code: "import/row"},
		{file: "name,amount\nBo,12,50\n", code: "import/row"},
		{file: "room,amount\n7,12\n", code: "batch/no-column"},
		{file: "name,amount,sum\nBo,1,2\n", code: "batch/column-twice"},
		{file: "\n", code: "table/empty"},
	} {
		b, err := billOf(c.file).Body(ana.view())
		if c.code != "" {
			if !reason.Is(err, c.code) || b.Unit != "" { // the unit is chosen once the file has been read
				t.Errorf("%q: got %v, want %s", c.file, err, c.code)
			}
			continue
		}
		if err != nil || len(b.Lines) != 1 {
			t.Fatalf("%q: %d rows, %v", c.file, len(b.Lines), err)
		}
		if l := b.Lines[0]; l.From != rest[0].id() || l.Amount != c.amount || b.Unit != c.unit || l.Note != c.note {
			t.Errorf("%q: got %+v in %s", c.file, l, b.Unit)
		}
	}
}

// FuzzBatchFile checks that the legs are bounded, and that there are none if the file as a whole is refused.
func FuzzBatchFile(f *testing.F) {
	f.Add([]byte("from,to,amount (euro),unit\nAna,Bo,1.50,\n"))
	f.Add([]byte("Ana;Bo;1,50;euro\n"))
	_, ana, _ := nodetest.Willow(f, true, "Bo")
	v := ana.See()
	f.Fuzz(func(t *testing.T, file []byte) {
		b, err := payments.ProposeJournal{BatchFile: payments.BatchFile{Table: file}}.Body(v)
		wholly := err != nil && nodetest.Within(reason.Of(err), "import/row") == nil
		if wholly && len(b.Legs) > 0 || len(b.Legs) > fund.MaxBillLines {
			t.Errorf("%d legs, %v", len(b.Legs), err)
		}
	})
}

func TestBatchErrorsAreListedByRow(t *testing.T) {
	ana, _ := willow(t, "Bo", "Cy")
	_, err := billOf("name,amount\nAna,1\nBo,1\nCy,1\nAna,1\n").Body(ana.view())
	rows := reason.Of(err).Args[0].List()
	if len(rows) != 2 || rows[1].Reason().Code != "import/row" || rows[1].Reason().Args[0].Number() != 5 {
		t.Errorf("got %v", err)
	}
}
