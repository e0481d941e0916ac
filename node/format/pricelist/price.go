package pricelist

import (
	"math/big"
	"strconv"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/arith"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/internal/parse"
)

// ReadRate parses a tax rate in percent, and returns it in millionths. An empty text is zero.
func ReadRate(typed string) (int64, error) {
	n, ok := parse.Percent(typed)
	if !ok {
		return 0, reason.New("supplier/tax-rate", typed)
	}
	return n, nil
}

// DefaultStep returns the grams in which weighed goods are ordered: 100, or the next less that divides their case.
func DefaultStep(caseGrams int64) (step int64) {
	for step = 100; caseGrams%step != 0; step-- {
	}
	return step
}

// exact returns a number from [amount.Read] times 10^scale.
func exact(number string, scale int) *big.Rat {
	x, ok := new(big.Rat).SetString(number + "e" + strconv.Itoa(scale))
	if !ok {
		return new(big.Rat)
	}
	return x
}

// keepQuote keeps a price that includes tax, and reports whether it had to be rounded.
func keepQuote(a *order.Article, price *big.Rat) (rounded bool) {
	a.Quoted = round(price)
	a.Net = a.WithoutTax(a.Quoted)
	return !price.IsInt()
}

func times(x *big.Rat, numerator, denominator int64) *big.Rat {
	return new(big.Rat).Mul(x, big.NewRat(numerator, denominator))
}

// round rounds half up. The result is at most one more than the largest amount, which no article accepts.
func round(x *big.Rat) int64 {
	half := new(big.Rat).Add(x, big.NewRat(1, 2))
	if n := new(big.Int).Quo(half.Num(), half.Denom()); n.IsInt64() {
		return min(n.Int64(), ledger.MaxAmount+1)
	}
	return ledger.MaxAmount + 1
}

// withoutTax returns the net part of a price that includes a rate in millionths.
func withoutTax(gross *big.Rat, rate int64) *big.Rat {
	return times(gross, arith.Million, arith.Million+rate)
}

// setPrice sets the net price of an article from the exact price of one piece or kilogram, and reports whether members
// pay a rounded price. If pieces are so cheap that rounding changes their price by over 5%, they order whole cases.
func setPrice(a *order.Article, price *big.Rat, gross bool) (rounded bool) {
	net := price
	if gross {
		net = withoutTax(price, a.Tax)
	}
	a.Net = round(net)
	change := new(big.Rat).Sub(net, big.NewRat(a.Net, 1))
	if a.Case > 1 && !a.Weighed() && times(change.Abs(change), 20, 1).Cmp(net) > 0 {
		pieces := a.Case
		a.Measure = strings.TrimSuffix(strconv.FormatInt(pieces, 10)+" × "+a.Measure, " × ")
		a.Case, a.Step, a.Deposit = 1, 1, round(times(big.NewRat(a.Deposit, 1), pieces, 1))
		return setPrice(a, times(price, pieces, 1), gross)
	}
	if gross && a.Tax > 0 {
		return keepQuote(a, price)
	}
	return price.Cmp(big.NewRat(a.Net, 1)) != 0
}

// rateOfAmount returns the roundest rate, in millionths, that gives an amount of tax on a net price. Both are in minor
// units, and suppliers round the tax either way.
func rateOfAmount(tax, net *big.Rat) (rate int64, ok bool) {
	if net.Sign() <= 0 || tax.Cmp(net) > 0 {
		return 0, false
	}
	share := new(big.Rat).Quo(tax, net)
	for _, step := range []int64{10_000, 5000, 1000} {
		rate = round(times(share, arith.Million, step)) * step
		miss := new(big.Rat).Sub(times(net, rate, arith.Million), tax)
		if miss.Abs(miss).Cmp(big.NewRat(1, 1)) < 0 {
			return rate, true
		}
	}
	return 0, false
}

var (
	packForm = lazy.Regexp(`^(\d+(?:[.,]\d+)?) ?[xX×*] ?(\S.*)$`)
	// lengthForm is the end of a size such as "50 x 70 cm", which is no pack.
	lengthForm = lazy.Regexp(`^[\d.,]+(?: ?[xX×*] ?[\d.,]+)? ?(?i:mm|cm|inch(?:es)?|in|zoll|")\.?$`)
	weightForm = lazy.Regexp(`^(?:(?i:ca\.?|approx\.?) ?)?(\d+(?:[.,]\d+)?) ?(\pL+)\.?$`)
)

// splitPack splits a text such as "6 x 500 g".
func splitPack(text string) (count, each string, ok bool) {
	if m := packForm().FindStringSubmatch(text); m != nil && !lengthForm().MatchString(m[2]) {
		return m[1], m[2], true
	}
	return "", "", false
}

// gramsIn returns the weight that a text such as "1,5 kg" states, or 0.
func gramsIn(text string) (grams int64) {
	switch m := weightForm().FindStringSubmatch(text); {
	case m == nil:
	case kilogramWords.has(m[2]):
		grams, _ = amount.Parse(m[1], "kg", 3, order.MaxQuantity)
	case gramWords.has(m[2]):
		grams, _ = amount.Parse(m[1], "g", 0, order.MaxQuantity)
	}
	return grams
}
