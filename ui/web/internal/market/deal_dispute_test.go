package market_test

import (
	"strings"
	"testing"

	"coop/crdt/rules/deal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// TestDisputeIsMediated checks that a dispute gives a third member a task until the members vote on it.
func TestDisputeIsMediated(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	do := func(h *nodetest.House, cmd command.Command) string {
		defer nodetest.AwaitSame(ana, bo, chiara)
		return h.Does(cmd).String()
	}
	saw := do(ana, market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Saw"), Price: new("1 euro")}})
	id := do(bo, market.RequestDeal{Listing: saw})
	do(ana, market.AcceptDeal{Deal: id})
	do(bo, market.DisputeDeal{Deal: id})
	a, b, c := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo), webtest.OpenAsMember(t, chiara)
	for _, party := range []*webtest.User{a, b} {
		webtest.WantOnPage(t, party, "/news", "Bo reported a problem with")
		webtest.WantOnPage(t, party, "/deals/"+id, "Asked to help settle it: Chiara")
	}
	webtest.WantOnPage(t, c, "/news", "you are asked to help settle it")
	webtest.WantOnPage(t, c, "/", "settle their dispute")
	webtest.WantOnPage(t, c, "/deals/"+id, "Ask the members to decide")

	do(chiara, decide.OpenProposal{Title: "Half", Effects: []string{"settle:" + id + ",0.50"}})
	if home := webtest.MainText(c.Get("/")); strings.Contains(home, "settle their dispute") {
		t.Errorf("the task stays during the vote:\n%s", home)
	}
}

// TestBookingInCalendarFile checks that a booking of whole days covers just those days.
func TestBookingInCalendarFile(t *testing.T) {
	tr := newTraders(t)
	van := tr.postListing(tr.ana, "offer", "Van", "1 euro")
	tr.do(tr.ana, market.SetStock{Listing: van, Mode: "bookable"})
	id := tr.do(tr.bo, market.RequestDeal{Listing: van, From: "2099-12-28", Until: "2099-12-29"})
	if x, _ := view.FindDeal(tr.ana.See().State, id); x.Status == deal.Requested {
		tr.do(tr.ana, market.AcceptDeal{Deal: id})
	}
	webtest.WantOnPage(t, webtest.OpenAsMember(t, tr.bo), "/deals/"+id, "28 December 2099 – 29 December 2099")
	webtest.WantInCalendar(t, tr.bo, "DTSTART;VALUE=DATE:20991228", "DTEND;VALUE=DATE:20991230")
}
