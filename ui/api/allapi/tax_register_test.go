package allapi_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"coop/crdt/document"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/format/sheet"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
)

// taxSheets returns the rows below the heading of each sheet of the accountant's file.
func (k bookkeeping) taxSheets(q booksapi.TaxReportRequest) (all []string) {
	f, err := sheet.Read(bytes.NewReader(askBank(k.ana, booksapi.TaxFileRoute, q).File), sheet.Options{})
	if err != nil {
		k.ana.t.Fatal(err)
	}
	for _, s := range f.Sheets {
		text := ""
		for _, row := range s.Rows[1:] {
			text += "\n" + strings.Join(row.Texts(), "|")
		}
		all = append(all, text)
	}
	return all
}

// forgedTaxNumber writes the document of [billing.SetTaxNumber] without its checks.
type forgedTaxNumber struct{ party string }

func (cmd forgedTaxNumber) Records(a *command.Author) ([]command.Unsigned, error) {
	d := invoice.Details{Reference: order.SupplierID(a.State.People.Coop, cmd.party).String()}
	d.Seller.TaxNumber = "forged"
	body := document.Create{Schema: invoice.DetailsSchemaName, Ops: d.Ops()}.Encode()
	return []command.Unsigned{{Kind: document.KindCreate, Body: body}}, nil
}

func TestRegistersAddUpToTheTaxReport(t *testing.T) {
	k := newBilling(t)
	k.do(billing.SetTaxNumber{Party: "Elm", Number: "B111"})
	k.workForElm("10", "2024-12-16")
	k.do(billing.IssueInvoice{Client: "Elm", Through: "2024-12", Day: "2025-01-04"})
	k.do(billing.SetTaxNumber{Party: "Elm", Number: "not printed"})
	k.do(billing.CreditInvoice{Invoice: "R-8", Amount: "11.90", Day: "2025-01-05", Number: "CN-1"})
	k.do(orders.BookInvoice{Party: "=Soap", New: true, Total: "34.50 euro", Number: new("007"), Day: "2025-02-01",
		Category: new("goods"), Tax: new("19=3.80 7=0.70")})
	k.do(orders.BookInvoice{Party: "=Soap", Total: "5", Number: new("008"), Day: "2025-02-02"})
	k.do(billing.SetTaxNumber{Party: "=Soap", Number: "mistyped"})
	k.do(billing.SetTaxNumber{Party: "=Soap", Number: "B222"})
	k.ana.Refuses(billing.SetTaxNumber{Party: "Nobody", Number: "1"}, "supplier/none")
	k.receiveAs("2025-03-05", "119", "sales", "19%")

	q := booksapi.TaxReportRequest{From: "2025-01-01", Until: "2025-03-31"}
	sheets := k.taxSheets(q)
	k.wantBilled("the page", askBank(k.ana, booksapi.TaxReportRoute, q).Due, "69.60")
	k.wantBilled("the totals", sheets[0], `
Invoices issued|19|390.00|74.10|464.10
Invoices received|7|10.00|0.70|10.70
Invoices received|19|20.00|3.80|23.80
Tax on sales less tax on purchases|||69.60`)
	k.wantBilled("issued", sheets[1], `
2025-01-04|2025-01-04|R-8|Elm|B111|19|300.00|57.00|357.00
2025-01-05|2025-01-05|CN-1|Elm|B111|19|-10.00|-1.90|-11.90||R-8
2025-03-05|||Sales||19|100.00|19.00|119.00|||Entry without an invoice`)
	k.wantBilled("received", sheets[2], `
2025-02-01|2025-02-01|007|=Soap|B222|19|20.00|3.80|23.80
2025-02-01|2025-02-01|007|=Soap|B222|7|10.00|0.70|10.70
2025-02-02|2025-02-02|008|=Soap|B222|||||5.00||No tax was entered`)
	q.Basis = "payment"
	k.wantBilled("unpaid", strings.Split(k.taxSheets(q)[1], "\n")[1], "2025-01-04|2025-01-04|R-8|Elm|B111|||||357.00")
}

func TestOnlyOfficersStateTaxNumbers(t *testing.T) {
	k := newBookkeeping(t)
	k.do(orders.BookInvoice{Party: "Soap", New: true, Total: "5 euro", Day: "2025-02-02"})
	k.do(billing.SetTaxNumber{Party: "Soap", Number: "B222"})
	k.bo.Refuses(billing.SetTaxNumber{Party: "Soap", Number: "1"}, "billing/not-treasurer")
	k.bo.Does(forgedTaxNumber{"Soap"})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("without tax", k.taxSheets(booksapi.TaxReportRequest{From: "2025-01-01"})[2],
		"\n2025-02-02|2025-02-02||Soap|B222|||||5.00||No tax was entered")
}

func TestCreditNotesContinueTheirOwnSeries(t *testing.T) {
	k := newBilling(t)
	k.do(extraInvoice("100"))
	k.ana.Refuses(billing.CreditInvoice{Invoice: "R-8", Number: "r 500"}, "billing/credit-series")
	k.ana.Refuses(billing.CreditInvoice{Invoice: "R-8", Number: "CN"}, "billing/series")
	for _, c := range [][3]string{
		{"2024-03-02", "", "R-9"}, {"2024-03-02", "CN-2024-07", "CN-2024-07"}, {"2024-03-03", "", "CN-2024-08"},
		{"2025-01-02", "", "CN-2025-01"}, {"2025-01-02", "R-10", "R-10"}, {"2025-01-02", "", "R-11"},
	} {
		id := k.do(billing.CreditInvoice{Invoice: "R-8", Amount: "1", Day: c[0], Number: c[1]})
		k.wantBilled("the number", k.printed(id).Number, c[2])
	}
}

func TestInvoiceDatedBeforeThePreviousNumberWarns(t *testing.T) {
	k := newBilling(t)
	k.do(extraInvoice("100"))
	k.workForElm("1", "2024-02-05")
	for day, want := range map[string]string{"2024-02-29": "true", "2024-03-01": "false"} {
		all := askBank(k.ana, ordersapi.InvoiceDraftsRoute, booksapi.InvoiceDraftsRequest{Day: day}).Drafts[0].Warnings
		k.wantBilled(day, slices.ContainsFunc(all, func(s *api.Localized) bool { return s.Code == "billing/date-order" }), want)
	}
	k.do(billing.IssueInvoices{Day: "2024-02-29"})
}

func TestPaidInvoiceIsIncomeUntilItsWithdrawalIsApproved(t *testing.T) {
	k := newBilling(t)
	id := k.do(orders.BookInvoice{Issued: true, Party: "Elm", Total: "900", Number: new("A-1"), Day: "2024-02-01"})
	k.do(banking.EnterBankLine{Account: "Current", Amount: "900", Other: id, Day: "2024-02-05"})
	k.do(orders.WithdrawInvoice{Invoice: id})
	q := booksapi.TaxReportRequest{From: "2024-02-01", Until: "2024-02-29", Basis: "payment"}
	if all := askBank(k.ana, booksapi.TaxReportRoute, q).Unrated; len(all) != 1 || all[0].Amount != "900.00" {
		t.Errorf("while it waits, the income without a rate is %v", all)
	}
	k.approveCosts()
	k.wantBilled("once approved", askBank(k.ana, booksapi.TaxReportRoute, q).Unrated, "[]")
}

func TestEveryRowOfThePurchasesHasAName(t *testing.T) {
	k := newBilling(t)
	taxed := func(code string) banking.EntryPurpose {
		return banking.EntryPurpose{Categories: &[]string{code, "19%"}}
	}
	k.do(orders.BookInvoice{Party: "Soap", New: true, Unit: "euro", Total: "5", Day: "2023-01-01"})
	k.do(banking.EnterBankLine{Account: "Current", Amount: "5", Out: true, Other: "Soap", Day: "2023-01-02"})
	k.do(billing.SetTaxNumber{Party: "Soap", Number: "B222"})
	k.do(banking.EnterBankLine{Account: "Current", Amount: "11.90", Out: true, Other: "Soap", Day: "2024-02-01",
		EntryPurpose: taxed("repairs")})
	k.do(banking.EnterBankLine{Account: "Current", Amount: "119", Out: true, Day: "2024-02-02", EntryPurpose: taxed("rent")})
	k.receiveAs("2024-01-15", "500", "sales")
	claim := k.ana.Does(payments.ClaimExpense{Amount: "2.38", Unit: "euro", Note: "Mop", Day: "2024-02-03",
		Categories: []string{"repairs", "19%"}})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.bo.Does(payments.ApproveExpense{Expense: claim.String()})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	register := k.taxSheets(booksapi.TaxReportRequest{From: "2024-02-01", Until: "2024-02-29"})[2]
	for _, want := range []string{"2024-02-01|||Soap|B222|", "2024-02-02|||Rent||", "2024-02-03|||Ana: Mop||"} {
		if !strings.Contains(register, want) {
			t.Errorf("the register lacks %q:%s", want, register)
		}
	}
}
