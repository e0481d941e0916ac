package statement

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/currency"

	"coop/crdt/amount"
	"coop/crdt/lazy"
)

var (
	// A time of day may follow a date.
	yearFirst = lazy.Regexp(`^(\d{4})(?:[-./] ?(\d\d?)[-./] ?(\d\d?)|(\d\d)(\d\d))\.?(?:[ T,].*)?$`)
	yearLast  = lazy.Regexp(`^(\d\d?)([-./]) ?(\d\d?)[-./] ?(\d{4}|\d\d)\.?(?:[ T,].*)?$`)
	dayMonth  = lazy.Regexp(`^(\d\d?)[-. ]*(?:de )?(\pL{3,})[-., ]*(?:de )?(\d{4}|\d\d)(?:[ T,].*)?$`)
	monthDay  = lazy.Regexp(`^(\pL{3,})\.? (\d\d?),? (\d{4})(?:[ T,].*)?$`)
)

// monthNames holds the first three letters of each month in English, German, Spanish and Dutch.
var monthNames = []string{"jan ene", "feb", "mar mrz mrt maa", "apr abr", "may mai mei", "jun", "jul", "aug ago",
	"sep set", "oct okt", "nov", "dec dez dic"}

// parseDay parses a date. The order, as in [Layout.Dates], applies to dates such as 01/02/26.
func parseDay(text string, order string) (time.Time, bool) {
	if m := yearFirst().FindStringSubmatch(text); m != nil {
		return makeDay(m[1], m[2]+m[4], m[3]+m[5])
	}
	if m := yearLast().FindStringSubmatch(text); m != nil {
		switch order {
		case "ymd":
			return makeDay(m[1], m[3], m[4])
		case "mdy":
			return makeDay(m[4], m[1], m[3])
		}
		return makeDay(m[4], m[3], m[1])
	}
	if m := dayMonth().FindStringSubmatch(text); m != nil {
		return makeDay(m[3], monthNumber(m[2]), m[1])
	}
	if m := monthDay().FindStringSubmatch(text); m != nil {
		return makeDay(m[3], monthNumber(m[1]), m[2])
	}
	return time.Time{}, false
}

func isDay(text string) bool {
	return slices.ContainsFunc([]string{"dmy", "mdy"}, func(order string) bool {
		_, ok := parseDay(joinText(text), order)
		return ok
	})
}

func monthNumber(name string) string {
	name = foldHeading(name)
	return strconv.Itoa(1 + slices.IndexFunc(monthNames, func(names string) bool {
		return len(name) >= 3 && slices.Contains(strings.Fields(names), name[:3])
	}))
}

func makeDay(year, month, day string) (time.Time, bool) {
	layout := "2006 1 2"
	if len(year) == 2 {
		layout = "06 1 2"
	}
	t, err := time.Parse(layout, year+" "+month+" "+day)
	return t, err == nil
}

// currencyOf returns the code of the currency that a word names, or "" if it names none. A symbol that several
// currencies share is returned as it is.
func currencyOf(word string) string {
	switch strings.ToLower(word) {
	case "€", "eur", "euro", "euros":
		return "EUR"
	case "£":
		return "GBP"
	case "us$":
		return "USD"
	case "$", "¥":
		return word
	}
	if _, err := currency.ParseISO(word); err == nil && word == strings.ToUpper(word) {
		return word
	}
	return ""
}

// signOf returns -1 for a word that marks a debit, 1 for a credit, and 0 for anything else.
func signOf(word string) Amount {
	switch folded := foldHeading(word); {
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
	around := signSpacer.Replace(text[:from] + " " + text[to+1:])
	for word := range strings.FieldsSeq(around) {
		switch {
		case signOf(word) != 0:
			m.negative, m.marked = m.negative || signOf(word) < 0, true
		case currencyOf(word) != "":
			m.currency = currencyOf(word)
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
	return ok && (withPoint == nil || withComma == nil) && !isDay(text)
}
