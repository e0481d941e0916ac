package wish

import (
	"cmp"
	"time"

	"coop/crdt/rules/order"
	"coop/node/desk"
)

// ReadSaleItem reads the quantity of a product and, for a booking, its period, as a seller typed them.
func ReadSaleItem(p desk.Product, quantity, from, until string, now time.Time) (desk.SaleItem, error) {
	a := order.Article{Name: p.Title, Per: 1}
	if p.Weighed {
		a.Per = order.Kilogram
	}
	n, err := ReadQuantity(a, cmp.Or(quantity, "1"))
	item := desk.SaleItem{Product: p.Key, Quantity: n}
	if err != nil || !p.Bookable {
		return item, err
	}
	start, end, err := readDealPeriod(from, until, desk.RateOf(p.Measure), now)
	if start != 0 {
		item.From, item.Until = time.UnixMilli(start), time.UnixMilli(end)
	}
	return item, err
}
