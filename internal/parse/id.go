package parse

import (
	"fmt"
	"strings"
)

// MinPrefix is the length of the shortest ID prefix that is accepted. Shorter ones would soon be ambiguous.
const MinPrefix = 4

// Prefix returns a typed ID, or the beginning of one, as IDs are printed.
func Prefix(typed string) string { return strings.ToLower(strings.TrimSpace(typed)) }

// MatchesID reports whether typed is id, or a long enough [Prefix] of it.
func MatchesID[ID fmt.Stringer](id ID, typed string) bool {
	prefix := Prefix(typed)
	return len(prefix) >= MinPrefix && strings.HasPrefix(id.String(), prefix)
}
