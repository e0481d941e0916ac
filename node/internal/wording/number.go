package wording

import (
	"regexp"
	"strconv"
)

// StatesNumber reports whether a text has a whole number, with or without separators between its thousands.
func StatesNumber(text string, n int64) bool {
	const before, after = `(^|[^\d.,']|\D[.,'])`, `([.,]\d\d?)?($|[^\d.,']|[.,']($|\D))` // no further digits of it
	digits := strconv.FormatInt(n, 10)
	for at := len(digits) - 3; at > 0; at -= 3 {
		digits = digits[:at] + `[.,'\pZ]?` + digits[at:]
	}
	return regexp.MustCompile(before + digits + after).MatchString(text)
}
