package orders_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// longList returns a price list of Mill Farm with n more articles.
func longList(n int) string {
	list := webtest.MillList
	for i := range n {
		list += fmt.Sprintf("Mill Farm,a%d,Organic wholemeal article number %d,Shelf %d,1.25,500 g,6,7,,DE\n", i, i,
			i%12)
	}
	return list
}

func fillMillBaskets(id string, ana, bo *nodetest.House) {
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "flour", Count: "3", Tolerance: "1"},
		{Code: "cheese", Count: "0.3"}}})
	bo.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "flour", Count: "5"},
		{Code: "juice", Count: "2"},
		{Code: "cheese", Count: "500 g"}}})
	nodetest.AwaitSame(ana, bo)
}

func orderPages(t *testing.T, ctx context.Context) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	ana := webtest.OpenTab(t, ctx, house).User
	id := webtest.OpenMillOrder(longList(order.MaxArticles-3), house, others[0])
	at, mill := "/orders/"+id, webtest.LatestOrder(house).Supplier.String()
	fillMillBaskets(id, house, others[0])
	webtest.CheckPages(t, ctx, ana, map[string]string{
		"order-basket": at + "?go=all", "order-review": at + "/review", "order-new": "/orders/new?supplier=" + mill,
		"orders": "/orders", "supplier": "/suppliers/" + mill + "?category=Shelf+1", "suppliers": "/suppliers",
	})
	house.Does(orders.CloseOrder{Order: id})
	webtest.CheckPages(t, ctx, ana, map[string]string{"order-delivery": at + "/delivery", "order-lists": at + "/lists?list=members"})
	house.Does(orders.DeliverOrder{Order: id})
	house.Does(orders.SettleOrder{Order: id})
	webtest.CheckPages(t, ctx, ana, map[string]string{"order": at, "order-refund": at + "/refund?who=" + house.Whom("Bo")})
	list := base64.RawURLEncoding.EncodeToString([]byte(strings.Replace(longList(1), "1.50", "1.60", 1)))
	webtest.CheckPages(t, ctx, ana, map[string]string{"supplier-import": "/suppliers/import with do=look&keep=1&table=" + list})
}

func orderForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	webtest.OpenMillOrder(webtest.MillList, ana, others[0])
	f.Send("/orders/"+webtest.LatestOrder(ana).ID.String()+"/review", "cancel")
	at := f.Send("/orders/new?supplier=Mill+Farm", "open", "title", "Week 21")
	f.Send(at, "save", "n:juice", "1")
	f.Send(at, "repeat")
	f.Send(at+"/review", "price", "article", "flour", "amount", "1.40")
	nodetest.AwaitSame(ana, others[0])
	fillMillBaskets(strings.TrimPrefix(at, "/orders/"), ana, others[0])
	f.Send(at+"/review", "close")
	f.Send(at+"/delivery", "deliver", "q:juice", "1")
	f.Send(at+"/delivery?article=cheese", "weigh", "w:"+ana.Whom("Bo"), "0.48")
	webtest.WantText(t, f.PostExpecting(at+"/review", http.StatusBadRequest, "do", "settle", "number", "F-1"), "invoice's total")
	webtest.WantText(t, f.Post(at+"/review", "do", "settle", "amount", "20"), "The invoice is saved")
	f.Send(at+"/review", "settle")
	f.Send(at+"/refund?who="+ana.Whom("Bo"), "sign", "article", "juice", "count", "1")
	f.Send(at+"/refund?who="+ana.Whom("Bo"), "undo", "article", "juice")

	// The preview carries the file in a text field, which stands in for the upload.
	table := base64.RawURLEncoding.EncodeToString([]byte(longList(1)))
	preview := f.Post("/suppliers/import", "do", "look", "table", table, "once", api.NewToken())
	form, _ := webtest.FillForm(t, "/suppliers/import", preview, "sign")
	form.Values.Set("header", form.Values.Get("shown-header"))
	form.Values["role"] = []string{"supplier", "code", "title", "category", "price", "unit", "case", "tax", "deposit",
		"origin"}
	webtest.WantText(t, f.Submit(form), "The price list is imported")
	signed := f.SignedRecords()
	if webtest.WantText(t, f.Submit(form), "This form was already sent"); f.SignedRecords() != signed {
		t.Error("the price list was imported twice")
	}
	covered[webtest.Actions()["/suppliers/import sign"]] = true
}

// TestBasketSurvivesBrowsing posts the ordering page as a browser would, with more articles than one record holds.
func TestBasketSurvivesBrowsing(t *testing.T) {
	tier.Long(t)
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	id := webtest.OpenMillOrder(longList(order.MaxArticles-3), house)
	if o := webtest.LatestOrder(house); o.Parts < 2 || o.Articles != order.MaxArticles {
		t.Fatalf("the order has %d articles and %d further records", o.Articles, o.Parts)
	}
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+id
	press := func(page, do string, fields ...string) string {
		t.Helper()
		form, _ := webtest.FillForm(t, at, page, do)
		for i := 0; i < len(fields); i += 2 {
			form.Values.Set(fields[i], fields[i+1])
		}
		form.Action = at
		return ana.Submit(form)
	}
	page := press(ana.Get(at), "browse", "n:flour", "2", "go", "found:18")
	webtest.WantText(t, page, "Page 18 of 18", "Shelf 11", "number 695", "Not saved yet", "Your basket (1)")
	page = press(page, "browse", "n:a695", "1", "q", "CHEESE nl", "go", "found:1")
	if strings.Contains(page, "Wheat flour") {
		t.Error("the search shows other articles")
	}
	page = press(page, "save", "n:cheese", "0.25")
	webtest.WantText(t, page, "multiples of 100 g", "Not saved yet")
	house.Does(orders.ChangeOrderPrices{Order: id, Prices: []orders.ArticlePrice{{Code: "flour", Net: "1.60"}}})
	page = press(page, "save", "n:cheese", "0,5")
	webtest.WantText(t, page, "prices changed while you were ordering")
	if house.See().State.Orders.Baskets.Len() > 0 {
		t.Fatal("a basket was signed")
	}
	webtest.WantText(t, press(page, "save"), "Your basket is saved", "About €11.54, at most €13.84", "€11.54 is reserved")
}

func TestOrderPagesAreForBuyers(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	id := webtest.OpenMillOrder(strings.Replace(webtest.MillList, "Wheat flour", "=1+1 <b>", 1), ana, others[0])
	fillMillBaskets(id, ana, others[0])
	bo, at := webtest.OpenAsMember(t, others[0]), "/orders/"+id
	webtest.WantText(t, bo.PostExpecting(at+"/review", http.StatusConflict, "do", "close"), "Only a buyer")
	if !strings.Contains(webtest.OpenAsMember(t, ana).Get("/orders/new?supplier=Mill+Farm"), `value="Collect on Friday"`) {
		t.Error("a new order does not start from the terms of the last")
	}
	if strings.Contains(bo.Get(at), "+1 <b>") {
		t.Error("an article's name is not escaped")
	}
	if file := bo.Get(at + "/lists?save=csv"); !strings.Contains(file, "flour,'=1+1 <b>,1,6,6,") ||
		strings.Contains(file, "Bo") {
		t.Errorf("the supplier's list is:\n%s", file)
	}
}

// saveButtonInReach is a script that reports whether the Save button can be tapped at the top of the ordering page.
const saveButtonInReach = `(() => {
	scrollTo(0, 0)
	const button = document.querySelector('[value=save]'), box = button.getBoundingClientRect()
	return document.elementFromPoint(box.left + 8, box.bottom - 4) === button
})()`

// TestFoodCoopCompletesAnOrderInBrowser runs a food co-op's week through the pages of four nodes.
func TestFoodCoopCompletesAnOrderInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	street, house, others := nodetest.Willow(t, true, "Bo", "Chi", "Dan")
	all := append([]*nodetest.House{house}, others...)
	ana, bo := webtest.OpenTab(t, ctx, house), webtest.OpenTab(t, ctx, others[0])
	chi, dan := webtest.OpenTab(t, ctx, others[1]), webtest.OpenTab(t, ctx, others[2])
	webtest.Run(t, ctx, chromedp.EmulateViewport(320, 640))

	webtest.UploadCatalogue(ana, webtest.MillList)
	ana.WantText("Mill Farm", "3 new")
	ana.Click("Import")
	ana.Click("Open an order")
	ana.Enter("markup", "10")
	ana.Click("Open the order")
	at := "/orders/" + webtest.LatestOrder(house).ID.String()
	nodetest.AwaitSame(all...)

	bo.Open("/")
	bo.Click("Fill your basket")
	bo.Enter("n:flour", "3", "t:flour", "1", "n:cheese", "0.5")
	bo.Click("Save basket")
	bo.WantText("Your basket is saved", "2 more to fill a case of 6")
	bo.Click("All articles")
	if !webtest.Evaluate[bool](t, ctx, saveButtonInReach) {
		t.Error("the Save button is covered or out of view")
	}
	nodetest.AwaitSame(all...)

	// Chi and Dan order offline. Only Chi is back before the order closes.
	for _, late := range []webtest.Tab{chi, dan} {
		street.Part(late.House)
		late.Open(at)
		late.Enter("n:flour", "2", "n:juice", "2")
		late.Click("Save basket")
		late.WantText("Your basket is pending")
	}
	street.Meet(house, bo.House, chi.House)
	nodetest.AwaitSame(all[:3]...)
	ana.Open(at)
	ana.Click("Review and close the order")
	ana.WantText("2 baskets so far", "Total €18.00")
	ana.Click("Close the order")
	nodetest.AwaitSame(all[:3]...)
	street.Meet(all...)
	nodetest.AwaitSame(all...)
	dan.Open(at)
	dan.WantText("latest basket was not accepted", "already closed", "You have no basket in this order.")

	ana.Open("/")
	ana.Click("View order")
	ana.Click("Record the delivery")
	ana.Enter("q:flour", "4")
	ana.Click("Save delivery")
	ana.Click("Weigh the portions of Farm cheese")
	ana.Enter("w:"+house.Whom("Bo"), "520 g")
	ana.Click("Save weights")
	ana.Click("Packing lists")
	webtest.Run(t, ctx, webtest.EmulateMedia(emulation.SetEmulatedMediaParams{Media: "print"}))
	ana.WantText("Bo Article Ordered Gets Wheat flour 1 kg 3 2 Farm cheese 0.5 kg 0.52 kg",
		"Chi Article Ordered Gets Wheat flour 1 kg 2 2")
	if printed := webtest.Evaluate[string](t, ctx, `document.body.innerText`); strings.Contains(printed, "Excel") ||
		strings.Contains(printed, "Settings") {
		t.Errorf("the printed page has buttons or menus:\n%s", printed)
	}
	webtest.Run(t, ctx, webtest.EmulateMedia(emulation.SetEmulatedMediaParams{}))

	ana.Open("/")
	ana.Click("Review and settle")
	ana.WantText("Bo €11.31", "Chi €5.94", "Enter invoice €15.68", "Left for the co-op +€1.57")
	ana.Click("Charge €17.25")
	ana.Click("Refund goods")
	webtest.Run(t, ctx, chromedp.SendKeys(chromedp.CSS("#who"), "Chi"))
	ana.Click("Continue")
	webtest.Run(t, ctx, chromedp.SendKeys(chromedp.CSS("#article"), "Apple"),
		chromedp.SendKeys(chromedp.CSS("[value=empties]"), " "))
	ana.Enter("count", "2")
	ana.Click("Review refund")
	ana.Click("Refund €0.44")
	nodetest.AwaitSame(all...)

	chi.Open("/money/statement?unit=euro&from=" + chi.Now().AddDate(0, 0, -2).Format(time.DateOnly))
	chi.WantText("Mill Farm", "−€5.94", "€0.44", "−€5.50")
	chi.Open(at)
	chi.WantText("Your receipt", "€0.44 refunded", "Total €5.94")
	for k, a := range dan.See().State.Ledger.Accounts.All() {
		if a.Reserved != 0 || k.Owner == dan.See().Me.ID && a.Balance != 0 {
			t.Errorf("an account is left with %+v", a)
		}
	}
}

// TestOrderClosesByItself lets the closing time pass on the only teller.
func TestOrderClosesByItself(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(orders.OpenOrder{SupplierFile: webtest.SupplierFile(webtest.MillList),
		Closes: ana.Now().Add(time.Hour).Format(time.RFC3339)})
	id := webtest.LatestOrder(ana).ID
	ana.Does(orders.FillBasket{Order: id.String(), Lines: []orders.BasketLine{{Code: "juice", Count: "1"}}})
	ana.Sleep(2 * time.Hour)
	ana.Await("the order closes", func(v *view.View) bool {
		o, _ := v.State.Committed.Orders.Orders.Get(id)
		return o.Status == order.Closed
	})
	webtest.WantText(t, webtest.OpenAsMember(t, ana).Get("/"), "Mill Farm", "is closed")
}
