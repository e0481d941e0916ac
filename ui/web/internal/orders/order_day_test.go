package orders_test

import (
	"context"
	"crypto/rand"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/customer"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/webtest"
)

// hubList has the same code for every producer.
const hubList = `supplier,code,name,price,unit
Root Farm,1,Veg box,20.00,box
Village Dairy,1,Cheddar,20.00,kg
Hill & Dale,1,Honey,10.00,jar
`

// A hub has three producers' orders for one day, with a markup of 25%.
type hub struct {
	*bakeryWeeks
	farm, dairy, bees string // the orders' IDs
	day               string // its page
}

func newHub(t *testing.T) hub {
	c := hub{bakeryWeeks: newBakery(t)}
	for _, o := range c.days() {
		c.bo.Does(orders.CancelOrder{Order: o.ID.String(), Later: true})
	}
	c.bo.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(hubList)})
	open := func(supplier string) string {
		in := func(hours time.Duration) string { return c.bo.Now().Add(hours * time.Hour).Format("2006-01-02 15:00") }
		return c.bo.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: supplier}, Markup: "25",
			Closes: in(24), Pickup: in(48), Repeat: true}).String()
	}
	c.farm, c.dairy, c.bees = open("Root Farm"), open("Village Dairy"), open("Hill & Dale")
	c.day = "/sales/day/" + c.farm
	c.sync(c.bo, c.chi)
	nodetest.Decide([]string{"storefront:supplier=Root Farm,supplier=Village Dairy,supplier=Hill & Dale"}, c.households...)
	return c
}

// request orders a veg box, 500 g of cheese and two jars of honey, for 62.50.
func (c hub) request(name string) customer.Receipt {
	r := view.CustomerRequest{Receipt: rand.Text(), Customer: view.Customer{Name: name, Contact: "c@example.org"}}
	var sealed []customer.Envelope
	c.view(func(pr *api.Presenter) {
		for _, p := range sales.PublicProducts(pr.State, pr.Now) {
			quantity := map[string]int64{"Veg box": 1, "Cheddar": 500, "Honey": 2}[p.Title]
			r.Items = append(r.Items, view.SaleItem{Product: p.CartKey, Quantity: quantity})
		}
		sealed, _ = customer.Seal(pr.View, r)
	})
	c.check(c.mailbox.Add(sealed))
	return c.mailbox.Receipts(r.Receipt)[0]
}

func (c hub) fill(h *nodetest.House, id, count string) {
	h.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "1", Count: count}}})
	c.sync(h)
}

func (c hub) awaitPickup() {
	c.wait(48 * time.Hour)
	c.ana.Await("the deadline", func(v *view.View) bool {
		due := func(o order.Order) bool { return o.Status == order.Open && o.ClosesAt < c.ana.Now().UnixMilli() }
		return !slices.ContainsFunc(slices.Collect(v.State.Orders.Active()), due)
	})
	c.catchUp(c.bo)
}

func (c hub) atHome(h *nodetest.House) *baker {
	b := &baker{User: webtest.OpenAsMember(c, h), t: c.T, buys: true}
	b.page = b.Get("/")
	return b
}

func (c hub) wantBalance(owner record.ID, want int64) {
	c.Helper()
	if got := c.ana.See().State.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: owner}).Balance; got != want {
		c.Errorf("%s has %d, want %d", owner.Short(), got, want)
	}
}

// sendEmails selects each link that writes an email, and returns their recipients and texts.
func (b *baker) sendEmails() (texts string) {
	for _, link := range regexp.MustCompile(`href="mailto:([^?"]*)\?([^"]*)`).FindAllStringSubmatch(b.page, -1) {
		query, _ := url.ParseQuery(html.UnescapeString(link[2]))
		texts += "To: " + html.UnescapeString(link[1]) + "\n" + query.Get("body")
		b.clicks++
	}
	return texts
}

// TestHubRunsADayInTenClicks has four customers, whose goods cost four times the seller's allowance. The seller also
// types their cheeses' weights, and one shortage.
func TestHubRunsADayInTenClicks(t *testing.T) {
	tier.Long(t)
	c := newHub(t)
	c.bo.Does(orders.SetSupplierNote{Supplier: "Root Farm", Note: "Customer 4711 & back door"})
	requests := []customer.Receipt{c.request("Zoë"), c.request("José"), c.request("Ivy"), c.request("Kim")}
	webtest.WantNoText(t, c.atHome(c.bo).page, "basket")
	c.awaitPickup()

	b := c.atHome(c.bo)
	webtest.WantText(t, b.page, "3 orders for the pickup")
	webtest.WantNoText(t, b.page, "on on", "on today")
	b.follow("/orders/" + c.farm + "?step=next")
	b.acceptAll()
	emails := b.sendEmails()
	for _, want := range []string{"4 × Veg box", "2 kg Cheddar", "8 × Honey", "Customer 4711 & back door"} {
		if strings.Count(emails, want) != 1 {
			t.Errorf("want %q once in the emails:\n%s", want, emails)
		}
	}
	c.catchUp(c.bo)
	typed := []string{"q:" + c.bees + ":1", "7"}
	for _, r := range requests {
		typed = append(typed, "w:"+c.dairy+":"+c.sale(r).ID.String()+":1", "0.52")
	}
	b.press("receive", nil, typed...)
	webtest.WantText(t, b.page, "Sales€239.50", "Suppliers€191.60", "Margin€47.90", "€239.50 is not paid yet")
	c.catchUp(c.bo)
	if !slices.ContainsFunc(c.emails, func(l customer.Letter) bool {
		return strings.Contains(l.Body, "Missing: 1 × Honey (jar) (you ordered 2)")
	}) {
		t.Errorf("no email names the missing jar: %v", c.emails)
	}
	b.clicks++ // the tick
	b.press("cash", nil, "everyone", "1")
	webtest.WantText(t, b.page, "a second person to confirm €239.50", "Cash to count€239.50")

	c.sync(c.bo)
	second := c.atHome(c.ana)
	second.follow("/books/bank/" + sales.CashBoxes(c.ana.See().State, "euro")[0].ID.String())
	second.press("confirm", nil)
	c.sync(c.bo)
	b.page = b.Get(c.day) // the page updates itself
	webtest.WantNoText(t, b.page, "allowance")
	b.press("settle", nil)
	webtest.WantText(t, b.page, "are settled", "Margin€47.90")
	if b.clicks != 9 || second.clicks != 2 {
		t.Errorf("the day took %d clicks, and %d of a second person", b.clicks, second.clicks)
	}

	c.sync(c.bo)
	s := c.ana.See().State
	for name, want := range map[string]int64{"Root Farm": 8000, "Village Dairy": 4160, "Hill & Dale": 7000} {
		c.wantBalance(order.SupplierID(s.People.Coop, name), want)
	}
	c.wantBalance(s.People.Coop, 4790)
	for cost := range s.Allowances.Unreviewed() {
		t.Errorf("the day used the allowance: %+v", cost)
	}
	webtest.WantNoText(t, second.Get("/"), "€80.00", "ransfers to make")
	c.bo.Does(orders.EnterInvoice{Orders: []orders.InvoicedOrder{{Order: c.farm}}, Total: new("80")})
	c.sync(c.bo)
	webtest.WantText(t, second.Get("/"), "€80.00")
}

// TestBuyersWeekIsShort counts clicks and fields for two suppliers, with new prices, a shortage, a weight and invoices.
func TestBuyersWeekIsShort(t *testing.T) {
	tier.Long(t)
	c := newHub(t)
	c.bo.Does(orders.CancelOrder{Order: c.farm, Later: true})
	b := c.atHome(c.bo)
	b.page, b.clicks = b.Get("/suppliers"), 2 // through Manage
	for name, row := range map[string]string{"Village Dairy": "Cheddar,16.00,kg", "Hill & Dale": "Honey,8.00,jar"} {
		b.follow("/suppliers/import?supplier=" + strings.ReplaceAll(url.QueryEscape(name), "+", "%20"))
		b.page, b.clicks = postWithFile(b.User, "/suppliers/import", "table", []byte("code,name,price,unit\n1,"+row),
			map[string]string{"do": "look", "supplier": name}), b.clicks+2
		webtest.WantNoText(t, b.page, "Type of listing")
		b.press("sign", nil)
	}
	c.sync(c.bo, c.chi)
	c.fill(c.chi, c.dairy, "0.5")
	c.fill(c.chi, c.bees, "3")
	c.awaitPickup()
	fromHome := func() {
		b.page = b.Get("/")
		b.follow("/orders/" + c.dairy + "?step=next")
	}
	send := func(do string, fields ...string) {
		b.clicks += len(fields) / 2
		b.press(do, nil, fields...)
	}
	fromHome()
	b.sendEmails()
	fromHome()
	send("receive", "q:"+c.bees+":1", "2", "w:"+c.dairy+":"+webtest.IDOf(c.chi)+":1", "0.55")
	send("hand-over", "member", webtest.IDOf(c.chi))
	send("invoices", "amount:"+c.dairy, "8.80", "amount:"+c.bees, "16.50")
	webtest.WantText(t, b.page, "Chi · Handed over", "Margin€5.70")
	if send("settle"); b.clicks != 23 {
		t.Errorf("the week took %d clicks and fields", b.clicks)
	}
	c.sync(c.bo)
	c.wantBalance(c.chi.See().Me.ID, 5000-1100-2000)
	c.wantBalance(c.chi.See().State.People.Coop, 570)
}

// orderDairy has Chi order 200 g of Cheddar, 400 g of a cheese that is priced by 100 g, and twelve yoghurts.
func (c hub) orderDairy() {
	c.bo.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile("supplier,code,name,price,unit,case\n" +
		"Village Dairy,1,Cheddar,20.00,kg,\nVillage Dairy,2,Brie,2.00,100 g,\nVillage Dairy,3,Yoghurt,0.40,pot,6\n")})
	c.sync(c.bo, c.chi)
	c.chi.Does(orders.FillBasket{Order: c.dairy, Lines: []orders.BasketLine{
		{Code: "1", Count: "0.2"}, {Code: "2", Count: "4"}, {Code: "3", Count: "12"},
	}})
	c.sync(c.chi)
}

// newDairyDay has closed orders with Chi's dairy goods and a jar of honey.
func newDairyDay(t *testing.T) hub {
	c := newHub(t)
	c.orderDairy()
	c.fill(c.chi, c.bees, "1")
	c.awaitPickup()
	return c
}

func TestDayPageHasEveryWeightAndAmount(t *testing.T) {
	tier.Long(t)
	c := newDairyDay(t)
	b := c.atHome(c.bo)
	b.page = b.Get(c.day)
	brie, cheddar := "w:"+c.dairy+":"+webtest.IDOf(c.chi)+":2", "w:"+c.dairy+":"+webtest.IDOf(c.chi)+":1"
	wantFields := func() {
		t.Helper()
		if !strings.Contains(b.page, `name="`+brie+`"`) || !strings.Contains(b.page, `name="`+cheddar+`"`) {
			t.Errorf("a weight has no field:\n%s", webtest.MainText(b.page))
		}
	}
	wantFields()
	b.press("receive", nil, brie, "0.44")
	webtest.WantText(t, b.page, "0.44 kg", "€34.50", "Some portions from Village Dairy are not weighed")
	wantFields()
	b.press("correct", url.Values{"order": {c.dairy}}, cheddar, "0.22", brie, "440 g", c.dairy+":portioned", "1")
	webtest.WantText(t, b.page, "0.44 kg", "€35.00")
	webtest.WantNoText(t, b.page, "not weighed")
	b.press("settle", nil)
	webtest.WantText(t, b.page, "€35.00", "Refund or charge members")
	c.sync(c.bo)
	c.wantBalance(c.chi.See().Me.ID, 5000-3500)
}

func TestWeightsAreEnteredAndCorrectedAfterSettling(t *testing.T) {
	tier.Long(t)
	c := newDairyDay(t)
	b := c.atHome(c.bo)
	b.page = b.Get(c.day)
	brie, cheddar := "w:"+c.dairy+":"+webtest.IDOf(c.chi)+":2", "w:"+c.dairy+":"+webtest.IDOf(c.chi)+":1"
	b.press("receive", nil)
	b.press("settle", nil)
	wantPaid := func(cents int64, texts ...string) {
		t.Helper()
		webtest.WantText(t, b.page, texts...)
		c.sync(c.bo)
		c.wantBalance(c.chi.See().Me.ID, 5000-cents)
	}
	wantPaid(3350, "€33.50")

	// With the markup, Cheddar costs 25.00 a kilogram, and Brie 2.50 for 100 g.
	b.press("reweigh", nil, cheddar, "0.22", brie, "440 g")
	wantPaid(3500, "€35.00", "Weighed later: 0.22 kg", "Weighed later: 0.44 kg")
	b.press("reweigh", nil, brie, "0.38")
	wantPaid(3350, "€33.50", "Weighed later: 0.22 kg", "Weighed later: 0.38 kg")
	for typed, refusal := range map[string]string{
		"380 g": "nothing would change", "38": "380 g were charged", "0": "more than 0",
	} {
		b.page = b.Get(c.day)
		b.press("reweigh", nil, brie, typed)
		wantPaid(3350, refusal)
	}

	// A refund gives back what was paid in the end.
	c.bo.Does(orders.RefundOrder{Order: c.dairy, Who: "Chi", Code: "2", Count: "4"})
	wantPaid(3350 - 950)
	again := orders.ReweighOrder{Order: c.dairy, Weights: []orders.PortionWeight{{Code: "2", Who: "Chi", Weight: "0.4"}}}
	c.bo.Refuses(again, "order/reweigh-refunded")
}

func TestDayPageStatesTheCostsThatWaitAsAmounts(t *testing.T) {
	tier.Long(t)
	c := newHub(t)
	c.request("Zoë")
	c.request("José")
	c.awaitPickup()
	b := c.atHome(c.bo)
	b.page = b.Get(c.day)
	b.acceptAll()
	b.press("receive", nil)
	b.press("settle", nil)
	webtest.WantText(t, b.page, "€40.00 of this is booked only once")
}

func TestOrderEmailHasItsRecipientAndItsCases(t *testing.T) {
	tier.Long(t)
	c := newDairyDay(t)
	b := c.atHome(c.bo)
	webtest.WantText(t, b.Get(c.day), "Add their email address: Village Dairy")
	c.bo.Refuses(orders.SetSupplierNote{Supplier: "Village Dairy", Email: new("the dairy")}, "supplier/email")
	dairy := order.SupplierID(c.bo.See().State.People.Coop, "Village Dairy")
	b.Post("/suppliers/"+dairy.String(), "do", "note", "email", "orders@dairy.example")
	c.bo.Does(orders.SetSupplierNote{Supplier: "Village Dairy", Note: "Back door"}) // the address stays
	c.view(func(pr *api.Presenter) {
		if got, _ := ordersapi.CatalogueRoute.Answer(pr, ordersapi.CatalogueRequest{Supplier: "Village Dairy"}); got.Supplier.Email != "orders@dairy.example" {
			t.Errorf("the API gives the address %q", got.Supplier.Email)
		}
	})
	b.page = b.Get(c.day)
	webtest.WantNoText(t, b.page, "Add their email address: Village Dairy")
	emails := b.sendEmails()
	for _, want := range []string{"To: orders@dairy.example", "2 cases, each of 6 × Yoghurt", "4 × Brie (100 g)"} {
		if strings.Count(emails, want) != 1 {
			t.Errorf("want %q once in the emails:\n%s", want, emails)
		}
	}
}

func TestDayIsSignedWholeOrNotAtAll(t *testing.T) {
	tier.Long(t)
	c := newHub(t)
	c.fill(c.chi, c.farm, "1")
	c.fill(c.chi, c.bees, "1")
	c.fill(c.chi, c.dairy, "1")
	c.sync(c.bo)
	b := c.atHome(c.bo)
	b.page = b.Get(c.day)
	b.press("close-all", nil)
	refused := func(do string, fields ...string) {
		t.Helper()
		before := b.SignedRecords()
		if b.press(do, nil, fields...); b.SignedRecords() != before {
			t.Errorf("%s with %q was signed", do, fields)
		}
		b.page = b.Get(c.day)
	}
	refused("receive", "q:"+c.bees+":1", "many")
	refused("receive", "q:"+c.bees+":1", "100")
	b.press("receive", url.Values{"order": {c.farm, c.bees}})
	webtest.WantText(t, b.page, "Village Dairy has delivered") // it is still asked for
	b.press("hand-over", nil, "member", webtest.IDOf(c.chi))
	b.press("undo", nil, "member", webtest.IDOf(c.chi))
	c.bo.Does(orders.DeliverOrder{Order: c.bees, Add: true, Arrivals: []orders.ArticleArrival{{Code: "1", Quantity: "0"}}})
	refused("settle")
	c.sync(c.bo, c.chi)
	if _, err := c.chi.Do(t.Context(), orders.AdvanceOrders{Settle: []orders.SettleOrder{{Order: c.farm}}}); err == nil {
		t.Error("a member who is no buyer has settled an order")
	}
}

func TestDocumentsHaveTheNoteAndTheDeliveryCharge(t *testing.T) {
	tier.Long(t)
	c := newHub(t)
	r := c.request("Zoë")
	c.catchUp(c.bo)
	b := c.atHome(c.bo)
	b.Post("/requests/"+r.ID.String(), "do", "accept")
	c.catchUp(c.bo)
	b.page = b.Get("/sales/" + c.sale(r).ID.String())
	b.press("reprice", nil, "total", "65.50", "for", "0%")
	if c.catchUp(c.bo); !strings.Contains(c.emails[len(c.emails)-1].Body, "Delivery charge: €3.00") {
		t.Errorf("the emails are %v", c.emails)
	}
	c.bo.Does(orders.SetSupplierNote{Supplier: "Root Farm", Note: "=4711"})
	c.bo.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(strings.ReplaceAll(hubList, "20.00", "21.00"))})
	webtest.WantText(t, b.Get("/orders/"+c.farm+"/lists"), "=4711")
	if file := b.Get("/orders/" + c.farm + "/lists?save=csv"); !strings.Contains(file, ",'=4711") {
		t.Errorf("the supplier's file is\n%s", file)
	}
}

func TestRepeatingOrderGoesByItsPickupDay(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(hubList)})
	day := func(n int) string { return ana.Now().AddDate(0, 0, n).Format(time.DateOnly) }
	want := func(pickup int) {
		t.Helper()
		o := webtest.LatestOrder(ana)
		next, _ := ana.See().State.NextOrder(o, ana.Now().Local())
		if o.Title != "Root Farm, "+day(pickup) || next.Body.Title != "Root Farm, "+day(pickup+7) ||
			next.Opens.UnixMilli() != o.ClosesAt {
			t.Errorf("%q is followed by %q, which opens at %v", o.Title, next.Body.Title, next.Opens)
		}
	}
	b := &baker{User: webtest.OpenAsMember(t, ana), t: t, buys: true}
	edit := func(fields ...string) {
		b.page = b.Get("/orders/" + webtest.LatestOrder(ana).ID.String() + "/edit")
		b.press("edit", nil, append(fields, "scope", "all")...)
	}
	b.page = b.Get("/orders/new?supplier=Root+Farm")
	b.press("open", nil, "closes", day(3)+"T12:00", "pickup", day(5)+"T17:00", "repeat", "1")
	want(5)
	ana.Does(orders.OpenNextOrder{Order: webtest.LatestOrder(ana).ID.String()})
	want(12)
	edit("pickup", day(10)+"T17:00") // the closing day
	want(10)

	ana.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Root Farm"}, Repeat: true,
		Closes: day(3) + " 12:00", Pickup: day(4) + " 17:00", ByPickup: new(false)})
	edit() // a series from a script, or an earlier release
	want(4)
}

func hubForms(t *testing.T, covered map[string]bool) {
	c := newHub(t)
	c.fill(c.chi, c.farm, "1")
	c.sync(c.bo)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, c.bo), T: t, Covered: covered}
	f.Send("/suppliers/"+webtest.LatestOrder(c.bo).Supplier.String(), "note", "note", "Customer 4711")
	f.Send(c.day, "close-all")
	f.Send(c.day, "receive")
	f.Send(c.day, "correct", "order", c.farm, "p:"+c.farm+":1", "19")
	f.Send(c.day, "invoices", "amount:"+c.farm, "20")
	f.Send(c.day, "settle")

	c = newDairyDay(t)
	c.bo.Does(orders.DeliverOrder{Order: c.dairy})
	c.bo.Does(orders.SettleOrder{Order: c.dairy})
	f.User = webtest.OpenAsMember(t, c.bo)
	f.Send(c.day, "reweigh", "w:"+c.dairy+":"+webtest.IDOf(c.chi)+":1", "0.25")
}

func hubPages(t *testing.T, ctx context.Context) {
	c := newHub(t)
	c.fill(c.chi, c.farm, "1")
	c.request("José Núñez")
	c.request("Zoë O'Neill")
	c.orderDairy()
	c.awaitPickup()
	b := &baker{User: webtest.OpenTab(t, ctx, c.bo).User, t: t, buys: true}
	b.page = b.Get(c.day)
	b.acceptAll()
	webtest.CheckPages(t, ctx, b.User, map[string]string{"order-day-receive": c.day})
	b.press("receive", nil)
	webtest.CheckPages(t, ctx, b.User, map[string]string{"order-day": c.day})
	b.page = b.Get(c.day)
	b.press("settle", nil)
	webtest.CheckPages(t, ctx, b.User, map[string]string{"order-day-settled": c.day})
}

func TestOrderWithoutBasketsWaitsForNoDelivery(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	file := orders.SupplierFile{Supplier: "Farm", File: []byte("code,name,price\nrye,Rye,2 euro\n")}
	pickup := house.Now().AddDate(0, 0, 2).Format("2006-01-02 15:04")
	id := house.Does(orders.OpenOrder{SupplierFile: file, Title: "Flour", Pickup: pickup}).String()
	house.Does(orders.CloseOrder{Order: id})
	ana := webtest.OpenAsMember(t, house)
	webtest.WantText(t, ana.Get("/"), "Nobody has ordered from")
	day := ana.Get("/sales/day/" + id)
	webtest.WantNoText(t, day, "Record the delivery")
	form, _ := webtest.FillForm(t, "/sales/day/"+id, day, "cancel")
	webtest.WantText(t, ana.Submit(form), "The order is cancelled")
}
