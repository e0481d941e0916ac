package market_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/ui/web/internal/webtest"
)

// TestGiftsAndSwapsAskForNoPayment checks that only listings that may cost something lead to a payment.
func TestGiftsAndSwapsAskForNoPayment(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	for price, check := range map[string]func(testing.TB, string, ...string){
		"gift": webtest.WantNoText, "swap for eggs": webtest.WantNoText, "2 euro": webtest.WantText, "": webtest.WantText,
	} {
		offer := webtest.PagePath(b.Post("/offers/new", "kind", "offer", "title", "Plums "+price, "price", price))
		request := webtest.PagePath(b.Post("/offers/new", "kind", "need", "title", "Jars "+price, "price", price))
		nodetest.AwaitSame(ana, others[0])
		check(t, a.Get(offer), "Pay for this offer")
		check(t, a.Get(request), "to pay you")
		check(t, b.Get(request), "Pay the helper")
	}
}
