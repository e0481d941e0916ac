package reconcile

import "testing"

func TestChequeNumberAsBanksWriteIt(t *testing.T) {
	for _, text := range []string{"CHQ#00107", "Cheque - 107", "Cheque, NO.107", "Chèque n° 107", "CHECK PAID - 107", "CHQ-107: rent"} {
		if got := chequeNumber(text); got != "107" {
			t.Errorf("%q has the number %q", text, got)
		}
	}
	if got := chequeNumber("Paid by cheque, 12 March"); got != "" {
		t.Errorf("a date is the number %q", got)
	}
}
