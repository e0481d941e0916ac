package allapi_test

import (
	"fmt"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/node/format/statement"
	"coop/ui/api/booksapi"
)

func TestBouncedPaymentReopensItsInvoice(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	for row, want := range map[string]string{
		"-50.00,Elm,Returned R-1002,": "R-1002 unpaid 50.00",
		"-50.00,Elm,Returned,":        "R-1002 unpaid 50.00?",
		"-53.00,Elm,With a fee,":      "R-1002 unpaid 50.00?",
	} {
		k := newBookkeeping(t)
		k.bill("R-1001", "70", "2020-01-01")
		k.importLine("2020-01-05,70.00,Elm,R-1001,", "")
		k.bill("R-1002", "50", "2020-02-01")
		k.importLine("2020-02-05,50.00,Elm,R-1002,", "")
		k.importLine("2020-02-08,"+row, "")
		wantStrings(t, k.invoiceStatuses(), "R-1001 paid 0.00, "+want)
		k.importLine("2020-02-20,"+row[1:6]+",Elm,R-1002,", "Elm")
		wantStrings(t, k.invoiceStatuses(), "R-1001 paid 0.00, R-1002 paid 0.00")
	}
}

func TestOldInvoiceStaysUnpaid(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	const instalments = 510
	k := newBookkeeping(t)
	k.bill("R-1001", "70", "2020-01-01")
	later := k.bill("R-1002", fmt.Sprint(instalments), "2020-02-01")
	q := booksapi.BankImportRequest{Layout: statement.Layout{Signs: "keep"}}
	for i := range instalments {
		q.Assign = append(q.Assign, booksapi.BankChoice{Line: i + 1, Other: later})
	}
	for _, signer := range []banker{k.ana, k.bo} {
		k.importLines(signer, q, strings.Repeat("2020-03-01,1.00,Elm,,\n", instalments))
	}
	wantStrings(t, k.invoiceStatuses(), "R-1001 unpaid 70.00, R-1002 paid 0.00")
}
