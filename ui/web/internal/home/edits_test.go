package home_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/billing"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// larder is a co-op in which Ana and Cleo are both buyers and treasurers. Ana's laptop is the teller.
type larder struct {
	street       *nodetest.Street
	ana, cleo    *nodetest.House
	mill, client string // the IDs of a supplier and a client
}

func newLarder(t *testing.T) larder {
	l := larder{street: nodetest.NewStreet()}
	l.ana = nodetest.FoundWith(t, l.street, start.FoundAs{Name: "Larder", As: "Ana", Units: []string{"euro"}})
	l.cleo = nodetest.Join(t, l.street, l.ana.Code(0), "Cleo")
	l.street.Meet(l.ana, l.cleo)
	l.cleo.Await("joined", nodetest.Joined)
	l.ana.Votes(l.ana.Does(decide.OpenProposal{Title: "Roles", Effects: []string{
		"members:Cleo", "office:Ana,buyer", "office:Cleo,buyer", "office:Cleo,treasurer",
	}}), "yes")
	l.ana.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile("supplier,code,name,price,unit\nMill,rye,Rye,2.00,1 kg\n")})
	l.ana.Does(work.SaveClient{Client: "Elm", New: true, Rate: "28"})
	id := l.ana.See().State.People.Coop
	l.mill, l.client = order.SupplierID(id, "Mill").String(), order.SupplierID(id, "Elm").String()
	nodetest.AwaitSame(l.ana, l.cleo)
	return l
}

// clash gives two commands apart, so that Cleo's waits.
func (l larder) clash(first, second command.Command) {
	nodetest.AwaitSame(l.ana, l.cleo)
	l.street.Part(l.cleo)
	l.ana.Does(first)
	l.ana.Await("it is confirmed", func(v *view.View) bool { return v.State.Provisional() == 0 })
	l.cleo.Does(second)
	l.street.Meet(l.ana, l.cleo)
	nodetest.AwaitSame(l.ana, l.cleo)
}

func (l larder) clashOverRye(price string) {
	l.clash(orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye", Price: new("9" + price), Measure: new("5 kg")},
		orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye", Price: &price})
}

func (l larder) clashOverFee() {
	l.clash(billing.SetClientPrice{Client: "Elm", Text: "Daily cleaning", Amount: "1200", Per: "month"},
		billing.SetClientPrice{Client: "Elm", Text: "Daily cleaning", Amount: "1350", Per: "month"})
}

func submit(t *testing.T, u *webtest.User, at, page, do string, fields ...string) string {
	t.Helper()
	form, ok := webtest.FillForm(t, at, page, do, fields...)
	if !ok {
		t.Fatalf("%s has no form %q:\n%s", at, do, webtest.MainText(page))
	}
	return u.Submit(form)
}

func TestClashIsShownWithBothValuesAndSettled(t *testing.T) {
	l := newLarder(t)
	l.clashOverRye("2.10")
	ana, cleo := webtest.OpenAsMember(t, l.ana), webtest.OpenAsMember(t, l.cleo)
	webtest.WantText(t, cleo.Get("/"), "Your change to \"Rye\" (Mill) clashed with one that Ana made at the same time", "Compare")
	webtest.WantText(t, cleo.Get("/edits"), "€2.10 for 1 kg", "€92.10 for 5 kg", "Use mine", "Keep theirs")
	webtest.WantNoText(t, ana.Get("/"), "is waiting")
	supplier := "/suppliers/" + l.mill
	page := ana.Get(supplier)
	webtest.WantText(t, page, "Cleo's change to \"Rye\" (Mill) is waiting", "Apply", "Discard")

	page = submit(t, ana, supplier, page, "apply")
	webtest.WantText(t, page, "The change is saved.", "2.10")
	webtest.WantNoText(t, page, "92.10")
	nodetest.AwaitSame(l.ana, l.cleo)
	webtest.WantText(t, cleo.Get("/edits"), "No changes are waiting.")
}

func TestAnswerReturnsOnlyToThisSite(t *testing.T) {
	l := newLarder(t)
	l.clashOverRye("2.10")
	cleo := webtest.OpenAsMember(t, l.cleo)
	webtest.WantText(t, submit(t, cleo, "/edits", cleo.Get("/edits"), "discard", "back", "//edits"), "The change was discarded.")
}

// TestOldFormsMergeOrAsk opens each form three times. The first two change different fields, and the third changes one
// of those again.
func TestOldFormsMergeOrAsk(t *testing.T) {
	l := newLarder(t)
	l.ana.Does(tax.SetTax{Rates: []string{"19"}, From: "2020-01-01"})
	opened := l.ana.Does(orders.OpenOrder{Supplier: "Mill"}).String()
	jam := l.ana.Does(market.AddListing{ListingFields: webtest.ListingCalled("Jam")}).String()
	l.ana.Does(market.SetStock{Listing: jam})
	l.ana.Does(service.ChooseParts{Main: "orders"})
	l.ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Code: "oil", Name: "Oil", Price: "5"}}})
	meeting := l.ana.Does(decide.CallMeeting{Title: "AGM", Start: "2040-05-01 18:00", Agenda: "1. Accounts", Chair: "Ana",
		Secretary: "Cleo"})
	for m := range l.ana.See().State.Meetings.AllOpen() {
		meeting = m.ID
	}
	ana := webtest.OpenAsMember(t, l.ana)
	for _, c := range []struct{ at, do, other, otherValue, field, theirs, mine string }{
		{"/invoices/tax?show=settings", "save", "name", "MwSt", "rates", "20%", "21%"},
		{"/billing/setup", "save", "name", "Larder eG", "footer", "Thanks", "Cheers"},
		{"/billing/terms/" + l.client, "save", "service", "Cleaning", "exemption", "Small", "Charity"},
		{"/books/categories/rent", "save", "name", "Lease", "number", "4210", "4220"},
		{"/orders/" + opened + "/articles?article=rye", "correct", "note", "stoneground", "net", "1.35", "1.40"},
		{"/suppliers/" + l.mill + "/article?article=rye", "save", "note", "dark", "price", "2.20", "2.30"},
		{"/suppliers/" + l.mill + "/details?article=rye", "save", "limit", "12", "description", "Dark", "Light"},
		{"/suppliers/" + l.mill, "note", "email", "mill@example.org", "note", "No. 17", "No. 18"},
		{"/shop/stock?item=oil", "save", "name", "Olive oil", "price", "6.00", "7.00"},
		{"/offers/" + jam + "/stock", "", "mode", "bookable", "count", "5", "6"},
		{"/meetings/" + meeting.String() + "/edit", "", "place", "Library", "agenda", "1. The van", "1. The roof"},
		{"/clients/" + l.client + "/edit", "save", "email", "elm@example.org", "address", "1 Elm Row", "2 Elm Row"},
		{"/clients/" + l.client, "notes", "", "", "text", "Door code 4711", "The dog bites"},
		{"/people/" + webtest.IDOf(l.ana) + "/details", "save", "phone", "555 0134", "address", "14 Alder Row", "15 Alder Row"},
		{"/manage/menus", "save", "", "", "main", "shop", "shifts"},
	} {
		t.Run(webtest.PatternOf(strings.Split(c.at, "?")[0]), func(t *testing.T) {
			first, second, third := ana.Get(c.at), ana.Get(c.at), ana.Get(c.at)
			want := func(field, value string) {
				t.Helper()
				form, _ := webtest.FillForm(t, c.at, ana.Get(c.at), c.do)
				if got := form.Values[field]; field != "" && !slices.Equal(got, []string{value}) {
					t.Errorf("the field %s has %q, want %q", field, got, value)
				}
			}
			submit(t, ana, c.at, first, c.do, c.field, c.theirs)
			if c.other != "" {
				submit(t, ana, c.at, second, c.do, c.other, c.otherValue)
			}
			want(c.field, c.theirs)
			want(c.other, c.otherValue)

			stopped := submit(t, ana, c.at, third, c.do, c.field, c.mine)
			webtest.WantText(t, stopped, "while this form was open", "Your change", "Saved now", "Use mine", "Keep theirs")
			want(c.field, c.theirs)
			_, page, _ := strings.Cut(stopped, "</section>")
			if kept, _ := webtest.FillForm(t, c.at, page, c.do); kept.Values.Get(c.field) != c.mine {
				t.Errorf("the stopped form has %q in place of what was typed", kept.Values.Get(c.field))
			}
			question, _, _ := strings.Cut(stopped, "</section>")
			submit(t, ana, c.at, question, c.do)
			want(c.field, c.mine)
			want(c.other, c.otherValue)
		})
	}
}

func TestOldFormKeepsAPartOfTheMenusThatWasHiddenMeanwhile(t *testing.T) {
	l := newLarder(t)
	ana := webtest.OpenAsMember(t, l.ana)
	form := ana.Get("/manage/menus")
	l.ana.Does(service.ChooseParts{Hide: []string{"dues"}})
	submit(t, ana, "/manage/menus", form, "save", "main", "shop")
	if c := l.ana.See().State.Menus.Choice(); c.Main != "shop" || c.Uses("dues") {
		t.Errorf("the menus are %+v", c)
	}
}

func TestOldFormBringsItsSizeWithItsPrice(t *testing.T) {
	l := newLarder(t)
	ana := webtest.OpenAsMember(t, l.ana)
	at := "/suppliers/" + l.mill + "/article?article=rye"
	form := ana.Get(at)
	l.cleo.Does(orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye", Price: new("9.00"), Measure: new("5 kg")})
	nodetest.AwaitSame(l.ana, l.cleo)
	webtest.WantText(t, submit(t, ana, at, form, "save", "price", "2.10"),
		"This was changed by Cleo while your form was open", "€2.10 for 1 kg", "€9.00 for 5 kg")
}

func TestOldFormAsksBeforeReplacingAComment(t *testing.T) {
	l := newLarder(t)
	jam := l.ana.Does(market.AddListing{ListingFields: webtest.ListingCalled("Jam")}).String()
	id := l.ana.Does(market.Comment{About: jam, Text: "Plum"}).String()
	ana := webtest.OpenAsMember(t, l.ana)
	at := "/offers/" + jam
	form := ana.Get(at)
	l.ana.Does(market.EditComment{ID: id, Text: "Plum and pear"})
	stopped := submit(t, ana, at, form, "reword", "new", "Plum, 2 jars")
	webtest.WantText(t, stopped, "this text was changed while your form was open", "Plum and pear")
	webtest.WantNoText(t, submit(t, ana, at, stopped, "reword"), "Plum and pear")
}

func editForms(t *testing.T, covered map[string]bool) {
	l := newLarder(t)
	trial := webtest.FormTrial{User: webtest.OpenAsMember(t, l.cleo), T: t, Covered: covered}
	l.clashOverRye("2.10")
	trial.Send("/edits", "apply")
	l.clashOverFee()
	trial.Send("/edits", "discard")
}

func editPages(t *testing.T, ctx context.Context) {
	l := newLarder(t)
	l.clashOverRye("2.10")
	l.clashOverFee()
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, l.cleo), map[string]string{"home-edits": "/", "edits": "/edits"})
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, l.ana), map[string]string{"edit-waiting": "/suppliers/" + l.mill})
}
