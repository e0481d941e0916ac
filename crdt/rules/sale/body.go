package sale

import (
	"coop/crdt/record"
	"coop/crdt/rules/bank"
)

// The record kinds, with their bodies and authors.
const (
	KindEdit    = "storefront/edit" // [Details], by a membership admin
	KindPublish = "listing/publish" // [PublishBody], by the listings' owner
	KindOpen    = "sale/open"       // [OpenBody], by the seller
	KindReprice = "sale/reprice"    // [RepriceBody], by the seller
	KindClose   = "sale/close"      // [CloseBody], by the seller
)

// Limits of one record. They are protocol constants.
const (
	MaxPublished = 200 // listings
	MaxLines     = 50
	maxBooked    = 4 // lines with a period
)

// PublishBody shows listings in the storefront, or takes them out.
type PublishBody struct {
	Listings []record.ID `field:"1"`
	Public   bool        `field:"2"`
}

// OpenBody accepts a customer's request.
type OpenBody struct {
	Source record.ID `field:"1"` // the request's random ID
	Unit   string    `field:"2"`
	Amount int64     `field:"3"` // what the customer is asked to pay, in minor units
	Lines  []Goods   `field:"4"`

	// Prices has what the customer saw for each line, or is empty. An order never charges them more.
	Prices []int64 `field:"5,since=4"`
	// Service says that the listings are the co-op's own work, and not the author's. See [Sale.Invoiced].
	Service bool `field:"6,since=5"`
	// AtHand says that its author saw the goods of orders left over after their delivery. Those that the co-op makes
	// itself are then sold even if a concurrent record has sold them too, or has settled the order.
	AtHand bool `field:"7,since=5"`
}

// Goods is a quantity of a listing, of an order's article or, with neither ID, of an item on the shelf.
type Goods struct {
	_        struct{}  `cbor:",toarray"`
	Listing  record.ID `field:"1"`
	Order    record.ID `field:"2"`
	Code     string    `field:"3"` // of the article or item
	Per      int64     `field:"4"` // 1, or 1000 if the quantity is in grams
	Quantity int64     `field:"5"`
	From     int64     `field:"6"` // Unix milliseconds, or 0 unless it is a booking
	Until    int64     `field:"7"`
}

// RepriceBody corrects what the customer is asked to pay.
type RepriceBody struct {
	Sale   record.ID `field:"1"`
	Amount int64     `field:"2"`

	Day bank.Day `field:"3,since=5"` // by the seller's calendar, like the day of a payment

	// These say what the difference is for. Without them, it is for the whole sale.
	Line  int64 `field:"4,since=5"` // the number of a line, from 1
	Rated bool  `field:"5,since=5"` // whether it has a tax rate of its own
	Rate  int64 `field:"6,since=5"` // in millionths
	Coin  int64 `field:"7,since=5"` // the smallest coin, if it rounds cash

	// Was is the amount that the author rounded, or 0. Only the difference applies, so a concurrent correction stays.
	Was int64 `field:"8,since=5"`
}

// CloseBody says that the customer has the goods, or cancels the sale.
type CloseBody struct {
	Sale      record.ID `field:"1"`
	Cancelled bool      `field:"2"`

	// Unordered says that the goods of a cancelled sale have not been ordered from the supplier, although their order
	// has closed.
	Unordered bool `field:"3,since=4"`
	// Uncollected says that its author saw the sale open. It is then not cancelled after a concurrent hand-over.
	Uncollected bool `field:"4,since=5"`
}
