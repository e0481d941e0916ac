package web_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/target"
	"coop/node/service/billing"
	"coop/node/service/people"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// BenchmarkTargetInvoiceDrafts drafts a month's invoices for 100 clients. Eighty workers have an entry for each weekday
// of five years, and all earlier months are billed. The targets are 2 s and 200 MB.
func BenchmarkTargetInvoiceDrafts(b *testing.B) {
	const workers, clients, months = 80, 100, 60
	h := nodetest.Found(b, nodetest.NewStreet(), "Ana", "euro")
	var names []string
	for i := range workers {
		names = append(names, fmt.Sprint("Worker ", i))
	}
	h.Votes(h.Does(people.ProposeWithoutDevice{Names: names, Helpers: []string{"Ana"}}), "yes")
	h.Does(tax.SetTax{Rates: []string{"19"}, From: "2000-01-01"})
	h.Does(billing.SetUpBilling{Address: new("1 Mill Lane"), TaxNumber: new("DE123456789")})
	for i := range clients {
		h.Does(work.SaveClient{Client: fmt.Sprint("Client ", i), New: true, Rate: "28.50", Address: new("2 Elm Road")})
	}
	v := h.See()
	var through string
	for m := range months {
		if m > 0 {
			h.Does(billing.IssueInvoices{Through: through})
		}
		first, last := view.MonthAround(bank.DayOf(v.Now.AddDate(0, m-months, 1-v.Now.Day())))
		var lines []hours.Line
		for day := first; day <= last; day++ {
			for id := range v.State.People.Members.All() {
				if client := fmt.Sprint("Client ", len(lines)%clients); id != v.Me.ID && day%7 < 5 {
					purpose := hours.Purpose{Client: order.SupplierID(v.State.People.Coop, client)}
					lines = append(lines, hours.Line{Worker: id, Day: day, Minutes: 380, Purpose: purpose})
				}
			}
		}
		for some := range slices.Chunk(lines, hours.MaxLines) {
			h.Does(webtest.SignedAsIs{Kind: hours.KindAdd, Body: hours.AddBody{Lines: some}})
		}
		through = last.String()
	}
	h.Reopen()
	ana := webtest.OpenAsMember(b, h)
	draft := func() { webtest.WantText(b, ana.Get("/billing?through="+through), "Issue 100 invoices") }
	target.AtMost(b, webtest.PeakMegabytes(draft), "drafts-MB", 200)
	webtest.WithinMilliseconds(b, "drafts", 2000, 5, draft)
	webtest.ReportMilliseconds(b, "issue", 1, func() { h.Does(billing.IssueInvoices{Through: through}) })
}
