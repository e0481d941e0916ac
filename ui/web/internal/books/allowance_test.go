package books_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/ui/web/internal/webtest"
)

// refundBo has Ana, who is the buyer, refund Bo's purchases at the given prices. It returns the last purchase.
func refundBo(ana, bo *nodetest.House, prices ...string) (booking string) {
	for _, price := range prices {
		ana.Does(orders.StockShelf{Unit: "euro", Items: []orders.ShelfItem{{Code: price, Name: "Olive oil", Price: price, Add: "5"}}})
		nodetest.AwaitSame(ana, bo)
		booking = bo.Does(orders.TakeFromShelf{Items: []orders.TakenItem{{Code: price, Quantity: "1"}}}).String()
		nodetest.AwaitSame(ana, bo)
		ana.Does(orders.RefundBooking{Booking: booking})
	}
	nodetest.AwaitSame(ana, bo)
	return booking
}

func TestCostsWaitForASecondPerson(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	booking := refundBo(ana, others[0], "30", "25")
	nodetest.AwaitSame(ana, others[1])
	bo, chi := webtest.OpenAsMember(t, others[0]), webtest.OpenAsMember(t, others[1])
	webtest.WantText(t, bo.Get("/shop/bookings/"+booking), "€25.00 for Bo is waiting for a second person")
	webtest.WantText(t, bo.Get("/news"), "entered a refund of €25.00 to you")
	webtest.WantText(t, chi.Get("/"), "Ana needs your approval of €25.00", "Ana has used €30.00")
	webtest.WantText(t, chi.Get("/books/costs"), "Ana has €20.00 left of €50.00", "Approve all within the allowance")
	form, _ := webtest.FillForm(t, "/books/costs", chi.Get("/books/costs"), "approve")
	webtest.WantText(t, chi.Submit(form), "Approved by Chi")
	nodetest.AwaitSame(ana, others[0], others[1])
	webtest.WantText(t, bo.Get("/news"), "Chi approved €25.00")
	webtest.WantText(t, bo.Get("/shop/bookings/"+booking), "any payment was refunded")
}

func TestSoleMemberIsAskedToApproveHerOwnCosts(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	house.Does(orders.BookInvoice{Party: "Hall Trust", New: true, Total: "30"})
	house.Does(orders.BookInvoice{Party: "Hall Trust", Total: "400"})
	ana := webtest.OpenAsMember(t, house)
	home, invoice := ana.Get("/"), ana.Get(latestInvoicePath(house))
	webtest.WantText(t, home, "Approve €400.00 for", "Ana has used €30.00")
	webtest.WantNoText(t, home, "Ana needs")
	webtest.WantText(t, invoice, "€400.00 of this is booked only once you approve it")
}

func TestWaitingCostsComeInPages(t *testing.T) {
	house := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	for i := range 52 {
		house.Does(orders.BookInvoice{Party: "Hall Trust", New: i == 0, Total: fmt.Sprint(100 + i), Additional: true})
	}
	ana := webtest.OpenAsMember(t, house)
	first := ana.Get("/books/costs")
	webtest.WantText(t, first, "€151.00", "€102.00", "Show older")
	webtest.WantNoText(t, first, "€101.00")

	address := "/books/costs" + regexp.MustCompile(`\?waiting=\w+`).FindString(first)
	second := ana.Get(address)
	webtest.WantText(t, second, "€101.00", "€100.00")
	webtest.WantNoText(t, second, "€102.00")
	form, _ := webtest.FillForm(t, address, second, "approve")
	ana.Submit(form)
	if waiting := len(slices.Collect(house.See().State.Allowances.Unreviewed())); waiting != 51 {
		t.Errorf("%d costs wait after an approval on the second page, want 51", waiting)
	}
}

// allowancePages visits the page of costs for [TestPages].
func allowancePages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	refundBo(ana, others[0], "30", "22", "21")
	b := webtest.OpenAsMember(t, others[0])
	form, _ := webtest.FillForm(t, "/books/costs", b.Get("/books/costs"), "decline", "note", "It was not spoiled")
	b.Submit(form)
	webtest.Run(t, ctx, webtest.Navigate(b.BaseURL+b.Server.Ticket()))
	webtest.CheckPages(t, ctx, b, map[string]string{"costs": "/books/costs"})
}

func allowanceForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	refundBo(ana, others[0], "30", "25")
	b := webtest.FormTrial{User: webtest.OpenAsMember(t, others[0]), T: t, Covered: covered}
	b.Send("/books/costs", "decline", "note", "It was not spoiled")
	b.Send("/books/costs", "approve")
}
