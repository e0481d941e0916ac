package shelf

import (
	"cmp"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/text"
)

// The record kinds of this package, each with its body and who may write it.
const (
	KindStock  = "shelf/stock"  // [StockBody], by a buyer
	KindTake   = "shelf/take"   // [TakeBody], by any member or guest
	KindPay    = "shelf/pay"    // [BookingBody], by the author of an unpaid booking
	KindRefund = "shelf/refund" // [BookingBody], by a buyer other than the booking's author
)

// StockBody is the body of a [KindStock] record.
type StockBody struct {
	Unit   string      `field:"1"`
	Fund   record.ID   `field:"2"` // zero for the treasury
	Lines  []StockLine `field:"3"`
	Source record.ID   `field:"4"` // the order whose surplus this is, or zero

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// StockLine adds, changes, counts or removes one item.
type StockLine struct {
	Code    string `field:"1"`
	Name    string `field:"2"`
	Per     int64  `field:"3"`
	Price   int64  `field:"4"`
	Change  int64  `field:"5"` // the quantity to add or, if Counted, the quantity that is there
	Counted bool   `field:"6"`
	Remove  bool   `field:"7"`

	StockOnly bool `field:"8,since=3"` // whether an existing item keeps its name, price and fund
	Remeasure bool `field:"9,since=3"` // whether an existing item may get another unit or measure
}

// TakeBody is the body of a [KindTake] record.
type TakeBody struct {
	Lines []TakeLine `field:"1"`
}

// TakeLine is a quantity of one item, with the price that the member saw. Per and Unit give those numbers their
// meaning, and are zero before rules version 3.
type TakeLine struct {
	Code     string `field:"1"`
	Quantity int64  `field:"2"`
	Price    int64  `field:"3"`
	Per      int64  `field:"4,since=3"`
	Unit     string `field:"5,since=3"`
}

// BookingBody is a body that names a booking.
type BookingBody struct {
	Booking record.ID `field:"1"`

	// With Empties, a refund returns only the deposit of that many containers.
	Empties  int64  `field:"2,since=5"`
	Line     uint32 `field:"3,since=5"` // counted from 0
	Deposit  int64  `field:"4,since=5"` // minor units for each
	Returned int64  `field:"5,since=5"` // [State.Returned] as the author saw it
}

func checkLineCount(n int) error {
	if n < 1 || n > MaxLines {
		return reason.New("shelf/lines", MaxLines)
	}
	return nil
}

func (l StockLine) check() error {
	code, name := utf8.RuneCountInString(l.Code), utf8.RuneCountInString(l.Name)
	switch {
	case code < 1 || code > order.MaxCodeLen || name < 1 || name > order.MaxNameLen:
		return reason.New("shelf/name", order.MaxCodeLen, order.MaxNameLen)
	case l.Per != 1 && l.Per != order.Kilogram, l.Change < 0, l.Change > order.MaxQuantity:
		return reason.New("shelf/quantity", l.Name)
	case l.Price < 0 || l.Price > ledger.MaxAmount:
		return reason.New("amount/out-of-range", l.Price, 0, int64(ledger.MaxAmount))
	}
	return cmp.Or(text.CheckLine(l.Code), text.CheckLine(l.Name))
}

// Edits reports whether l states the name, the price and the fund of its item.
func (l StockLine) Edits() bool { return !l.Remove && !l.StockOnly }
