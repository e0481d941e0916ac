package books_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/billing"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// settledRolls returns a co-op that owes Mill Farm 37.45 for an order without an invoice.
func settledRolls(t *testing.T) (house *nodetest.House, order string) {
	house = nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	order = deliveredRolls(house)
	house.Does(orders.SettleOrder{Order: order})
	return house, order
}

// withdrawOverdueSale leaves an overdue invoice of 1200 whose withdrawal waits, and returns its ID.
func withdrawOverdueSale(house *nodetest.House) string {
	id := house.Does(orders.BookInvoice{
		Party: "Elm School", New: true, Issued: true, Total: "1200", Number: new("A-4"), Day: "2020-01-05",
	}).String()
	house.Does(orders.WithdrawInvoice{Invoice: id})
	return id
}

func invoiceQuestionPages(t *testing.T, ctx context.Context) {
	house, _ := settledRolls(t)
	ana := webtest.OpenTab(t, ctx, house).User
	webtest.CheckPages(t, ctx, ana, map[string]string{
		"invoice-question": "/invoices/new with do=book&name=Mill+Farm&total=39",
	})
	house.Does(orders.BookInvoice{Party: "Mill Farm", Total: "39", Number: new("R-17")})
	id := withdrawOverdueSale(house)
	webtest.CheckPages(t, ctx, ana, map[string]string{
		"invoice-waiting": "/invoices/" + id, "invoices-overdue": "/invoices",
	})
}

func TestInvoiceFormAsksAboutOrdersWithoutAnInvoice(t *testing.T) {
	const at = "/invoices/new"
	for want, selected := range map[string]bool{"€39.00 in total": true, "€76.45 in total": false} {
		house, order := settledRolls(t)
		ana := webtest.OpenAsMember(t, house)
		page := sendBillingForm(t, ana, at, ana.Get(at), "book", "name", "Mill Farm", "total", "39", "number", "R-17")
		webtest.WantText(t, page, "Is this invoice for these orders?", "€37.45")
		form, _ := webtest.FillForm(t, at, page, "book", "delivery", "1.55")
		if latestInvoicePath(house) != "" || form.Values.Get("order") != order {
			t.Fatalf("the invoice is saved, or its order is not selected: %v", form.Values)
		}
		if !selected {
			form.Values.Del("order")
		}
		webtest.WantNoText(t, ana.Submit(form), "Unexplained", "may count twice")
		webtest.WantText(t, ana.Get("/invoices"), "Invoice R-17", want)
	}
}

func TestWithdrawalShowsAsWaitingUntilItIsApproved(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana, id := webtest.OpenAsMember(t, house), withdrawOverdueSale(house)
	webtest.WantText(t, ana.Get("/invoices"), "days overdue", "Withdrawal waiting for approval")
	webtest.WantText(t, ana.Get("/invoices?q=A-4"), "Withdrawal waiting for approval")
	webtest.WantText(t, ana.Get("/invoices/"+id), "This invoice still counts")
	webtest.WantText(t, ana.Get("/billing/reminder/"+id), "Please pay €1,200.00")
	house.Does(orders.ApproveCosts{Costs: []string{id}})
	webtest.WantNoText(t, ana.Get("/invoices"), "overdue", "waiting")
	webtest.WantText(t, ana.Get("/invoices/"+id), "no longer counts")
}

func TestInvoiceSizeIsCheckedFirst(t *testing.T) {
	c := newBillingCoop(t)
	draft := func(cmd billing.IssueInvoice) (err error) {
		if failed := c.Read(t.Context(), func(v *view.View) { _, err = cmd.Prepare(v) }); failed != nil {
			t.Fatal(failed)
		}
		return err
	}
	lines := slices.Repeat([]billing.InvoiceLine{{Text: "Keys", Price: "3"}}, 2000)
	for _, cmd := range []billing.IssueInvoice{
		{Client: "Nobody", Lines: lines}, {Client: "Surgery", Lines: lines[:100]}, // its draft has a line too
	} {
		if err := draft(cmd); err == nil || api.AsError(err).Code != "billing/many-lines" {
			t.Errorf("a draft with %d lines gives %v", len(cmd.Lines), err)
		}
	}
	lines[100].Quantity = "0"
	c.Does(billing.IssueInvoice{Client: "Surgery", Extra: true, Lines: lines[:101]})

	err := draft(billing.IssueInvoice{Client: strings.Repeat("x", 1<<20)})
	if e := api.AsError(err); e.Code != "client/none" || len(e.Text+e.Hint) > 300 || len(e.Args[0].(string)) > 100 {
		t.Errorf("a huge name gives %s with %d bytes", e.Code, len(e.Text+e.Hint))
	}
}

func TestInvoiceFormNoticesARepeatAlthoughOrdersAreOpen(t *testing.T) {
	const at = "/invoices/new"
	house, _ := settledRolls(t)
	house.Does(orders.BookInvoice{Party: "Mill Farm", Total: "200"})
	ana := webtest.OpenAsMember(t, house)
	page := sendBillingForm(t, ana, at, ana.Get(at), "book", "name", "Mill Farm", "total", "200")
	webtest.WantText(t, page, "was already entered", "It comes on top of the one already entered")
}
