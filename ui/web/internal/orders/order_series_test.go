package orders_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"image"
	"image/png"
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// settleMillOrder has Bo buy juice with a deposit, and returns the pages for the details of flour and of oil.
func settleMillOrder(ana, bo *nodetest.House) (flour, oil string) {
	id := webtest.OpenMillOrder(webtest.MillList, ana, bo)
	fillMillBaskets(id, ana, bo)
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id})
	ana.Does(orders.SettleOrder{Order: id})
	webtest.StockShelf(ana)
	mill, _ := millCatalogue(ana)
	return "/suppliers/" + mill + "/details?article=flour", "/shop/details?article=oil"
}

func seriesPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	flour, oil := settleMillOrder(ana, others[0])
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, ana).User, map[string]string{
		"article-details": flour, "shelf-details": oil, "order-empties": "/orders/empties?who=" + ana.Whom("Bo"),
	})
}

func seriesForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	flour, oil := settleMillOrder(ana, others[0])
	f.Send(flour, "save", "description", "Stone-ground", "limit", "12")
	f.Send(oil, "save", "description", "From Crete")
	f.Send("/orders/empties?who="+ana.Whom("Bo"), "return", "n:Apple juice", "2")
	mill, _ := millCatalogue(ana)
	f.Send("/suppliers/"+mill, "own")
	id, day := openWeeklyOrder(ana, others[0])
	fillMillBaskets(id, ana, others[0])
	ana.Does(orders.RepeatBasket{Order: id})
	f.Send("/orders/"+id, "pause", "back", day)
	f.Send("/orders/"+id, "resume")
	ana.Does(orders.FillBasket{Order: id})
	f.Send("/orders/"+id, "place")
	webtest.WantText(t, f.Get("/orders/"+id), "Stone-ground")
	webtest.WantText(t, f.Get("/shop"), "From Crete")
}

func TestArticlePhotoIsShownWhenOrdering(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	ana := webtest.OpenAsMember(t, house)
	flour, oil := settleMillOrder(house, others[0])
	var picture bytes.Buffer
	_ = png.Encode(&picture, image.NewGray(image.Rect(0, 0, 64, 64)))
	for details, shown := range map[string]string{flour: "/orders/" + webtest.OpenMillOrder(webtest.MillList, house), oil: "/shop"} {
		postWithFile(ana, details, "photo", picture.Bytes(), map[string]string{"do": "save"})
		if !strings.Contains(ana.Get(shown), `class="thumbnail"`) {
			t.Errorf("%s has no photo", shown)
		}
		form, _ := webtest.FillForm(t, details, ana.Get(details), "save")
		form.Values.Set("out", form.Values.Get("was-photo"))
		if ana.Submit(form); strings.Contains(ana.Get(shown), `class="thumbnail"`) {
			t.Errorf("%s still has the photo", shown)
		}
	}
}

func TestUnsavedBasketIsKeptAndDoubted(t *testing.T) {
	_, house, _ := nodetest.Willow(t, true)
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+webtest.OpenMillOrder(webtest.MillList, house)
	ana.Post(at, "do", "browse", "view", "found:1", "n:juice", "3")
	webtest.WantText(t, ana.Get("/orders"), "not saved yet")
	webtest.WantText(t, ana.Get(at), "Not saved yet", "Your basket (1)")
	webtest.WantNoText(t, ana.Post(at, "do", "discard"), "Not saved yet")

	nodetest.Decide([]string{"bylaw:credit-limit/euro=1000"}, house)
	page := ana.PostExpecting(at, http.StatusBadRequest, "do", "save", "view", "found:1", "n:cheese", "50")
	webtest.WantText(t, page, `50 kg of "Farm cheese" would cost €700.00`, "these quantities are correct")
	_, sure, _ := strings.Cut(page, `name="sure" value="`)
	sure, _, _ = strings.Cut(sure, `"`)
	webtest.WantText(t, ana.Post(at, "do", "save", "n:cheese", "50", "sure", sure), "Your basket is saved")
	webtest.WantNoText(t, ana.Get("/orders"), "not saved yet")
}

func TestImportPreviewAsksAboutOpenOrders(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	ana := webtest.OpenAsMember(t, house)
	fillMillBaskets(webtest.OpenMillOrder(webtest.MillList, house, others[0]), house, others[0])
	list := strings.NewReplacer("Wheat flour", "White flour", "14.00", "13.00").Replace(webtest.MillList)
	preview := ana.Post("/suppliers/import", "do", "look", "once", api.NewToken(),
		"table", base64.RawURLEncoding.EncodeToString([]byte(list)))
	webtest.WantText(t, preview, "“Wheat flour” is now “White flour”", "Update the open order “Week 20”",
		"“Wheat flour” is taken out of the baskets", `"Wheat flour" leaves the baskets of`)
}

func TestBuyerIsWarnedOfOutgrownBaskets(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	ana, id := webtest.OpenAsMember(t, house), webtest.OpenMillOrder(webtest.MillList, house, others[0])
	fillMillBaskets(id, house, others[0])
	list := strings.Replace(webtest.MillList, "1.00", "10.0", 1)
	webtest.WantText(t, ana.Post("/suppliers/import", "do", "look", "once", api.NewToken(),
		"table", base64.RawURLEncoding.EncodeToString([]byte(list))), "its price rises from €1.00 to €10.00")
	webtest.WantNoText(t, ana.Get("/orders/"+id+"/review"), "agreed to")
	house.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(list)})
	webtest.WantText(t, ana.Get("/orders/"+id+"/review"), "more than their members agreed to: Bo")
}

func TestEditIsForOneOrderByDefault(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	id, _ := openWeeklyOrder(ana, others[0])
	user, at := webtest.OpenAsMember(t, ana), "/orders/"+id+"/edit"
	form, _ := webtest.FillForm(t, at, user.Get(at), "edit", "note", "Holiday hours", "every", "2")
	webtest.WantText(t, user.Submit(form), "Holiday hours", "Every 2 weeks")
	first := webtest.LatestOrder(ana)
	ana.Does(orders.OpenNextOrder{Order: id})
	if next := webtest.LatestOrder(ana); next.Note != "" || (next.ClosesAt-first.ClosesAt+3_600_000)/86_400_000 != 14 {
		t.Errorf("after %+v comes %+v", first, next)
	}
}

func TestRefundPageFollowsACorrectedPrice(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	list := webtest.SupplierFile("supplier,code,name,price\nMill,eggs,Eggs,3.15\n")
	id := house.Does(orders.OpenOrder{SupplierFile: list}).String()
	nodetest.AwaitSame(house, others[0])
	others[0].Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "eggs", Count: "2"}}})
	nodetest.AwaitSame(house, others[0])
	house.Does(orders.CloseOrder{Order: id})
	house.Does(orders.DeliverOrder{Order: id})
	house.Does(orders.SettleOrder{Order: id})
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+id+"/adjust"
	page := ana.Post(at, "do", "fill", "article", "eggs", "kind", "refund", "each", "0.50")
	webtest.WantText(t, page, "These amounts correct the price of Eggs")
	form, _ := webtest.FillForm(t, at, page, "look", "reason", "Cheaper")
	form, _ = webtest.FillForm(t, at, ana.Submit(form), "sign")
	ana.Submit(form)
	webtest.WantText(t, ana.Post("/orders/"+id+"/refund", "do", "look", "who", house.Whom("Bo"), "article", "eggs",
		"count", "2"), "refund €5.30")
}

func TestImplausibleDeliveryNeedsConfirmation(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	ana, id := webtest.OpenAsMember(t, house), webtest.OpenMillOrder(webtest.MillList, house, others[0])
	fillMillBaskets(id, house, others[0])
	house.Does(orders.CloseOrder{Order: id})
	at := "/orders/" + id + "/delivery"
	page := ana.PostExpecting(at, http.StatusBadRequest, "do", "deliver", "q:cheese", "800")
	webtest.WantText(t, page, "Farm cheese", "Yes, these quantities are correct")
	_, sure, _ := strings.Cut(page, `name="sure" value="`)
	sure, _, _ = strings.Cut(sure, `"`)
	webtest.WantText(t, ana.Post(at, "do", "deliver", "q:cheese", "800", "sure", sure), "The delivery is recorded")
}

func TestRefundPageSaysWhatIsSetOff(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	list := "supplier,code,name,price\nMill,eggs,Eggs,3.00\n"
	id := house.Does(orders.OpenOrder{SupplierFile: webtest.SupplierFile(list)}).String()
	nodetest.AwaitSame(house, others[0])
	others[0].Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "eggs", Count: "2"}}})
	nodetest.AwaitSame(house, others[0])
	house.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(strings.Replace(list, "3.00", "9.00", 1))})
	house.Does(orders.CloseOrder{Order: id})
	house.Does(orders.DeliverOrder{Order: id})
	house.Does(orders.SettleOrder{Order: id})
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+id+"/refund"
	page := ana.Post(at, "do", "look", "who", house.Whom("Bo"), "article", "eggs", "count", "1")
	webtest.WantText(t, page, "refund €9.00", "Bo is asked to pay €9.00 less")
	form, _ := webtest.FillForm(t, at, page, "sign")
	webtest.WantText(t, ana.Submit(form), "The refund is recorded.")
}

func TestCustomersAreOnTheBuyersLists(t *testing.T) {
	_, house, _ := nodetest.Willow(t, true)
	list := webtest.SupplierFile("code,name,price,unit\nrye,Rye,5.60,\ncheese,Cheese,20,kg\n")
	list.Supplier = "Mill"
	id := house.Does(orders.OpenOrder{SupplierFile: list, Pickup: "2099-05-15T12:00:00Z"}).String()
	nodetest.Decide([]string{"storefront:supplier=Mill"}, house)
	sale := house.Does(sales.OpenSale{Items: []view.SaleItem{{Product: "Rye", Quantity: 1},
		{Product: "Cheese", Quantity: 1100}}}).String()
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+id
	webtest.WantText(t, ana.Get(at+"/lists?list=members"), "Change a customer’s basket")
	webtest.WantNoText(t, ana.Get(at+"/baskets?who="+house.Whom("Ana")), "Basket of")
	ana.Post(at+"/baskets?who="+sale, "do", "enter", "n:rye", "2")
	webtest.WantText(t, ana.Get(at+"/lists?list=amounts"), "€33.20 still to pay")
	webtest.WantText(t, ana.Get("/sales/cash"), "2099", "About €33.20 to collect")
	for list, want := range map[string]string{"members": "11.20", "supplier": "Cheese,1,1.1,1.1,kg"} {
		if file := ana.Get(at + "/lists?save=csv&list=" + list); !strings.Contains(file, want) {
			t.Errorf("the list lacks %s:\n%s", want, file)
		}
	}
}
