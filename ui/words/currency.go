package words

import (
	"golang.org/x/text/currency"

	"coop/crdt/amount"
	"coop/internal/iso4217"
)

// Currency is a currency of ISO 4217 that a co-op can count in.
type Currency struct {
	Code     string // in capitals
	Symbol   string // or empty
	Decimals int
}

// Currencies returns the currencies to choose from.
func (l *Language) Currencies() (all []Currency) {
	for _, iso := range iso4217.Current() {
		c := Currency{Code: iso.Code, Decimals: iso.Decimals}
		if symbol := l.symbolOf(iso, currency.NarrowSymbol); symbol != c.Code {
			c.Symbol = symbol
		}
		all = append(all, c)
	}
	return all
}

// symbolOf returns a currency's symbol in the given form, or its code if the library has none.
func (l *Language) symbolOf(iso iso4217.Currency, form currency.Formatter) string {
	known, err := currency.ParseISO(iso.Code)
	if err != nil {
		return iso.Code
	}
	return l.locale().printer.Sprint(form(known))
}

// IsWord reports whether the code is also an ordinary word. Such a unit needs nouns to be shown as a currency.
func (c Currency) IsWord() bool {
	iso, _ := iso4217.Find(c.Code)
	return iso.IsWord
}

// currencyOf returns the currency that a unit stands for, unless the co-op has its own nouns for the unit.
func (l *Language) currencyOf(unit string) (iso iso4217.Currency, ok bool) {
	if _, own := l.own[unit]; own {
		return iso, false
	}
	if amount.Same(unit, "eur") {
		unit = "eur"
	}
	return iso4217.OfUnit(unit, unit)
}
