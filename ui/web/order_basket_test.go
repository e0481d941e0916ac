package web_test

import (
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/crdt/order"
	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
)

// releaseForm lets a closed order wait too long for its delivery, and releases the basket.
func releaseForm(t *testing.T, covered map[string]bool) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	id := openMillOrder(millList, house)
	house.Does(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "juice", Count: "1"}}})
	house.Does(wish.CloseOrder{Order: id})
	house.Refuses(wish.ReleaseBasket{Order: id}, "order/not-overdue")
	o := latestOrder(house)
	for _, name := range []string{"Dairy", "Bakery", "Orchard", "Brewery", "Apiary"} {
		house.Sleep(3 * 24 * time.Hour) // a long time without records would look like a wrong clock
		house.Does(wish.AddSupplier{Name: name, Unit: "euro"})
	}
	house.Await("the order is overdue", func(d *desk.Desk) bool { return d.State.Orders.Overdue(d.State.People, o) })
	f := formTrial{openAsMember(t, house), t, covered}
	f.send("/orders/"+id, "release")
	if d := house.See(); d.State.Ledger.Account(o.Account(d.Me.ID)).Reserved != 0 {
		t.Error("the reservation was not released")
	}
}

func TestReleaseOverdueBasket(t *testing.T) { releaseForm(t, map[string]bool{}) }

// pressOnPage sends the form of a page that has the action do, after setting pairs of fields and values.
func (p *testUser) pressOnPage(t *testing.T, at, page, do string, fields ...string) string {
	t.Helper()
	form, ok := fillForm(t, at, page, do)
	if !ok {
		t.Fatalf("the page has no form for %s:\n%s", do, mainText(page))
	}
	for i := 0; i < len(fields); i += 2 {
		form.values.Set(fields[i], fields[i+1])
	}
	return p.submit(form)
}

func TestStaleBasketFormErasesNothing(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	id := openMillOrder(millList, house)
	ana, at := openAsMember(t, house), "/orders/"+id
	ana.pressOnPage(t, at, ana.get(at), "save", "n:flour", "2", "n:juice", "1")
	stale := ana.get(at + "?go=all")
	house.Does(wish.FillBasket{Order: id, Add: true, Lines: []wish.BasketLine{{Code: "flour", Count: "6"},
		{Code: "cheese", Count: "0.5"}}})
	wantText(t, ana.pressOnPage(t, at, stale, "save", "n:juice", ""), "Your basket (2)", "About €16.00, at most €19.20")
}

func TestBasketButtonsNeedNoScript(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana, at := openAsMember(t, house), "/orders/"+openMillOrder(millList, house)
	page := ana.get(at)
	for _, button := range [][2]string{{"more", "cheese"}, {"more", "cheese"}, {"more", "flour"}, {"less", "juice"},
		{"more", "flour"}, {"less", "flour"}} {
		page = ana.pressOnPage(t, at, page, "browse", button[:]...)
	}
	wantText(t, page, "Not saved yet", "€2.80", "About €4.30, at most €5.16")
	wantText(t, ana.pressOnPage(t, at, page, "save", "m:flour", "1.40"), "above your price limit")
	page = ana.pressOnPage(t, at, page, "save", "n:flour", "4")
	wantText(t, page, "Your basket is saved", "2 more to fill a case of 6", "Almost full (1)")
	if text := mainText(ana.get(at + "?go=almost-full")); !strings.Contains(text, "flour") || strings.Contains(text, "cheese") {
		t.Errorf("the almost full cases are:\n%s", text)
	}
}

func TestBasketAboveItsMaximum(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	id := openMillOrder(millList, house, others[0])
	bo, at := openAsMember(t, others[0]), "/orders/"+id
	bo.pressOnPage(t, at, bo.get(at), "save", "n:cheese", "0.5")
	nodetest.AwaitSame(house, others[0])
	house.Does(wish.ChangeOrderPrices{Order: id, Prices: []wish.ArticlePrice{{Code: "cheese", Net: "20"}}})
	nodetest.AwaitSame(house, others[0])
	wantText(t, bo.get("/"), "about €10.00, which is above your maximum of €8.40")
	wantText(t, bo.get("/news"), "above your maximum", "changed Farm cheese")
	page := bo.pressOnPage(t, at, bo.get(at), "save")
	if wantText(t, page, "About €10.00, at most €12.00"); strings.Contains(page, "above your maximum") {
		t.Error("the warning stays after the new price was accepted")
	}
	nodetest.AwaitSame(house, others[0])
	house.Does(wish.CloseOrder{Order: id})
	house.Does(wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "cheese", Quantity: "0.7"}},
		Weights: []wish.PortionWeight{{Code: "cheese", Who: "Bo", Weight: "0.7"}}})
	house.Does(wish.SettleOrder{Order: id})
	nodetest.AwaitSame(house, others[0])
	wantText(t, bo.get(at), "€20.00/kg", "Total€14.00", "Charged to your account €12.00", "Above your maximum €2.00",
		"Still owed€2.00")
	wantText(t, bo.get("/money"), "Order: Week 20", "Farm cheese")
	wantText(t, bo.get("/orders/"+openMillOrder(millList, house, others[0])), "You are asked to pay €2.00 more")
}

func TestStandingOrderSaysWhatItLeftOut(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana, at := openAsMember(t, house), "/orders/"+openMillOrder(millList+"Mill Farm,oats,Oats,Baking,2.00,1 kg,,,,\n", house)
	page := ana.pressOnPage(t, at, ana.get(at), "save", "n:flour", "6", "n:juice", "1", "n:cheese", "0.5", "n:oats", "1")
	wantText(t, ana.pressOnPage(t, at, page, "repeat", "orders", "0"), "between 1 and 104")
	wantText(t, ana.pressOnPage(t, at, page, "repeat", "orders", "2", "max", "25"), "Orders left: 2", "at most €25.00")
	next := strings.NewReplacer("1.50,1 kg", "1.50,500 g", "14.00", "18.00").Replace(millList)
	at = "/orders/" + openMillOrder(next, house)
	for _, path := range []string{at, "/news"} {
		wantText(t, ana.get(path), "Wheat flour (its size has changed)", "Farm cheese (its price rose to €18.00)",
			"Oats (no longer offered)", "ends after 1 order")
	}
	wantText(t, ana.get(at+"?go=all"), "You ordered these last time Apple juice")
}

func TestCatalogueOrderIsSearched(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	house.Does(wish.ImportCatalogue{SupplierFile: supplierFile(longList(order.MaxArticles))})
	ana := openAsMember(t, house)
	wantText(t, ana.get("/find?q=cheese"), "Farm cheese", "Catalogue of Mill Farm")
	house.Does(wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill Farm"}, Title: "Week 20"})
	o := latestOrder(house)
	at := "/orders/" + o.ID.String()
	wantText(t, ana.get("/find?q=cheese"), "Farm cheese", "€14.00/kg", "Week 20")
	wantText(t, ana.pressOnPage(t, at, ana.get(at+"?q=cheese"), "save", "n:cheese", "0.5"), "About €7.00")
	house.Does(wish.FillBasket{Order: o.ID.String(), Add: true, Lines: []wish.BasketLine{{Code: "apple JUICE", Count: "1"}}})
	house.Refuses(wish.FillBasket{Order: o.ID.String(), Lines: []wish.BasketLine{{Code: "flou", Count: "1"}}},
		"order/article-similar")
	wantText(t, ana.get(at+"?go=all"), "Page 1 of 18", "Your basket (2)")
	if n := latestOrder(house).Articles; n != 2 {
		t.Errorf("the order has copies of %d articles, want 2", n)
	}
}

// articlesInView is a script that counts the articles that can be seen whole above the Save button and the tabs.
const articlesInView = `[...document.querySelectorAll('.shop-rows > li')].filter(row => ['.basket-bar', '.nav'].every(bar =>
	row.getBoundingClientRect().bottom <= document.querySelector(bar).getBoundingClientRect().top)).length`

func TestOrderingPageInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := chromium(t)
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	at := "/orders/" + openMillOrder(longList(50), house)
	ana := openMoneyTab(t, ctx, house)
	run(t, ctx, chromedp.EmulateViewport(375, 667))
	ana.open(at)
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if evaluate[bool](t, ctx, `document.body.offsetHeight > 0 && document.fonts.status == 'loaded'`) {
			break
		}
	}
	if *shots != "" {
		saveScreenshot(t, ctx, "order-basket-first-screen", chromedp.CaptureScreenshot())
	}
	if n := evaluate[int](t, ctx, articlesInView); n < 4 {
		t.Errorf("the first screen has %d articles", n)
	}
	more := chromedp.Click(chromedp.CSS(`[name=more][value=cheese]`))
	run(t, ctx, more, more, more)
	ana.awaitTotal("About €4.20, at most €5.04")
	if got := evaluate[string](t, ctx, `document.querySelector('[data-sum=cheese]').textContent + location.hash`); got != "€4.20" {
		t.Errorf("the line's total is %q", got)
	}
}

// awaitTotal waits until the running total of the ordering page has a text.
func (m moneyTab) awaitTotal(text string) {
	m.t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		got := evaluate[string](m.t, m.ctx, `document.getElementById('basket-total').textContent`)
		if strings.Contains(got, text) {
			return
		} else if time.Now().After(deadline) {
			m.t.Fatalf("the total is %q, want %q", got, text)
		}
	}
}
