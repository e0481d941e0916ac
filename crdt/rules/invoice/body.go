package invoice

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
)

// The kinds of record.
const (
	KindEnter    = "invoice/enter"    // an [EnterBody]
	KindWithdraw = "invoice/withdraw" // a [WithdrawBody]
)

// Limits that are part of the protocol.
const (
	MaxNumberLen = 60 // bytes
	MaxOrders    = 20 // per invoice
	MaxPerOrder  = 20 // invoices that are not withdrawn
	MaxPhotos    = 10 // per invoice
)

// Sharing says who bears a delivery charge, or gets a discount.
type Sharing string

// The ways of sharing.
const (
	ByFund  Sharing = ""        // the order's fund bears it
	ByValue Sharing = "value"   // baskets share it in proportion to their value
	Equally Sharing = "equally" // baskets share it equally
)

// Amounts is a total and what it includes, in minor units with tax.
type Amounts struct {
	_        struct{} `cbor:",toarray"`
	Total    int64    `field:"1"` // negative for a credit note
	Deposits int64    `field:"2"` // crates and other deposits that are charged
	Returned int64    `field:"3"` // deposits that are credited; it reduces the total
	Shelf    int64    `field:"4"` // goods for the shelf; negative if they are credited
	Delivery int64    `field:"5"` // delivery and other charges; negative if they are credited
	Discount int64    `field:"6"` // it reduces the total
}

// Goods returns the part of the total that is for the goods that were ordered.
func (a Amounts) Goods() int64 {
	return a.Total - a.Deposits + a.Returned - a.Shelf - a.Delivery + a.Discount
}

// Plus returns the sum of a and b.
func (a Amounts) Plus(b Amounts) Amounts {
	return Amounts{
		Total: a.Total + b.Total, Deposits: a.Deposits + b.Deposits, Returned: a.Returned + b.Returned,
		Shelf: a.Shelf + b.Shelf, Delivery: a.Delivery + b.Delivery, Discount: a.Discount + b.Discount,
	}
}

func (a Amounts) inRange() bool {
	all := []int64{a.Total, a.Deposits, a.Returned, a.Shelf, a.Delivery, a.Discount}
	return min(a.Deposits, a.Returned, a.Discount) >= 0 &&
		slices.Min(all) >= -ledger.MaxAmount && slices.Max(all) <= ledger.MaxAmount
}

// Part is the section of an invoice that concerns one order.
type Part struct {
	_       struct{}  `cbor:",toarray"`
	Order   record.ID `field:"1"`
	Amounts Amounts   `field:"2"`
}

// EnterBody states an invoice or a credit note, or corrects one by stating it again in full.
type EnterBody struct {
	Supplier        record.ID `field:"1"`
	Unit            string    `field:"2"`
	Number          string    `field:"3"` // the supplier's own; may be empty
	Day             bank.Day  `field:"4"`
	Parts           []Part    `field:"5"` // sorted by order
	DeliverySharing Sharing   `field:"6"`
	DiscountSharing Sharing   `field:"7"`
	Note            string    `field:"8"`
	Photos          []string  `field:"9"`  // see [listing.Photo.String]
	Additional      bool      `field:"10"` // whether its goods come on top of those of another invoice
	Invoice         record.ID `field:"11"` // the invoice that it corrects, or zero
	Replaces        record.ID `field:"12"` // the [Invoice.Record] that the author of a correction saw
	Document        record.ID `field:"13"` // has its description and attachments, or zero
	Direct          Direct    `field:"14"` // replaces Parts if it has no order
	Name            string    `field:"15"` // with Direct, opens Supplier's account if there is none

	Taxes   []Taxed   `field:"16,since=5"` // divides the total by rate, the lowest first; may be empty
	Reduces record.ID `field:"17,since=5"` // the invoice that a credit note without an order is for, or zero
}

// WithdrawBody takes back an invoice that should not have been entered.
type WithdrawBody struct {
	Invoice  record.ID `field:"1"`
	Replaces record.ID `field:"2"` // the [Invoice.Record] that the author saw
	Note     string    `field:"3"`
}

// check returns an error if b is invalid in every state.
func (b EnterBody) check() error {
	switch {
	case len(b.Number) > MaxNumberLen:
		return reason.New("invoice/long-number", MaxNumberLen)
	case b.Day < 1 || b.Day > bank.MaxDay:
		return reason.New("invoice/day")
	case len(b.Photos) > MaxPhotos:
		return reason.New("invoice/many-photos", MaxPhotos)
	}
	return cmp.Or(text.CheckLine(b.Number), checkNote(b.Note), b.DeliverySharing.check(), b.DiscountSharing.check(),
		b.checkParts())
}

func (b EnterBody) checkParts() error {
	switch {
	case b.Direct != Direct{}:
		return b.checkDirect()
	case len(b.Parts) == 0 || len(b.Parts) > MaxOrders || b.Name != "":
		return reason.New("invoice/orders", MaxOrders)
	}
	var sum Amounts
	for i, p := range b.Parts {
		if i > 0 && b.Parts[i-1].Order.Compare(p.Order) >= 0 {
			return reason.New("invoice/orders", MaxOrders)
		}
		if !p.Amounts.inRange() {
			return reason.New("invoice/range")
		}
		sum = sum.Plus(p.Amounts)
	}
	switch {
	case sum == Amounts{}:
		return reason.New("invoice/zero")
	case sum.Total >= 0 && sum.Goods() < 0:
		return reason.New("invoice/exceeds-total", reason.Amount{N: sum.Total - sum.Goods(), Unit: b.Unit},
			reason.Amount{N: sum.Total, Unit: b.Unit})
	}
	return nil
}

func (s Sharing) check() error {
	if s != ByFund && s != ByValue && s != Equally {
		return reason.New("invoice/sharing", text.Begin(string(s), MaxNumberLen))
	}
	return nil
}

func checkNote(note string) error {
	if len(note) > ledger.MaxNoteLen {
		return reason.New("note/too-long", len(note), ledger.MaxNoteLen)
	}
	return text.CheckLine(note)
}

func parsePhotos(references []string) (photos []listing.Photo, err error) {
	for _, reference := range references {
		p, err := listing.ParsePhoto(reference)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(photos, p) {
			photos = append(photos, p)
		}
	}
	return photos, nil
}
