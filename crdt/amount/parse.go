package amount

import (
	"errors"
	"math/big"
	"strconv"
	"strings"
	"unicode/utf8"

	"coop/crdt/reason"
)

// Parse converts an amount that a user typed to minor units of a unit with
// scale decimals. The result is between 0 and limit. Accepted forms include
//
//	12     12.50     12,50     1 234,50     1'234.50     4,-     € 4.50     1/2
//
// and, for a unit of time, the durations of [ReadDuration]. The text may name
// unit, but no other unit.
//
// Parse never rounds and never guesses. It rejects more decimals than the unit
// has, and ambiguous numbers such as 1.250. The exception is a unit with three
// decimals, whose amounts are displayed in exactly that form.
func Parse(text, unit string, scale int, limit int64) (int64, error) {
	s := strings.TrimSpace(text)
	if len(s) > maxLen {
		return 0, reason.New("amount/too-long", utf8.RuneCountInString(s))
	}
	number, ok, err := ReadDuration(s, unit, scale)
	if !ok {
		number, err = readNumberOf(s, unit, scale)
	}
	if err != nil {
		return 0, err
	}
	return Minor(number, unit, scale, limit)
}

// readNumberOf parses s as a single number that is optionally marked as an
// amount of unit.
func readNumberOf(s, unit string, scale int) (string, error) {
	parts, ok, err := Take(s, func(word string) bool { return word == unit || IsMoney(word) })
	abbreviated := parts.Rest == "." && IsHour(parts.Unit) // "1,5 Std."
	switch {
	case err != nil:
		return "", err
	case !ok || parts.To != "" || (parts.Rest != "" && !abbreviated) || (parts.Clock && !IsHour(unit)):
		return "", reason.New("amount/none", s)
	case parts.Unit != "" && !Same(parts.Unit, unit):
		return "", reason.New("amount/other-unit", s, parts.Unit, unit)
	}
	marks := Unknown
	if _, decimals, _ := strings.Cut(parts.From, "."); scale == 3 && len(decimals) == 3 {
		marks = Point
	}
	number, err := ReadForScale(parts.From, marks, scale)
	if errors.Is(err, ErrNone) {
		err = reason.New("amount/none", s)
	}
	return number, err
}

// ReadForScale is like [Read], for a value that may have at most scale
// decimals. If the number is ambiguous, the error suggests only spellings that
// have no more decimals than that.
func ReadForScale(text string, by Marks, scale int) (number string, err error) {
	number, _, err = Read(text, by)
	if unclear := (*Unclear)(nil); errors.As(err, &unclear) {
		// The two readings are 1234 and 1.234, so the first counts the second's thousandths.
		whole, fractional := unclear.Args[1].String(), unclear.Args[2].String()
		thousandths, _ := strconv.Atoi(whole)
		err = &Unclear{reason.New("amount/unclear", text, whole, fractional, nearest(thousandths, 1000, scale))}
	}
	return number, err
}

// nearest returns the positive number with at most scale decimals that is
// closest to n/of, in an unambiguous spelling. It is only for suggestions in
// errors: the user decides whether to round.
func nearest(n, of, scale int) string {
	s := big.NewRat(int64(n), int64(of)).FloatString(scale)
	if strings.Trim(s, "0.") == "" {
		return s[:len(s)-1] + "1"
	}
	if scale > 0 {
		s = strings.TrimSuffix(strings.TrimRight(s, "0"), ".")
	}
	return Plain(s)
}
