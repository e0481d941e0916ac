package web_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/start"
	"coop/ui/web/internal/webtest"
)

// jobsWorld has a booking that waits, and two jobs that their customers want to cancel. Another planner has also
// declined both, and one has lost its worker.
func jobsWorld(t *testing.T, day time.Time) *world {
	c := newSmallCoop(t, day, 0)
	webtest.PublishCleaning(c.ana)
	webtest.BookCleaning(t, c.ana, "Lena Fischer", "21 Canal Walk", 1)
	var job record.ID
	for i, name := range []string{"Omar Haddad", "Rosa Quinn"} { // a visitor opens only one job's page
		request := webtest.BookCleaning(t, c.ana, name, "7 Quarry Hill", 2+i)
		job = client.JobID(request)
		c.do(c.ana, `book-job {"request": %q, "workers": ["Bo"]}`, request)
		c.do(c.ana, `price-job {"job": %q, "total": "90"}`, job)
		webtest.AskToCancel(t, c.ana, request)
		webtest.RefuseMeanwhile(t, c.ana, request)
	}
	c.do(c.bo, `decline-visit {"job": %q}`, job)
	w := corner(t, "jobs|services", c.ana, c.bo)
	w.addVisitor("a planner on older rules", webtest.OpenAsMember(t, beforeServices(t))).stayIn("jobs|clients|services")
	return w
}

// beforeServices returns the planner of a co-op whose rules have no services yet, and who has a public listing.
func beforeServices(t *testing.T) *nodetest.House {
	ana := nodetest.FoundWith(t, nodetest.NewStreet(), start.FoundAs{
		Name: "Wheels", As: "Ana", Template: "worker", Rules: member.BookedServices.Since() - 1,
	})
	c := &oddCoop{t: t, ana: ana, present: []*nodetest.House{ana}}
	nodetest.Decide([]string{"storefront:address=shop.example.org"}, ana)
	cleaning := c.do(ana, `add-listing {"kind": "offer", "title": "Cleaning", "price": "24 euro"}`)
	c.do(ana, `publish-listings {"listings": [%q]}`, cleaning)
	return ana
}
