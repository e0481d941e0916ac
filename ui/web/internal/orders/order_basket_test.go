package orders_test

import (
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// releaseForm lets a closed order wait too long for its delivery, and releases the basket.
func releaseForm(t *testing.T, covered map[string]bool) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	id := webtest.OpenMillOrder(webtest.MillList, house)
	house.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "juice", Count: "1"}}})
	house.Does(orders.CloseOrder{Order: id})
	house.Refuses(orders.ReleaseBasket{Order: id}, "order/not-overdue")
	o := webtest.LatestOrder(house)
	for _, name := range []string{"Dairy", "Bakery", "Orchard", "Brewery", "Apiary"} {
		house.Sleep(3 * 24 * time.Hour) // a long time without records would look like a wrong clock
		house.Does(orders.AddSupplier{Name: name, Unit: "euro"})
	}
	house.Await("the order is overdue", func(v *view.View) bool { return v.State.Orders.Overdue(v.State.People, o) })
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, house), T: t, Covered: covered}
	f.Send("/orders/"+id, "release")
	if v := house.See(); v.State.Ledger.Account(o.Account(v.Me.ID)).Reserved != 0 {
		t.Error("the reservation was not released")
	}
}

// pressOnPage sends the form of a page that has the action do, after setting pairs of fields and values.
func pressOnPage(p *webtest.User, t *testing.T, at, page, do string, fields ...string) string {
	t.Helper()
	form, ok := webtest.FillForm(t, at, page, do)
	if !ok {
		t.Fatalf("the page has no form for %s:\n%s", do, webtest.MainText(page))
	}
	for i := 0; i < len(fields); i += 2 {
		form.Values.Set(fields[i], fields[i+1])
	}
	return p.Submit(form)
}

func TestStaleBasketFormErasesNothing(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	id := webtest.OpenMillOrder(webtest.MillList, house)
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+id
	pressOnPage(ana, t, at, ana.Get(at), "save", "n:flour", "2", "n:juice", "1")
	stale := ana.Get(at + "?go=all")
	house.Does(orders.FillBasket{Order: id, Add: true, Lines: []orders.BasketLine{{Code: "flour", Count: "6"},
		{Code: "cheese", Count: "0.5"}}})
	webtest.WantText(t, pressOnPage(ana, t, at, stale, "save", "n:juice", ""), "Your basket (2)", "About €16.00, at most €19.20")
}

func TestBasketButtonsNeedNoScript(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+webtest.OpenMillOrder(webtest.MillList, house)
	page := ana.Get(at)
	for _, button := range [][2]string{{"more", "cheese"}, {"more", "cheese"}, {"more", "flour"}, {"less", "juice"},
		{"more", "flour"}, {"less", "flour"}} {
		page = pressOnPage(ana, t, at, page, "browse", button[:]...)
	}
	webtest.WantText(t, page, "Not saved yet", "€2.80", "About €4.30, at most €5.16")
	webtest.WantText(t, pressOnPage(ana, t, at, page, "save", "m:flour", "1.40"), "above your price limit")
	page = pressOnPage(ana, t, at, page, "save", "n:flour", "4")
	webtest.WantText(t, page, "Your basket is saved", "2 more to fill a case of 6", "Almost full (1)")
	if text := webtest.MainText(ana.Get(at + "?go=almost-full")); !strings.Contains(text, "flour") || strings.Contains(text, "cheese") {
		t.Errorf("the almost full cases are:\n%s", text)
	}
}

func TestBasketAboveItsMaximum(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	id := webtest.OpenMillOrder(webtest.MillList, house, others[0])
	bo, at := webtest.OpenAsMember(t, others[0]), "/orders/"+id
	pressOnPage(bo, t, at, bo.Get(at), "save", "n:cheese", "0.5")
	nodetest.AwaitSame(house, others[0])
	house.Does(orders.ChangeOrderPrices{Order: id, Prices: []orders.ArticlePrice{{Code: "cheese", Net: "20"}}})
	nodetest.AwaitSame(house, others[0])
	webtest.WantText(t, bo.Get("/"), "about €10.00, which is above your maximum of €8.40")
	webtest.WantText(t, bo.Get("/news"), "above your maximum", "changed Farm cheese")
	page := pressOnPage(bo, t, at, bo.Get(at), "save")
	if webtest.WantText(t, page, "About €10.00, at most €12.00"); strings.Contains(page, "above your maximum") {
		t.Error("the warning stays after the new price was accepted")
	}
	nodetest.AwaitSame(house, others[0])
	house.Does(orders.CloseOrder{Order: id})
	house.Does(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "cheese", Quantity: "0.7"}},
		Weights: []orders.PortionWeight{{Code: "cheese", Who: "Bo", Weight: "0.7"}}})
	house.Does(orders.SettleOrder{Order: id})
	nodetest.AwaitSame(house, others[0])
	webtest.WantText(t, bo.Get(at), "€20.00/kg", "Total€14.00", "Charged to your account €12.00", "Above your maximum €2.00",
		"Still owed€2.00")
	webtest.WantText(t, bo.Get("/money"), `Goods from "Week 20"`, "Farm cheese")
	webtest.WantText(t, bo.Get("/orders/"+webtest.OpenMillOrder(webtest.MillList, house, others[0])), "You are asked to pay €2.00 more")
}

func TestStandingOrderSaysWhatItLeftOut(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+webtest.OpenMillOrder(webtest.MillList+"Mill Farm,oats,Oats,Baking,2.00,1 kg,,,,\n", house)
	page := pressOnPage(ana, t, at, ana.Get(at), "save", "n:flour", "6", "n:juice", "1", "n:cheese", "0.5", "n:oats", "1")
	webtest.WantText(t, pressOnPage(ana, t, at, page, "repeat", "orders", "0"), "between 1 and 104")
	webtest.WantText(t, pressOnPage(ana, t, at, page, "repeat", "orders", "2", "max", "25"), "Orders left: 2", "at most €25.00")
	next := strings.NewReplacer("1.50,1 kg", "1.50,500 g", "14.00", "18.00").Replace(webtest.MillList)
	at = "/orders/" + webtest.OpenMillOrder(next, house)
	for _, path := range []string{at, "/news"} {
		webtest.WantText(t, ana.Get(path), "Wheat flour (its size has changed)", "Farm cheese (its price rose to €18.00)",
			"Oats (no longer offered)", "ends after 1 order")
	}
	webtest.WantText(t, ana.Get(at+"?go=all"), "You ordered these last time Apple juice")
}

func TestCatalogueOrderIsSearched(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	house.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(longList(order.MaxArticles))})
	ana := webtest.OpenAsMember(t, house)
	webtest.WantText(t, ana.Get("/find?q=cheese"), "Farm cheese", "Catalogue of Mill Farm")
	house.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill Farm"}, Title: "Week 20"})
	o := webtest.LatestOrder(house)
	at := "/orders/" + o.ID.String()
	webtest.WantText(t, ana.Get("/find?q=cheese"), "Farm cheese", "€14.00/kg", "Week 20")
	webtest.WantText(t, pressOnPage(ana, t, at, ana.Get(at+"?q=cheese"), "save", "n:cheese", "0.5"), "About €7.00")
	house.Does(orders.FillBasket{Order: o.ID.String(), Add: true, Lines: []orders.BasketLine{{Code: "apple JUICE", Count: "1"}}})
	house.Refuses(orders.FillBasket{Order: o.ID.String(), Lines: []orders.BasketLine{{Code: "flou", Count: "1"}}},
		"order/article-similar")
	webtest.WantText(t, ana.Get(at+"?go=all"), "Page 1 of 18", "Your basket (2)")
	if n := webtest.LatestOrder(house).Articles; n != 2 {
		t.Errorf("the order has copies of %d articles, want 2", n)
	}
}

// articlesInView is a script that counts the articles that can be seen whole above the Save button and the tabs.
const articlesInView = `[...document.querySelectorAll('.shop-rows > li')].filter(row => ['.basket-bar', '.nav'].every(bar =>
	row.getBoundingClientRect().bottom <= document.querySelector(bar).getBoundingClientRect().top)).length`

func TestOrderingPageWorksInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	at := "/orders/" + webtest.OpenMillOrder(longList(50), house)
	ana := webtest.OpenTab(t, ctx, house)
	webtest.Run(t, ctx, chromedp.EmulateViewport(375, 667))
	ana.Open(at)
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if webtest.Evaluate[bool](t, ctx, `document.body.offsetHeight > 0 && document.fonts.status == 'loaded'`) {
			break
		}
	}
	if *webtest.ShotsFolder != "" {
		webtest.SaveScreenshot(t, ctx, "order-basket-first-screen", chromedp.CaptureScreenshot())
	}
	if n := webtest.Evaluate[int](t, ctx, articlesInView); n < 4 {
		t.Errorf("the first screen has %d articles", n)
	}
	more := chromedp.Click(chromedp.CSS(`[name=more][value=cheese]`))
	webtest.Run(t, ctx, more, more, more)
	awaitTotal(ana, "About €4.20, at most €5.04")
	if got := webtest.Evaluate[string](t, ctx, `document.querySelector('[data-sum=cheese]').textContent + location.hash`); got != "€4.20" {
		t.Errorf("the line's total is %q", got)
	}
}

// awaitTotal waits until the running total of the ordering page has a text.
func awaitTotal(m webtest.Tab, text string) {
	m.T.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		got := webtest.Evaluate[string](m.T, m.Ctx, `document.getElementById('basket-total').textContent`)
		if strings.Contains(got, text) {
			return
		} else if time.Now().After(deadline) {
			m.T.Fatalf("the total is %q, want %q", got, text)
		}
	}
}
