package web_test

import (
	"testing"

	"coop/internal/lab/couriers"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/usage"
	"coop/node/service/billing"
	"coop/ui/web/internal/webtest"
)

// BenchmarkTargetBookedJobs opens the everyday pages of a co-op with five years of 40 jobs a day. The target for each
// is 50 ms. With -short, it has 90 days.
func BenchmarkTargetBookedJobs(b *testing.B) {
	days := 5 * 365
	if testing.Short() {
		days = 90
	}
	street := nodetest.NewStreet()
	house := nodetest.FoundWith(b, street, couriers.Founding)
	couriers.AddJobs(b, street, house, days)
	ana := webtest.OpenAsMember(b, house)
	for _, page := range []struct{ name, path, want string }{
		{"day", "/jobs", "Cargo"},
		{"home", "/", "Cargo"},
		{"invoices", "/invoices", "booked jobs"},
		{"confirm", "/billing/jobs", "Customer 39"},
	} {
		webtest.WantText(b, ana.Get(page.path), page.want)
		const runs = 9
		before := usage.CPU()
		webtest.WithinMilliseconds(b, page.name, 50, runs, func() { ana.Get(page.path) })
		b.Logf("%s takes %v of processor time", page.name, (usage.CPU()-before)/runs)
	}
	webtest.ReportMilliseconds(b, "issue", 1, func() { house.Does(billing.InvoiceJobs{}) })
	webtest.ReportMilliseconds(b, "home-after-issue", 1, func() { ana.Get("/") })
}
