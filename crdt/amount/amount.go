// Package amount parses amounts as people and spreadsheets write them. All prices, payments, limits
// and sizes go through it.
//
// The decimal separator differs between countries. A number with two possible readings, such as
// 1.250, is rejected with both of them unless the caller knows which separator the surrounding text
// uses. Nothing is ever rounded.
//
// [Parse] converts typed input to minor units. It is built from three steps that callers can also
// use alone: [Take] splits a text into number, unit and remainder, [Read] normalizes the number,
// and [Minor] scales it.
//
// Stored prices are parsed with Take and Read, and the result is part of the replicated state. What
// those two accept and return must therefore never change. New input forms belong in Parse.
package amount

import (
	"errors"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// Marks identifies the decimal separator of a text.
type Marks uint8

// The decimal separators.
const (
	Unknown Marks = iota // ambiguous numbers are rejected
	Point                // 1,234.50   1'234.50
	Comma                // 1.234,50   1 234,50
)

// String returns "unknown", "point" or "comma".
func (m Marks) String() string { return [...]string{"unknown", "point", "comma"}[m] }

func (m Marks) sign() string { return [...]string{"", ".", ","}[m] }

func marksOf(sign byte) Marks {
	if sign == ',' {
		return Comma
	}
	return Point
}

// maxLen is the maximum length of an amount in bytes. It is checked before parsing.
const maxLen = 64

// Unclear is the error for an ambiguous number, which could contain either a thousands separator or
// three decimals.
type Unclear struct{ *reason.Reason }

// Unwrap returns the underlying reason.
func (e *Unclear) Unwrap() error { return e.Reason }

// ErrNone reports that a text is not a number. Callers replace it with a reason that says what they
// expected.
var ErrNone = errors.New("no number")

// Read normalizes a number: the result has a decimal point, no thousands separators, and the
// decimals as written, so "1'234,50" becomes "1234.50". Negative numbers, exponents and leading
// zeros are rejected.
//
// by is the decimal separator if the caller knows it. shows is the separator that text itself
// reveals, or [Unknown]. The error is an [*Unclear], [ErrNone] or a [reason.Reason].
func Read(text string, by Marks) (number string, shows Marks, err error) {
	if isCanonical(text) && by == Unknown {
		if strings.Contains(text, ".") {
			shows = Point
		}
		return text, shows, nil
	}
	return read(text, by)
}

// isCanonical reports whether number has the form in which nodes usually store one, such as 4, 4.50
// or 0.25. It selects a fast path: every node parses every price, and the general parser is many
// times slower.
func isCanonical(number string) bool {
	whole, decimals, point := strings.Cut(number, ".")
	return len(number) <= maxLen && isDigits(whole) && (whole == "0" || whole[0] != '0') &&
		(!point || (len(decimals) == 2 && isDigits(decimals)))
}

// read implements [Read] without the fast path.
func read(text string, by Marks) (number string, shows Marks, err error) {
	s := normalizePunctuation(strings.TrimSpace(text))
	if len(s) > maxLen {
		return "", Unknown, reason.New("amount/too-long", utf8.RuneCountInString(s))
	}
	if strings.HasPrefix(s, "-") || (strings.HasSuffix(s, "-") && !dashForm().MatchString(s)) {
		return "", Unknown, reason.New("amount/below-zero", text)
	}
	s = strings.TrimPrefix(s, "+")
	if exponentForm().MatchString(s) {
		return "", Unknown, reason.New("amount/shortened", text)
	}
	whole, decimals, shows, ok := splitNumber(s, by)
	switch {
	case !ok:
		return "", Unknown, ErrNone
	case whole == "" && decimals != "":
		whole = "0"
	case len(whole) > 1 && whole[0] == '0':
		return "", Unknown, reason.New("amount/needless-zero", text)
	}
	number = whole
	if decimals != "" {
		number += "." + decimals
	}
	if shows == Unknown && strings.ContainsAny(s, ".,") {
		at := strings.IndexAny(s, ".,")
		decimal := s[:at] + "." + s[at+1:]
		switch {
		case by == Unknown:
			return "", Unknown, &Unclear{reason.New("amount/unclear", text, s[:at]+s[at+1:], decimal, Plain(decimal))}
		case marksOf(s[at]) == by:
			return decimal, Unknown, nil
		}
		return s[:at] + s[at+1:], Unknown, nil
	}
	if by != Unknown && shows != Unknown && shows != by {
		return "", shows, reason.New("amount/other-marks", text, by.sign())
	}
	return number, shows, nil
}

var (
	dashForm     = lazy.Regexp(`^[0-9][0-9.,' ]*[.,]--?$`) // 4,-
	exponentForm = lazy.Regexp(`^[0-9.,]+[eE][-+]?[0-9]+$`)
	groupForm    = lazy.Regexp(`^[0-9]{1,3}(?:([ '])[0-9]{3})(?:[ '][0-9]{3})*([.,][0-9]+)?$`)
	// thousandForm matches the ambiguous case: a thousands separator or three decimals.
	thousandForm = lazy.Regexp(`^[1-9][0-9]{0,2}[.,][0-9]{3}$`)
	// The second alternative is Indian grouping, as in 12,34,567.
	commaGroups = lazy.Regexp(`^[0-9]{1,3}(,[0-9]{3})+$|^[0-9]{1,2}(,[0-9]{2})+,[0-9]{3}$`)
	pointGroups = lazy.Regexp(`^[0-9]{1,3}(\.[0-9]{3})+$`)
)

// normalizePunctuation maps all kinds of spaces, apostrophes and dashes to their ASCII forms.
func normalizePunctuation(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r) || r == '\u2007' || r == '\u2060':
			return ' '
		case strings.ContainsRune("’‘´`ʼ＇", r):
			return '\''
		case strings.ContainsRune("−–—‐‑‒", r):
			return '-'
		}
		return r
	}, s)
}

// splitNumber splits s into its whole and decimal digits. If the separator is ambiguous, shows is
// Unknown and s is split as if it were a decimal separator.
func splitNumber(s string, by Marks) (whole, decimals string, shows Marks, ok bool) {
	if dashForm().MatchString(s) { // a dash stands for zero decimals
		mark := strings.TrimRight(s, "-")
		sign := mark[len(mark)-1]
		whole, decimals, shows, ok = splitNumber(mark[:len(mark)-1]+string(sign)+"00", by)
		return whole, "", shows, ok && decimals == "00"
	}
	if m := groupForm().FindStringSubmatch(s); m != nil {
		if strings.Contains(s, " ") && strings.Contains(s, "'") {
			return "", "", Unknown, false
		}
		whole = strings.NewReplacer(" ", "", "'", "").Replace(strings.TrimSuffix(s, m[2]))
		if m[2] == "" {
			return whole, "", Unknown, true
		}
		return whole, m[2][1:], marksOf(m[2][0]), true
	}
	point, comma := strings.LastIndexByte(s, '.'), strings.LastIndexByte(s, ',')
	switch {
	case strings.Trim(s, "0123456789.,") != "" || s == "":
		return "", "", Unknown, false
	case point < 0 && comma < 0:
		return s, "", Unknown, true
	case commaGroups().MatchString(s) && strings.Count(s, ",") > 1:
		return strings.ReplaceAll(s, ",", ""), "", Point, true
	case pointGroups().MatchString(s) && strings.Count(s, ".") > 1:
		return strings.ReplaceAll(s, ".", ""), "", Comma, true
	}
	at := max(point, comma)
	whole, decimals = s[:at], s[at+1:]
	shows = marksOf(s[at])
	switch {
	case decimals == "":
		return "", "", Unknown, false
	case isDigits(whole) || whole == "":
		if thousandForm().MatchString(s) {
			shows = Unknown
		}
		return whole, decimals, shows, true
	case shows == Point && commaGroups().MatchString(whole), shows == Comma && pointGroups().MatchString(whole):
		return strings.NewReplacer(".", "", ",", "").Replace(whole), decimals, shows, true
	}
	return "", "", Unknown, false
}

func isDigits(s string) bool { return within(s, '0', '9') }

// within reports whether s is not empty and has only characters from first to last.
func within(s string, first, last rune) bool {
	return s != "" && !strings.ContainsFunc(s, func(r rune) bool { return r < first || r > last })
}

// Plain returns an unambiguous spelling of a number from [Read]. Where three decimals could be
// mistaken for thousands, it removes or appends a zero.
func Plain(number string) string {
	if !thousandForm().MatchString(number) {
		return number
	}
	if less, ok := strings.CutSuffix(number, "0"); ok {
		return less
	}
	return number + "0"
}

// Minor converts a number from [Read] to minor units, of which 10^scale make one unit. It fails if
// the number has more than scale significant decimals or the result exceeds most. unit is used only
// in errors.
func Minor(number, unit string, scale int, most int64) (int64, error) {
	whole, decimals, _ := strings.Cut(number, ".")
	if decimals = strings.TrimRight(decimals, "0"); len(decimals) > scale {
		return 0, reason.New("amount/too-fine", number, unit, scale)
	}
	n, err := strconv.ParseInt(whole+decimals+strings.Repeat("0", scale-len(decimals)), 10, 64)
	if err != nil || n > most {
		return 0, reason.New("amount/too-much", number, reason.Amount{N: most, Unit: unit})
	}
	return n, nil
}
