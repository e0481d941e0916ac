package orders_test

import (
	"context"
	"net/http"
	"path"
	"reflect"
	"strconv"
	"testing"

	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/start"
	"coop/ui/web/internal/webtest"
)

// shopBeforeServices returns a shop whose rules are the last ones without services.
func shopBeforeServices(t *testing.T) webtest.PublicShop {
	street := nodetest.NewStreet()
	ana := nodetest.FoundWith(t, street, start.FoundAs{
		Name: "Willow Street", As: "Ana", Units: []string{"hour", "euro"}, Rules: member.BookedServices.Since() - 1,
	})
	bo := nodetest.Join(t, street, ana.Code(0), "Bo")
	street.Meet(ana, bo)
	bo.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, bo)
	nodetest.Decide([]string{"members:Bo"}, ana)
	nodetest.AwaitSame(ana, bo)
	return webtest.OpenPublicShop(ana, bo)
}

// send fills in a page's form as a browser would, and returns the page that follows.
func send(t *testing.T, u *webtest.User, at, do string, fields ...string) string {
	t.Helper()
	form, ok := webtest.FillForm(t, at, u.Get(at), do, fields...)
	if !ok {
		t.Fatalf("%s has no form %q", at, do)
	}
	return u.Submit(form)
}

func servicePages(t *testing.T, ctx context.Context) {
	ana := webtest.NewTemplateCoop(t, "worker").Ana
	ana.Does(tax.SetTax{Rates: []string{"20"}, From: "2024-01-01"})
	cleaning := webtest.PublishCleaning(ana)
	ana.Does(work.SaveService{Title: new("Cargo delivery"), Price: "18"})
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, ana).User, map[string]string{
		"services": "/services", "service-new": "/services/new", "service": cleaning,
	})
}

func serviceForms(t *testing.T, covered map[string]bool) {
	ana := webtest.NewTemplateCoop(t, "worker").Ana
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	cleaning := webtest.PublishCleaning(ana)
	f.Send("/services/new", "save", "title", "Cargo delivery", "amount", "18")
	f.Send(cleaning, "save", "amount", "25")
	f.Send(cleaning, "withdraw")
}

func TestOnePagePublishesAService(t *testing.T) {
	t.Parallel()
	house := webtest.NewTemplateCoop(t, "worker").Ana
	ana := webtest.OpenAsMember(t, house)
	webtest.WantText(t, send(t, ana, "/services/new", "save",
		"title", "Cargo delivery", "amount", "18.50", "least", "45 min", "notice", "2", "ask-0", "Pickup",
		"ask-1", "Drop-off", "closes-0", "18:00", "days-1", "Saturday", "opens-1", "20:00", "closes-1", "00:00",
	), "Cargo delivery", "Monday–Friday, 09:00–18:00", "Saturday, 20:00–24:00", "€18.50")
	want := client.Offer{
		Title: "Cargo delivery", Unit: "euro", Price: 1850, Least: 45, Notice: 120, Addresses: []string{"Pickup", "Drop-off"},
		Openings: []client.Opening{
			{Weekdays: 0b11111, From: 9 * 60, Until: 18 * 60}, {Weekdays: 0b100000, From: 20 * 60, Until: 24 * 60},
		},
	}
	service := work.Services(house.See().State)[0]
	if !reflect.DeepEqual(service.Offer, want) {
		t.Errorf("the service is %+v, want %+v", service.Offer, want)
	}

	page := "/services/" + service.ID.String()
	form, _ := webtest.FillForm(t, page, ana.Get(page), "save")
	form.Values.Del("days-1")
	webtest.WantNoText(t, ana.Submit(form), "Saturday")
	webtest.WantText(t, send(t, ana, page, "withdraw"), "Withdrawn")
	webtest.WantNoText(t, send(t, ana, page, "withdraw"), "Withdrawn")
}

func TestMistypedServiceIsRefusedAndKeepsTheTyping(t *testing.T) {
	t.Parallel()
	house := webtest.NewTemplateCoop(t, "worker").Ana
	webtest.PublishCleaning(house)
	ana := webtest.OpenAsMember(t, house)
	for _, test := range []struct{ field, typed, want string }{
		{"title", "home CLEANING", "already a service"},
		{"amount", "", "needs a price"},
		{"least", "soon", "isn't a length of time"},
		{"least", "9", "doesn't fit into any"},
		{"notice", "-1", "isn't a number of hours"},
		{"closes-0", "08:00", "don't end after they start"},
		{"opens-1", "08:00", "tick at least one day"},
	} {
		form, _ := webtest.FillForm(t, "/services/new", ana.Get("/services/new"), "save",
			"title", "Cargo", "amount", "18", "text", "Up to 80 kg", test.field, test.typed)
		page := ana.Submit(form)
		webtest.WantText(t, page, test.want)
		again, _ := webtest.FillForm(t, "/services/new", page, "save")
		if again.Values.Get("text") != "Up to 80 kg" || again.Values.Get(test.field) != test.typed {
			t.Errorf("after %s=%q, the form has %v", test.field, test.typed, again.Values)
		}
	}
	if n := len(work.Services(house.See().State)); n != 1 {
		t.Errorf("there are %d services", n)
	}
}

func TestOpenServiceFormKeepsWhatWasSavedMeanwhile(t *testing.T) {
	t.Parallel()
	ana := webtest.NewTemplateCoop(t, "worker").Ana
	webtest.CheckConcurrentEdits(t, webtest.OpenAsMember(t, ana), webtest.PublishCleaning(ana), "save",
		"amount", "26.00", "closes-1", "14:00", "text", "We bring the supplies.", "ask-1", "Key pickup", "per", "each")
}

func TestOnlyPlannersAreOfferedToEditServices(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, true, "Bo")
	page := webtest.PublishCleaning(ana)
	nodetest.AwaitSame(ana, others[0])
	bo := webtest.OpenAsMember(t, others[0])
	webtest.CheckPageTexts(t, bo, "/services", "Home cleaning", "€24.00 an hour", "!New service")
	webtest.WantText(t, bo.PostExpecting(page, http.StatusConflict, "do", "save", "amount", "1"), "job planners")
}

func TestUpgradeBringsServicesInPlaceOfTheCoopsListings(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	s := shopBeforeServices(t)
	ana := webtest.OpenAsMember(t, s.Ana)
	webtest.CheckPageTexts(t, ana, "/services/new", "Propose the upgrade", "!Publish service")
	send(t, ana, "/clients", "offer")

	nodetest.Decide([]string{"storefront:host=Bo"}, s.Ana, s.Bo)
	host, version := s.Bo.DataDir.Device(), member.BookedServices.Since()
	id := s.Do(s.Ana, decide.OpenProposal{Title: "Upgrade", Effects: []string{"rules:" + strconv.FormatInt(version, 10)}})
	s.Do(s.Bo, decide.Vote{Proposal: id, Option: "yes"})
	s.Bo.Close()
	s.Ana.HearsRules(host, version-1)
	webtest.CheckPageTexts(t, webtest.OpenAsMember(t, s.Ana), "/decisions/"+id, "host, Bo, is not known to have updated")
	s.Ana.HearsRules(host, version)
	ana = webtest.OpenAsMember(t, s.Ana) // her node has restarted
	webtest.CheckPageTexts(t, ana, "/decisions/"+id, "!is not known to have updated")
	s.Ana.Does(decide.Vote{Proposal: id, Option: "yes"})

	webtest.CheckPageTexts(t, ana, "/services", "New service", "!Propose the upgrade")
	webtest.CheckPageTexts(t, ana, "/clients", "Stop offering as the co-op", "!Offer as the co-op")
	s.Ana.Refuses(work.OfferService{Listing: path.Base(s.Jam)}, "service/replaces-offer")
}
