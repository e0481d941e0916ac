package web_test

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

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
)

func init() {
	pageGroups = append(pageGroups, pageGroup{"sales", salePages})
	moreForms = append(moreForms, saleForms)
}

// publicShop is a co-op with a storefront and a cash box. Ana sells bread and repairs, and her jam is for members only.
type publicShop struct {
	booksCoop
	till, jam string // their pages
}

func newPublicShop(t *testing.T) publicShop {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	s := publicShop{booksCoop: booksCoop{ana: ana, bo: others[0], chi: others[0]}}
	ana.Does(wish.ProposeBankAccount{Name: "Till", Cash: true, Unit: "euro"})
	s.till = passOpen("Till", ana, s.bo)
	nodetest.Decide([]string{"storefront:address=shop.example.org,shelf=yes,about=yes"}, ana, s.bo)
	offer := func(title string) string {
		l := listingCalled(title)
		l.Price = new("4 euro")
		return ana.Does(wish.AddListing{Listing: l}).String()
	}
	bread, repair := offer("Bread"), offer("Repair")
	s.jam = "/offers/" + offer("Jam")
	ana.Does(wish.SetStock{Listing: repair, Mode: "bookable"})
	s.do(ana, wish.PublishListings{Listings: []string{bread, repair}})
	return s
}

// sell returns the page and the reference of a new sale.
func (s publicShop) sell(items ...desk.SaleItem) (page, reference string) {
	id := s.ana.Does(wish.OpenSale{Items: items})
	s.sync()
	x, _ := s.ana.See().State.Sales.Sales.Get(id)
	return "/sales/" + id.String(), desk.SaleReference(x.Source)
}

// request puts a customer's request for a repair on Ana's device, and returns its page.
func (s publicShop) request(t *testing.T, name string) string {
	var id record.ID
	copy(id[:], name)
	if err := s.ana.Customers.Change(id, func(r *desk.Request) {
		r.Received, r.Items = time.Now(), []desk.SaleItem{repairInMay()}
		r.Customer = desk.Customer{Name: name, Contact: "555-0100", Note: "<b>Ring twice"}
	}); err != nil {
		t.Fatal(err)
	}
	return "/requests/" + id.String()
}

func repairInMay() desk.SaleItem {
	from := time.Date(2090, 5, 17, 10, 0, 0, 0, time.Local)
	return desk.SaleItem{Product: "Repair", Quantity: 1, From: from, Until: from.Add(time.Hour)}
}

func salePages(t *testing.T, ctx context.Context) {
	s := newPublicShop(t)
	ana, request := openMoneyTab(t, ctx, s.ana).testUser, s.request(t, "Zoe")
	checkPages(t, ctx, ana, map[string]string{"sale-home": "/", "sale-request": request})
	form, _ := fillForm(t, request, ana.get(request), "accept")
	sale := pagePath(ana.submit(form))
	s.request(t, "Yan")
	checkPages(t, ctx, ana, map[string]string{
		"storefront": "/storefront", "storefront-edit": "/storefront/edit", "sales": "/sales", "sale": sale,
		"sale-new": "/sales/new", "storefront-propose": "/decisions/new?what=storefront",
	})
}

func saleForms(t *testing.T, covered map[string]bool) {
	s := newPublicShop(t)
	f := formTrial{openAsMember(t, s.ana), t, covered}
	f.send(s.jam, "publish")
	wantText(t, f.get(s.jam), "This offer is public.")
	f.send("/storefront", "unpublish", "listing", strings.TrimPrefix(s.jam, "/offers/"))
	f.send("/storefront/edit", "save", "pickup", "Fridays")
	s.sync()

	bread := desk.PublicProducts(s.ana.See().State, time.Now())[0].Key
	sale := f.send("/sales/new", "add", "n:"+bread, "2", "name", "Zoe")
	confirm := func() {
		s.sync()
		s.do(s.bo, wish.ConfirmBankEntries{Entries: waitingEntries(s.bo)})
	}
	f.send(sale, "reprice", "total", "7")
	f.send(sale, "pay", "amount", "5")
	confirm()
	wantText(t, f.get("/sales?show=unpaid"), "Zoe", "2 × Bread", "€2.00 still to pay")
	wantText(t, f.get(s.till), "Sale RF")
	f.send(sale, "complete")
	f.send(sale, "cancel")
	wantText(t, f.get(sale), "€5.00 to refund")
	f.send(sale, "refund")
	confirm()
	wantText(t, f.get("/sales?show=unpaid"), "No sales found.")
}

func TestSaleForms(t *testing.T) { saleForms(t, map[string]bool{}) }

func TestSalesOnCalendarAndPackingLists(t *testing.T) {
	s := newPublicShop(t)
	ana := openAsMember(t, s.ana)
	_, booked := s.sell(repairInMay())
	wantText(t, ana.get("/calendar?month=2090-05"), "17: 1 booking", booked)

	order := wish.OpenOrder{Title: "Week 20", Pickup: "2090-05-17 17:00"}
	order.File, order.Unit, order.Supplier = []byte("code,name,price\noats,Oats,2.00\n"), "euro", "Mill"
	lists := "/orders/" + s.ana.Does(order).String() + "/lists?list="
	s.sync()
	nodetest.Decide([]string{"storefront:supplier=Mill"}, s.ana, s.bo)
	_, reference := s.sell(desk.SaleItem{Product: "Oats", Quantity: 3})
	for _, page := range []string{lists + "members", lists + "articles", "/orders/pickup"} {
		wantText(t, ana.get(page), reference, "Oats")
	}
	if file := ana.get(lists + "members&save=csv"); !strings.Contains(file, reference+",oats,Oats,3,3,") {
		t.Errorf("the spreadsheet lacks the sale:\n%s", file)
	}
}

func TestAnsweringCustomers(t *testing.T) {
	s := newPublicShop(t)
	ana := openAsMember(t, s.ana)
	submit := func(page, do string, fields ...string) string {
		t.Helper()
		form, ok := fillForm(t, page, ana.get(page), do, fields...)
		if !ok {
			t.Fatalf("%s has no form %q", page, do)
		}
		return ana.submit(form)
	}
	first, second := s.request(t, "Zoe"), s.request(t, "Yan")
	wantText(t, ana.get("/"), "Zoe · €4.00", "1 × Repair", "<b>Ring twice")

	sale := submit("/", "accept")
	wantText(t, sale, "Zoe", "Unpaid", "Give the customer this message yourself")
	if home := ana.get("/"); strings.Contains(home, `value="accept"`) || !strings.Contains(home, first) {
		t.Errorf("want no button for the time that is taken, and a task to write to Zoe:\n%s", mainText(home))
	}
	wantText(t, submit(second, "decline"), "You declined this request.")

	wantText(t, submit(pagePath(sale), "customer", "name", "Zoey"), "Zoey", "Ring twice")
	wantText(t, ana.get("/sales"), "Zoey")
	if pages := submit(pagePath(sale), "forget") + ana.get(pagePath(sale)); strings.Contains(pages, "Zoey") {
		t.Error("the customer is not forgotten")
	}
}

func TestStorefrontPreview(t *testing.T) {
	s := newPublicShop(t)
	ana := openAsMember(t, s.ana)
	var logo bytes.Buffer
	_ = png.Encode(&logo, image.NewGray(image.Rect(0, 0, 64, 64)))
	ana.postWithFile("/storefront/edit", "logo", logo.Bytes(), map[string]string{"do": "save", "tagline": "Baked today"})
	s.sync()

	page := ana.get("/storefront/preview/")
	for text, want := range map[string]bool{"Baked today": true, "<img": true, "Bread": true, "Jam": false} {
		if strings.Contains(page, text) != want {
			t.Errorf("the preview has %q: %t", text, !want)
		}
	}
}

func TestImportPreviewNamesSale(t *testing.T) {
	s := newPublicShop(t)
	s.ana.Does(wish.ProposeBankAccount{Name: "Bank", Unit: "euro"})
	passOpen("Bank", s.ana, s.bo)
	_, reference := s.sell(desk.SaleItem{Product: "Bread", Quantity: 1})
	day := time.Now().Format(time.DateOnly)
	file := "Date,Name,Description,Amount\n" + day + ",Zoe," + reference + ",4.00\n" + day + ",Bank,Fee,-1.00\n"
	page := openAsMember(t, s.ana).postWithFile("/books/bank/import", "statement", []byte(file),
		map[string]string{"do": "preview"})
	wantText(t, page, "Sale "+reference+": Bread", "matched by reference")
}

// postWithFile posts a form whose last field is a file.
func (p *testUser) postWithFile(path, field string, content []byte, others map[string]string) string {
	p.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for name, value := range others {
		_ = form.WriteField(name, value)
	}
	file, _ := form.CreateFormFile(field, "upload")
	_, _ = file.Write(content)
	_ = form.Close()
	response, err := p.browser.Post(p.baseURL+path, form.FormDataContentType(), &body)
	return p.read(response, err, http.StatusOK)
}
