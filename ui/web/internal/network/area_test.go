package network_test

import (
	"context"
	"regexp"
	"testing"
	"time"

	"coop/crdt/record"
	rules "coop/crdt/rules/network"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/outside"
	"coop/node/service/market"
	"coop/node/service/networks"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/ui/api/booksapi"
	"coop/ui/api/marketapi"
	"coop/ui/web/internal/network"
	"coop/ui/web/internal/webtest"
)

// valley is in a network with Hill. Ana is its delegate, and has copied one of Hill's offers.
type valley struct {
	ana, bo *nodetest.House
	lesson  string
}

const teacher = "Hill/7KQ2M"

var teacherAt = outside.At(record.ID{2}, "7KQ2M")

func newValley(t *testing.T) valley {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	own, hill := record.ID{1}, record.ID{2}
	nodetest.Decide([]string{"network:Ring/" + own.String() + ",20 hour,Ana"}, ana, others[0])
	ana.Does(webtest.SignedAsIs{Kind: rules.KindReport, Body: rules.Report{
		AsOf: 9, Limit: 1500, Votes: []string{"Admit Moor"}, Unbooked: 200,
		Peers: []rules.Peer{{ID: own, Name: "Valley", Scale: 2}, {ID: hill, Name: "Hill", Scale: 1}},
	}})
	l := webtest.ListingCalled("Guitar lesson")
	l.Text, l.Price, l.Expires = new("For beginners"), new("1.5 hour"), new(time.Now().AddDate(0, 1, 0).UnixMilli())
	l.Tags = new(outside.Copy{Address: teacherAt}.Draft().Tags)
	id := ana.Does(market.AddListing{ListingFields: l})
	nodetest.AwaitSame(ana, others[0])
	return valley{ana, others[0], id.String()}
}

func TestPages(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	webtest.CheckEveryPage(t, network.Area, webtest.PageGroups{"network": func(t *testing.T, ctx context.Context) {
		v := newValley(t)
		v.bo.Does(networks.AskNetwork{Listing: v.lesson, Text: "Do you teach children? Call 555 0100."})
		v.bo.Does(payments.Pay{Who: teacher, Amount: "1.5"})
		nodetest.AwaitSame(v.ana, v.bo)
		a := webtest.OpenAsMember(t, v.ana)
		webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
		webtest.CheckPages(t, ctx, a, map[string]string{
			"network": "/network", "network-pay": "/network/pay", "network-listing": "/shared/" + v.lesson,
			"order-file": "/order-file", "network-terms": "/network/terms", "network-leave": "/network/leave",
		})
		webtest.CheckRedirect(t, a, "/network/about/"+v.lesson, "/network")
	}, "network-setup": func(t *testing.T, ctx context.Context) {
		vera := newOfficer(t, nodetest.NewStreet(), "Valley", "hour")
		webtest.Run(t, ctx, webtest.Navigate(vera.BaseURL+vera.Server.Ticket()))
		webtest.CheckPages(t, ctx, vera.User, map[string]string{"network-setup-start": setup})
		vera.send(setup, "found", "name", "Ring")
		webtest.CheckPages(t, ctx, vera.User, map[string]string{"network-setup": setup})
	}})
}

func TestEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	webtest.CheckEveryForm(t, network.Area, orderFileForm, setupForms, termsForms, func(t *testing.T, covered map[string]bool) {
		v := newValley(t)
		a := webtest.FormTrial{User: webtest.OpenAsMember(t, v.ana), T: t, Covered: covered}
		a.Send("/shared/"+v.lesson, "ask", "text", "Call me")
		a.Send("/network", "pass")
		a.Send("/shared/"+v.lesson, "hide", "why", "Spam")
		a.Send("/network/pay", "sign", "to", teacher, "amount", "1.5")
		nodetest.AwaitSame(v.ana, v.bo)
		v.bo.Does(payments.Pay{Who: teacher, Amount: "1"})
		nodetest.Decide([]string{"network:,0 hour,Ana"}, v.bo, v.ana)
		v.ana.Sleep(outside.LateAfter)
		a.Send("/network", "arrived")
		a.Send("/network", "return")
	})
}

func TestMemberPaysForASharedOffer(t *testing.T) {
	v := newValley(t)
	bo := webtest.OpenAsMember(t, v.bo)
	webtest.WantOnPage(t, bo, "/offers", "Hill")
	webtest.WantOnPage(t, bo, "/network/about/"+v.lesson, "Address for payments")
	webtest.WantOnPage(t, bo, "/offers/"+v.lesson, "Offered by someone in Hill")
	webtest.WantOnPage(t, bo, webtest.PageOfPerson(v.ana), "Valley/"+outside.Code(v.ana.See().Me.ID))
	webtest.WantText(t, bo.Post("/money/pay", "do", "look", "to", teacher, "amount", "1"), "in another co-op")
	for _, wrong := range [][3]string{
		{"Ana", "1", "to"}, {"Hull/7KQ2M", "1", "to"}, {teacher, "0.25", "amount"}, {teacher, "21", "amount"},
	} {
		form, _ := webtest.FillForm(t, "/network/pay", bo.Get("/network/pay"), "look", "to", wrong[0], "amount", wrong[1])
		page := bo.Submit(form)
		if got := webtest.MarkedFields(t, page); got != wrong[2] {
			t.Errorf("%q marks %q", wrong, got)
		}
	}
	webtest.WantText(t, bo.Post("/network/pay", "do", "sign", "to", "hill/7kq2m", "amount", "1"), "On its way to "+teacher)
	webtest.WantText(t, bo.Post("/network/pay", "do", "look", "to", teacher, "amount", "1"), "You recently sent")

	nodetest.Decide([]string{"bylaw:privacy=trades"}, v.ana, v.bo)
	hidden := v.ana.Does(payments.Pay{Who: teacher, Amount: "3"})
	nodetest.AwaitSame(v.ana, v.bo)
	webtest.WantOnPage(t, bo, "/payments/"+hidden.String(), "Hidden for privacy")
	webtest.WantNoText(t, bo.Get("/network"), hidden.Short())
}

func TestPaymentToAnAddressKeepsWhatWasTyped(t *testing.T) {
	v := newValley(t)
	bo := webtest.OpenAsMember(t, v.bo)
	day := time.Now().AddDate(0, 0, -2).Format(time.DateOnly)
	page := bo.Post("/money/pay", "do", "look", "to", teacher, "amount", "2", "note", "birthday", "gift", "1", "day", day)
	for _, step := range []string{"look", "change", "look", "sign"} {
		form, _ := webtest.FillForm(t, "/network/pay", page, step)
		page = bo.Submit(form)
	}
	sent := query(t, v.bo, booksapi.StatementRoute, booksapi.StatementRequest{Latest: true}).Movements[0]
	if sent.Note != "Gift: birthday" || sent.Day != day {
		t.Errorf("the payment has the note %q and the day %q", sent.Note, sent.Day)
	}

	nodetest.Decide([]string{"bylaw:privacy=trades"}, v.ana, v.bo)
	private := []string{"to", teacher, "amount", "1", "message", "for the clinic"}
	form, _ := webtest.FillForm(t, "/money/pay", bo.Get("/money/pay"), "look", private...)
	page = bo.Submit(form)
	webtest.WantText(t, page, "does not reach another co-op")
	if form, _ = webtest.FillForm(t, "/money/pay", page, "look"); form.Values.Get("message") != "for the clinic" {
		t.Errorf("the private note is not kept: %v", form.Values)
	}
}

func TestSharingIsOfferedOnlyInANetwork(t *testing.T) {
	alone := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Cy"))
	for _, path := range []string{"/offers/new", "/more", "/money"} {
		webtest.WantNoText(t, alone.Get(path), "network", "Other co-ops")
	}
	bo := webtest.OpenAsMember(t, newValley(t).bo)
	submit := func(path string, want bool, fields ...string) string {
		t.Helper()
		form, _ := webtest.FillForm(t, path, bo.Get(path), "", fields...)
		page := webtest.PagePath(bo.Submit(form))
		if l := query(t, bo.House, marketapi.ListingsRoute, marketapi.ListingsRequest{Mine: true}).Listings[0]; l.Shared != want {
			t.Errorf("after %q, shared is %v", fields, l.Shared)
		}
		return page
	}
	edit := submit("/offers/new", true, "title", "Soup", "shared", "1") + "/edit"
	submit(edit, true, "title", "Stew")
	submit(edit, false, "shared", "")
}

func TestHelperFollowsASlipToAnotherCoop(t *testing.T) {
	v := newValley(t)
	admission := v.ana.Does(people.ProposeWithoutDevice{Names: []string{"Pia"}, Helpers: []string{"Ana"}})
	v.ana.Votes(admission, "yes")
	nodetest.AwaitSame(v.ana, v.bo)
	v.bo.Votes(admission, "yes")
	nodetest.AwaitSame(v.ana, v.bo)
	slip := payments.Slip{Day: time.Now().Format(time.DateOnly), From: "Pia", To: "Híll/7KQ2M", Amount: "3"}
	id, ana := v.ana.Does(payments.EnterSlips{Slips: []payments.Slip{slip}}), webtest.OpenAsMember(t, v.ana)
	webtest.WantOnPage(t, ana, "/slips", "On its way to "+teacher)
	webtest.WantNoText(t, ana.Get("/payments/"+id.String()), "Propose a correction")
	v.ana.Does(webtest.SignedAsIs{Kind: rules.KindFinish, Body: rules.FinishBody{Payment: id, Refusal: rules.NoAddress}})
	for _, path := range []string{"/", "/slips", "/network"} {
		webtest.WantOnPage(t, ana, path, "to "+teacher+" returned")
	}
}

func TestChangeOfTermsStartsFromThePresentDelegates(t *testing.T) {
	const path = "/decisions/new?what=network"
	v := newValley(t)
	ticked := regexp.MustCompile(`name="who" value="(\w+)"[^>]* checked`)
	got := ticked.FindAllStringSubmatch(webtest.OpenAsMember(t, v.bo).Get(path), -1)
	if len(got) != 1 || got[0][1] != webtest.IDOf(v.ana) {
		t.Errorf("the form has %q", got)
	}
}
