package reconcile_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/service/orders"
)

func TestLineCanMatchSeveralInvoices(t *testing.T) {
	b := newBankers(t)
	var list orders.SupplierFile
	list.File, list.Unit = []byte("supplier,code,name,price\nDairy,milk,Milk,1.00\n"), "euro"
	for _, in := range [][2]string{{"R-1", "10"}, {"R-2", "21"}, {"R-3", "45"}, {"C-4", "-4"}} {
		b.do(b.ana, orders.OpenOrder{SupplierFile: list, Title: in[0]})
		for o := range b.ana.See().State.Orders.Latest() {
			b.do(b.ana, orders.CloseOrder{Order: o.ID.String()})
			all := []orders.InvoicedOrder{{Order: o.ID.String()}}
			b.do(b.ana, orders.EnterInvoice{Orders: all, Number: &in[0], Total: &in[1]})
			break
		}
	}
	b.expect(b.ana, linesOf(
		line(3, -31, ""), line(3, -55, "invoices r1, R/3"), line(3, -55, "R-1 R-33"), line(3, 4, "C-4"),
		line(3, 5, "C-4"),
	), b.match, "Dairy by invoice, Dairy by invoice, -, Dairy by invoice, -")
}

func TestPaymentOfAnInvoiceTakesNoCategory(t *testing.T) {
	b := newBankers(t)
	b.do(b.ana, orders.BookInvoice{Party: "Hall", New: true, Total: "40", Day: "2020-01-01", Category: new("rent")})
	plain := choosing(linesOf(line(3, -40, "")), 1, "Hall")
	categorized := plain
	categorized.Details = map[int]reconcile.Details{1: {Category: "rent"}}
	if _, err := tryPlan(b.ana, categorized); err == nil {
		t.Error("the import counts the invoice twice")
	}
	b.sign(b.ana, plain)
	b.sign(b.bo, plain)
	rent := banking.EntryPurpose{Categories: &[]string{"rent"}}
	paid := b.plan(b.ana, plain).Lines[0].Key.Payment().String()
	b.ana.Refuses(banking.CorrectBookEntry{Entry: paid, EntryPurpose: rent}, "bank/pays-invoice")
	b.do(b.ana, banking.EnterBankLine{Amount: "5", Out: true, Other: "Hall", EntryPurpose: rent}) // nothing is owed now
}

func TestUnpaidInvoicesAreNotCountedTwice(t *testing.T) {
	b := newBankers(t)
	var memory reconcile.Memory
	b.learn(&memory, choosing(linesOf(named("Hall", line(2, -400, ""))), 1, "treasury"))
	b.do(b.ana, orders.BookInvoice{Party: "Hall", New: true, Total: "400", Day: "2020-01-03"}) // awaits approval
	b.do(b.ana, orders.BookInvoice{Party: "School", New: true, Issued: true, Total: "120", Number: new("S-4")})
	in := linesOf(named("Hall", line(4, -400, "")), named("Hall", line(4, -7, "")), line(5, 120, "S-4"),
		named("School", line(6, 120, "")), named("School", line(6, 8, "")), line(7, -120, "S-4"))
	in.Memory = memory
	b.expect(b.ana, in, b.certainty,
		"Hall by invoice?, treasury by sender?, School by invoice, School by invoice?, -, -")
	b.expect(b.ana, linesOf(named("School", line(6, 8, ""))), b.certainty, "School by unpaid?")
	for number, category := range map[int]string{1: "rent", 4: "sales"} {
		in.Details = map[int]reconcile.Details{number: {Category: category}}
		_, err := tryPlan(b.ana, in)
		nodetest.Refuse(t, err, "bank/in-line", "bank/pays-invoice")
		b.plan(b.ana, choosing(in, number, "treasury"))
	}
}

func TestDigitsAloneAreAGuess(t *testing.T) {
	b := newBankers(t)
	for party, number := range map[string]string{"Ida Marsh": "12", "Tom Reed": "2020047"} {
		b.do(b.ana, orders.BookInvoice{Party: party, New: true, Total: "20", Day: "2020-01-01", Number: &number})
	}
	for text, want := range map[string]string{
		"K VOSS 204155 12 GUTTERS":  "Ida Marsh by invoice?",
		"K VOSS 03JAN 08:12":        "Ida Marsh by invoice?",
		"K VOSS 2020047":            "Tom Reed by invoice?",
		"IDA MARSH 12":              "Ida Marsh by invoice",
		"Invoice no. 12, thank you": "Ida Marsh by invoice",
		"Rechnung 2020047":          "Tom Reed by invoice",
	} {
		b.expect(b.ana, linesOf(line(3, -20, text)), b.certainty, want)
	}
	b.expect(b.ana, linesOf(named("Ida Marsh", line(3, -20, "12"))), b.certainty, "Ida Marsh by invoice")

	categorized := linesOf(line(3, -20, "K VOSS 03JAN 08:12"))
	categorized.Details = map[int]reconcile.Details{1: {Category: "repairs"}}
	b.expect(b.ana, categorized, b.certainty, "treasury by choice")
}
