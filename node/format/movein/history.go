package movein

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"coop/crdt/lazy"
	"coop/crdt/text"
)

// Entry is a past transfer or poll.
type Entry struct {
	Time     time.Time
	Mark     string // identifies it in any export of the same program
	Markdown string // contains the mark as a code span
}

// Document is a part of the history, ready to be stored as a text.
type Document struct {
	Title, Text string
	Entries     int
}

// maxDocumentLen is the most bytes in a [Document], which must fit in one record.
const maxDocumentLen = 48 << 10

var markPattern = lazy.Regexp("`([0-9a-f]{12})`")

func markOf(key string) string {
	sum := sha256.Sum256([]byte(key))
	return fmt.Sprintf("%x", sum[:6])
}

// Documents groups entries into documents by year, oldest first. It leaves out the entries that stored documents
// already contain, so that overlapping exports add nothing twice.
func Documents(source Source, entries []Entry, stored []Document) (all []Document) {
	known, titles := map[string]int{}, map[string]bool{}
	for _, d := range stored {
		titles[d.Title] = true
		for _, m := range markPattern().FindAllStringSubmatch(d.Text, -1) {
			known[m[1]]++
		}
	}
	year := 0
	for _, e := range slices.SortedStableFunc(slices.Values(entries), func(a, b Entry) int {
		return a.Time.Compare(b.Time)
	}) {
		known[e.Mark]--
		if known[e.Mark] >= 0 {
			continue
		}
		if all == nil || e.Time.Year() != year || len(all[len(all)-1].Text)+len(e.Markdown) > maxDocumentLen {
			year = e.Time.Year()
			title := fmt.Sprintf("%s %d", source, year)
			for n := 2; titles[title]; n++ {
				title = fmt.Sprintf("%s %d (%d)", source, year, n)
			}
			titles[title], all = true, append(all, Document{Title: title})
		}
		last := &all[len(all)-1]
		last.Text += e.Markdown
		last.Entries++
	}
	return all
}

// escape keeps a line of text from being read as Markdown.
var escape = strings.NewReplacer(`\`, `\\`, "`", "\\`", "*", `\*`, "_", `\_`, "[", `\[`, "]", `\]`, "<", `\<`,
	">", `\>`, "#", `\#`, "&", `\&`, "~", `\~`).Replace

func (e *Export) addTransfer(key string, when time.Time, from, to, sum, note string) {
	line := fmt.Sprintf("%s · %s → %s · %s", when.Format(time.DateOnly), from, to, sum)
	if note != "" {
		line += " · " + note
	}
	mark := markOf(key)
	e.History = append(e.History, Entry{when, mark, "- " + escape(text.Begin(line, 4000)) + " `" + mark + "`\n"})
}

var (
	transfersTitle = lazy.Regexp(`^(Komunitin|TimeOverflow) \d{4}( \(\d+\))?$`)
	transferLine   = lazy.Regexp("(?m)^- \\d{4}-\\d\\d-\\d\\d · .* → .* `[0-9a-f]{12}`$")
)

// HasTransfers reports whether a stored text is a document of past transfers. Its title or its text is enough, since
// earlier versions remain if someone edits the other.
func (d Document) HasTransfers() bool {
	return transfersTitle().MatchString(d.Title) ||
		(strings.Contains(d.Text, " → ") && transferLine().MatchString(d.Text))
}

// parseTime parses the forms in which the programs write a time, and those of a workbook.
func parseTime(s string) (time.Time, bool) {
	for _, layout := range []string{
		time.RFC3339, time.DateTime + " -0700", time.DateTime + " UTC", time.DateTime, time.DateOnly,
	} {
		if t, err := time.Parse(layout, s); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}
