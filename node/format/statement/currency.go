package statement

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/sheet"
	"coop/node/format/tabular"
)

// sharedSymbols lists the currencies that are written with each symbol.
var sharedSymbols = map[string]string{
	"$": "ARS AUD BBD BMD BND BRL BSD BZD CAD CLP COP CUP CVE DOP FJD GYD HKD JMD KYD LRD MOP MXN NAD NIO NZD SBD " +
		"SGD SRD TOP TTD TWD USD UYU WST XCD",
	"¥": "CNY JPY",
}

// CanBeIn reports whether the amounts of s can be in the currency with an ISO 4217 code.
func (s Statement) CanBeIn(code string) bool {
	return cmp.Or(s.Currency, code) == code &&
		(s.Symbol == "" || slices.Contains(strings.Fields(sharedSymbols[s.Symbol]), code))
}

// setCurrency records a code or a shared symbol that the file names. All must mean the same currency.
func (s *Statement) setCurrency(name string) error {
	name = strings.ToUpper(strings.TrimSpace(name))
	known := &s.Currency
	if sharedSymbols[name] != "" {
		known = &s.Symbol
	}
	if *known = cmp.Or(*known, name); name != "" && name != *known {
		return reason.New("statement/currencies", *known, name)
	}
	if s.Currency != "" && !s.CanBeIn(s.Currency) {
		return reason.New("statement/currencies", s.Currency, s.Symbol)
	}
	return nil
}

// findCurrency gives the role "currency" to a column that is named after the amount, or else to one that has the
// only currency that the amounts can be in.
func (t *table) findCurrency() {
	candidates, codes := t.currencyColumns(), map[string]bool{}
	for _, i := range candidates {
		if t.owns(t.amountColumn(), i) {
			t.columns["currency"] = []int{i}
			return
		}
	}
	candidates = slices.DeleteFunc(candidates, t.namesParty)
	for _, i := range candidates {
		for _, code := range t.values(i) {
			codes[code] = true
		}
	}
	if len(codes) == 1 {
		t.columns["currency"] = candidates[:1]
	}
}

// namesParty reports whether a column is about one side of a payment, as "Payer currency" is.
func (t *table) namesParty(column int) bool {
	return payerHeading().MatchString(t.heading(column)) || counterpartyHeading().MatchString(t.heading(column))
}

// currencyColumns returns the columns without a role that may have the currency of the amounts, if nothing else
// names it. They have a currency in every row, and do not belong to another amount.
func (t *table) currencyColumns() []int {
	_, inHeading := tabular.SplitHeading(t.title(t.amountColumn()))
	namesCurrency := func(text string) bool {
		m, _ := splitMoney(text)
		return m.currency != ""
	}
	if !t.lacks("currency") || inHeading != "" || slices.ContainsFunc(t.values(t.amountColumn()), namesCurrency) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(t.spare), func(i int) bool {
		lacksCurrency := func(row sheet.Row) bool {
			return !isCurrency(joinText(row.Cell(i).Text)) && t.amountText(row.Texts()) != ""
		}
		if slices.ContainsFunc(t.dated, lacksCurrency) {
			return true
		}
		isOwner := func(other int) bool { return amountHeading().MatchString(t.heading(other)) && t.owns(other, i) }
		return !t.owns(t.amountColumn(), i) &&
			(foreignHeading().MatchString(t.heading(i)) || slices.ContainsFunc(t.spare, isOwner))
	})
}

// owns reports whether a column of currencies is named after another column, as "Source currency" is after "Source
// amount".
func (t *table) owns(column, currencies int) bool {
	stem := currencyWord().ReplaceAllString(t.heading(currencies), "")
	return stem != "" && stem != t.heading(currencies) && strings.HasPrefix(t.heading(column), stem) &&
		!currencyWord().MatchString(t.heading(column))
}
