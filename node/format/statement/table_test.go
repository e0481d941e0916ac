package statement_test

import (
	"bytes"
	"strings"
	"testing"

	"coop/node/format/sheet"
	"coop/node/format/statement"
)

// inAndOut is the content of most tables in this file.
const inAndOut = "2026-03-14 50.00; 2026-03-15 -20.00"

// march expands a table in which | ends a row, and @14 is 14 March 2026.
var march = strings.NewReplacer("|", "\n", "@", "2026-03-").Replace

func TestClearTablesNeedNoLayout(t *testing.T) {
	for _, c := range [][2]string{
		{"Date,Transaction Type,Amount|@14,Credit,50|@15,Debit,20", ""},
		{"Date,Amount,Currency,Balance|@14,50,,50|@15,-20,EUR,30", "; = 30.00"},
		{"Fecha;D/H;Importe|@14;H;50,00|@15;D;20,00", ""},
		{"Transaction Date,Posted Date,Debit,Credit|@20,,9,|@01,@14,,50|@02,@15,20,|All of it,,20,50", ""},
		{"Date,Gross,Fee,Net|@14,51.60,-1.60,50.00|@15,-21.25,1.25,-20.00", ""},
		{"Date,Status,Amount|@14,Processed,50|@15,Processed,-20", ""},
		{"Date,Outcome,Value|@14,Completed,50|@15,Cancelled,30|@15,Completed,-20", ""},
		{"Date,Amount,Debit,Credit|@14,55.00,,50.00|@15,22.00,20.00,", ""},
		{"Date,Debit,Credit|@14,,50|@15,20,|@16,5,|@17,-5,", "; 2026-03-16 -5.00; 2026-03-17 5.00"},
		{"Datum;Text;Betrag|@14;Bo;50|@15;Miete;-20|@31;Kontostand am 31.03.;130", "; = 130.00"},
		{"Date,Debit,Credit|@14,,50|@15,20,|Balance at end of period,,130", "; = 130.00"},
		{"Date,Amount,Balance|@15,-20,130|@16,1,131|@14,50,150", "; 2026-03-16 1.00; = 131.00"},
		{"Date,Amount,Balance|@14,50,150|@15,-20,131|@15,1,151|@15,2,133",
			"; 2026-03-15 1.00; 2026-03-15 2.00; = 133.00"},
	} {
		expect(t, march(c[0]), statement.Layout{}, inAndOut+c[1])
	}
}

func TestAmbiguousTablesNeedLayout(t *testing.T) {
	type layout = statement.Layout
	type choices = map[string]string
	for _, c := range []struct {
		text, question string
		answer         layout
	}{
		{"Date,Way,Amount|@14,Tulo,50|@15,Meno,20", "direction",
			layout{Columns: choices{"sign": "Way"}, Words: choices{"tulo": "in", "Meno": "out"}}},
		{"Date,Status,Amount|@14,Fine,50|@15,Fine,-20|@15,Odd,1", "row-status",
			layout{Words: choices{"Fine": "booked", "Odd": "skip"}}},
		{"Date,Cleared,Amount|@01,@14,50|@02,@15,-20", "table/which-column", layout{Columns: choices{"day": "2"}}},
		{"Date,Amount,Settled|@14,51,50.00|@15,-19,-20.00", "table/which-column", layout{Columns: choices{"amount": "3"}}},
		{"Credit card 1234|Date,Amount|@14,-50|@15,20", "signs", layout{Signs: "flip"}},
		{"Date,Card,Amount|@14,1,-50|@15,1,20", "signs", layout{Signs: "flip"}},
		{"Date,Debit,Credit|@14,,-50|@15,20,", "refunds", layout{Signs: "ignore"}},
		{"Date,Amount|@14,50 CR|@15,20", "positive-debits", layout{Signs: "ignore"}},
		{"Date,Text,Amount|@14,Bo,50|@15,Total,-20", "row-label", layout{Words: choices{"Total": "booked"}}},
		{"Date,Text,Amount|@14,Bo,50|@15,,-20|@31,Total,30", "row-label", layout{Words: choices{"Total": "skip"}}},
		{"Date,Amount|26-03-14,50|26-03-15,-20", "year-order", layout{Dates: "ymd"}},
		{"Date,Account,Amount|@14,A,50|@15,B,-20", "accounts", layout{Columns: choices{"account": "none"}}},
	} {
		code := c.question
		if !strings.Contains(code, "/") {
			code = "statement/" + code
		}
		expect(t, march(c.text), layout{}, code)
		expect(t, march(c.text), c.answer, inAndOut)
	}
}

func TestDamagedTablesAreRefused(t *testing.T) {
	for _, c := range [][2]string{
		{"Date,Name,Amount,Balance|@02,Bo,,1550|@05,Hall,-50,1500", "row-amount"},
		{"Date,Name,Amount,Balance|@02,Bo,50,1550|@05,Hall,,", "row-amount"},
		{"Date,Name,Amount|@02,Bo,12,50|@03,Cy,-4", "row-width"},
		{"Date,Amount,Balance|@02,1,11|@02,2,13|@02,8,25", "running-balance"},
		{"Date,Amount,Currency|@02,1,EUR.|@03,2,EUR", "row-currency"},
		{"Date,Amount,Balance,Status|@02,1,1,Paid|@03,2,3,Pending|@04,-1,2,Paid", "row-status"},
		{"Date,Amount|@02,€1|@03,$2", "currencies"},
	} {
		expect(t, march(c[0]), statement.Layout{}, "statement/"+c[1])
	}
	s := read(t, march("Date,Amount|@03,$2"), statement.Layout{}).Statements[0]
	if s.CanBeIn("EUR") || !s.CanBeIn("CAD") {
		t.Errorf("dollars are read as %+v", s)
	}
}

func TestSeveralSheetsNeedAChoice(t *testing.T) {
	tab := func(name, day, amount string) sheet.Tab {
		return sheet.Tab{Name: name, Header: []string{"Date", "Amount"}, Rows: [][]sheet.Cell{sheet.Texts(day, amount)}}
	}
	var b bytes.Buffer
	if err := sheet.WriteXLSX(&b, tab("A", "2026-03-14", "50"), tab("B", "2026-03-15", "-20")); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"": "table/which-sheets", "all": inAndOut, "B": "2026-03-15 -20.00"} {
		expect(t, b.String(), statement.Layout{Sheet: name}, want)
	}
}

func TestOwnNumberIsNoSender(t *testing.T) {
	for text, want := range map[string]string{
		"Kontonummer,Datum,Name,Betrag|77,@02,Bo,5":     "",
		"Date,Name,IBAN,Amount|@02,Bo,77,5|@03,Cy,77,6": "",
		"Date,Name,IBAN,Amount|@02,Bo,77,5|@03,Bo,77,6": "77",
		"Date,Name,IBAN,Amount|@02,Bo,77,5|@03,Cy,78,6": "77",
	} {
		if got := read(t, march(text), statement.Layout{}).Statements[0].Lines[0].Account; got != want {
			t.Errorf("the sender is %q, want %q in %s", got, want, text)
		}
	}
}
