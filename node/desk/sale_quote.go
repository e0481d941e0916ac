package desk

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/deal"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/sale"
)

// SaleItem is a quantity of a product that a customer wants.
type SaleItem struct {
	Product  string    `json:"product"`       // its key, or its title if no other product has that
	Quantity int64     `json:"quantity"`      // pieces or, for weighed goods, grams
	From     time.Time `json:"from,omitzero"` // for a booking
	Until    time.Time `json:"until,omitzero"`
}

// Quote prices the items of one sale, in minor units.
type Quote struct {
	Unit   string
	Total  int64
	Priced bool // whether every product has an exact price
	Lines  []QuoteLine
}

// QuoteLine is one item of a [Quote].
type QuoteLine struct {
	Product Product
	Item    SaleItem
	Charge  int64
}

// pricedPeriods has the measures for which a booking costs the price once for each period that it begins.
var pricedPeriods = map[string]time.Duration{
	"h": time.Hour, "hour": time.Hour, "stunde": time.Hour, "hora": time.Hour,
	"day": 24 * time.Hour, "tag": 24 * time.Hour, "día": 24 * time.Hour,
}

// Quote prices items as this node has them. Whether they are in stock is for the rules to say.
func (d *Desk) Quote(items []SaleItem) (q Quote, err error) {
	if _, open := d.State.Sales.Storefront(); !open {
		return q, reason.New("storefront/none")
	}
	if len(items) == 0 || len(items) > sale.MaxLines {
		return q, reason.New("sale/lines", sale.MaxLines)
	}
	if d.products == nil {
		d.products = slices.Collect(productsIn(d.State, &d.State.Acts, d.Now))
	}
	for i, item := range items {
		p, err := FindProduct(d.products, item.Product, d.Sells)
		switch {
		case err != nil:
			return q, err
		case item.Quantity < 1 || item.Quantity > deal.MaxCount:
			return q, reason.New("deal/count", item.Quantity, 1, deal.MaxCount)
		case p.Bookable && (item.From.IsZero() || !item.Until.After(item.From)):
			return q, reason.New("booking/no-dates")
		case i > 0 && (p.Payee != q.Lines[0].Product.Payee || p.Price.Unit != q.Unit):
			return q, reason.New("sale/mixed")
		}
		l := QuoteLine{p, item, p.Charge(item)}
		q = Quote{p.Price.Unit, q.Total + l.Charge, p.Priced && (i == 0 || q.Priced), append(q.Lines, l)}
	}
	return q, nil
}

// Charge returns what an item of p costs, in minor units.
func (p Product) Charge(item SaleItem) int64 {
	if period, timed := pricedPeriods[strings.ToLower(p.Measure)]; timed && p.Bookable {
		length := item.Until.Sub(item.From)
		if period > time.Hour { // a day has 25 hours when the clocks go back
			length -= time.Hour
		}
		item.Quantity *= int64((length-1)/period) + 1
	}
	a := order.Article{Per: 1}
	if p.Weighed {
		a.Per = order.Kilogram
	}
	return a.Cost(item.Quantity, p.Price.N)
}

// Goods returns the line as a record states it.
func (l QuoteLine) Goods() sale.Goods {
	g := l.Product.goods
	if g.Quantity = l.Item.Quantity; l.Product.Bookable {
		g.From, g.Until = l.Item.From.UnixMilli(), l.Item.Until.UnixMilli()
	}
	return g
}
