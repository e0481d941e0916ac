// Package amount reads amounts as people and spreadsheets write them: prices,
// payments, limits, sizes. It is the one reader for all of them.
//
// Which sign stands before decimals differs from country to country. What can be
// read in two ways is refused with both readings, unless it is known how the
// text or file it stands in writes decimals.
package amount

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/reason"
)

// Marks says which sign stands before decimals.
type Marks uint8

// The ways of marking decimals.
const (
	Unknown Marks = iota // what can be read in two ways is refused
	Point                // 1,234.50   1'234.50
	Comma                // 1.234,50   1 234,50
)

// String names the sign.
func (m Marks) String() string { return [...]string{"unknown", "point", "comma"}[m] }

func (m Marks) sign() string { return [...]string{"", ".", ","}[m] }

func marksOf(sign byte) Marks {
	if sign == ',' {
		return Comma
	}
	return Point
}

// maxLen bounds what is looked at, in bytes, before anything is read.
const maxLen = 64

// Unclear is the reason of a number that can be read in two ways.
type Unclear struct{ *reason.Reason }

func (e *Unclear) Unwrap() error { return e.Reason }

// ErrNone says that a text is no number. Who reads it says what was wanted instead.
var ErrNone = errors.New("no number")

// Read reads a number and returns it with a point and without marks for
// thousands, its decimals as they were written: "1'234,50" is "1234.50". Signs
// below zero, exponents, and what begins with needless zeros are refused. Shows
// is how the text itself marks decimals, Unknown if it leaves that open. The
// error is *Unclear, ErrNone, or a reason.
func Read(text string, by Marks) (number string, shows Marks, err error) {
	if isCanonical(text) && by == Unknown {
		if strings.Contains(text, ".") {
			shows = Point
		}
		return text, shows, nil
	}
	return read(text, by)
}

// isUsual reports whether a number is as nodes mostly write one: 4, 4.50 or 0.25. Each node reads all prices, and
// the forms that people type cost many times as much to find the same.
func isCanonical(number string) bool {
	whole, decimals, point := strings.Cut(number, ".")
	return len(number) <= maxLen && isDigits(whole) && (whole == "0" || whole[0] != '0') &&
		(!point || len(decimals) == 2 && isDigits(decimals))
}

func read(text string, by Marks) (number string, shows Marks, err error) {
	s := normalizePunctuation(strings.TrimSpace(text))
	if len(s) > maxLen {
		return "", Unknown, reason.New("amount/too-long", utf8.RuneCountInString(s))
	}
	if strings.HasPrefix(s, "-") || strings.HasSuffix(s, "-") && !dashForm.MatchString(s) {
		return "", Unknown, reason.New("amount/below-zero", text)
	}
	s = strings.TrimPrefix(s, "+")
	if exponentForm.MatchString(s) {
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
	dashForm     = regexp.MustCompile(`^[0-9][0-9.,' ]*[.,]--?$`) // 4,-
	exponentForm = regexp.MustCompile(`^[0-9.,]+[eE][-+]?[0-9]+$`)
	groupForm    = regexp.MustCompile(`^[0-9]{1,3}(?:([ '])[0-9]{3})(?:[ '][0-9]{3})*([.,][0-9]+)?$`)
	// thousands or three decimals
	thousandForm = regexp.MustCompile(`^[1-9][0-9]{0,2}[.,][0-9]{3}$`)
	// the second as in India
	commaGroups = regexp.MustCompile(`^[0-9]{1,3}(,[0-9]{3})+$|^[0-9]{1,2}(,[0-9]{2})+,[0-9]{3}$`)
	pointGroups = regexp.MustCompile(`^[0-9]{1,3}(\.[0-9]{3})+$`)
)

// plainSigns writes spaces, apostrophes and dashes of all kinds in one way.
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

// split takes a number apart. Where a mark can be read in two ways, shows is
// Unknown, and whole and decimals are as if it marked decimals.
func splitNumber(s string, by Marks) (whole, decimals string, shows Marks, ok bool) {
	if dashForm.MatchString(s) { // nothing behind the mark of decimals
		mark := strings.TrimRight(s, "-")
		sign := mark[len(mark)-1]
		whole, decimals, shows, ok = splitNumber(mark[:len(mark)-1]+string(sign)+"00", by)
		return whole, "", shows, ok && decimals == "00"
	}
	if m := groupForm.FindStringSubmatch(s); m != nil {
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
	case commaGroups.MatchString(s) && strings.Count(s, ",") > 1:
		return strings.ReplaceAll(s, ",", ""), "", Point, true
	case pointGroups.MatchString(s) && strings.Count(s, ".") > 1:
		return strings.ReplaceAll(s, ".", ""), "", Comma, true
	}
	at := max(point, comma)
	whole, decimals = s[:at], s[at+1:]
	shows = marksOf(s[at])
	switch {
	case decimals == "":
		return "", "", Unknown, false
	case isDigits(whole) || whole == "":
		if thousandForm.MatchString(s) {
			shows = Unknown
		}
		return whole, decimals, shows, true
	case shows == Point && commaGroups.MatchString(whole), shows == Comma && pointGroups.MatchString(whole):
		return strings.NewReplacer(".", "", ",", "").Replace(whole), decimals, shows, true
	}
	return "", "", Unknown, false
}

func isDigits(s string) bool { return within(s, '0', '9') }

// within reports whether a text has characters, and only such from one to another.
func within(s string, first, last rune) bool {
	return s != "" && !strings.ContainsFunc(s, func(r rune) bool { return r < first || r > last })
}

// Plain returns a number that Read returned so that nobody reads it in two ways:
// one with three decimals has two or four.
func Plain(number string) string {
	if !thousandForm.MatchString(number) {
		return number
	}
	if less, ok := strings.CutSuffix(number, "0"); ok {
		return less
	}
	return number + "0"
}

// Minor returns a number that Read returned in minor units: so many that 10^scale
// of them are one of the unit. There may be most.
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
