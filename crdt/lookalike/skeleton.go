package lookalike

import (
	"strings"

	"go.mau.fi/util/confusable"
	"golang.org/x/text/unicode/norm"
)

// commonSigns are the characters beyond ASCII of most names in the Latin alphabet, after decomposition.
const commonSigns = "ßÆæØøŁłı’\u0300\u0301\u0302\u0303\u0304\u0306\u0307\u0308\u030a\u030b\u030c\u0327\u0328"

// commonReplacements covers printable ASCII and commonSigns.
var commonReplacements = strings.NewReplacer(
	`"`, "''", "%", "º/₀", "0", "O", "1", "l", "I", "l", "`", "'", "m", "rn", "|", "l", "Æ", "AE", "æ", "ae",
	"Ø", "O\u0338", "ø", "o\u0338", "Ł", "L\u0338", "ł", "l\u0338", "ı", "i", "’", "'", "\u030c", "\u0306",
	"\u0327", "\u0326")

// skeleton equals [confusable.Skeleton], but avoids it for most names. The library's table is one huge function, and a
// phone's browser needs 70 MB to compile it.
func skeleton(name string) string {
	name = norm.NFD.String(name)
	uncommon := func(r rune) bool { return (r < ' ' || r > '~') && !strings.ContainsRune(commonSigns, r) }
	if strings.ContainsFunc(name, uncommon) {
		return confusable.Skeleton(name)
	}
	return norm.NFD.String(commonReplacements.Replace(name))
}
