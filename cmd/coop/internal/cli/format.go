package cli

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/dustin/go-humanize"

	"coop/cmd/coop/locale"
	"coop/crdt/rules/member"
	"coop/ui/api"
)

// A WordTable maps values of the API and of piped tables, which are released formats, to the words that people read.
type WordTable map[string]string

// commonWords are the statuses that belong to no single subject.
var commonWords = WordTable{
	"upcoming":     Msg("upcoming"),
	"confirmed":    Msg("confirmed"),
	"approved":     Msg("approved"),
	"corrected":    Msg("corrected"),
	"waiting":      Msg("waiting"),
	"declined":     Msg("declined"),
	"completed":    Msg("completed"),
	"ended":        Msg("ended"),
	"over":         Msg("expired"),
	"hidden":       Msg("hidden"),
	"to be erased": Msg("erasure pending"),
}

// Word returns the on-screen word for a value of the API, for use in prose.
func (t *Terminal) Word(value string) string {
	for _, table := range t.Program.WordTables() {
		if shown, ok := table[value]; ok {
			return t.Tr(shown)
		}
	}
	return t.Term(value)
}

// Cell is [Terminal.Word] for a table. A pipe gets the value unchanged.
func (t *Terminal) Cell(value string) string {
	if !t.TTY || t.Quiet {
		return value
	}
	return t.Word(value)
}

// Unit returns the name of a currency for a table. A pipe gets its code.
func (t *Terminal) Unit(code string) string {
	if !t.ForPerson() {
		return code
	}
	return t.Language().Units(code)
}

// Sum formats an amount for prose. Unlike [Terminal.Amount], it uses the plural of the unit in a pipe too.
func (t *Terminal) Sum(decimal, unit string) string {
	if !t.ForPerson() {
		return t.Language().Amount(decimal, unit)
	}
	return t.Amount(decimal, unit)
}

// Sums lists amounts in several currencies, for prose.
func (t *Terminal) Sums(all []api.Amount) string {
	out := make([]string, len(all))
	for i, a := range all {
		out[i] = t.Sum(a.Amount, a.Unit)
	}
	return t.List(out)
}

// AccountName returns the name of an account's owner. Only the treasury's name is translated.
func (t *Terminal) AccountName(owner api.Who) string {
	if owner.Name == member.Treasury { // no person can have this name
		return t.Tr("treasury")
	}
	return Line(owner.Name)
}

// Size formats a number of bytes, as in "1.2 MB".
func (t *Terminal) Size(bytes int64) string {
	digits, unit, _ := strings.Cut(humanize.Bytes(uint64(bytes)), " ")
	return t.Number(digits) + " " + unit
}

// CountRecords formats a number of records, as in "1,200 records".
func (t *Terminal) CountRecords(n int) string {
	return t.Tr(Pluralize(n, "%s record", "%s records"), t.Number(strconv.Itoa(n)))
}

// CountPhotos formats a number of photos, as in "3 photos".
func (t *Terminal) CountPhotos(n int) string { return t.Tr(Pluralize(n, "%d photo", "%d photos"), n) }

// PrintFields prints pairs of a label and a value, and skips empty values. It translates the labels.
func (t *Terminal) PrintFields(pairs ...string) {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			fmt.Fprintf(t.Out, "  %-*s %s\n", t.LabelWidth(), t.Label(pairs[i]), Line(pairs[i+1]))
		}
	}
}

// LabelWidth returns the width of the label column in [Terminal.PrintFields]. Translated labels need more room.
func (t *Terminal) LabelWidth() int {
	if t.LanguageTag() == locale.English {
		return 10
	}
	return 14
}

// OptionalTime is like [Terminal.When], and returns "" for nil.
func (t *Terminal) OptionalTime(at *time.Time) string {
	if at == nil {
		return ""
	}
	return t.When(*at)
}

// PrintText prints a member's text, indented and with control characters made harmless.
func (t *Terminal) PrintText(s string) {
	if s == "" {
		return
	}
	fmt.Fprintln(t.Out)
	for l := range strings.SplitSeq(strings.TrimRight(s, "\n"), "\n") {
		fmt.Fprintln(t.Out, "  "+Line(l))
	}
}

// OptionalNumber is like [Terminal.Number], and leaves "" as it is.
func (t *Terminal) OptionalNumber(decimal string) string {
	if decimal == "" {
		return ""
	}
	return t.Number(decimal)
}

// WholeNumber is [Terminal.Number] for an integer.
func (t *Terminal) WholeNumber(n int64) string { return t.Number(strconv.FormatInt(n, 10)) }

// Quantity formats a number of pieces or of kilograms.
func (t *Terminal) Quantity(n string, weighed bool) string {
	if weighed {
		return t.Number(n) + " kg"
	}
	return t.Number(n)
}

// WithPending marks a status that is not confirmed yet.
func (t *Terminal) WithPending(status string, confirmed bool) string {
	if confirmed {
		return status
	}
	return t.Tr("%s (not confirmed yet)", status)
}

// NoteSuffix formats a payment's note for the end of a sentence. It returns "" if there is none.
func NoteSuffix(note string) string {
	if note == "" {
		return ""
	}
	return fmt.Sprintf(" (%q)", Line(note))
}

// PrintLines prints a member's text of several lines safely.
func (t *Terminal) PrintLines(text string) {
	for l := range strings.SplitSeq(text, "\n") {
		fmt.Fprintln(t.Out, Line(l))
	}
}
