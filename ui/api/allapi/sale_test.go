package allapi_test

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/ordersapi"
)

type sellers struct{ ana, bo *nodetest.House }

func (c sellers) do(by *nodetest.House, cmd command.Command) string {
	defer nodetest.AwaitSame(c.ana, c.bo)
	return by.Does(cmd).String()
}

func (c sellers) decide(effect string) {
	yes := decide.Vote{Proposal: c.do(c.ana, decide.OpenProposal{Title: "Shop", Effects: []string{effect}}), Option: "yes"}
	c.do(c.ana, yes)
	c.do(c.bo, yes)
}

// newSellers returns bankers whose storefront sells oil at 4.00 from the shelf.
func newSellers(t *testing.T) (c sellers, ana, bo banker) {
	ana, bo = newBankers(t)
	c = sellers{ana.House, bo.House}
	c.decide("storefront:name=Oil, bread and more,shelf=yes,address=shop.example.org/")
	c.do(c.ana, orders.StockShelf{Unit: "euro", Items: []orders.ShelfItem{{Name: "Oil", Price: "4", Add: "6"}}})
	return c, ana, bo
}

func sellOne(product string) sales.OpenSale {
	return sales.OpenSale{Items: []view.SaleItem{{Product: product, Quantity: 1}}}
}

func (b banker) shows(want string, got ...any) {
	b.t.Helper()
	if text := strings.TrimSpace(fmt.Sprintln(got...)); text != want {
		b.t.Errorf("got %q, want %q", text, want)
	}
}

func (b banker) sale(id string) ordersapi.SaleResponse {
	return askBank(b, ordersapi.SaleRoute, api.IDRequest{ID: id})
}

func TestSalesAreImported(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	var refs []string
	for range 3 {
		refs = append(refs, ana.sale(c.do(c.ana, sellOne("oil"))).Reference)
	}
	row := func(day int, amount, text string) string {
		return fmt.Sprintf("2020-01-0%d,%s,,Zelda Quill,%s,Quill %s\n", day, amount, senderIBAN, strings.ToLower(text))
	}
	ana.importStatement(bo, row(2, "3.00", refs[0]), "new treasury")
	ana.importStatement(bo, row(2, "3.00", refs[1]), "new treasury") // the same day and amount
	both := row(2, "3.00", refs[1]) + row(2, "3.00", refs[0])
	bo.importStatement(ana, both, "confirming treasury, confirming treasury")
	ana.shows("partial 1.00", ana.sale(refs[0]).Payment, ana.sale(refs[1]).Due)
	ana.importStatement(bo, both+row(3, "2.00", refs[0])+row(4, "1.00", "thanks"),
		"known treasury, known treasury, new treasury, new treasury", booksapi.BankChoice{Line: 4, Other: refs[1]})
	bo.confirmAll(ana)
	ana.shows("refund paid true", ana.sale(refs[0]).Payment, ana.sale(refs[1]).Payment, ana.hasTask(sales.TaskRefundSale))
	stored := func() bool {
		return nodetest.Ask(c.ana, func(*view.View) bool {
			m, _ := c.ana.BankMemory()
			return strings.Contains(fmt.Sprint(m), "Quill") || strings.Contains(fmt.Sprint(m), senderIBAN)
		})
	}
	ana.importStatement(bo, row(5, "-1.00", refs[0])+row(5, "-9.00", refs[1]), "new treasury, unmatched suspense")
	bo.confirmAll(ana)
	ana.shows("false", stored())

	ana.importStatement(bo, row(6, "4.00", "oil"), "unmatched suspense")
	ana.shows("true", stored())
	entry := askBank(ana, booksapi.BankEntriesRoute, booksapi.BankEntriesRequest{}).Waiting[0].ID.String()
	c.do(c.ana, banking.AssignBankEntry{Entry: entry, Other: refs[2]})
	bo.confirmAll(ana)
	ana.shows("false []", stored(), askBank(ana, ordersapi.SalesRoute, ordersapi.SalesRequest{Unpaid: true}).Sales)
	ana.importStatement(bo, row(6, "4.00", "oil"), "known treasury")
	ana.shows("[{category/sales Sales 12.00}]", askBank(ana, booksapi.ReportRoute, booksapi.ReportRequest{Unit: "euro"}).Income.Lines)
}

func TestSoldBookingReachesAccounts(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	c.decide("levy:Fee,trade,10% euro")
	repair := c.do(c.bo, market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Repair"), Price: new("10 euro/hour")}})
	c.do(c.bo, market.SetStock{Listing: repair, Mode: "bookable"})
	mine := func() []ordersapi.Product {
		return askBank(bo, ordersapi.ProductsRoute, ordersapi.ProductsRequest{Mine: true}).Products
	}
	bo.shows("[]", mine())
	c.do(c.bo, sales.PublishListings{Listings: []string{repair}})
	from := c.bo.Now().Add(48 * time.Hour).Truncate(time.Hour)
	item := view.SaleItem{Product: mine()[0].Key, Quantity: 1, From: from, Until: from.Add(2 * time.Hour)}
	id := c.do(c.bo, sales.OpenSale{Items: []view.SaleItem{item}})
	free := mine()[0].Free
	bo.shows("20.00 true true", bo.sale(id).Amount, free[0].Until.Equal(from), free[1].From.Equal(item.Until))
	for _, listing := range []string{"", repair} {
		month := askBank(bo, marketapi.CalendarRoute, marketapi.CalendarRequest{Listing: listing, Month: from.Local().Format(marketapi.MonthLayout)})
		bo.shows("0 1", len(month.Bookings), len(month.Sales))
	}
	c.do(c.ana, sales.PaySale{Sale: id})
	if _, err := c.ana.Do(t.Context(), sales.PaySale{Sale: id}); !reason.Is(err, "sale/nothing-due") {
		t.Errorf("entering the payment twice: %v", err)
	}
	bo.confirmAll(ana)
	report := askBank(ana, booksapi.ReportRoute, booksapi.ReportRequest{Unit: "euro"})
	bo.shows("paid 2.00 18.00", bo.sale(id).Payment, report.Income.Total, report.Liabilities.Closing)
	c.do(c.bo, market.CloseListing{ID: repair})
	bo.shows("[]", mine())
}

func TestSalesArePacked(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, _ := newSellers(t)
	list := orders.SupplierFile{Supplier: "Mill", File: []byte("code,name,price\nrye,Rye,1.50 euro\n")}
	c.do(c.ana, orders.ImportCatalogue{SupplierFile: list})
	order := c.do(c.ana, orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Title: "Flour"})
	c.decide("storefront:supplier=Mill")
	first := askBank(ana, ordersapi.ProductsRoute, ordersapi.ProductsRequest{Page: api.Page{Limit: 1}})
	rest := askBank(ana, ordersapi.ProductsRoute, ordersapi.ProductsRequest{Page: api.Page{After: first.Next}})
	ana.shows("Oil Rye", first.Products[0].Title, rest.Products[0].Title)
	x := ana.sale(c.do(c.ana, sellOne("Rye")))
	o := askBank(ana, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: order, Members: true})
	ana.shows(x.Reference+" 1 0 0", o.Sales[0].Reference, o.Articles[0].Customers, o.Articles[0].Surplus, len(x.Warnings))
	c.do(c.ana, orders.CancelOrder{Order: order})
	ana.shows("cancelled 0.00", ana.sale(x.Reference).Status, ana.sale(x.Reference).Due)
}

func TestStorefrontSettingsFollowDecision(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, _ := newSellers(t)
	var logo bytes.Buffer
	if err := jpeg.Encode(&logo, image.NewGray(image.Rect(0, 0, 640, 100)), nil); err != nil {
		t.Fatal(err)
	}
	c.do(c.ana, sales.EditStorefront{Colour: new("#2F6B3C"), Logo: new(logo.Bytes())})
	c.decide("storefront:off")
	ana.shows("[]", askBank(ana, ordersapi.ProductsRoute, ordersapi.ProductsRequest{}).Products)
	c.decide("storefront")
	c.decide("storefront:host=Bo,totals=yes")
	f := askBank(ana, ordersapi.StorefrontRoute, api.Nothing{})
	size, err := png.DecodeConfig(bytes.NewReader(f.Logo))
	ana.shows("Oil, bread and more https://shop.example.org #2f6b3c Bo true true 320 <nil>",
		f.Name, f.Address, f.Colour, f.Host.Name, f.Shelf, f.About, size.Width, err)
	if _, err := c.ana.Do(t.Context(), decide.OpenProposal{Title: "Shop", Effects: []string{"storefront:shelf=maybe"}}); !reason.Is(err, "storefront/setting") {
		t.Errorf("a wrong setting: %v", err)
	}
}

func TestFirstBuyerReplacesTheTreasurer(t *testing.T) {
	k := newBookkeeping(t)
	k.do(orders.OpenOrder{SupplierFile: millList("1.50"), Title: "Flour"})
	k.wantBilled("alone", k.cautions("office:Bo,buyer"), "[caution/first-buyer]")
	k.wantBilled("together", k.cautions("office:Bo,buyer", "office:Ana,buyer"), "[]")
}
