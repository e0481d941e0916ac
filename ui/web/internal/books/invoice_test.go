package books_test

import (
	"context"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/ui/web/internal/webtest"
)

// deliveredRolls returns the ID of a delivered order of 100 rolls, which are estimated to cost 37.45.
func deliveredRolls(house *nodetest.House) string {
	id := webtest.OpenMillOrder("supplier,code,name,price,unit,tax\nMill Farm,roll,Bread roll,0.35,piece,7\n", house)
	house.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "roll", Count: "100"}}})
	house.Does(orders.CloseOrder{Order: id})
	house.Does(orders.DeliverOrder{Order: id})
	return id
}

func latestInvoicePath(house *nodetest.House) string {
	for v := range house.See().State.Invoices.From(record.ID{}) {
		return "/invoices/" + v.ID.String()
	}
	return ""
}

func invoicePages(t *testing.T, ctx context.Context) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana, id := webtest.OpenTab(t, ctx, house).User, deliveredRolls(house)
	webtest.CheckPages(t, ctx, ana, map[string]string{"invoice-new": "/orders/" + id + "/invoice"})
	house.Does(orders.EnterInvoice{
		Orders: []orders.InvoicedOrder{{Order: id}}, Total: new("148.45"), Number: new("R-17"), Delivery: new("5"),
		Deposits: new("6"),
	})
	at := latestInvoicePath(house)
	webtest.CheckPages(t, ctx, ana, map[string]string{"invoice": at, "invoices": "/invoices", "invoice-edit": at + "/edit"})
	house.Does(orders.BookInvoice{Party: "Elm School", New: true, Issued: true, Total: "120", Number: new("7")})
	webtest.CheckPages(t, ctx, ana, map[string]string{
		"invoice-issued": latestInvoicePath(house), "invoice-direct": "/invoices/new", "invoices-unpaid": "/invoices",
		"invoice-issue": "/invoices/issued",
	})
}

func invoiceForms(t *testing.T, covered map[string]bool) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, house), T: t, Covered: covered}
	f.Send("/orders/"+deliveredRolls(house)+"/invoice", "sign", "total", "37.45")
	f.Send(latestInvoicePath(house)+"/edit", "sign", "total", "37.54")
	f.Send(latestInvoicePath(house), "withdraw")
	f.Send("/invoices/new", "book", "name", "Hall Trust", "total", "40")
	f.Send(latestInvoicePath(house)+"/edit", "book", "total", "41")
	f.Send("/invoices/issued", "book", "name", "Elm School", "total", "120", "number", "7")
}

func TestInvoiceIsReviewedBeforeSaving(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana, id := webtest.OpenAsMember(t, house), deliveredRolls(house)
	at := "/orders/" + id + "/invoice"
	press := func(page, do string, fields ...string) string {
		t.Helper()
		form, _ := webtest.FillForm(t, at, page, do, fields...)
		return ana.Submit(form)
	}
	page := press(ana.Get(at), "look", "total", "4845", "number", "<b>17", "delivery", "1", "deposits", "6")
	webtest.WantText(t, page, "€38.00", "Unexplained", "€4,807.00 of this is booked only once you approve it")
	page = press(press(page, "change"), "look", "total", "48.45")
	if webtest.WantText(t, page, "€38.00", "Crates and deposits", "€10.45"); strings.Contains(page, "<b>17") {
		t.Error("the number is not escaped")
	}
	if latestInvoicePath(house) != "" {
		t.Fatal("a review signed the invoice")
	}
	webtest.WantText(t, press(page, "sign"), "The invoice is saved", "€48.45")
	page = press(ana.Get(at), "look", "total", "2", "number", "18")
	webtest.WantText(t, page, "were already invoiced with €48.45", "It comes on top")
	webtest.WantText(t, ana.Get("/invoices?q=48,45"), "Mill Farm · ", "€48.45")
}

func TestInvoiceNeedsNoOrder(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana := webtest.OpenAsMember(t, house)
	save := func(at string, fields ...string) string {
		t.Helper()
		form, _ := webtest.FillForm(t, at, ana.Get(at), "book", fields...)
		return ana.Submit(form)
	}
	rent := []string{"name", "<b>Hall", "total", "40", "category", "rent", "description", "March"}
	page := save("/invoices/new", rent...)
	if webtest.WantText(t, page, "Rent", "March", "€40.00 in total"); strings.Contains(page, "<b>Hall") {
		t.Error("the name is not escaped")
	}
	webtest.WantText(t, save("/invoices/new", "name", "<b>hall", "total", "40"), "already entered", "It comes on top")
	webtest.WantText(t, save(latestInvoicePath(house)+"/edit", "total", "41"), "Rent", "March", "€41.00 in total")
	webtest.WantText(t, ana.Get("/invoices/issued"), "an invoice that you wrote elsewhere")
	save("/invoices/issued", "name", "Elm School", "total", "120", "number", "7")
	webtest.WantText(t, ana.Get("/invoices"), "Issued invoice 7", "Elm School owes the co-op €120.00")
}

func TestTreasurerWhoIsNoBuyerCanWithdrawAnApprovedOrderInvoice(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	_, ana, rest := nodetest.Willow(t, true, "Bo")
	bo := rest[0]
	nodetest.Decide([]string{"office:Bo,buyer"}, ana, bo)
	id := deliveredRolls(bo)
	bo.Does(orders.SettleOrder{Order: id})
	bo.Does(orders.EnterInvoice{Orders: []orders.InvoicedOrder{{Order: id}}, Total: new("3000")})
	nodetest.AwaitSame(ana, bo)
	treasurer, at := webtest.OpenAsMember(t, ana), latestInvoicePath(ana)
	for c := range ana.See().State.Allowances.Unreviewed() {
		ana.Does(orders.ApproveCosts{Costs: []string{c.ID.String()}})
	}
	webtest.WantOnPage(t, treasurer, at, "Withdraw invoice")
	treasurer.Post(at, "do", "withdraw")
	webtest.WantOnPage(t, treasurer, at, "This invoice was withdrawn")
}
