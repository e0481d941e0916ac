package words

import (
	"slices"
	"strings"
	"sync"

	"golang.org/x/text/currency"

	"coop/crdt/amount"
)

// Currency is a currency of ISO 4217 that a co-op can count in.
type Currency struct {
	Code     string // in capitals
	Symbol   string // or empty
	Decimals int
}

// tender has the currencies that are in use, sorted by code. The library's tables lack the latest.
var tender = sync.OnceValue(func() (all []currency.Unit) {
	for q := currency.Query(); q.Next(); {
		all = append(all, q.Unit())
	}
	slices.SortFunc(all, func(a, b currency.Unit) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(all)
})

// wordCodes are the ISO codes that are also ordinary words. As units, they may well count cups or pens.
var wordCodes = []string{"all", "bam", "bob", "cop", "cup", "dop", "gel", "mad", "mop", "pen", "sos", "top"}

// Currencies returns the currencies to choose from.
func (l *Language) Currencies() (all []Currency) {
	for _, iso := range tender() {
		c := Currency{Code: iso.String()}
		if symbol := l.locale().printer.Sprint(currency.NarrowSymbol(iso)); symbol != c.Code {
			c.Symbol = symbol
		}
		c.Decimals, _ = currency.Standard.Rounding(iso)
		all = append(all, c)
	}
	return all
}

// IsWord reports whether the code is also an ordinary word. Such a unit needs nouns to be shown as a currency.
func (c Currency) IsWord() bool { return slices.Contains(wordCodes, strings.ToLower(c.Code)) }

// currencyOf returns the currency that a unit stands for, unless the co-op has its own nouns for the unit.
func (l *Language) currencyOf(unit string) (iso currency.Unit, ok bool) {
	if _, own := l.own[unit]; own || slices.Contains(wordCodes, unit) {
		return iso, false
	}
	switch {
	case amount.Same(unit, "eur"):
		return currency.EUR, true
	case len(unit) != len("eur"):
		return iso, false
	}
	iso, err := currency.ParseISO(unit)
	return iso, err == nil && slices.Contains(tender(), iso)
}
