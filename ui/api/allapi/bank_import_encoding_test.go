package allapi_test

import (
	"fmt"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/format/charset"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func TestEachAccountRemembersItsEncoding(t *testing.T) {
	const savingsIBAN = "DE02100100100006820101"
	ana, bo := newBankers(t)
	savings := ana.Does(banking.ProposeBankAccount{Name: "Savings", IBAN: savingsIBAN})
	for _, voter := range []banker{ana, bo} {
		nodetest.AwaitSame(ana.House, bo.House)
		voter.Votes(savings, "yes")
	}
	nodetest.AwaitSame(ana.House, bo.House)

	const (
		table = "IBAN Auftragskonto;Buchungstag;Name;Betrag\n%s;%02d.01.2020;%s;-5,00\n"
		mt940 = ":20:X\n:25:%s\n:60F:C200101EUR0,00\n:61:2001%02dD5,00NTRF\n:86:/NAME/%s\n:62F:D200131EUR5,00\n-\n"
	)
	for i, step := range []struct {
		format, iban, name, encoding string
		forget                       bool
		want                         string
	}{
		{table, coopIBAN, "M\xfchle", "", false, charset.Question},
		{table, coopIBAN, "M\xfchle", charset.Western, false, "Mühle"},
		{table, coopIBAN, "Mühle", "", false, "Mühle"},
		{table, coopIBAN, "M\xfchle", "", false, "Mühle"},
		{mt940, savingsIBAN, "M\xb9ka", "", false, charset.Question},
		{mt940, savingsIBAN, "M\xb9ka", "Windows-1250", false, "Mąka"},
		{table, savingsIBAN, "M\xb9ka", "", false, "Mąka"},
		{table, coopIBAN, "Pi\xf1a", "", false, "Piña"},
		{table, coopIBAN, "Piña", "", true, "Piña"},
		{table, coopIBAN, "Pi\xf1a", "", false, charset.Question},
	} {
		out, err := api.Call(t.Context(), ana.client, booksapi.BankImportRoute, booksapi.BankImportRequest{
			File: fmt.Appendf(nil, step.format, step.iban, i+2, step.name), Forget: step.forget,
			Layout: statement.Layout{Encoding: step.encoding, Signs: "keep"},
		})
		got := fmt.Sprint(err)
		if refusal, ok := err.(*api.Error); ok {
			got = refusal.Code
		} else if err == nil {
			got = out.Lines[0].Name
		}
		if got != step.want {
			t.Fatalf("step %d: got %s, want %s", i, got, step.want)
		}
	}
}
