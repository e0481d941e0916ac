package books_test

import (
	"context"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/node/format/sheet"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

func reportPages(t *testing.T, ctx context.Context) {
	c := newBooksCoop(t)
	playYear(c)
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, c.Bo).User, map[string]string{"report": "/books?from="})
}

// TestReportCoversARangeOfPeriods checks the report for a range of periods, and its downloads.
func TestReportCoversARangeOfPeriods(t *testing.T) {
	tier.Long(t)
	c := newBooksCoop(t)
	ana := webtest.OpenAsMember(t, c.Ana)
	webtest.WantText(t, ana.Get("/books?unit=euro"), "no confirmed payments")
	playYear(c)
	c.Do(c.Bo, payments.Pay{Who: "treasury", Amount: "1 euro"})
	webtest.WantText(t, ana.Get("/books?unit=euro&from=1&to=1"), "Period 1, in", "Audited", "Membership fees€20.00",
		"Share capital (basic)", "Treasury: net worth", "A late entry can change these figures")
	webtest.WantText(t, ana.Get("/books?from=2"), "Period 2 to date", "Dividends", "Former members' debts")
	webtest.WantText(t, ana.Get("/books?from=2&to=1"), "Periods 1 to 2")

	file, err := sheet.Read(strings.NewReader(ana.Get("/books?unit=euro&to=2&save=xlsx")), sheet.Options{})
	if err != nil || len(file.Sheets) != 5 {
		t.Fatalf("%d sheets: %v", len(file.Sheets), err)
	}
	dues := file.Sheets[1].Rows[2]
	if dues.Cell(2).Text != "Dues" || dues.Cell(3).Kind != sheet.KindNumber || dues.Cell(3).Text != "40.00" {
		t.Errorf("the workbook has %+v", dues)
	}
	for format, want := range map[string]string{
		"hledger": "kind:levy/dues", "beancount": "open Equity:Members:Dilnoza-", "valueflows": `"@type":"Agreement"`,
	} {
		got := ana.Post("/books", "do", "export", "format", format, "once", api.NewToken())
		if !strings.Contains(got, want) {
			t.Errorf("there is no %s in\n%s", want, got)
		}
	}
}
