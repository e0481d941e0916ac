package order_test

import (
	"testing"

	"coop/crdt/rules/order"
)

func TestQuoteIsChargedUntilTheNetPriceChanges(t *testing.T) {
	for _, tax := range []int64{25_000, 70_000, 190_000, 1_000_000} {
		for price := int64(1); price < 2000; price++ {
			a := order.Article{Tax: tax, Quoted: price}
			if a.Net = a.WithoutTax(price); a.Gross() != price {
				t.Fatalf("%+v costs %d", a, a.Gross())
			}
			a.Net++
			if want := (order.Article{Tax: tax, Net: a.Net}).Gross(); a.Gross() != want {
				t.Fatalf("%+v costs %d, want %d", a, a.Gross(), want)
			}
		}
	}
}
