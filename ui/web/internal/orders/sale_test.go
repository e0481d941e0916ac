package orders_test

import (
	"bytes"
	"context"
	"image"
	"image/png"
	"mime/multipart"
	"net/http"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func salePages(t *testing.T, ctx context.Context) {
	s := webtest.NewPublicShop(t)
	ana, request := webtest.OpenTab(t, ctx, s.Ana).User, s.Request(t, "Zoe")
	webtest.CheckPages(t, ctx, ana, map[string]string{"sale-home": "/", "sale-request": request})
	form, _ := webtest.FillForm(t, request, ana.Get(request), "accept")
	sale := webtest.PagePath(ana.Submit(form))
	s.Request(t, "Yan")
	webtest.CheckPages(t, ctx, ana, map[string]string{
		"storefront": "/storefront", "storefront-edit": "/storefront/edit", "sales": "/sales", "sale": sale,
		"sale-cash": "/sales/cash", "sale-new": "/sales/new", "storefront-propose": "/decisions/new?what=storefront",
	})
}

func saleForms(t *testing.T, covered map[string]bool) {
	s := webtest.NewPublicShop(t)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, s.Ana), T: t, Covered: covered}
	f.Send(s.Jam, "publish")
	webtest.WantText(t, f.Get(s.Jam), "This offer is public.")
	f.Send("/storefront", "unpublish", "listing", strings.TrimPrefix(s.Jam, "/offers/"))
	f.Send("/storefront/edit", "save", "pickup", "Fridays")
	s.Sync()

	bread := sales.PublicProducts(s.Ana.See().State, time.Now())[0].Key
	sale := f.Send("/sales/new", "add", "n:"+bread, "2", "name", "Zoe")
	confirm := func() {
		s.Sync()
		s.Do(s.Bo, banking.ConfirmBankEntries{Entries: webtest.WaitingEntries(s.Bo)})
	}
	f.Send(sale, "reprice", "total", "7")
	f.Send(sale, "pay", "amount", "5")
	confirm()
	webtest.WantText(t, f.Get("/sales?show=unpaid"), "Zoe", "2 × Bread", "€2.00 still to pay")
	webtest.WantText(t, f.Get(s.Till), "Sale RF")
	f.Send(sale, "complete")
	f.Send(sale, "cancel")
	webtest.WantText(t, f.Get(sale), "€5.00 to refund")
	f.Send(sale, "refund")
	if strings.Contains(f.Get(sale), "to refund") {
		t.Error("the page asks for a refund that is waiting")
	}
	confirm()
	webtest.WantText(t, f.Get("/sales?show=unpaid"), "No sales found.")

	second, _ := s.Sell(view.SaleItem{Product: "Bread", Quantity: 1})
	third, _ := s.Sell(view.SaleItem{Product: "Bread", Quantity: 1})
	f.Send("/sales/cash", "pay", "sale", strings.TrimPrefix(second, "/sales/"))
	confirm()
	webtest.WantText(t, f.Get(second), "Handed over · Paid")
	webtest.WantText(t, f.Get(third), "To hand over · Unpaid")
	f.Send(third, "pay", "amount", "1") // of 4.00, and nobody has confirmed it
	webtest.WantText(t, f.Get("/sales/cash"), "€3.00 to collect")
}

func TestSalesAppearOnCalendarAndPackingLists(t *testing.T) {
	s := webtest.NewPublicShop(t)
	ana := webtest.OpenAsMember(t, s.Ana)
	_, booked := s.Sell(webtest.RepairInMay())
	webtest.WantText(t, ana.Get("/calendar?month=2090-05"), "17: 1 booking", booked)

	order := orders.OpenOrder{Title: "Week 20", Pickup: "2090-05-17 17:00"}
	order.File, order.Unit, order.Supplier = []byte("code,name,price\noats,Oats,2.00\n"), "euro", "Mill"
	lists := "/orders/" + s.Ana.Does(order).String() + "/lists?list="
	s.Sync()
	nodetest.Decide([]string{"storefront:supplier=Mill"}, s.Ana, s.Bo)
	_, reference := s.Sell(view.SaleItem{Product: "Oats", Quantity: 3})
	for _, page := range []string{lists + "members", lists + "articles", "/orders/pickup"} {
		webtest.WantText(t, ana.Get(page), reference, "Oats")
	}
	if file := ana.Get(lists + "members&save=csv"); !strings.Contains(file, reference+",oats,Oats,3,3,") {
		t.Errorf("the spreadsheet lacks the sale:\n%s", file)
	}
}

func TestCustomersAreAnsweredAndForgotten(t *testing.T) {
	s := webtest.NewPublicShop(t)
	ana := webtest.OpenAsMember(t, s.Ana)
	submit := func(page, do string, fields ...string) string {
		t.Helper()
		form, ok := webtest.FillForm(t, page, ana.Get(page), do, fields...)
		if !ok {
			t.Fatalf("%s has no form %q", page, do)
		}
		return ana.Submit(form)
	}
	first, second := s.Request(t, "Zoe"), s.Request(t, "Yan")
	webtest.WantText(t, ana.Get("/"), "Zoe · €4.00", "1 × Repair", "<b>Ring twice")

	sale := submit("/", "accept")
	webtest.WantText(t, sale, "Zoe", "Unpaid", "Give the customer this message yourself")
	if home := ana.Get("/"); strings.Contains(home, `value="accept"`) || !strings.Contains(home, first) {
		t.Errorf("want no button for the time that is taken, and a task to write to Zoe:\n%s", webtest.MainText(home))
	}
	webtest.WantText(t, submit(second, "decline"), "You declined this request.")

	webtest.WantText(t, submit(webtest.PagePath(sale), "customer", "name", "Zoey"), "Zoey", "Ring twice")
	webtest.WantText(t, ana.Get("/sales"), "Zoey")
	if pages := submit(webtest.PagePath(sale), "forget") + ana.Get(webtest.PagePath(sale)); strings.Contains(pages, "Zoey") {
		t.Error("the customer is not forgotten")
	}
}

func TestStorefrontPreviewShowsWhatIsPublic(t *testing.T) {
	s := webtest.NewPublicShop(t)
	ana := webtest.OpenAsMember(t, s.Ana)
	var logo bytes.Buffer
	_ = png.Encode(&logo, image.NewGray(image.Rect(0, 0, 64, 64)))
	postWithFile(ana, "/storefront/edit", "logo", logo.Bytes(), map[string]string{"do": "save", "tagline": "Baked today"})
	s.Sync()

	page := ana.Get("/storefront/preview/")
	for text, want := range map[string]bool{"Baked today": true, "<img": true, "Bread": true, "Jam": false} {
		if strings.Contains(page, text) != want {
			t.Errorf("the preview has %q: %t", text, !want)
		}
	}
}

func TestImportPreviewNamesSale(t *testing.T) {
	s := webtest.NewPublicShop(t)
	s.Ana.Does(banking.ProposeBankAccount{Name: "Bank", Unit: "euro"})
	webtest.PassOpen("Bank", s.Ana, s.Bo)
	_, reference := s.Sell(view.SaleItem{Product: "Bread", Quantity: 1})
	day := time.Now().Format(time.DateOnly)
	file := "Date,Name,Description,Amount\n" + day + ",Zoe," + reference + ",4.00\n" + day + ",Bank,Fee,-1.00\n"
	page := postWithFile(webtest.OpenAsMember(t, s.Ana), "/books/bank/import", "statement", []byte(file),
		map[string]string{"do": "preview"})
	webtest.WantText(t, page, "Sale "+reference+": Bread", "matched by reference")
}

// postWithFile posts a form whose last field is a file.
func postWithFile(p *webtest.User, path, field string, content []byte, others map[string]string) string {
	p.TB.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for name, value := range others {
		_ = form.WriteField(name, value)
	}
	file, _ := form.CreateFormFile(field, "upload")
	_, _ = file.Write(content)
	_ = form.Close()
	response, err := p.Client.Post(p.BaseURL+path, form.FormDataContentType(), &body)
	return p.Read(response, err, http.StatusOK)
}

func TestOpenStorefrontFormKeepsWhatWasSavedMeanwhile(t *testing.T) {
	ana := webtest.OpenAsMember(t, webtest.NewPublicShop(t).Ana)
	webtest.CheckConcurrentEdits(t, ana, "/storefront/edit", "save",
		"legal", "Registered in Leeds", "pickup", "Fridays")
	webtest.CheckConcurrentEdits(t, ana, "/storefront/edit", "save",
		"colour", "#112233", "language", "de", "name", "Elm")
}

func TestStorefrontFormsFoldWhatHasADefault(t *testing.T) {
	const propose = "/decisions/new?what=storefront"
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	page := ana.Get(propose)
	webtest.CheckFolded(t, page, "!address", "!host", "!show", "name", "legal", "licence")
	if strings.Contains(page, "Close the storefront") {
		t.Error("the form offers to close a storefront that does not exist")
	}
	webtest.CheckFolded(t, ana.Post(propose, "do", "change", "legal", "Registered in Leeds"), "!legal", "licence")
	form, _ := webtest.FillForm(t, propose, page, "look", "address", "shop.example.org")
	webtest.WantText(t, ana.Submit(form), "https://shop.example.org")

	shop := webtest.NewPublicShop(t)
	ana = webtest.OpenAsMember(t, shop.Ana)
	webtest.WantText(t, ana.Get(propose), "Close the storefront")
	shop.Ana.Does(sales.EditStorefront{Name: new(""), Tagline: new(""), Pickup: new("Fridays")})
	webtest.CheckFolded(t, ana.Get("/storefront/edit"), "!contact", "!legal", "tagline", "logo")
	shop.Ana.Does(sales.EditStorefront{Tagline: new("Baked today")})
	webtest.CheckFolded(t, ana.Get("/storefront/edit"), "!tagline")
}
