package order

import (
	"cmp"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
)

// The limits of an article. They are protocol constants. Lengths are in bytes.
const (
	MaxCodeLen     = 40
	MaxNameLen     = 200
	MaxMeasureLen  = 40
	MaxCategoryLen = 80
	MaxNoteLen     = 200
	MaxQuantity    = 1_000_000_000 // pieces or grams
)

// Kilogram is the [Article.Per] of weighed goods, whose quantities are in grams.
const Kilogram = 1000

// Article is one entry of a catalogue or an order. Quantities are in pieces or, for weighed goods,
// in grams.
type Article struct {
	Code     string `field:"1"` // unique in its list, ignoring case
	Name     string `field:"2"`
	Measure  string `field:"3"` // what one piece is, such as "500 ml"
	Net      int64  `field:"4"` // minor units for Per, without tax
	Deposit  int64  `field:"5"` // minor units for Per, without tax
	Tax      int64  `field:"6"` // millionths
	Per      int64  `field:"7"` // the quantity that prices apply to: 1, or [Kilogram]
	Case     int64  `field:"8"` // the quantity that the supplier sells; a multiple of Step
	Step     int64  `field:"9"` // members order multiples of this quantity
	Category string `field:"10"`
	Note     string `field:"11"` // such as the origin

	// Quoted is the price with tax from which Net was rounded, or 0. See [Article.Quote].
	Quoted int64 `field:"12,since=4" cbor:",omitempty" json:",omitempty"`
	// QuotedDeposit is the same for Deposit. See [Article.GrossDeposit].
	QuotedDeposit int64 `field:"13,since=5" cbor:",omitempty" json:",omitempty"`
}

// Weighed reports whether a is sold by weight.
func (a Article) Weighed() bool { return a.Per == Kilogram }

// CodeKey returns the form in which article codes are compared.
func CodeKey(code string) string { return text.Fold(code) }

// Check returns an error that names the first invalid field of a.
func (a Article) Check() error {
	err := cmp.Or(
		checkText("code", a.Code, 1, MaxCodeLen),
		checkText("name", a.Name, 1, MaxNameLen),
		checkText("measure", a.Measure, 0, MaxMeasureLen),
		checkText("category", a.Category, 0, MaxCategoryLen),
		checkText("note", a.Note, 0, MaxNoteLen),
		checkRange("price", a.Net, 0, ledger.MaxAmount),
		checkRange("price", a.Quoted, 0, ledger.MaxAmount),
		checkRange("deposit", a.Deposit, 0, ledger.MaxAmount),
		checkRange("deposit", a.QuotedDeposit, 0, ledger.MaxAmount),
		checkRange("tax", a.Tax, 0, arith.Million),
		checkRange("step", a.Step, 1, MaxQuantity),
		checkRange("case", a.Case, 1, MaxQuantity),
	)
	switch {
	case err != nil:
	case a.Per != 1 && a.Per != Kilogram:
		err = reason.New("order/range", "per", a.Per, 1, Kilogram)
	case a.Case%a.Step != 0:
		err = reason.New("order/case-step", a.Case, a.Step)
	default:
		return nil
	}
	return reason.New("order/in-article", text.Begin(cmp.Or(a.Name, a.Code), MaxNameLen), err)
}

func checkText(field, s string, minLen, maxLen int) error {
	if len(s) < minLen {
		return reason.New("order/empty-field", field)
	}
	if len(s) > maxLen {
		return reason.New("order/long-field", field, len(s), maxLen)
	}
	return text.CheckLine(s)
}

func checkRange(field string, n, low, high int64) error {
	if n < low || n > high {
		return reason.New("order/range", field, n, low, high)
	}
	return nil
}

// addRate returns n plus a rate in millionths, rounded half up. The limits on prices and rates keep
// the result far from overflowing.
func addRate(n, rate int64) int64 {
	sum, _ := arith.MulDiv(n, arith.Million+rate, arith.Million, arith.HalfUp)
	return sum
}

// WithoutTax returns the net part of an amount that includes the article's tax, rounded half up.
func (a Article) WithoutTax(gross int64) int64 {
	net, _ := arith.MulDiv(gross, arith.Million, arith.Million+a.Tax, arith.HalfUp)
	return net
}

// Quote returns the price with tax that the supplier has named, or 0 if there is none. A net price in cents cannot
// express every such price: at 7%, 3.64 gives 3.89 and 3.65 gives 3.91. A quote ends when the net price or the rate
// changes so that they contradict it.
func (a Article) Quote() int64 {
	if a.Quoted == 0 || a.WithoutTax(a.Quoted) != a.Net {
		return 0
	}
	return a.Quoted
}

// Gross returns what the supplier charges for Per: the net price and the deposit, with tax.
func (a Article) Gross() int64 {
	if quote := a.Quote(); quote > 0 {
		return quote + a.GrossDeposit()
	}
	return addRate(a.Net+a.Deposit, a.Tax)
}

// Price returns what a member pays for Per: the gross price with the markup.
func (a Article) Price(markup int64) int64 { return addRate(a.Gross(), markup) }

// GrossDeposit returns the deposit of one container with tax. See also [State.DepositOf].
func (a Article) GrossDeposit() int64 {
	if a.QuotedDeposit > 0 && a.Quote() > 0 && a.WithoutTax(a.QuotedDeposit) == a.Deposit {
		return a.QuotedDeposit
	}
	return addRate(a.Deposit, a.Tax)
}

// SetGrossDeposit sets the deposit from an amount with tax. It keeps an amount that no net deposit gives.
func (a *Article) SetGrossDeposit(gross int64) {
	a.Deposit = a.WithoutTax(gross)
	a.QuotedDeposit = 0
	if addRate(a.Deposit, a.Tax) != gross {
		a.QuotedDeposit = gross
	}
}

// priceMargin is how far above the price a basket line's limit is by default, in millionths.
const priceMargin = 50_000

// DefaultMaxPrice returns the usual price limit of a basket line. The margin covers small price
// rises and heavier portions.
func DefaultMaxPrice(price int64) int64 { return addRate(price, priceMargin) }

// tooMuch stands for any amount above [ledger.MaxAmount]. Sums of amounts that are clamped to it
// cannot overflow, and the ledger refuses them.
const tooMuch = ledger.MaxAmount + 1

// cost returns the value of a quantity at a price for Per, clamped to tooMuch.
func (a Article) cost(quantity, price int64, round arith.Rounding) int64 {
	n, ok := arith.MulDiv(quantity, price, a.Per, round)
	if !ok {
		return tooMuch
	}
	return min(n, tooMuch)
}

// Cost returns the value of a quantity at a price for Per, rounded half up.
func (a Article) Cost(quantity, price int64) int64 { return a.cost(quantity, price, arith.HalfUp) }

// Cases returns how many cases to order for the members' total count and tolerance. A partly filled
// case is ordered if the tolerance completes it. Tolerance alone never orders a case.
func (a Article) Cases(count, tolerance int64) int64 {
	cases, rest := count/a.Case, count%a.Case
	if rest > 0 && rest+tolerance >= a.Case {
		cases++
	}
	return cases
}
