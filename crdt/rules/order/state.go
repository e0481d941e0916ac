package order

import (
	"cmp"
	"iter"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Status is the stage of an order.
type Status uint8

// The statuses, in the order in which they can occur. The last three are final.
const (
	Incomplete Status = iota + 1 // parts of the article list are missing
	Open
	Closed
	Delivered
	Settled
	Failed // it was below its minimum at closing; with [member.OrderCorrections] it stays closed instead
	Cancelled
)

// String returns the status as a lowercase word.
func (s Status) String() string {
	return [...]string{"unknown", "incomplete", "open", "closed", "delivered", "settled", "failed", "cancelled"}[s]
}

// Final reports whether the order is over and holds no reservations.
func (s Status) Final() bool { return s >= Settled }

// Order is a collective order, without its articles and baskets. See [OpenBody] for the terms.
type Order struct {
	_            struct{} `cbor:",toarray"`
	ID           record.ID
	Number       int64     // the position among all orders, from 0
	By           record.ID // the buyer who opened it
	Time         int64     // Unix milliseconds, by that buyer's clock
	Title, Note  string
	Unit         string
	Fund         record.ID
	Supplier     record.ID
	Minimum      int64
	Markup       int64
	ClosesAt     int64
	Series       string
	Parts, Added uint32 // the number of continuation records that were announced, and that arrived
	Status       Status
	Articles     uint32
	Baskets      uint32
	Placed       uint64         // the number of baskets ever placed, including replaced ones
	Expired      member.Closers // the tellers who stated that ClosesAt has passed
	ByPlace      bool           // whether shortages go by log order; set at closing
	Net          int64          // the net value of the ordered cases; set at closing
	Charged      int64          // what members paid; set at settlement
	Gross        int64          // what the delivery cost; set at settlement
}

// Account returns an owner's account in the order's unit.
func (o Order) Account(owner record.ID) ledger.AccountKey {
	return ledger.AccountKey{Unit: o.Unit, Owner: owner}
}

// Listed is an article of an order that is in progress.
type Listed struct {
	_        struct{} `cbor:",toarray"`
	Article  Article
	Arrived  bool  // whether a delivery stated the next two fields
	Quantity int64 // the delivered quantity
	Net      int64 // the invoiced net price
}

// Basket is one member's part of an order.
type Basket struct {
	_        struct{} `cbor:",toarray"`
	Lines    []Line
	Reserved int64
	Place    uint64 // orders the baskets by when they were last changed
	Standing bool   // whether it came from a standing order
	Weights  []Portion
}

// Missed says what was left out of a basket: by a standing order, or because an article changed.
type Missed struct {
	_     struct{} `cbor:",toarray"`
	Short bool     // whether the funds were too low, so that no basket was placed
	Codes []string // the articles that were missing, too expensive, or sold on other terms
}

// Key identifies a row by two IDs, such as those of an order and a member.
type Key struct {
	_      struct{} `cbor:",toarray"`
	In, Of record.ID
}

// Compare orders keys by In, then by Of.
func (k Key) Compare(o Key) int {
	if c := k.In.Compare(o.In); c != 0 {
		return c
	}
	return k.Of.Compare(o.Of)
}

// SortPrefix implements [table.Prefixed].
func (k Key) SortPrefix() uint64 { return k.In.SortPrefix() }

type articleKey struct {
	_      struct{} `cbor:",toarray"`
	Order  record.ID
	Number uint32
}

func (k articleKey) Compare(o articleKey) int {
	if c := k.Order.Compare(o.Order); c != 0 {
		return c
	}
	return cmp.Compare(k.Number, o.Number)
}

// SortPrefix implements [table.Prefixed].
func (k articleKey) SortPrefix() uint64 { return k.Order.SortPrefix() }

type catalogueKey struct {
	_        struct{} `cbor:",toarray"`
	Supplier record.ID
	Code     string // from [CodeKey]
}

func (k catalogueKey) Compare(o catalogueKey) int {
	if k.Supplier != o.Supplier {
		return k.Supplier.Compare(o.Supplier)
	}
	return strings.Compare(k.Code, o.Code)
}

// State holds the suppliers and orders at one position in the order of acts. Other packages must
// change it only through its methods.
type State struct {
	Suppliers table.Table[record.ID, Supplier]
	Orders    table.Table[record.ID, Order]
	Baskets   table.Table[Key, Basket]        // by order and member, while the order is in progress
	Missed    table.Table[Key, Missed]        // by order and member, until they place a basket
	Standing  table.Table[Key, StandingOrder] // by [SeriesID] and member

	catalogues table.Table[catalogueKey, Article]
	articles   table.Table[articleKey, Listed]
	numbers    table.Index                    // all orders under the zero ID, ranked by number
	active     table.Index                    // like numbers, for the orders in progress
	series     table.Table[Key, bool]         // the keys of Standing, reversed
	sold       table.Table[record.ID, []byte] // the encoded []Sold of each settled order
	receipts   table.Table[Key, []byte]       // the encoded []Item, by settled order and member

	terms    table.Table[Key, StandingTerms] // under the keys of Standing
	promises table.Table[articleKey, promise]

	heldCredits table.Table[record.ID, heldCredit] // by cost

	billing
	corrections
	weekly
	settled
	late
}

// lookup reads a table that came with later rules. A state that was made only from [State.Tables] lacks those.
func lookup[K table.Ordered[K], V any](t table.Table[K, V], key K) (v V, ok bool) {
	if t == nil {
		return v, false
	}
	return t.Get(key)
}

// remove deletes a row from a table that came with later rules. See [lookup].
func remove[K table.Ordered[K], V any](t table.Table[K, V], key K) {
	if t != nil {
		t.Delete(key)
	}
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Suppliers), table.Of(&s.Orders), table.Of(&s.Baskets), table.Of(&s.Missed), table.Of(&s.Standing),
		table.Of(&s.catalogues), table.Of(&s.articles), table.Of(&s.numbers), table.Of(&s.active), table.Of(&s.series),
		table.Of(&s.sold), table.Of(&s.receipts),
	}
}

// Latest iterates over all orders, the newest first.
func (s *State) Latest() iter.Seq[Order] { return s.ordersIn(s.numbers) }

// Active iterates over the orders in progress, the newest first.
func (s *State) Active() iter.Seq[Order] { return s.ordersIn(s.active) }

func (s *State) ordersIn(index table.Index) iter.Seq[Order] {
	return func(yield func(Order) bool) {
		for l := range table.LinkedBackward(index, record.ID{}) {
			if o, _ := s.Orders.Get(l.ID); !yield(o) {
				return
			}
		}
	}
}

func (o Order) link() table.Link { return table.Link{Rank: o.Number, ID: o.ID} }

// Articles returns the articles of an order that is in progress, by number.
func (s *State) Articles(o Order) []Listed {
	all := make([]Listed, 0, o.Articles)
	for _, l := range s.listedIn(o) {
		all = append(all, l)
	}
	return all
}

// listedIn iterates over the articles of an order in progress, with their numbers.
func (s *State) listedIn(o Order) iter.Seq2[uint32, Listed] {
	return func(yield func(uint32, Listed) bool) {
		for k, l := range s.articles.From(articleKey{Order: o.ID}) {
			if k.Order != o.ID || !yield(k.Number, l) {
				return
			}
		}
	}
}

func (s *State) article(o Order, number uint32) (Listed, error) {
	l, ok := s.articles.Get(articleKey{Order: o.ID, Number: number})
	if !ok {
		return l, reason.New("order/article-number", number)
	}
	return l, nil
}

// Within iterates over the rows of t whose [Key.In] is id, with their [Key.Of]. The table may be
// modified meanwhile.
func Within[V any](t table.Table[Key, V], id record.ID) iter.Seq2[record.ID, V] {
	return func(yield func(record.ID, V) bool) {
		for k, v := range t.From(Key{In: id}) {
			if k.In != id || !yield(k.Of, v) {
				return
			}
		}
	}
}

// Reservations iterates over the amounts that baskets have reserved. An account occurs once for
// each basket.
func (s *State) Reservations() iter.Seq2[ledger.AccountKey, int64] {
	return func(yield func(ledger.AccountKey, int64) bool) {
		for k, b := range s.Baskets.All() {
			if o, _ := s.Orders.Get(k.In); b.Reserved > 0 && !yield(o.Account(k.Of), b.Reserved) {
				return
			}
		}
	}
}

// find returns an order if it has one of the given statuses.
func (s *State) find(id record.ID, allowed ...Status) (Order, error) {
	o, ok := s.Orders.Get(id)
	if !ok {
		return o, reason.New("order/none", id.Short())
	}
	return o, o.Require(allowed...)
}

// Require returns an error that names the order's status, unless it is one of the given ones.
func (o Order) Require(allowed ...Status) error {
	for _, status := range allowed {
		if o.Status == status {
			return nil
		}
	}
	switch o.Status {
	case Incomplete:
		return reason.New("order/is-incomplete", o.Title)
	case Open:
		return reason.New("order/is-open", o.Title)
	case Closed, Delivered:
		if allowed[0] > Closed && o.Status == Closed {
			return reason.New("order/undelivered", o.Title)
		}
		if allowed[0] == Closed {
			return reason.New("order/is-delivered", o.Title)
		}
		if allowed[0] == Settled {
			return reason.New("order/unsettled", o.Title)
		}
		return reason.New("order/is-closed", o.Title)
	case Settled:
		return reason.New("order/is-settled", o.Title)
	case Failed:
		return reason.New("order/is-failed", o.Title)
	}
	return reason.New("order/is-cancelled", o.Title)
}
