// Package shelf holds the rules for the shop shelf, where members book the goods that they take
// from the co-op's stock. See docs/protocol/shelf.md.
//
// A booking states what has already happened, so the rules accept it even if the stock goes below
// zero or the member cannot pay. It then stays unpaid until they do. Stocking moves no money.
package shelf

import (
	"crypto/sha256"
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/table"
)

// Limits of the shelf. They are protocol constants.
const (
	MaxItems  = 1000 // on the shelf
	MaxLines  = 200  // per record
	MaxUnpaid = 20   // unpaid bookings per person
)

// The labels of the shelf's payments.
const (
	TakeLabel   = "shelf/take"
	RefundLabel = "shelf/refund"
)

// Item is a product on the shelf. Quantities are in pieces or, for weighed goods, in grams.
type Item struct {
	_         struct{} `cbor:",toarray"`
	Code      string
	Name      string
	Unit      string
	Fund      record.ID // who is paid for it
	Per       int64     // the quantity that its price applies to: 1, or [order.Kilogram]
	Price     int64     // minor units
	Previous  int64     // the price before the latest change, which bookings may use until it lapses
	Quantity  int64     // in stock; negative if more was booked than was stocked
	Shrinkage int64     // the total that stocktakes found missing; negative if they found more
}

// Article returns the item as an article, for reading and formatting its quantities.
func (i Item) Article() order.Article { return order.Article{Code: i.Code, Name: i.Name, Per: i.Per} }

// ItemID returns the key of the item that has a code, ignoring case.
func ItemID(code string) record.ID { return sha256.Sum256([]byte(order.CodeKey(code))) }

// Status is the stage of a [Booking].
type Status string

// The statuses of a booking.
const (
	Unpaid   Status = "unpaid"
	Paid     Status = "paid"
	Reversed Status = "reversed"
)

// Booking is one member's purchase.
type Booking struct {
	_      struct{} `cbor:",toarray"`
	ID     record.ID
	By     record.ID
	Time   int64 // Unix milliseconds, by the member's clock
	Rank   int64 // orders bookings by their position in the log
	Unit   string
	Fund   record.ID
	Lines  []Taken
	Total  int64 // minor units
	Status Status
}

// Taken is one line of a booking.
type Taken struct {
	_        struct{} `cbor:",toarray"`
	Code     string
	Name     string
	Per      int64
	Quantity int64
	Price    int64 // minor units for Per
	Charge   int64 // minor units
}

// State holds the shelf at one position in the log.
type State struct {
	Items    table.Table[record.ID, Item] // by [ItemID]
	Bookings table.Table[record.ID, Booking]
	Sources  table.Table[record.ID, bool] // the orders whose surplus was put on the shelf

	booked table.Index // bookings by member, and all of them under the zero ID
	unpaid table.Index // like booked, for the unpaid ones

	// former has each item as it was before it was last removed or got another unit or measure, by [ItemID].
	// The row is zero once those terms have lapsed.
	former table.Table[record.ID, Item]

	empties table.Table[record.ID, empties] // by booking
}

// EditTables lists the tables that rules version 3 added.
func (s *State) EditTables() []table.Any { return []table.Any{table.Of(&s.former)} }

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Items), table.Of(&s.Bookings), table.Of(&s.Sources), table.Of(&s.booked), table.Of(&s.unpaid),
	}
}

// BookingsOf iterates over a member's bookings, newest first. The zero ID selects everyone's.
func (s *State) BookingsOf(who record.ID) iter.Seq[Booking] { return s.bookings(s.booked, who) }

// UnpaidOf is like [State.BookingsOf] for the unpaid bookings.
func (s *State) UnpaidOf(who record.ID) iter.Seq[Booking] { return s.bookings(s.unpaid, who) }

func (s *State) bookings(index table.Index, who record.ID) iter.Seq[Booking] {
	return func(yield func(Booking) bool) {
		for l := range table.LinkedBackward(index, who) {
			if b, _ := s.Bookings.Get(l.ID); !yield(b) {
				return
			}
		}
	}
}

// putBooking stores a new or changed booking.
func (s *State) putBooking(b Booking) {
	s.Bookings.Put(b.ID, b)
	for _, under := range []record.ID{{}, b.By} {
		l := table.Link{Under: under, Rank: b.Rank, ID: b.ID}
		s.booked.Put(l, true)
		if b.Status == Unpaid {
			s.unpaid.Put(l, true)
		} else {
			s.unpaid.Delete(l)
		}
	}
}
