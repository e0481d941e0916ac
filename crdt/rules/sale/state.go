// Package sale holds the rules for the public storefront, and for sales to people who are not members. See
// docs/protocol/sales.md.
//
// A sale says what was sold, when and for how much. It has no free text and nothing about the customer. It moves no
// money either: bank and cash lines that name it do, through a [Till].
package sale

import (
	"iter"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// Status says what became of a sale's goods. It does not depend on the money.
type Status string

// The statuses.
const (
	Open      Status = "open"
	Completed Status = "completed"
	Cancelled Status = "cancelled"
)

// Sale is a customer's request that a seller accepted. Amounts are in minor units.
type Sale struct {
	_      struct{} `cbor:",toarray"`
	ID     record.ID
	Source record.ID
	Number int64     // its position among all sales, from 0
	By     record.ID // who accepted it
	Payee  record.ID // the owner of the listings, or else a fund
	Own    bool      // whether it sells a member's listings, and not the co-op's goods
	Time   int64     // Unix milliseconds, by the seller's clock
	Unit   string
	Amount int64 // what the customer was asked to pay
	Paid   int64 // payments less refunds
	Lines  []Line
	Levies []ledger.Levy // the trade levies when it was accepted, if it is a member's own
	Status Status
	Closed int64 // Unix milliseconds of its completion or cancellation, or 0
}

// Line is one line of a sale.
type Line struct {
	_       struct{} `cbor:",toarray"`
	Goods   Goods
	Name    string    // of an article or item; a listing keeps its own title, so that it can be erased
	Value   int64     // what a member would have paid for the co-op's goods
	Article uint32    // its number in the order
	Holds   deal.Hold // what it took from the listing
}

// Due returns what the customer still owes. It is negative if they are owed a refund.
func (x Sale) Due() int64 {
	if x.Status == Cancelled {
		return -x.Paid
	}
	return x.Amount - x.Paid
}

// Invoiced reports whether x books a service of the co-op. It then has no amount, because the work is invoiced later.
func (x Sale) Invoiced() bool { return !x.Own && len(x.Lines) > 0 && x.Lines[0].Goods.IsListing() }

// Sellers names the readers of sealed documents who sell the co-op's goods.
const Sellers = "sellers"

// CodeLen is the length of a [Code].
const CodeLen = 10

// Code identifies a sale in a bank transfer. It consists of digits and capitals.
type Code string

// Compare orders codes alphabetically.
func (c Code) Compare(o Code) int { return strings.Compare(string(c), string(o)) }

// CodeOf returns the code of the sale for a request. It is the same whoever accepts the request.
func CodeOf(source record.ID) Code {
	return Code(strings.ToUpper(ledger.DerivedID(source, KindOpen, record.ID{}).String()[:CodeLen]))
}

// State holds the storefront and the sales at one position in the log.
type State struct {
	Sales  table.Table[record.ID, Sale]
	Public table.Table[record.ID, bool] // the published listings

	storefront table.Table[record.ID, []byte] // under the zero ID, the field list of the Storefront
	codes      table.Table[Code, record.ID]
	all        table.Index                       // sales by order, and all of them under the zero ID
	unfinished table.Index                       // under the zero ID, the sales that are open or have something due
	paid       table.Table[table.Link, bank.Key] // the posted lines under their sale, by day
	bills      table.Table[record.ID, Bill]
	histories  table.Table[record.ID, History]
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Sales), table.Of(&s.Public), table.Of(&s.storefront), table.Of(&s.codes), table.Of(&s.all),
		table.Of(&s.unfinished), table.Of(&s.paid),
	}
}

// ByCode returns the sale that has a code.
func (s *State) ByCode(c Code) (Sale, bool) {
	if id, ok := s.codes.Get(c); ok {
		return s.Sales.Get(id)
	}
	return Sale{}, false
}

// BySource returns the sale for a request.
func (s *State) BySource(source record.ID) (Sale, bool) { return s.ByCode(CodeOf(source)) }

// Of iterates over the sales from an order, newest first. The zero ID selects all sales.
func (s *State) Of(order record.ID) iter.Seq[Sale] { return s.linked(s.all, order) }

// Unfinished iterates over the sales that are open or have something due, newest first.
func (s *State) Unfinished() iter.Seq[Sale] { return s.linked(s.unfinished, record.ID{}) }

func (s *State) linked(index table.Index, under record.ID) iter.Seq[Sale] {
	return func(yield func(Sale) bool) {
		for l := range table.LinkedBackward(index, under) {
			if x, _ := s.Sales.Get(l.ID); !yield(x) {
				return
			}
		}
	}
}

// Payments iterates over the posted bank and cash lines that name a sale, by day.
func (s *State) Payments(sale record.ID) iter.Seq[bank.Key] {
	return func(yield func(bank.Key) bool) {
		for l, k := range s.paid.From(table.Link{Under: sale}) {
			if l.Under != sale || !yield(k) {
				return
			}
		}
	}
}

func (x Sale) link(under record.ID) table.Link {
	return table.Link{Under: under, Rank: x.Number, ID: x.ID}
}
