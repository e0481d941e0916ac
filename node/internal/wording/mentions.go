package wording

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/record"
)

// Mention matches a stored mention: an at sign and a member's ID.
var Mention = regexp.MustCompile(fmt.Sprintf(`@[0-9a-z]{%d}`, len(record.ID{}.String())))

// Mentioned returns the IDs of the mentions in a text, sorted.
func Mentioned(stored string) (ids []record.ID) {
	for _, m := range Mention.FindAllString(stored, -1) {
		if id, err := record.ParseID(m[1:]); err == nil {
			ids = append(ids, id)
		}
	}
	return record.SortIDs(ids)
}

// StoreMentions replaces each "@Name" in typed with a mention of the one person who has that name.
func StoreMentions(typed string, names map[record.ID]string) string {
	var out strings.Builder
	for {
		before, rest, found := strings.Cut(typed, "@")
		out.WriteString(before)
		if !found {
			return out.String()
		}
		last, _ := utf8.DecodeLastRuneInString(out.String())
		out.WriteByte('@')
		if id, n := longestName(rest, names); n > 0 && !inWord(last) && last != '/' { // not in an address
			out.WriteString(id.String())
			rest = rest[n:]
		}
		typed = rest
	}
}

// longestName returns the person whose name is the longest that s starts with, and its length in bytes. The length
// is 0 if there is none or if several people have that name.
func longestName(s string, names map[record.ID]string) (who record.ID, n int) {
	several := false
	for id, name := range names {
		if len(name) < n || len(name) > len(s) || !strings.EqualFold(s[:len(name)], name) {
			continue
		}
		if next, _ := utf8.DecodeRuneInString(s[len(name):]); !inWord(next) {
			who, n, several = id, len(name), len(name) == n
		}
	}
	if several {
		return record.ID{}, 0
	}
	return who, n
}

func inWord(r rune) bool { return unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark) }
