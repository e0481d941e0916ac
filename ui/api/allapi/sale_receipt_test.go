package allapi_test

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/bank"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/customer"
	"coop/node/report"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/ordersapi"
	"coop/ui/words"
)

func millList(rye string) orders.SupplierFile {
	return orders.SupplierFile{Supplier: "Mill", File: []byte("code,name,price\nrye,Rye," + rye + " euro\n")}
}

// openRyeOrder opens a public order.
func (h *shopHost) openRyeOrder() string {
	id := h.do(h.ana, orders.OpenOrder{SupplierFile: millList("1.50"), Title: "Flour"})
	h.decide("storefront:supplier=Mill,address=shop.example.org")
	return id
}

func (h *shopHost) view(read func(*api.Presenter)) {
	h.check(h.ana.Read(h.t.Context(), func(v *view.View) { read(api.NewPresenter(v, words.Speaker{Language: words.English})) }))
}

// orderRye stores a request for four bags, and returns the key of its receipt.
func (h *shopHost) orderRye(name string) (key string) {
	key = rand.Text()
	h.view(func(pr *api.Presenter) {
		rye, _ := sales.FindProduct(sales.PublicProducts(pr.State, pr.Now), "Rye", func(p sales.Product) bool { return sales.Sells(pr.View, p) })
		sealed, _ := customer.Seal(pr.View, view.CustomerRequest{Items: []view.SaleItem{{Product: rye.Key, Quantity: 4}},
			Customer: view.Customer{Name: name, Contact: "z@example.org", Note: "No bag"}, Language: "en", Receipt: key})
		_ = h.Add(sealed)
	})
	return key
}

func (h *shopHost) receipt(key string) (r ordersapi.PublicReceipt) {
	h.view(func(pr *api.Presenter) { r = ordersapi.Receipt(pr, h.Receipts(key)[0]) })
	return r
}

func TestLateRequestGetsWhatIsLeft(t *testing.T) {
	tier.Long(t)
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	h.decide("storefront:supplier=Mill,shelf=yes,address=shop.example.org")
	h.do(h.ana, orders.StockShelf{Unit: "euro", Items: []orders.ShelfItem{{Name: "Jam", Price: "3", Add: "1"}}})
	var cmd sales.OpenSale
	v := h.ana.See()
	for _, title := range []string{"Jam", "Rye"} {
		p, _ := sales.FindProduct(sales.PublicProducts(v.State, v.Now), title, func(p sales.Product) bool { return sales.Sells(v, p) })
		cmd.Items = append(cmd.Items, p.Show(view.SaleItem{Product: p.CartKey, Quantity: 1}))
	}
	h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, orders.CloseOrder{Order: order})
	h.do(h.ana, orders.DeliverOrder{Order: order})
	ana.shows("3.00", ana.sale(h.do(h.ana, cmd)).Amount)
}

func TestReceiptFollowsTheOrder(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	key := h.orderRye("Zelda Quill")
	stored, err := os.ReadFile(filepath.Join(h.dir, h.Receipts(key)[0].ID.String()+".json"))
	r := h.receipt(key)
	ana.shows("<nil> false received €6.00 true", err, strings.Contains(string(stored), key), r.Status, r.Total, r.MayCancel)

	// The price rises and the order closes before a seller looks.
	h.do(h.ana, orders.ImportCatalogue{SupplierFile: millList("2.00")})
	h.do(h.ana, orders.CloseOrder{Order: order})
	h.exchange(h.ana)
	ana.shows("order/requests-wait", askBank(ana, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: order}).Requests.Code)
	waiting := askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{}).Requests[0]
	ana.shows("waiting sale/lower-price", waiting.Status, waiting.Notes[0].Code)
	askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{IDs: []string{waiting.ID.String()}})
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.ana)
	r = h.receipt(key)
	ana.shows("confirmed €6.00 false false", r.Status, r.Total, r.Final, r.MayCancel)
	ana.shows("false true", strings.Contains(h.sent[0].Body, coopIBAN), strings.Contains(h.sent[0].Body, key))
	packed := askBank(ana, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: order, Members: true}).ForPacking().Members[0]
	ana.shows("Zelda Quill · "+r.Reference+" No bag", packed.Who.Name, packed.Note)

	h.do(h.ana, orders.DeliverOrder{Order: order, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: "3"}}})
	h.exchange(h.ana, h.ana)
	r = h.receipt(key)
	ana.shows("€4.50 true 3 × Rye 2", r.Total, r.Final, r.Lines[0].Goods, len(h.sent))
	ana.shows("true true", strings.Contains(h.sent[1].Body, coopIBAN), strings.Contains(h.sent[1].Body, "4.50"))
}

func TestCustomerCancelsFromReceipt(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	early, late := h.orderRye("Yan"), h.orderRye("Zelda")
	h.exchange(h.ana)
	h.check(h.Cancel(h.Receipts(early)[0], ana.Now()))
	h.exchange(h.ana)
	accepted := askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{}).Requests
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.ana)
	ana.shows("1 Zelda cancelled", len(accepted), accepted[0].Customer.Name, h.receipt(early).Status)

	h.check(h.Cancel(h.Receipts(late)[0], ana.Now()))
	h.exchange(h.ana)
	ana.shows("cancelling true", h.receipt(late).Status, ana.hasTask(sales.TaskRequest))
	askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{})
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.ana, h.ana)
	ana.shows("cancelled 0 false", h.receipt(late).Status, askBank(ana, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: order}).Articles[0].Count,
		ana.hasTask(sales.TaskRequest))
	ana.shows("true", strings.HasPrefix(h.sent[len(h.sent)-1].Body, "Your order is cancelled"))
	h.Expire(ana.Now().AddDate(0, 0, 46))
	ana.shows("0", len(h.Receipts(late)))
}

func TestAcceptingAllLeavesARequestWhoseGoodsAnEarlierOneTook(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	h.openRyeOrder()
	h.do(h.ana, orders.DescribeArticle{Supplier: "Mill", Article: "rye", Limit: new("5")})
	h.orderRye("Kay")
	h.orderRye("Lee")
	h.exchange(h.ana)
	all := askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{}).Requests
	ana.shows("accepted waiting 1", all[0].Status, all[1].Status, len(all[1].Notes))
	again := ordersapi.AcceptRequestsRequest{IDs: []string{all[1].ID.String()}, NoNotes: true}
	ana.shows("waiting", askBank(ana, ordersapi.AcceptRequestsRoute, again).Requests[0].Status)
}

func TestCustomerIsToldOfWaitingListAndPickup(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	h.do(h.ana, orders.DescribeArticle{Supplier: "Mill", Article: "rye", Limit: new("5")})
	h.do(h.ana, sales.OpenSale{Items: []view.SaleItem{{Product: "Rye", Quantity: 3}}})
	key := h.orderRye("Zelda")
	h.exchange(h.ana)
	waiting := askBank(ana, ordersapi.RequestsRoute, api.Nothing{}).Requests[0]
	ana.shows("sale/waiting-list", waiting.Notes[0].Code)
	askBank(ana, ordersapi.AcceptRequestRoute, ordersapi.AcceptRequestRequest{ID: waiting.ID.String()})
	h.do(h.ana, orders.ImportCatalogue{SupplierFile: millList("1.00")}) // before the confirmation has gone out
	h.exchange(h.ana, h.ana)
	const warning = "Waiting list: at present, you would get 2"
	ana.shows(warning+" 1", h.receipt(key).Lines[0].Warning, len(h.sent))
	for _, want := range []string{"is confirmed", warning, "4.00"} {
		ana.shows("true", strings.Contains(h.sent[0].Body, want))
	}
	h.do(h.ana, orders.EditOrder{Order: order, Pickup: new("2099-05-17T16:00:00Z")})
	h.exchange(h.ana, h.ana)
	ana.shows("2 true", len(h.sent), strings.Contains(h.sent[len(h.sent)-1].Body, "2099-05-17 16:00 UTC"))
	h.do(h.ana, orders.AmendOrder{Order: order, Withdraw: []string{"rye"}})
	h.exchange(h.ana)
	ana.shows("declined true", h.receipt(key).Status, strings.HasPrefix(h.sent[len(h.sent)-1].Body, "We are sorry"))
}

func TestEachPickupDayIsItsOwnRequest(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	h.do(h.ana, orders.EditOrder{Order: h.openRyeOrder(), Pickup: new("2099-05-15T16:00:00Z")})
	h.do(h.ana, orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Pickup: "2099-05-16T07:00:00Z"})
	h.view(func(pr *api.Presenter) {
		var r view.CustomerRequest
		for _, p := range sales.PublicProducts(pr.State, pr.Now) {
			r.Items = append(r.Items, view.SaleItem{Product: p.Key, Quantity: 1})
		}
		sealed, err := customer.Seal(pr.View, r)
		ana.shows("3 2 <nil>", len(r.Items), len(sealed), err)
	})
}

func TestProductKeysStayWithTheirDay(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	h.do(h.ana, orders.CancelOrder{Order: h.openRyeOrder()})
	open := func(days int) string {
		return h.do(h.ana, orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Repeat: true,
			Closes: ana.Now().AddDate(0, 0, days).Format(time.RFC3339)})
	}
	products := func() (all []sales.Product) {
		h.view(func(pr *api.Presenter) { all = sales.PublicProducts(pr.State, pr.Now) })
		return slices.DeleteFunc(all, func(p sales.Product) bool { return p.Title != "Rye" })
	}
	thursday := open(2)
	open(4)
	before := products()
	h.do(h.ana, orders.CloseOrder{Order: thursday})
	h.do(h.ana, orders.OpenNextOrder{Order: thursday})
	after := products() // Saturday, and next Thursday
	ana.shows("false false", before[0].CartKey == after[1].Key, before[1].CartKey == after[0].Key)
	ana.shows("true true true false", after[0].Key == before[1].Key, after[0].CartKey == before[1].CartKey,
		after[1].Key == before[0].Key, after[1].CartKey == before[0].CartKey)
}

func TestCancellationInTimeLeavesTheSuppliersList(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	key := h.orderRye("Ines")
	h.orderRye("Lena")
	h.exchange(h.ana)
	askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{})
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.ana)
	h.check(h.Cancel(h.Receipts(key)[0], ana.Now()))
	h.do(h.ana, orders.CloseOrder{Order: order})
	h.exchange(h.ana)
	waiting := askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{}).Requests[0]
	ana.shows("waiting sale/closed-meanwhile", waiting.Status, waiting.Notes[0].Code)
	askBank(ana, ordersapi.AcceptRequestRoute, ordersapi.AcceptRequestRequest{ID: waiting.ID.String()})
	ana.shows("4", askBank(ana, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: order}).Articles[0].Ordered)
}

func TestPickupListHasCustomersShelfGoods(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	h.decide("storefront:supplier=Mill,shelf=yes,address=shop.example.org")
	h.do(h.ana, orders.EditOrder{Order: order, Pickup: new("2099-05-15T12:00:00Z")})
	h.do(h.ana, orders.StockShelf{Unit: "euro", Items: []orders.ShelfItem{{Name: "Jam", Price: "3", Add: "6"}}})
	items := []view.SaleItem{{Product: "Jam", Quantity: 2}, {Product: "Rye", Quantity: 1}}
	both := h.do(h.ana, sales.OpenSale{Items: items})
	for _, id := range []string{both, h.do(h.ana, sellOne("Jam"))} {
		askBank(ana, ordersapi.SetCustomerRoute, ordersapi.SetCustomerRequest{Sale: id, Customer: ordersapi.Customer{Name: "Zoe"}})
	}
	h.do(h.ana, sellOne("Jam")) // somebody else's
	var got []string
	for _, m := range askBank(ana, ordersapi.PickupRoute, ordersapi.PickupRequest{}).Members {
		for _, l := range m.Lines {
			got = append(got, l.Quantity+" "+l.Name+" "+l.Charge)
		}
	}
	slices.Sort(got)
	ana.shows("[1 Jam 3.00 1 Rye 1.50 2 Jam 6.00]", got)
}

func TestRequestIsAcceptedWithoutWhatSoldOut(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	h.openRyeOrder()
	h.decide("storefront:supplier=Mill,shelf=yes,address=shop.example.org")
	h.do(h.ana, orders.StockShelf{Unit: "euro", Items: []orders.ShelfItem{{Name: "Jam", Price: "3", Add: "1"}}})
	key := rand.Text()
	h.view(func(pr *api.Presenter) {
		r := view.CustomerRequest{Customer: view.Customer{Name: "Zoe"}, Language: "en", Receipt: key}
		for _, title := range []string{"Jam", "Rye"} {
			p, _ := sales.FindProduct(sales.PublicProducts(pr.State, pr.Now), title, func(p sales.Product) bool { return sales.Sells(pr.View, p) })
			r.Items = append(r.Items, view.SaleItem{Product: p.CartKey, Quantity: 1})
		}
		sealed, _ := customer.Seal(pr.View, r)
		_ = h.Add(sealed)
	})
	h.do(h.ana, sellOne("Jam"))
	h.exchange(h.ana)
	waiting := askBank(ana, ordersapi.RequestsRoute, api.Nothing{}).Requests[0]
	accepted := askBank(ana, ordersapi.AcceptRequestRoute, ordersapi.AcceptRequestRequest{ID: waiting.ID.String()})
	ana.shows("sale/sold-out accepted 1.50", waiting.Notes[0].Code, accepted.Status, accepted.Total)
	if !strings.Contains(accepted.Message, "1 × Rye\n0 × Jam\n  Not available\n") {
		t.Errorf("the customer is not told of the jam:\n%s", accepted.Message)
	}

	h.do(h.ana, sales.PaySale{Sale: accepted.Sale.String()})
	ana.shows("true", strings.HasPrefix(h.receipt(key).Payment, "We have received"))
}

func TestLateSalesAreReportedByTaxRate(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	h.do(h.ana, orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: orders.CatalogueFields{Tax: new("10")}})
	h.do(h.ana, orders.CloseOrder{Order: order})
	byPhone := h.do(h.ana, sellOne("Rye"))
	ana.Refuses(sales.PaySales{Sales: []string{byPhone}}, "sale/not-final")
	h.do(h.ana, orders.DeliverOrder{Order: order, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: "2"}}})
	walkIn := h.do(h.ana, sellOne("Rye"))
	ana.Refuses(sellOne("Rye"), "order/too-many-pieces")
	h.do(h.ana, sales.PaySales{Sales: []string{byPhone, walkIn}})
	bo.confirmAll(ana)
	h.do(h.ana, orders.SettleOrder{Order: order})
	rates := askBank(ana, booksapi.TaxSalesRoute, booksapi.YearReportRequest{}).Rates
	ana.shows("1 3.00 3.30", len(rates), rates[0].Net, rates[0].Gross)
}

func TestRefundedOverpaymentIsTaxedInNeitherYear(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	x := h.do(h.ana, sellOne("Rye"))
	h.do(h.ana, orders.CloseOrder{Order: order})
	h.do(h.ana, orders.DeliverOrder{Order: order})
	h.do(h.ana, sales.PaySale{Sale: x, Amount: "2", Date: "2020-12-29"})
	bo.confirmAll(ana)
	h.do(h.ana, sales.PaySale{Sale: x, Refund: true})
	bo.confirmAll(ana)
	paid := askBank(ana, booksapi.TaxSalesRoute, booksapi.YearReportRequest{Year: "2020"}).Rates
	ana.shows("1.50 0", paid[0].Gross, len(askBank(ana, booksapi.TaxSalesRoute, booksapi.YearReportRequest{}).Rates))
	end := bank.DayOf(time.Date(2020, 12, 31, 0, 0, 0, 0, time.UTC))
	unpaid, overpaid := report.BooksOf(&ana.See().State.Acts, "euro").OpenSales(end, time.UTC)
	ana.shows("0 50", unpaid, overpaid)
}

func TestSurplusOnTheShelfKeepsItsTaxRate(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	order := h.openRyeOrder()
	h.decide("storefront:supplier=Mill,shelf=yes,address=shop.example.org")
	h.do(h.ana, orders.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: orders.CatalogueFields{Tax: new("10")}})
	h.do(h.ana, orders.CloseOrder{Order: order})
	h.do(h.ana, orders.DeliverOrder{Order: order, Arrivals: []orders.ArticleArrival{{Code: "rye", Quantity: "8"}}})
	h.do(h.ana, orders.SettleOrder{Order: order})
	h.do(h.ana, orders.StockShelf{Unit: "euro", Items: []orders.ShelfItem{{Code: "rye", Name: "Whisky", Price: "3", Add: "6"}}})
	h.do(h.ana, orders.ShelveSurplus{Order: order}) // under another code
	reports := func(want string) {
		t.Helper()
		nodetest.AwaitSame(h.ana, h.bo)
		r := askBank(ana, booksapi.TaxSalesRoute, booksapi.YearReportRequest{})
		ana.shows(want, r.Rates, r.Adjustments, r.Other)
	}
	var rye string
	for _, item := range askBank(ana, ordersapi.ShelfRoute, api.Nothing{}).Items {
		if item.Name == "Rye" {
			rye = item.Code
		}
	}

	nodetest.AwaitSame(h.ana, h.bo)
	taken := h.do(h.bo, orders.TakeFromShelf{Items: []orders.TakenItem{{Code: rye, Quantity: "2"}, {Code: "Whisky", Quantity: "1"}}})
	reports("[{10 3.00 0.30 3.30}] 0.00 3.00")
	h.do(h.ana, orders.RefundBooking{Booking: taken})
	reports("[] 0.00 0.00")

	items := []view.SaleItem{{Product: "Rye", Quantity: 4}, {Product: "Whisky", Quantity: 1}}
	h.do(h.ana, sales.PaySale{Sale: h.do(h.ana, sales.OpenSale{Items: items, Amount: "4.80"})}) // at half price
	bo.confirmAll(ana)
	reports("[{10 3.00 0.30 3.30}] 0.00 1.50")
}

func TestAcceptingAllKeepsTheQueue(t *testing.T) {
	tier.Long(t)
	h, ana, _ := newShopHost(t)
	h.openRyeOrder()
	h.do(h.ana, orders.DescribeArticle{Supplier: "Mill", Article: "rye", Limit: new("5")})
	h.orderRye("Kay")
	h.orderRye("Lee")
	h.exchange(h.ana)
	second := askBank(ana, ordersapi.RequestsRoute, api.Nothing{}).Requests[1].ID.String()
	r := askBank(ana, ordersapi.AcceptRequestsRoute, ordersapi.AcceptRequestsRequest{IDs: []string{second}, NoNotes: true}).Requests[0]
	ana.shows("waiting request/not-first", r.Status, r.Notes[0].Code)
}
