package tabular

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// TotalLabels has the labels of a row with a sum, as [Fold] returns them.
const TotalLabels = "total totals sum subtotal grandtotal turnover summe zwischensumme gesamt gesamtsumme " +
	"totaal suma totale totales totalofcolumn totalderspalte totaldelacolonne totaledellacolonna " +
	"umsatztotal totalspalte"

// Fold keeps only the letters of a heading, in lower case and without accents.
func Fold(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFD.String(text))
}

// SplitHeading separates a currency from a heading such as "Amount (EUR)" or "Importe en €".
func SplitHeading(text string) (heading, currency string) {
	words := strings.Fields(brackets.Replace(text))
	if n := len(words); n > 1 {
		if currency = CurrencyOf(words[n-1]); currency != "" {
			if words = words[:n-1]; n > 2 && slices.Contains([]string{"in", "en", "em"}, words[n-2]) {
				words = words[:n-2]
			}
		}
	}
	return Fold(strings.Join(words, "")), currency
}

var brackets = strings.NewReplacer("(", " ", ")", " ", "[", " ", "]", " ", "_", " ")

// headingUnit returns what a heading has in brackets, unless that has digits, or else the currency that it names.
func headingUnit(heading string) string {
	if _, remark, ok := strings.Cut(heading, "("); ok && !strings.ContainsFunc(remark, unicode.IsDigit) {
		return strings.Trim(remark, ") ")
	}
	words := strings.Fields(brackets.Replace(heading))
	if i := slices.IndexFunc(words, func(w string) bool { return CurrencyOf(w) != "" }); i > 0 {
		return words[i]
	}
	return ""
}

// firstWord returns the folded first word of a cell.
func firstWord(cell string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(cell[:min(len(cell), maxCellLen)]), " ")
	return Fold(first)
}

// hasWord reports whether a list that is separated by spaces has a word.
func hasWord(list, word string) bool {
	return word != "" && strings.Contains(" "+list+" ", " "+word+" ")
}
