package order

import (
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// The kinds of records, with their bodies. Members sign baskets and standing orders, tellers sign
// [KindExpire], and buyers sign the rest.
const (
	KindSupplier  = "supplier/add"       // [SupplierBody]
	KindCatalogue = "supplier/catalogue" // [CatalogueBody]
	KindOpen      = "order/open"         // [OpenBody]
	KindArticles  = "order/articles"     // [ArticlesBody]
	KindBasket    = "order/basket"       // [BasketBody]
	KindStanding  = "order/standing"     // [StandingBody]
	KindPrice     = "order/price"        // [PriceBody]
	KindClose     = "order/close"        // [NameBody]
	KindExpire    = "order/expire"       // [DeadlineBody]
	KindCancel    = "order/cancel"       // [NameBody]
	KindDeliver   = "order/deliver"      // [DeliverBody]
	KindSettle    = "order/settle"       // [SettleBody]
	KindCredit    = "order/credit"       // [CreditBody]
)

// The labels of the payments that orders cause.
const (
	LabelCharge   = "order/charge"   // from a member to the fund
	LabelSupplier = "order/supplier" // from the fund to the supplier
	LabelRefund   = "order/refund"   // from the fund to a member
)

// The limits of suppliers and orders. They are protocol constants.
const (
	MaxSuppliers     = 200
	MaxCatalogue     = 5000 // articles per supplier; see [CatalogueLimit]
	MaxActive        = 100  // orders in progress
	MaxArticles      = 700  // per order
	MaxParts         = 32   // continuation records per order
	MaxBaskets       = 500  // per order, and standing orders per series
	MaxLines         = 200  // per basket or standing order
	MaxStandingOfOne = 20   // standing orders per member
	MaxTitleLen      = 200  // bytes, also for the names of suppliers and series
)

// SupplierBody creates a supplier with an account. Its ID is [SupplierID].
type SupplierBody struct {
	Name string `field:"1"`
	Unit string `field:"2"` // the unit of its prices
}

// CatalogueBody changes a supplier's catalogue.
type CatalogueBody struct {
	Supplier record.ID `field:"1"`
	Put      []Article `field:"2"`         // added, or replacing the article with the same code
	Remove   []string  `field:"3"`         // codes; unknown ones are ignored
	Layout   string    `field:"4,since=3"` // if set, replaces [State.LayoutOf]
	Same     []string  `field:"5,since=4"` // the codes in Put whose articles stay the same under a new name

	// Listed has articles as the price list states them, and Chosen what a buyer has made of each. No rule reads them.
	Listed []Article `field:"6,since=5"`
	Chosen []Article `field:"7,since=5"`

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// OpenBody opens an order, whose ID is that of the record.
type OpenBody struct {
	Title    string    `field:"1"`
	Note     string    `field:"2"` // such as when and where to collect the goods
	Unit     string    `field:"3"`
	Fund     record.ID `field:"4"`  // the account that members pay, or zero for the treasury
	Supplier record.ID `field:"5"`  // or zero
	Minimum  int64     `field:"6"`  // the least net value, in minor units
	Markup   int64     `field:"7"`  // millionths
	ClosesAt int64     `field:"8"`  // Unix milliseconds, or 0 if only a buyer closes it
	Series   string    `field:"9"`  // the name that standing orders refer to, or empty
	Parts    uint32    `field:"10"` // the number of [ArticlesBody] records that follow
	Articles []Article `field:"11"`

	// See [Plan] for the remaining fields. An order that offers the catalogue needs no articles of its own.
	Pickup     int64     `field:"12,since=3"`
	Catalogue  bool      `field:"13,since=3"`
	Categories []string  `field:"14,since=3"`
	Repeat     bool      `field:"15,since=3"`
	Follows    record.ID `field:"16,since=3"`
	Schedule   Schedule  `field:"17,since=4"`
}

// ArticlesBody continues the article list of an order.
type ArticlesBody struct {
	Order    record.ID `field:"1"`
	Part     uint32    `field:"2"` // from 1, in sequence
	Articles []Article `field:"3"`
}

// Line is one line of a basket.
type Line struct {
	Article   uint32 `field:"1"` // the position in the order's list, from 0
	Count     int64  `field:"2"` // the quantity that the member wants
	Tolerance int64  `field:"3"` // the extra quantity that they take to fill a case
	MaxPrice  int64  `field:"4"` // the highest price that they accept
}

// BasketBody replaces its author's basket. A basket without lines is removed.
type BasketBody struct {
	Order record.ID `field:"1"`
	Lines []Line    `field:"2"` // sorted by article
}

// StandingLine is like [Line], but names its article by code.
type StandingLine struct {
	Code      string `field:"1"`
	Count     int64  `field:"2"`
	Tolerance int64  `field:"3"`
	MaxPrice  int64  `field:"4"`
}

// StandingBody replaces its author's standing order for a series. One without lines is removed.
type StandingBody struct {
	Series string         `field:"1"`
	Unit   string         `field:"2"`
	Lines  []StandingLine `field:"3"`
	Terms  StandingTerms  `field:"4,since=3"`
	Names  []uint32       `field:"5,since=4"` // the [NameKey] of each line; by default that in the catalogue

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// NewPrice is a changed net price.
type NewPrice struct {
	Article uint32 `field:"1"`
	Net     int64  `field:"2"`
}

// PriceBody changes prices in an open order.
type PriceBody struct {
	Order  record.ID  `field:"1"`
	Prices []NewPrice `field:"2"` // sorted by article
}

// NameBody names the order to close or cancel.
type NameBody struct {
	Order record.ID `field:"1"`
}

// Arrival states what was delivered of one article.
type Arrival struct {
	Article  uint32 `field:"1"`
	Quantity int64  `field:"2"`
	Net      int64  `field:"3"`         // the invoiced net price
	Code     string `field:"4,since=3"` // if set, names the article instead of its number

	// These keep the quantity or the price that the order has by then, which another buyer may have corrected.
	Uncounted bool `field:"5,since=5"`
	Unpriced  bool `field:"6,since=5"`
}

// Weight states what one member's portion of a weighed article weighs.
type Weight struct {
	Article uint32    `field:"1"`
	Member  record.ID `field:"2"`
	Grams   int64     `field:"3"`
	Clear   bool      `field:"4"`         // removes the recorded weight instead
	Code    string    `field:"5,since=3"` // if set, names the article instead of its number
	Pieces  int64     `field:"6,since=5"` // for an article with a [Size], how many were measured; Grams may be a volume

	// Portioned says that its article arrived only as portions, so that light ones leave nothing over.
	Portioned bool `field:"7,since=5"`
}

// DeliverBody records how a delivery differs from the order.
type DeliverBody struct {
	Order    record.ID `field:"1"`
	Arrivals []Arrival `field:"2"` // sorted by article
	Weights  []Weight  `field:"3"` // sorted by article, then by member
	Amend    bool      `field:"4"` // keeps what earlier records stated about other articles and portions

	// DayShift is 1 or -1 if the co-op's time zone puts the delivery a day later or earlier than UTC does.
	DayShift int64 `field:"5,since=5"`
}

// SettleBody settles an order. It repeats the totals that its author reviewed, so that a concurrent
// correction of the delivery makes it fail instead of moving other amounts.
type SettleBody struct {
	Order    record.ID `field:"1"`
	Charged  int64     `field:"2"`         // [Allocation.Charged]
	Gross    int64     `field:"3"`         // [Allocation.Gross]
	Owed     int64     `field:"4,since=3"` // [Allocation.Owed]
	Invoiced int64     `field:"5,since=3"` // [Allocation.Invoiced]
}

// CreditBody refunds part of a member's portion after settlement.
type CreditBody struct {
	Order   record.ID `field:"1"`
	Article uint32    `field:"2"`
	Member  record.ID `field:"3"`
	Count   int64     `field:"4"` // the quantity that was spoiled, or the number of empties
	Empties bool      `field:"5"`
	// Refunded repeats [Item.Refunded], so that only the first takes effect if two buyers make the
	// same refund concurrently.
	Refunded int64  `field:"6"`
	Code     string `field:"7,since=3"` // if set, names the article instead of its number
}

// IsKind reports whether records of a kind concern an order.
func IsKind(kind string) bool { return strings.HasPrefix(kind, "order/") }

// NamedBy returns the existing order that a record concerns. The result is false if the record's
// kind names no order, or its body does not decode.
func NamedBy(r *record.Record) (id record.ID, ok bool) {
	switch r.Kind {
	case KindArticles:
		return named(r, func(b ArticlesBody) record.ID { return b.Order })
	case KindBasket:
		return named(r, func(b BasketBody) record.ID { return b.Order })
	case KindPrice:
		return named(r, func(b PriceBody) record.ID { return b.Order })
	case KindClose, KindCancel, KindRelease:
		return named(r, func(b NameBody) record.ID { return b.Order })
	case KindDeliver:
		return named(r, func(b DeliverBody) record.ID { return b.Order })
	case KindSettle:
		return named(r, func(b SettleBody) record.ID { return b.Order })
	case KindCredit:
		return named(r, func(b CreditBody) record.ID { return b.Order })
	case KindExpire, KindOverdue:
		return named(r, func(b DeadlineBody) record.ID { return b.Order })
	case KindLines:
		return named(r, func(b LinesBody) record.ID { return b.Order })
	case KindEdit:
		return named(r, func(b EditBody) record.ID { return b.Order })
	case KindAmend:
		return named(r, func(b AmendBody) record.ID { return b.Order })
	case KindCases:
		return named(r, func(b CasesBody) record.ID { return b.Order })
	case KindEnter, KindHandOut:
		return named(r, func(b PortionsBody) record.ID { return b.Order })
	case KindCollect:
		return named(r, func(b CollectBody) record.ID { return b.Order })
	case KindAdjust:
		return named(r, func(b AdjustBody) record.ID { return b.Order })
	case KindAnswer:
		return named(r, func(b AnswerBody) record.ID { return b.Order })
	case KindWaive:
		return named(r, func(b WaiveBody) record.ID { return b.Order })
	}
	return id, false
}

func named[B any](r *record.Record, order func(B) record.ID) (record.ID, bool) {
	var body B
	err := record.UnmarshalFields(r.Body, &body, member.Rules)
	return order(body), err == nil
}
