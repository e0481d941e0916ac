package statement

import (
	"regexp"
	"strings"
	"unicode"

	"coop/crdt/amount"
	"coop/node/format/tabular"
)

// signOf returns -1 for a word that marks a debit, 1 for a credit, and 0 for anything else.
func signOf(word string) Amount {
	switch folded := tabular.Fold(word); {
	case word == "-" || debitWords[folded]:
		return -1
	case word == "+" || creditWords[folded]:
		return 1
	}
	return 0
}

// money is an amount as a table writes it, such as "-1.234,50 €", "(12.50)" or "12,50 S".
type money struct {
	number   string // with its separators, but without a sign or leading zeros
	negative bool
	marked   bool // whether it has a sign, or a word for one
	currency string
}

var signSpacer = strings.NewReplacer("(", " - ", ")", " ", "-", " - ", "−", " - ", "–", " - ", "+", " + ", "'", " ")

// noCents matches the ending of "50.-", whose dash is no sign.
var noCents = regexp.MustCompile(`^[.,:][-–]+`)

func splitMoney(text string) (m money, ok bool) {
	from, to := strings.IndexFunc(text, unicode.IsDigit), strings.LastIndexFunc(text, unicode.IsDigit)
	if from < 0 || text[to] > '9' {
		return m, false
	}
	if from > 0 && (text[from-1] == '.' || text[from-1] == ',') {
		from--
	}
	if m.number = strings.TrimLeft(text[from:to+1], "0"); m.number == "" || m.number[0] == '.' || m.number[0] == ',' {
		m.number = "0" + m.number
	}
	if strings.Contains(text[:from], "--") { // it may be a reversed debit
		return m, false
	}
	around := signSpacer.Replace(text[:from] + " " + noCents.ReplaceAllString(text[to+1:], ""))
	for word := range strings.FieldsSeq(around) {
		switch {
		case word == "R" && strings.ContainsAny(m.number, ".,"): // rand
		case word == "OD": // overdrawn
			m.negative, m.marked = true, true
		case signOf(word) != 0:
			m.negative, m.marked = m.negative || signOf(word) < 0, true
		case tabular.CurrencyOf(word) != "":
			m.currency = tabular.CurrencyOf(word)
		case !amount.IsMoney(word):
			return m, false
		}
	}
	return m, true
}

// value converts m, given the table's decimal separator if that is known.
func (m money) value(by amount.Marks) (Amount, error) {
	number, _, err := amount.Read(m.number, by)
	if err != nil {
		return 0, err
	}
	a, ok := parseDecimal(number)
	switch {
	case !ok:
		return 0, amount.ErrNone
	case m.negative:
		return -a, nil
	}
	return a, nil
}

// isAmount reports whether text is a number, with or without a currency, and no date.
func isAmount(text string) bool {
	m, ok := splitMoney(text)
	_, withPoint := m.value(amount.Point)
	_, withComma := m.value(amount.Comma)
	return ok && (withPoint == nil || withComma == nil) && !tabular.IsDay(text)
}
