package web_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/target"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// BenchmarkTargetDeliveryMarks measures what the marks add to a page of listings with 400 households (target 10%).
// None of the listings has been delivered, so that each has a mark and every device is examined.
func BenchmarkTargetDeliveryMarks(b *testing.B) {
	c := enrol(b, 400)
	c.fillOrder(6)
	c.Reopen()
	for i := range 50 {
		c.Does(market.AddListing{ListingFields: webtest.ListingCalled(fmt.Sprint("Bread ", i))})
	}
	ana := webtest.OpenAsMember(b, c.House)
	views := [2]func(*api.Presenter){func(pr *api.Presenter) { pr.Me.Devices = nil }, func(*api.Presenter) {}} // without and with marks
	var took [2][]time.Duration
	var marks [2]int
	for b.Loop() {
		for i := range 402 {
			began := time.Now()
			page := ana.ShowWith("/offers", views[i%2])
			took[i%2] = append(took[i%2], time.Since(began))
			marks[i%2] = strings.Count(page, "Not delivered yet")
		}
	}
	if marks[0] > 0 || marks[1] == 0 {
		b.Fatalf("the pages have %v marks", marks)
	}
	median := func(all []time.Duration) float64 { slices.Sort(all); return all[len(all)/2].Seconds() }
	b.ReportMetric(float64(marks[1]), "marks")
	b.ReportMetric(1000*median(took[1]), "page-ms")
	target.AtMost(b, 100*(median(took[1])/median(took[0])-1), "%-slower", 10)
}
