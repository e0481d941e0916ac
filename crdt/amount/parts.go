package amount

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// Parts are the components of a text that begins with an amount. See [Take].
type Parts struct {
	From, To string // the numbers as written; To is empty unless the amount is a range
	Unit     string // the unit's symbol or word, before or after the number; empty if none
	Rest     string // the text after the amount and its unit
	Clock    bool   // From was converted from hours and minutes
	Part     bool   // From was converted from a fraction
}

// Decimal reports whether From and To appear literally in the text, and so reveal its decimal
// separator.
func (p Parts) Decimal() bool { return !p.Clock && !p.Part }

var (
	// [unit] amount [- [unit] amount] rest
	partsForm = lazy.Regexp(`^(?:(\p{Sc}|[A-Z]{0,2}\p{Sc}|\p{L}{1,8}\.?) ?)?` + `([-+−–(]? ?[.,]?[0-9].*)$`)
	number    = lazy.Regexp(`^[-+−–(]? ?(?:[0-9]{1,3}(?:[ '’‘´` + "`" +
		`][0-9]{3})+\b(?:[.,][0-9]+)*|[.,]?[0-9]+(?:[.,][0-9]+)*(?:[eE][-+]?[0-9]+\b)?)` +
		`(?:[.,][-–—−]{1,2}|-$|[.,]$|[.,] )?\)?`)
	toForm   = lazy.Regexp(`^ ?[-–—−] ?(\p{Sc} ?)?([.,]?[0-9].*)$`)
	signForm = lazy.Regexp(`^ ?((?:[A-Z]{0,2}\p{Sc}))(?:([0-9]{2})\b)?`)
	wordForm = lazy.Regexp(`^ ?(\p{L}[\p{L}\p{M}0-9-]*)`)

	fractionForm = lazy.Regexp(`^(?:([0-9]{1,4}) )?([0-9]{1,2})/([0-9]{1,2})\b(.*)$`)
	clockForm    = lazy.Regexp(`^([0-9]{1,4})(?::| ?h ?)([0-5][0-9])(?: ?min\.?)?\b(.*)$`)
)

// expandFractions spells out single-character fractions such as ½.
var expandFractions = strings.NewReplacer("½", " 1/2", "¼", " 1/4", "¾", " 3/4", "⅛", " 1/8", "⅜", " 3/8",
	"⅝", " 5/8", "⅞", " 7/8", "⁄", "/")

// Take splits a text that begins with an amount, optionally preceded by a unit. ok is false if the
// text begins with anything else.
//
// A word before the number counts as a unit only if known accepts it or it contains a currency
// symbol. Any word after the number counts as one. Fractions and times such as 1:30 are converted
// to decimals, and the error says why one cannot be.
func Take(text string, known func(string) bool) (p Parts, ok bool, err error) {
	if p, ok := takeCanonical(text); ok {
		return p, true, nil
	}
	return take(text, known)
}

// takeCanonical is the fast path of [Take] for "4.50 euro" and "4.50 euro/kg". See [isCanonical].
func takeCanonical(text string) (p Parts, ok bool) {
	from, behind, _ := strings.Cut(text, " ")
	unit, per, _ := strings.Cut(behind, "/")
	return Parts{From: from, Unit: unit, Rest: behind[len(unit):]},
		isCanonical(from) && within(unit, 'a', 'z') && !isPer(unit) && (per == "" || within(per, 'a', 'z'))
}

// take implements [Take] without the fast path.
func take(text string, known func(string) bool) (p Parts, ok bool, err error) {
	text = strings.Join(strings.FieldsFunc(text, unicode.IsSpace), " ")
	begins := strings.TrimSpace(expandFractions.Replace(text))
	m := partsForm().FindStringSubmatch(begins)
	if m == nil || (m[1] != "" && !IsSign(m[1]) && !known(m[1])) {
		return p, false, nil
	}
	p.Unit = m[1]
	rest := m[2]
	if f := fractionForm().FindStringSubmatch(rest); f != nil {
		return takeFraction(p, f, known)
	}
	if c := clockForm().FindStringSubmatch(rest); c != nil {
		return takeClock(p, c)
	}
	from := number().FindString(rest)
	p.From, rest = strings.TrimSpace(from), rest[len(from):]
	if s := signForm().FindStringSubmatch(rest); s != nil && p.Unit == "" {
		p.Unit = s[1]
		rest = rest[len(s[0]):]
		if s[2] != "" { // 4€50
			p.From += "," + s[2]
		}
	}
	if t := toForm().FindStringSubmatch(rest); t != nil {
		p.To = strings.TrimSpace(number().FindString(t[2]))
		rest = t[2][len(number().FindString(t[2])):]
		if p.Unit == "" {
			p.Unit = strings.TrimSpace(t[1])
		}
		if s := signForm().FindStringSubmatch(rest); s != nil {
			p.Unit, rest = s[1], rest[len(s[0]):]
		}
	}
	p.Unit, p.Rest = cutUnit(p.Unit, rest)
	return p, true, nil
}

// cutUnit takes the unit from the start of rest, unless unit is already set. It returns the unit
// and the remaining text.
func cutUnit(unit, rest string) (string, string) {
	if w := wordForm().FindStringSubmatch(rest); w != nil && unit == "" && !isPer(w[1]) {
		unit, rest = w[1], rest[len(w[0]):]
	}
	return unit, strings.TrimSpace(rest)
}

// IsSign reports whether word contains a currency symbol. One symbol may stand for several
// currencies.
func IsSign(word string) bool {
	return strings.ContainsFunc(word, func(r rune) bool { return unicode.Is(unicode.Sc, r) })
}

// takeFraction converts a fraction such as 1/2 or 1 1/2, typically of an hour. It rejects "1/2 kg",
// which could also be a price of 1 per 2 kg.
func takeFraction(p Parts, f []string, known func(string) bool) (Parts, bool, error) {
	text := strings.TrimSpace(f[1] + " " + f[2] + "/" + f[3])
	p.Unit, p.Rest = cutUnit(p.Unit, f[4])
	if p.Unit != "" && !IsSign(p.Unit) && !known(p.Unit) && !IsHour(p.Unit) {
		return p, true, reason.New("amount/part-or-price", text+" "+p.Unit, f[3]+" "+p.Unit, p.Unit)
	}
	whole, _ := strconv.Atoi("0" + f[1])
	n, _ := strconv.Atoi(f[2])
	of, _ := strconv.Atoi(f[3])
	if of == 0 {
		return p, true, reason.New("amount/endless", text, "0.33")
	}
	if n >= of || 1_000_000%of != 0 {
		return p, true, reason.New("amount/endless", text, nearest(whole*of+n, of, 2))
	}
	p.From, p.Part = decimal(whole, n, of), true
	return p, true, nil
}

// takeClock converts hours and minutes, such as 1:30, to decimal hours.
func takeClock(p Parts, c []string) (Parts, bool, error) {
	text := c[1] + ":" + c[2]
	p.Unit, p.Rest = cutUnit(p.Unit, c[3])
	if p.Unit == "" && strings.Contains(c[0], "h") {
		p.Unit = "h"
	}
	if p.Unit != "" && !IsHour(p.Unit) {
		return p, true, reason.New("amount/time", text, p.Unit)
	}
	hours, _ := strconv.Atoi(c[1])
	minutes, _ := strconv.Atoi(c[2])
	if minutes%3 != 0 { // 1/60 is a recurring decimal; 3/60 is 0.05
		return p, true, reason.New("amount/endless", text, nearest(60*hours+minutes, 60, 2))
	}
	p.From, p.Clock = decimal(hours, minutes, 60), true
	return p, true, nil
}

// decimal formats whole + n/of with a decimal point and no trailing zeros.
func decimal(whole, n, of int) string {
	s := fmt.Sprintf("%d.%06d", whole, n*1_000_000/of)
	return strings.TrimSuffix(strings.TrimRight(s, "0"), ".")
}

// isPer reports whether word means "per".
func isPer(word string) bool { return perWords[strings.ToLower(word)] }

var perWords = map[string]bool{"per": true, "pro": true, "je": true, "par": true, "por": true, "le": true, "la": true,
	"al": true, "el": true}
