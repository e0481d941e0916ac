package markdown

import (
	"strings"

	"coop/crdt/lazy"
)

// The Markdown parser needs quadratic time for each of the things that these limits bound.
const (
	maxLinks        = 2000
	maxEscapedPipes = 1000
	maxTableColumns = 12
	maxTableCells   = 10_000      // short rows are padded, so a table can be far larger than its source
	maxInlinePairs  = 2000 * 2000 // the squared number of inline delimiters, summed over all paragraphs
	maxNesting      = 30
)

// maxMarkup bounds the lines, line markers and inline delimiters of a text together. Each becomes an element that is
// parsed, rendered and sanitized.
const maxMarkup = 15_000

// tableDelimiter matches the line below a table's header.
var tableDelimiter = lazy.Regexp(`^[-:|> \t\r]*\|[-:| \t\r]*$`)

// isTooComplex reports whether rendering a text as Markdown could take long.
func isTooComplex(source string) bool {
	pairs := 0
	cells := 0
	markup := 0
	for paragraph := range strings.SplitSeq(source, "\n\n") {
		delimiters, columns := countAll(paragraph, "*", "_", "~", "`", "[", "]", "<"), 0
		for line := range strings.SplitSeq(paragraph, "\n") {
			depth := nesting(line)
			if markup += 1 + depth; depth >= maxNesting || markup > maxMarkup {
				return true
			}
			if strings.Contains(line, "|") && tableDelimiter().MatchString(line) {
				columns = max(columns, strings.Count(strings.Trim(line, "|> \t\r"), "|")+1)
			}
		}
		markup += delimiters
		pairs += delimiters * delimiters
		cells += columns * (strings.Count(paragraph, "\n") + 1)
		if pairs > maxInlinePairs || columns > maxTableColumns || cells > maxTableCells || markup+cells > maxMarkup {
			return true
		}
	}
	return countAll(source, "](", "://", "www.", "@") > maxLinks || strings.Count(source, `\|`) > maxEscapedPipes
}

func countAll(s string, parts ...string) (n int) {
	for _, part := range parts {
		n += strings.Count(s, part)
	}
	return n
}

// nesting returns the number of list and quote markers that a line starts with.
func nesting(line string) int {
	for depth := 0; ; depth++ {
		line = strings.TrimLeft(line, " \t")
		markers, afterDigits := "-+*>", strings.TrimLeft(line, "0123456789")
		if len(afterDigits) < len(line) {
			markers = ".)"
		}
		if afterDigits == "" || strings.IndexByte(markers, afterDigits[0]) < 0 {
			return depth
		}
		line = afterDigits[1:]
	}
}
