package web_test

import (
	"testing"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/nodetest"
)

// TestTasksOnHome checks that one click on Home proposes the guests, and that a task can be dismissed.
func TestTasksOnHome(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	a := sit(t, ana)
	page := a.get("/")
	says(t, page, "New guests", "Propose membership for Bo")
	says(t, a.post("/", "do", "propose-guests", "who", value(t, page, "who")), "Bo")
	hush(t, a.get("/"), "New guests")

	ana.Votes(nodetest.Ask(ana, func(d *desk.Desk) record.ID { return d.Open()[0].ID }), "yes")
	nodetest.AwaitSame(ana, others[0])
	nodetest.Decide([]string{"budget:Bo,3 euro,Paint,0,0"}, ana, others[0])
	page = a.get("/")
	says(t, page, "To pay", "Paint", "Review and pay")
	hush(t, a.post("/", "do", "dismiss", "key", value(t, page, "key")), "Review and pay")
}
