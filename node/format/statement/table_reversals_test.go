package statement_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/node/format/statement"
)

func TestRefundInACashBook(t *testing.T) {
	const book = "Date;Type;Amount\n15/01/2026;%s;500\n16/01/2026;%s;400\n17/01/2026;%[2]s;60\n18/01/2026;%[2]s;-20\n"
	for _, c := range []struct {
		in, out, signs string
		sum            int64
		doubt          string
	}{
		{"Income", "Expense", "", 60, "statement/refunds"},
		{"Receita", "Despesa", "keep", 60, ""},
		{"Income", "Expense", "ignore", 20, ""},
		{"Tulo", "Meno", "", 940, "statement/direction"},
	} {
		f, err := statement.Read(fmt.Appendf(nil, book, c.in, c.out), statement.Layout{Signs: c.signs})
		if err != nil {
			t.Fatal(c, err)
		}
		sum, doubt := statement.Amount(0), ""
		for _, l := range f.Statements[0].Lines {
			sum += l.Amount
		}
		for _, d := range f.Doubts {
			doubt += d.Code
		}
		if sum != statement.FromMinor(c.sum, 0) || doubt != c.doubt {
			t.Errorf("%v: got %v with the doubt %q", c, sum, doubt)
		}
	}
}

func TestBalanceIsCarriedForwardOnEitherSide(t *testing.T) {
	const book = "Date,Details,Paid out,Paid in\n01/04/2027,Balance b/f,%s\n14/04/2027,Hall,45,\n" +
		"30/04/2027,Balance c/f,%s\n"
	for _, c := range []struct {
		brought, carried string
		closing          int64 // 0 if the book does not add up
	}{
		{",2000", "1955,", 1955}, {",2000", ",1955", 1955}, {",40", ",5", -5}, {",40", "5,", -5}, {",", ",45", -45},
		{",2000", "1900,", 0},
	} {
		f, err := statement.Read(fmt.Appendf(nil, book, c.brought, c.carried), statement.Layout{})
		if (err != nil) != (c.closing == 0) {
			t.Errorf("%v: got the error %v", c, err)
		} else if err == nil && f.Statements[0].Closing.Amount != statement.FromMinor(c.closing, 0) {
			t.Errorf("%v: got the balance %v", c, f.Statements[0].Closing.Amount)
		}
		warns := slices.ContainsFunc(f.Doubts, func(r *reason.Reason) bool { return r.Code == "statement/assumed-zero" })
		if warns != (c.brought == ",") {
			t.Errorf("%v: got the warnings %v", c, f.Doubts)
		}
	}
}
