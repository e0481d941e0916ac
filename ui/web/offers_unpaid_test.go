package web_test

import (
	"testing"

	"coop/node/nodetest"
)

// TestGiftsAndSwapsAskForNoPayment checks that only listings that may cost something lead to a payment.
func TestGiftsAndSwapsAskForNoPayment(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := sit(t, ana), sit(t, others[0])
	for price, check := range map[string]func(testing.TB, string, ...string){
		"gift": hush, "swap for eggs": hush, "2 euro": says, "": says,
	} {
		offer := path(b.post("/offers/new", "kind", "offer", "title", "Plums "+price, "price", price))
		request := path(b.post("/offers/new", "kind", "need", "title", "Jars "+price, "price", price))
		nodetest.AwaitSame(ana, others[0])
		check(t, a.get(offer), "Pay for this offer")
		check(t, a.get(request), "to pay you")
		check(t, b.get(request), "Pay the helper")
	}
}
