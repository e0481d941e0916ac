package order

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"coop/crdt/text"
)

// Size is the weight or the volume of one piece.
type Size struct {
	N    int64  // or 0 if it is unknown
	Unit string // g or ml
}

// sizeUnits has the size of a million of each unit. It is a protocol constant.
var sizeUnits = map[string]Size{
	"g": {1e6, "g"}, "gr": {1e6, "g"}, "gram": {1e6, "g"}, "grams": {1e6, "g"}, "gramm": {1e6, "g"},
	"gramos": {1e6, "g"}, "kg": {1e9, "g"}, "kilo": {1e9, "g"}, "kilos": {1e9, "g"},
	"grammi": {1e6, "g"}, "grammes": {1e6, "g"}, "hg": {1e8, "g"}, "etto": {1e8, "g"}, "etti": {1e8, "g"},
	"dag": {1e7, "g"}, "dkg": {1e7, "g"}, "chilo": {1e9, "g"}, "litri": {1e9, "ml"},
	"oz": {28_349_523, "g"}, "lb": {453_592_370, "g"}, "lbs": {453_592_370, "g"},
	"ml": {1e6, "ml"}, "cl": {1e7, "ml"}, "dl": {1e8, "ml"}, "l": {1e9, "ml"}, "lt": {1e9, "ml"}, "ltr": {1e9, "ml"},
	"liter": {1e9, "ml"}, "litre": {1e9, "ml"}, "litres": {1e9, "ml"}, "litro": {1e9, "ml"}, "litros": {1e9, "ml"},
}

// sizeFractions is a protocol constant too.
var sizeFractions = map[string]string{"1/4": "0.25", "1/2": "0.5", "3/4": "0.75"}

// SizeOf returns the size that a measure states, such as "100 g" or "head, about 1,5 kg". It is zero unless the
// measure has exactly one number, which a unit follows, or has the form "kg", "gr. 250" or "1/2 kg".
func SizeOf(measure string) Size { return fineSizeOf(measure).Size }

// A fineSize also has the thousandths of its unit, because an ounce is no whole number of grams.
type fineSize struct {
	Size
	thousandths int64
	ounces      bool // whether it was stated in those
}

// times returns the grams or millilitres of several pieces, rounded half up.
func (s fineSize) times(pieces int64) int64 {
	return pieces*(s.thousandths/1000) + (pieces*(s.thousandths%1000)+500)/1000
}

// maxExact is the largest argument of [fineSize.exact].
const maxExact = 1_000_000_000

// exact returns the thousandths in a measurement. For a size in pounds or ounces, it undoes the rounding of whole
// ounces and of hundredths of a pound or, up to 4 oz, of twentieths of an ounce.
func (s fineSize) exact(n int64) int64 {
	fine := int64(4_535_924)
	if s.ounces && s.N <= 113 {
		fine = 1_417_476
	}
	for _, micrograms := range []int64{28_349_523, fine} {
		nearest := (n*1e6 + micrograms/2) / micrograms * micrograms
		if s.Unit == "g" && s.thousandths%1000 != 0 && (nearest+5e5)/1e6 == n {
			return (nearest + 500) / 1000
		}
	}
	return n * 1000
}

func fineSizeOf(measure string) fineSize {
	words, size := readMeasure(measure)
	if len(slices.DeleteFunc(words, func(w string) bool { return !isDigit(rune(w[0])) })) != 1 {
		return fineSize{}
	}
	return size
}

// SameMeasure reports whether two measures differ only in spelling, as "0,5 kg jar" and "500g Jar" do, or if one
// only adds words to a bare size.
func SameMeasure(a, b string) bool {
	if a == b {
		return true
	}
	first, _ := readMeasure(a)
	second, _ := readMeasure(b)
	bare := len(first) == 1 || len(second) == 1
	return slices.Equal(first, second) || (bare && SizeOf(a).N > 0 && SizeOf(a) == SizeOf(b))
}

// readMeasure returns the words of a measure, with each size as one word in grams or millilitres, and the last size.
func readMeasure(measure string) (words []string, last fineSize) {
	parts := splitMeasure(strings.ReplaceAll(text.Fold(measure), "×", "x"))
	if len(parts) == 2 && (parts[0] == "per" || parts[0] == "/") {
		parts = parts[1:]
	}
	if len(parts) == 1 && sizeUnits[parts[0]].N > 0 {
		parts = []string{"1", parts[0]}
	}
	if len(parts) == 2 && sizeUnits[parts[0]].N > 0 && isDigit(rune(parts[1][0])) {
		slices.Reverse(parts)
	}
	if len(parts) == 4 && sizeUnits[parts[3]].N > 0 {
		if decimal, ok := sizeFractions[strings.Join(parts[:3], "")]; ok {
			parts = []string{decimal, parts[3]}
		}
	}
	for i, part := range parts {
		if i > 0 {
			if size := readSize(parts[i-1], sizeUnits[part]); size.N > 0 {
				words[len(words)-1], last = strconv.FormatInt(size.N, 10)+size.Unit, size
				continue
			}
		}
		words = append(words, part)
	}
	return words, last
}

// splitMeasure splits a text at spaces and around numbers. A point or a comma counts only before a digit.
func splitMeasure(s string) []string {
	var spaced strings.Builder
	var before rune
	for i, r := range s {
		if r == '.' || r == ',' {
			r = ' '
			if i+1 < len(s) && isDigit(rune(s[i+1])) && !isLetter(before) {
				r = '.'
			}
		}
		if (isDigit(r) || r == '.') != (isDigit(before) || before == '.') || isLetter(r) != isLetter(before) {
			spaced.WriteByte(' ')
		}
		spaced.WriteRune(r)
		before = r
	}
	return strings.FieldsFunc(spaced.String(), unicode.IsSpace)
}

func isDigit(r rune) bool  { return '0' <= r && r <= '9' }
func isLetter(r rune) bool { return 'a' <= r && r <= 'z' }

// readSize returns a number of units, or zero. Grams and millilitres have no decimals, since "1.000 g" is ambiguous.
func readSize(number string, million Size) fineSize {
	whole, decimals, _ := strings.Cut(number, ".")
	if len(whole) > 6 || len(decimals) > 3 || (decimals != "" && million.N == 1e6) {
		return fineSize{}
	}
	thousandths, err := strconv.ParseUint(whole+(decimals + "000")[:3], 10, 63)
	if err != nil {
		return fineSize{}
	}
	exact := int64(thousandths) * million.N
	return fineSize{Size{(exact + 5e8) / 1e9, million.Unit}, (exact + 5e5) / 1e6, million == sizeUnits["oz"]}
}

// Matches reports whether the quantities of an article in an order mean what they did for the pack p.
func (s *State) Matches(o Order, p Pack, a Article) bool {
	return p.Per == a.Per && (text.Same(p.Measure, a.Measure) ||
		(s.KeepsSettled(o) && SameMeasure(p.Measure, a.Measure)))
}
