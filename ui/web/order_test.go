package web_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"coop/crdt/order"
	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web"
)

func init() {
	pageGroups = append(pageGroups, pageGroup{"order", orderPages})
	moreForms = append(moreForms, orderForms, releaseForm)
}

const millList = `supplier,code,name,category,price,unit,case,tax,deposit,origin
Mill Farm,flour,Wheat flour,Baking,1.50,1 kg,6,,,
Mill Farm,juice,Apple juice,Drinks,1.00,1 l,,,0.20,
Mill Farm,cheese,Farm cheese,Dairy,14.00,kg,,,,NL
`

// longList returns a price list of Mill Farm with n more articles.
func longList(n int) string {
	list := millList
	for i := range n {
		list += fmt.Sprintf("Mill Farm,a%d,Organic wholemeal article number %d,Shelf %d,1.25,500 g,6,7,,DE\n", i, i,
			i%12)
	}
	return list
}

func supplierFile(list string) (f wish.SupplierFile) {
	f.File, f.Unit = []byte(list), "euro"
	return f
}

// openMillOrder opens an order from a price list, and returns its ID once everyone has it.
func openMillOrder(list string, houses ...*nodetest.House) string {
	houses[0].Does(wish.OpenOrder{SupplierFile: supplierFile(list), Title: "Week 20", Note: "Collect on Friday"})
	nodetest.AwaitSame(houses...)
	return latestOrder(houses[0]).ID.String()
}

func latestOrder(h *nodetest.House) (o order.Order) {
	for o = range h.See().State.Orders.Latest() {
		break
	}
	return o
}

func fillMillBaskets(id string, ana, bo *nodetest.House) {
	ana.Does(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "flour", Count: "3", Tolerance: "1"},
		{Code: "cheese", Count: "0.3"}}})
	bo.Does(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "flour", Count: "5"},
		{Code: "juice", Count: "2"},
		{Code: "cheese", Count: "500 g"}}})
	nodetest.AwaitSame(ana, bo)
}

func orderPages(t *testing.T, ctx context.Context) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	ana := openMoneyTab(t, ctx, house).testUser
	id := openMillOrder(longList(order.MaxArticles-3), house, others[0])
	at, mill := "/orders/"+id, latestOrder(house).Supplier.String()
	fillMillBaskets(id, house, others[0])
	checkPages(t, ctx, ana, map[string]string{
		"order-basket": at + "?go=all", "order-review": at + "/review", "order-new": "/orders/new?supplier=" + mill,
		"orders": "/orders", "supplier": "/suppliers/" + mill + "?category=Shelf+1", "suppliers": "/suppliers",
	})
	house.Does(wish.CloseOrder{Order: id})
	checkPages(t, ctx, ana, map[string]string{"order-delivery": at + "/delivery", "order-lists": at + "/lists?list=members"})
	house.Does(wish.DeliverOrder{Order: id})
	house.Does(wish.SettleOrder{Order: id})
	checkPages(t, ctx, ana, map[string]string{"order": at, "order-refund": at + "/refund?who=" + house.Whom("Bo")})
	list := base64.RawURLEncoding.EncodeToString([]byte(strings.Replace(longList(1), "1.50", "1.60", 1)))
	checkPages(t, ctx, ana, map[string]string{"supplier-import": "/suppliers/import with do=look&keep=1&table=" + list})
}

func orderForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	f := formTrial{openAsMember(t, ana), t, covered}
	openMillOrder(millList, ana, others[0])
	f.send("/orders/"+latestOrder(ana).ID.String()+"/review", "cancel")
	at := f.send("/orders/new?supplier=Mill+Farm", "open", "title", "Week 21")
	f.send(at, "save", "n:juice", "1")
	f.send(at, "repeat")
	f.send(at+"/review", "price", "article", "flour", "amount", "1.40")
	nodetest.AwaitSame(ana, others[0])
	fillMillBaskets(strings.TrimPrefix(at, "/orders/"), ana, others[0])
	f.send(at+"/review", "close")
	f.send(at+"/delivery", "deliver", "q:juice", "1")
	f.send(at+"/delivery?article=cheese", "weigh", "w:"+ana.Whom("Bo"), "0.48")
	f.send(at+"/review", "settle")
	f.send(at+"/refund?who="+ana.Whom("Bo"), "sign", "article", "juice", "count", "1")

	// The preview carries the file in a text field, which stands in for the upload.
	table := base64.RawURLEncoding.EncodeToString([]byte(longList(1)))
	preview := f.post("/suppliers/import", "do", "look", "table", table, "once", api.NewToken())
	form, _ := fillForm(t, "/suppliers/import", preview, "sign")
	form.values.Set("header", form.values.Get("shown-header"))
	form.values["role"] = []string{"supplier", "code", "title", "category", "price", "unit", "case", "tax", "deposit",
		"origin"}
	wantText(t, f.submit(form), "The price list is imported")
	signed := f.signedRecords()
	if wantText(t, f.submit(form), "This form was already sent"); f.signedRecords() != signed {
		t.Error("the price list was imported twice")
	}
	covered[web.Actions()["/suppliers/import sign"]] = true
}

// TestBasketSurvivesBrowsing posts the ordering page as a browser would, with more articles than one record holds.
func TestBasketSurvivesBrowsing(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	id := openMillOrder(longList(order.MaxArticles-3), house)
	if o := latestOrder(house); o.Parts < 2 || o.Articles != order.MaxArticles {
		t.Fatalf("the order has %d articles and %d further records", o.Articles, o.Parts)
	}
	ana, at := openAsMember(t, house), "/orders/"+id
	press := func(page, do string, fields ...string) string {
		t.Helper()
		form, _ := fillForm(t, at, page, do)
		for i := 0; i < len(fields); i += 2 {
			form.values.Set(fields[i], fields[i+1])
		}
		form.action = at
		return ana.submit(form)
	}
	page := press(ana.get(at), "browse", "n:flour", "2", "go", "found:18")
	wantText(t, page, "Page 18 of 18", "Shelf 11", "number 695", "Not saved yet", "Your basket (1)")
	page = press(page, "browse", "n:a695", "1", "q", "CHEESE nl", "go", "found:1")
	if strings.Contains(page, "Wheat flour") {
		t.Error("the search shows other articles")
	}
	page = press(page, "save", "n:cheese", "0.25")
	wantText(t, page, "multiples of 100 g", "Not saved yet")
	house.Does(wish.ChangeOrderPrices{Order: id, Prices: []wish.ArticlePrice{{Code: "flour", Net: "1.60"}}})
	page = press(page, "save", "n:cheese", "0,5")
	wantText(t, page, "prices changed while you were ordering")
	if house.See().State.Orders.Baskets.Len() > 0 {
		t.Fatal("a basket was signed")
	}
	wantText(t, press(page, "save"), "Your basket is saved", "About €11.54, at most €13.84", "€11.54 is reserved")
}

func TestOrderPagesAreForBuyers(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	id := openMillOrder(strings.Replace(millList, "Wheat flour", "=1+1 <b>", 1), ana, others[0])
	fillMillBaskets(id, ana, others[0])
	bo, at := openAsMember(t, others[0]), "/orders/"+id
	wantText(t, bo.postExpecting(at+"/review", http.StatusConflict, "do", "close"), "Only a buyer")
	if !strings.Contains(openAsMember(t, ana).get("/orders/new?supplier=Mill+Farm"), `value="Collect on Friday"`) {
		t.Error("a new order does not start from the terms of the last")
	}
	if strings.Contains(bo.get(at), "+1 <b>") {
		t.Error("an article's name is not escaped")
	}
	if file := bo.get(at + "/lists?save=csv"); !strings.Contains(file, "flour,'=1+1 <b>,1,6,6,") ||
		strings.Contains(file, "Bo") {
		t.Errorf("the supplier's list is:\n%s", file)
	}
}

func (m moneyTab) click(label string) {
	m.t.Helper()
	m.press(fmt.Sprintf(`(//main//*[self::a or self::button][contains(., %q)])[1]`, label))
}

func (m moneyTab) enter(fields ...string) {
	m.t.Helper()
	for i := 0; i < len(fields); i += 2 {
		run(m.t, m.ctx, chromedp.SendKeys(chromedp.CSS(fmt.Sprintf(`input[name=%q]`, fields[i])), fields[i+1]))
	}
}

// uploadCatalogue uploads a price list, and stops at its preview.
func uploadCatalogue(tab moneyTab, list string) {
	tab.t.Helper()
	file := filepath.Join(tab.t.TempDir(), "prices.csv")
	if err := os.WriteFile(file, []byte(list), 0o600); err != nil {
		tab.t.Fatal(err)
	}
	tab.open("/suppliers")
	tab.click("Import a catalogue")
	run(tab.t, tab.ctx, chromedp.SetUploadFiles(chromedp.CSS("input[type=file]"), []string{file}))
	tab.click("Preview")
}

// saveButtonInReach is a script that reports whether the Save button can be tapped at the top of the ordering page.
const saveButtonInReach = `(() => {
	scrollTo(0, 0)
	const button = document.querySelector('[value=save]'), box = button.getBoundingClientRect()
	return document.elementFromPoint(box.left + 8, box.bottom - 4) === button
})()`

// TestSweepFoodCoopInBrowser runs a food co-op's week through the pages of four nodes.
func TestSweepFoodCoopInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := chromium(t)
	street, house, others := nodetest.Willow(t, true, "Bo", "Chi", "Dan")
	all := append([]*nodetest.House{house}, others...)
	ana, bo := openMoneyTab(t, ctx, house), openMoneyTab(t, ctx, others[0])
	chi, dan := openMoneyTab(t, ctx, others[1]), openMoneyTab(t, ctx, others[2])
	run(t, ctx, chromedp.EmulateViewport(320, 640))

	uploadCatalogue(ana, millList)
	ana.wantText("Mill Farm", "3 new")
	ana.click("Import")
	ana.click("Open an order")
	ana.enter("markup", "10")
	ana.click("Open the order")
	at := "/orders/" + latestOrder(house).ID.String()
	nodetest.AwaitSame(all...)

	bo.open("/")
	bo.click("Fill your basket")
	bo.enter("n:flour", "3", "t:flour", "1", "n:cheese", "0.5")
	bo.click("Save basket")
	bo.wantText("Your basket is saved", "2 more to fill a case of 6")
	bo.click("All articles")
	if !evaluate[bool](t, ctx, saveButtonInReach) {
		t.Error("the Save button is covered or out of view")
	}
	nodetest.AwaitSame(all...)

	// Chi and Dan order offline. Only Chi is back before the order closes.
	for _, late := range []moneyTab{chi, dan} {
		street.Part(late.House)
		late.open(at)
		late.enter("n:flour", "2", "n:juice", "2")
		late.click("Save basket")
		late.wantText("Your basket is pending")
	}
	street.Meet(house, bo.House, chi.House)
	nodetest.AwaitSame(all[:3]...)
	ana.open(at)
	ana.click("Review and close the order")
	ana.wantText("2 baskets so far", "Total €18.00")
	ana.click("Close the order")
	nodetest.AwaitSame(all[:3]...)
	street.Meet(all...)
	nodetest.AwaitSame(all...)
	dan.open(at)
	dan.wantText("latest basket was not accepted", "already closed", "You have no basket in this order.")

	ana.open("/")
	ana.click("View order")
	ana.click("Record the delivery")
	ana.enter("q:flour", "4")
	ana.click("Save delivery")
	ana.click("Weigh the portions of Farm cheese")
	ana.enter("w:"+house.Whom("Bo"), "520 g")
	ana.click("Save weights")
	ana.click("Packing lists")
	run(t, ctx, emulateMedia(emulation.SetEmulatedMediaParams{Media: "print"}))
	ana.wantText("Bo Article Ordered Gets Wheat flour 1 kg 3 2 Farm cheese 0.5 kg 0.52 kg",
		"Chi Article Ordered Gets Wheat flour 1 kg 2 2")
	if printed := evaluate[string](t, ctx, `document.body.innerText`); strings.Contains(printed, "Excel") ||
		strings.Contains(printed, "Settings") {
		t.Errorf("the printed page has buttons or menus:\n%s", printed)
	}
	run(t, ctx, emulateMedia(emulation.SetEmulatedMediaParams{}))

	ana.open("/")
	ana.click("Review and settle")
	ana.wantText("Bo €11.31", "Chi €5.94", "Enter invoice €15.68", "Left for the co-op +€1.57")
	ana.click("Charge €17.25")
	ana.click("Refund goods")
	run(t, ctx, chromedp.SendKeys(chromedp.CSS("#who"), "Chi"))
	ana.click("Continue")
	run(t, ctx, chromedp.SendKeys(chromedp.CSS("#article"), "Apple"),
		chromedp.SendKeys(chromedp.CSS("[value=empties]"), " "))
	ana.enter("count", "2")
	ana.click("Review refund")
	ana.click("Refund €0.40")
	nodetest.AwaitSame(all...)

	chi.open("/money/statement?unit=euro&from=" + chi.Now().AddDate(0, 0, -2).Format(time.DateOnly))
	chi.wantText("Mill Farm", "−€5.94", "€0.40", "−€5.54")
	chi.open(at)
	chi.wantText("Your receipt", "€0.40 refunded", "Total €5.94")
	for k, a := range dan.See().State.Ledger.Accounts.All() {
		if a.Reserved != 0 || k.Owner == dan.See().Me.ID && a.Balance != 0 {
			t.Errorf("an account is left with %+v", a)
		}
	}
}

// TestOrderClosesByItself lets the closing time pass on the only teller.
func TestOrderClosesByItself(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(wish.OpenOrder{SupplierFile: supplierFile(millList),
		Closes: ana.Now().Add(time.Hour).Format(time.RFC3339)})
	id := latestOrder(ana).ID
	ana.Does(wish.FillBasket{Order: id.String(), Lines: []wish.BasketLine{{Code: "juice", Count: "1"}}})
	ana.Sleep(2 * time.Hour)
	ana.Await("the order closes", func(d *desk.Desk) bool {
		o, _ := d.State.Minuted.Orders.Orders.Get(id)
		return o.Status == order.Closed
	})
	wantText(t, openAsMember(t, ana).get("/"), "Mill Farm", "is closed")
}
