package books_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/billing"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/webtest"
)

// doneJob books a delivery for Nora Quinn on a day of the co-op's month, records that Bo did it, and returns its ID.
func (c billingCoop) doneJob(day int) string { return c.doneJobFor("Nora Quinn", day) }

func (c billingCoop) doneJobFor(customer string, day int) (id string) {
	if c.See().State.Clients.Services.Len() == 0 {
		c.Does(work.SaveService{Title: new("Cargo delivery"), Price: "18 euro", Open: &[]string{"mon-sun 00:00-24:00"}})
	}
	cmd := work.BookJob{Service: "Cargo delivery", From: c.day(day) + " 09:00", Until: "10:30", Workers: []string{"Bo"}}
	cmd.Name = &customer
	cmd.Contact = new("07700 900 142")
	act := c.Does(cmd)
	id = nodetest.Ask(c.House, func(v *view.View) string {
		job, _ := work.JobBookedBy(v, act)
		return job.String()
	})
	c.Does(work.RecordVisit{JobVisit: work.JobVisit{Job: id}, Who: "Bo"})
	return id
}

func billingJobPages(t *testing.T, ctx context.Context) {
	c := newBillingCoop(t)
	job := c.doneJob(3)
	c.doneJob(4)
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, c.House).User, map[string]string{
		"billing-jobs": "/billing/jobs", "billing-job": "/billing/jobs/" + job,
	})
}

func billingJobForms(t *testing.T, covered map[string]bool) {
	c := newBillingCoop(t)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, c.House), T: t, Covered: covered}
	f.Send("/billing/jobs/"+c.doneJob(3), "sign", "address", "Nora Quinn\n18 Linden Street")
	f.Send("/billing/jobs/"+c.doneJob(4), "waive")
	c.doneJob(5)
	f.Send("/billing/jobs", "invoice")
}

func TestOneButtonInvoicesTheTickedJobs(t *testing.T) {
	const at = "/billing/jobs"
	c := newBillingCoop(t)
	c.doneJob(3)
	c.doneJob(4)
	unticked := c.doneJob(5)
	ana := webtest.OpenAsMember(t, c.House)
	page := ana.Get(at)
	webtest.WantText(t, page, "Cargo delivery", "Nora Quinn", "Bo · 1:30", "€18.00", "You send this invoice yourself")
	form, _ := webtest.FillForm(t, at, page, "invoice")
	ticked := form.Values["job"]
	if len(ticked) != 3 {
		t.Fatalf("%d jobs are ticked, want 3", len(ticked))
	}
	form.Values["job"] = nil
	webtest.WantText(t, ana.Submit(form), "select at least one job")

	form, _ = webtest.FillForm(t, at, ana.Get(at), "invoice")
	form.Values["job"] = ticked[:2]
	invoices := ana.Submit(form)
	webtest.WantText(t, invoices, "W-0041", "W-0042", "Nora Quinn · Cargo delivery", "€36.00")
	webtest.WantNoText(t, invoices, "W-0043")
	webtest.WantText(t, ana.Get(at+"/"+unticked), "Every member keeps a copy of the invoice", "Issue invoice")
}

func TestInvoiceOfAJobLeadsToItsCustomerAndPrintsNoName(t *testing.T) {
	c := newBillingCoop(t)
	job := c.doneJobFor("Wanda Weiss", 3)
	invoice := c.Does(billing.InvoiceJob{Job: job})
	ana := webtest.OpenAsMember(t, c.House)
	tools, sheet, _ := strings.Cut(ana.Get("/invoices/"+invoice.String()), `id="sheets"`)
	for _, want := range []string{"Wanda Weiss", `href="tel:07700900142"`, `href="/jobs/` + job, "has not emailed"} {
		if !strings.Contains(tools, want) {
			t.Errorf("the invoice's page lacks %q", want)
		}
	}
	if strings.Contains(sheet, "Wanda") {
		t.Error("the printed invoice names the customer")
	}
	webtest.CheckPageTexts(t, ana, "/", "Send invoice W-0041", "!Wanda")
}

func TestPaymentOffersItsPayersInvoiceFirst(t *testing.T) {
	c := newBillingCoop(t)
	c.Does(billing.InvoiceJob{Job: c.doneJobFor("Pepa Ruiz", 3)})
	c.Does(billing.InvoiceJob{Job: c.doneJobFor("Wanda Weiss", 4)})
	file := "Date,Name,Reference,Amount\n" + c.Now().Format(time.DateOnly) + ",WEISS WANDA,parcel,18.00\n"
	ana := webtest.OpenAsMember(t, c.House)
	page := ana.Post("/books/bank/import", "do", "preview", "packed", kit.PackFile([]byte(file)))
	wanda := strings.Index(page, "Wanda Weiss · Cargo delivery")
	pepa := strings.Index(page, "Pepa Ruiz · Cargo delivery")
	if wanda < 0 || pepa < wanda {
		t.Errorf("the choices do not start with Wanda's invoice:\n%s", webtest.MainText(page))
	}
}
