package listing

import (
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/lazy"
)

// column describes one column of an imported file.
type column struct {
	at     int    // index within a row
	name   string // the heading in lower case
	rank   int    // the heading's position among those of its field; the lower wins
	chosen bool   // whether the user assigned the column

	// What the heading says besides the field.
	money   string // a currency, or empty
	per     string // a quantity, such as "kg", or empty
	cents   bool   // whether prices are in hundredths
	unknown string // the words that were not understood
}

var (
	bracketForm = lazy.Regexp(`^(.*?) ?[(\[](.*)$`)
	// headingWord matches the words and signs of a heading, and keeps "0,5" and "7%" whole.
	headingWord = lazy.Regexp(`\d+(?:[.,]\d+)*%?|[\pL\pM]+|\p{Sc}|/`)
	yearOrDate  = lazy.Regexp(`^(20\d\d|\d+\.\d+\.\d+)$`)
)

// Words that qualify a price heading.
var (
	perWords  = []string{"/", "per", "pro", "je", "par", "por", "al", "au", "le", "la", "à"}
	centWords = []string{"cent", "cents", "ct", "cts", "¢", "pence", "p", "rappen", "rp", "centimes", "céntimos",
		"centavos", "centesimi", "centen", "eurocent", "eurocents"}
	// fillerWords change neither the currency nor the quantity priced.
	fillerWords = strings.Fields(`in en net netto neto gross brutto bruto incl inc inkl including excl ex exc exkl
		excluding zzgl with without mit ohne con sin vat tax mwst ust tva iva btw ht ttc each ea new neu`)
	// genericUnits stand for whatever the unit column says.
	genericUnits = []string{"unit", "einheit", "me", "unité", "unidad", "unità", "eenheid"}
)

// compoundHeadings are price headings that include their quantity.
var compoundHeadings = map[string]string{"kilopreis": "kg", "kg preis": "kg", "literpreis": "l", "kiloprijs": "kg"}

var dottedTaxWord = lazy.Regexp(`\b(v\.a\.t|[ti]\.v\.a|b\.t\.w|t\.t\.c|h\.t|mw[-. ]+st)\b`)

// JoinTaxWords removes the dots within abbreviations such as "h.t." in a lowercase heading. Their letters would
// otherwise be read as hours or tonnes.
func JoinTaxWords(heading string) string {
	return dottedTaxWord().ReplaceAllStringFunc(heading, func(word string) string {
		return strings.Join(headingWord().FindAllString(word, -1), "")
	})
}

// parseHeaderCell returns the field that a heading names, or "" if it is not recognized.
func parseHeaderCell(cell string) (field string, c column) {
	const maxHeadingLen = 100
	c.name = strings.ToLower(clean(cell))
	if c.name == "" || len(c.name) > maxHeadingLen {
		return "", c
	}
	name, bracket := JoinTaxWords(c.name), ""
	if m := bracketForm().FindStringSubmatch(name); m != nil && fieldOf()[plainName(name)] == "" {
		name, bracket = m[1], m[2]
	}
	plain := plainName(name)
	if per, ok := compoundHeadings[plain]; ok {
		c.per, plain = per, "price"
	}
	if field, c.rank = fieldOf()[plain], ranks()[plain]; field != "" {
		if field == "price" || field == "measure" {
			c.qualify(bracket)
		}
		return field, c
	}
	// Look for the longest known beginning, as in "Preis netto €/kg". There is none in "€/kg".
	words := headingWord().FindAllString(name, -1)
	for n := len(words); n >= 0; n-- {
		begin, col := strings.Join(words[:n], " "), c
		col.rank, field = ranks()[begin], fieldOf()[begin]
		if field == "" && (n > 0 || !slices.ContainsFunc(words[:min(len(words), 2)], amount.IsMoney)) {
			continue
		}
		col.qualify(strings.Join(words[n:], " "))
		if col.unknown != "" {
			continue
		}
		switch {
		case field == "price", n == 0 && col.money != "" && !amount.IsHour(col.money):
			col.qualify(bracket)
			return "price", col
		case field == "measure", field == "tax", field == "deposit":
			return field, col
		}
	}
	return "", c
}

// qualify records what the rest of a heading says, as in "€/100 g, net".
func (c *column) qualify(rest string) {
	var per, unknown []string
	afterPer := false
	words := headingWord().FindAllString(JoinTaxWords(rest), -1)
	for i, word := range words {
		switch {
		case slices.Contains(perWords, word):
			afterPer = true
		case slices.Contains(fillerWords, word), strings.HasSuffix(word, "%"):
		case !afterPer && yearOrDate().MatchString(word):
		case slices.Contains(centWords, word):
			c.cents = true
		case amount.IsMoney(word) && !(afterPer && amount.IsHour(word)):
			c.money = word
		case afterPer, isMeasure(word), i+1 < len(words) && isBareNumber(word) && isMeasure(words[i+1]):
			per = append(per, word)
		default:
			unknown = append(unknown, word)
		}
	}
	if per != nil {
		c.per = strings.Join(per, " ")
	}
	c.unknown = strings.Join(unknown, " ")
}
