package people_test

import (
	"context"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/market"
	"coop/node/service/messages"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func sealedPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo := others[0]
	do := func(h *nodetest.House, cmd command.Command) string {
		defer nodetest.AwaitSame(append(others, ana)...)
		return h.Does(cmd).String()
	}
	nodetest.Decide([]string{"bylaw:privacy=balances"}, ana, bo)
	repair := do(bo, market.AddListing{ListingFields: webtest.ListingCalled("Bike repair")})
	do(ana, messages.SendMessage{To: "Bo", Text: "Could you look at my brakes on Friday?", About: repair})
	do(bo, messages.SendMessage{To: "Ana", Text: "Yes, come at six.\n14 Alder Row, second bell."})
	do(bo, people.SavePrivateDetails{LegalName: new("Bo Lindqvist"), Address: new("14 Alder Row"), Phone: new("555 0134")})
	do(bo, payments.Request{Who: "Ana", Amount: "1", Message: "New brake pads"})
	request := ana.See().State.Ledger.Pending(ana.See().Me.ID)[0].ID.String()
	a := webtest.SignIn(t, ctx, ana)
	webtest.CheckPages(t, ctx, a, map[string]string{"home-message": "/", "messages": "/messages"})
	webtest.CheckPages(t, ctx, a, map[string]string{
		"conversation": "/messages/" + webtest.IDOf(bo), "private-note": "/payments/" + request,
		"private-details": webtest.PageOfPerson(bo) + "/details", "private-register": "/people/details",
	})
}

func sealedForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	a := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	a.Send("/messages/"+webtest.IDOf(others[0]), "send", "text", "Hello")
	a.Send("/messages/"+webtest.IDOf(others[0]), "erase")
	a.Send(webtest.PageOfPerson(others[0])+"/details", "save", "phone", "555 0134")
	a.Send(webtest.PageOfPerson(others[0])+"/details", "erase")
}

func TestMessagesAreAnnouncedOncePerSender(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, false, "Bo", "Chi")
	bo, a, withBo := others[0], webtest.OpenAsMember(t, ana), "/messages/"+webtest.IDOf(others[0])
	wantRows := func(when string, want int) {
		t.Helper()
		nodetest.AwaitSame(append(others, ana)...)
		if got := strings.Count(webtest.MainText(a.Get("/")), "has written to you"); got != want {
			t.Errorf("%s, Home has %d rows, want %d", when, got, want)
		}
		reminders := nodetest.Ask(others[1], func(v *view.View) (n int) { // as the always-on node finds them
			theirs := service.ViewOfDevice(v, ana.DataDir.Device().Public(), service.Ignored(ana.See()))
			for _, item := range service.Reminders(theirs, func(r reason.Reason) string { return r.Error() }) {
				if item.Text == reason.New("task/message").Error() {
					n++
				}
			}
			return n
		})
		if reminders != want {
			t.Errorf("%s, there are %d reminders without a name, want %d", when, reminders, want)
		}
	}
	first := bo.Does(messages.SendMessage{To: "Ana", Text: "<img src=x> שרה"})
	bo.Does(messages.SendMessage{To: "Ana", Text: "The ladder"})
	others[1].Does(messages.SendMessage{To: "Ana", Text: "Jam"})
	wantRows("at first", 2)
	webtest.CheckHarmless(t, withBo, a.Get(withBo))
	wantRows("after reading", 1)
	webtest.CheckPageTexts(t, a, "/messages?q=ladder", "The ladder", "!Jam")

	a.Post(withBo, "do", "mute")
	bo.Does(messages.SendMessage{To: "Ana", Text: "Again"})
	bo.Does(messages.EraseMessage{ID: first.String()})
	wantRows("while Bo is muted", 1)
	webtest.CheckPageTexts(t, a, withBo, "Again", "!img src")
	a.Post(withBo, "do", "unmute")
	bo.Does(messages.SendMessage{To: "Ana", Text: "And again"})
	wantRows("afterwards", 2)
}

func TestPersonIsToldOfChangedPrivateDetails(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	a, b, page := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0]), webtest.PageOfPerson(others[0])+"/details"
	webtest.WantText(t, a.Post(page, "do", "save", "phone", "=555"), "only membership admin")
	nodetest.AwaitSame(ana, others[0])
	webtest.CheckPageTexts(t, b, "/news", "changed your private details")
	if !strings.Contains(b.Get(page), `name="phone" value="=555"`) {
		t.Error("Bo's form lacks the number")
	}
	if file, _ := a.Fetch("/people/details?save=csv"); !strings.Contains(file, "'=555") {
		t.Errorf("the register lacks the number, or has it as a formula:\n%s", file)
	}
}

func TestOpenFormKeepsPersonalFieldsThatWereSavedMeanwhile(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, false)
	a := webtest.OpenAsMember(t, ana)
	for _, c := range []struct {
		page, do, field string
		meanwhile       command.Command
	}{
		{webtest.PageOfPerson(ana) + "/details", "save", "phone", people.SavePrivateDetails{Email: new("ana@alder")}},
		{"/people/profile", "", "skills", people.SaveProfile{Contact: new("ana@alder")}},
	} {
		form, _ := webtest.FillForm(t, c.page, a.Get(c.page), c.do, c.field, "555 0134")
		ana.Does(c.meanwhile)
		a.Submit(form)
		if page := a.Get(c.page); !strings.Contains(page, "ana@alder") || !strings.Contains(page, "555 0134") {
			t.Errorf("%s lacks one of the two changes", c.page)
		}
		form, _ = webtest.FillForm(t, c.page, a.Get(c.page), c.do, c.field, "")
		a.Submit(form)
		if page := a.Get(c.page); !strings.Contains(page, "ana@alder") || strings.Contains(page, "555 0134") {
			t.Errorf("%s did not lose exactly the emptied field", c.page)
		}
	}
}
