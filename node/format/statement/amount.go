package statement

import (
	"fmt"
	"strconv"
	"strings"
)

// Amount is a sum of money in hundred-thousandths of its currency, which is the precision of ISO 20022.
type Amount int64

const (
	decimals  = 5
	maxAmount = 1e18 // so that the sum of two amounts fits an int64
)

// parseDecimal parses digits with an optional decimal point.
func parseDecimal(text string) (Amount, bool) {
	whole, fraction, _ := strings.Cut(text, ".")
	if whole+fraction == "" {
		return 0, false
	}
	if fraction = strings.TrimRight(fraction, "0"); len(fraction) > decimals {
		return 0, false
	}
	n, err := strconv.ParseUint(whole+fraction+strings.Repeat("0", decimals-len(fraction)), 10, 64)
	return Amount(n), err == nil && n <= maxAmount
}

// parseCommaDecimal is like [parseDecimal], and also accepts a decimal comma.
func parseCommaDecimal(text string) (Amount, bool) {
	return parseDecimal(strings.Replace(text, ",", ".", 1))
}

// FromMinor is the inverse of [Amount.Minor].
func FromMinor(n int64, scale int) Amount {
	for range decimals - scale {
		n *= 10
	}
	for range scale - decimals {
		n /= 10
	}
	return Amount(n)
}

// Minor converts a to minor units of a currency with scale decimals. ok is false if that would round.
func (a Amount) Minor(scale int) (n int64, ok bool) {
	n = int64(a)
	for range decimals - scale {
		if n%10 != 0 {
			return 0, false
		}
		n /= 10
	}
	for range scale - decimals {
		if n > maxAmount/10 || n < -maxAmount/10 {
			return 0, false
		}
		n *= 10
	}
	return n, true
}

// String formats a with a decimal point and at least two decimals, such as "-12.50".
func (a Amount) String() string {
	sign := ""
	if a < 0 {
		sign, a = "-", -a
	}
	text := fmt.Sprintf("%s%d.%05d", sign, a/1e5, a%1e5)
	cents := len(text) - (decimals - 2)
	return text[:cents] + strings.TrimRight(text[cents:], "0")
}
