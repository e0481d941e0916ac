package cheque

import (
	"testing"

	"coop/node/format/statement"
)

func TestChequeNumberAsBanksWriteIt(t *testing.T) {
	for _, text := range []string{"CHQ#00107", "Cheque - 107", "Cheque, NO.107", "Chèque n° 107", "CHECK PAID - 107", "CHQ-107: rent"} {
		if got := NumberIn(text); got != "107" {
			t.Errorf("%q has the number %q", text, got)
		}
	}
	if got := NumberIn("Paid by cheque, 12 March"); got != "" {
		t.Errorf("a date is the number %q", got)
	}
}

func TestChequeNumberCanHaveItsOwnColumn(t *testing.T) {
	const file = "Posting Date,Description,Check Number,Debit,Credit\n09/19/2020,CHECK,1050,300.00,\n"
	f, err := statement.Read([]byte(file), statement.Layout{})
	if err != nil {
		t.Fatal(err)
	}
	if got := PaidBy(f.Statements[0].Lines[0], -300_00); got != "1050" {
		t.Errorf("the number is %q", got)
	}
}
