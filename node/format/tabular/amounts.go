package tabular

import (
	"cmp"
	"strings"

	"golang.org/x/text/currency"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/internal/iso4217"
	"coop/node/format/sheet"
)

// maxCellLen is the length in bytes of the longest cell that can be an amount or a known heading.
const maxCellLen = 100

var (
	dashes = strings.NewReplacer("−", "-", "–", "-")
	signs  = strings.NewReplacer("(", "", ")", "", "-", "", "+", "")
)

// Marks returns the decimal separator that [sheet.Layout.Decimals] names.
func Marks(decimals string) amount.Marks {
	return map[string]amount.Marks{"point": amount.Point, "comma": amount.Comma}[decimals]
}

// Explain turns the error about an amount such as 1.250 into the question for the decimal separator. It returns any
// other error as it is.
func Explain(err error) error {
	if reason.Is(err, "amount/unclear") {
		return reason.New("table/which-decimals", reason.Of(err).Args[0].String())
	}
	return err
}

// splitNumber splits a cell before its first digit and after its last. The number includes an ending as in "4,-".
func splitNumber(cell string) (before, number, after string) {
	cell = dashes.Replace(strings.TrimPrefix(cell, "'"))
	from, to := strings.IndexAny(cell, "0123456789"), strings.LastIndexAny(cell, "0123456789")+1
	if from < 0 || len(cell) > maxCellLen {
		return cell, "", ""
	}
	if strings.HasPrefix(cell[to:], ",-") || strings.HasPrefix(cell[to:], ".-") {
		to = len(cell) - len(strings.TrimLeft(cell[to+1:], "-"))
	}
	return cell[:from], cell[from:to], cell[to:]
}

// plainAmount rewrites an amount as a user would type it: "(1.250)" beside decimal commas becomes "-1250". Accounting
// formats write zero as a dash.
func plainAmount(c sheet.Cell, marks amount.Marks) string {
	before, number, after := splitNumber(c.Text)
	left, right, dashed := strings.Cut(before, "-")
	if unit := strings.TrimSpace(left + right); number == "" && dashed && (unit == "" || IsCurrency(unit)) {
		return "0"
	}
	if c.Kind == sheet.KindNumber {
		marks = amount.Point
	}
	_, _, err := amount.Read(number, amount.Unknown)
	if plain, _, unread := amount.Read(number, marks); reason.Is(err, "amount/unclear") && unread == nil {
		number = amount.Plain(plain)
	}
	unsigned := strings.TrimSpace(signs.Replace(before) + number + signs.Replace(after))
	switch signsIn(before) + "0" + signsIn(after) {
	case "0", "+0":
		return cmp.Or(unsigned, c.Text)
	case "-0", "0-", "(0)":
		return "-" + unsigned
	}
	return c.Text
}

// PlainSign rewrites a negative amount such as "(12.40)" or "12.40-" with a leading minus sign.
func PlainSign(typed string) string { return plainAmount(sheet.Cell{Text: typed}, amount.Unknown) }

// MoveCurrency moves a currency from the text of an amount's [Row.Value] to its unit.
func MoveCurrency(c sheet.Cell) sheet.Cell {
	before, number, after := splitNumber(c.Text)
	unsigned := strings.TrimPrefix(before, "-")
	if unit := strings.TrimSpace(unsigned + after); IsCurrency(unit) {
		c.Text, c.Unit = strings.TrimSuffix(before, unsigned)+number, unit
	}
	return c
}

func signsIn(s string) string {
	return string(filter([]rune(s), func(r rune) bool { return strings.ContainsRune("()+-", r) }))
}

// isNumber reports whether a cell is a number or a time such as 1:30, with or without a sign and a currency.
func isNumber(cell string) bool {
	before, number, after := splitNumber(cell)
	unit := strings.TrimSpace(signs.Replace(before + after))
	if number == "" || (unit != "" && !IsCurrency(unit)) {
		return false
	}
	_, _, err := amount.Read(strings.Replace(strings.TrimRight(number, ".,-"), ":", ".", 1), amount.Unknown)
	return err == nil || reason.Is(err, "amount/unclear")
}

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

// IsCurrency reports whether a word names a currency or hours.
func IsCurrency(word string) bool { return amount.IsMoney(word) || CurrencyOf(word) != "" }

// CurrencyOf returns the code of the currency that a word names, or "" if it names none. A symbol that several
// currencies share is returned as it is.
func CurrencyOf(word string) string {
	switch strings.ToLower(word) {
	case "€", "eur", "euro", "euros":
		return "EUR"
	case "£":
		return "GBP"
	case "us$":
		return "USD"
	case "nz$":
		return "NZD"
	case "a$", "au$":
		return "AUD"
	case "ca$":
		return "CAD"
	case "$", "¥":
		return word
	}
	_, listed := iso4217.Find(word) // the library adds older codes, funds and metals
	if _, err := currency.ParseISO(word); (listed || err == nil) && word == strings.ToUpper(word) {
		return word
	}
	return ""
}
