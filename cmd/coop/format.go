package main

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/dustin/go-humanize"

	"coop/cmd/coop/locale"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/ui/api"
)

// A wordTable maps values of the API and of piped tables, which are released formats, to the words that people read.
type wordTable map[string]string

// screenWords lists the subjects' tables. A value has the same word everywhere, so only one table may have it.
var screenWords = []wordTable{
	commonWords, allowanceWords, attachmentWords, deviceWords, doctorWords, inviteWords, invoiceWords, ledgerWords,
	listingWords, memberWords, menuWords, notificationWords, shelfWords, shiftWords, tellerWords,
}

// commonWords are the statuses that belong to no single subject.
var commonWords = wordTable{
	"upcoming":     msg("upcoming"),
	"confirmed":    msg("confirmed"),
	"approved":     msg("approved"),
	"corrected":    msg("corrected"),
	"waiting":      msg("waiting"),
	"declined":     msg("declined"),
	"completed":    msg("completed"),
	"ended":        msg("ended"),
	"over":         msg("expired"),
	"hidden":       msg("hidden"),
	"to be erased": msg("erasure pending"),
}

// word returns the on-screen word for a value of the API, for use in prose.
func (t *terminal) word(value string) string {
	for _, table := range screenWords {
		if shown, ok := table[value]; ok {
			return t.tr(shown)
		}
	}
	return t.term(value)
}

// cell is [terminal.word] for a table. A pipe gets the value unchanged.
func (t *terminal) cell(value string) string {
	if !t.tty || t.quiet {
		return value
	}
	return t.word(value)
}

// unit returns the name of a currency for a table. A pipe gets its code.
func (t *terminal) unit(code string) string {
	if !t.forPerson() {
		return code
	}
	return t.language().Units(code)
}

// sum formats an amount for prose. Unlike [terminal.amount], it uses the plural of the unit in a pipe too.
func (t *terminal) sum(decimal, unit string) string {
	if !t.forPerson() {
		return t.language().Amount(decimal, unit)
	}
	return t.amount(decimal, unit)
}

// sums lists amounts in several currencies, for prose.
func (t *terminal) sums(all []api.Amount) string {
	out := make([]string, len(all))
	for i, a := range all {
		out[i] = t.sum(a.Amount, a.Unit)
	}
	return t.list(out)
}

// price formats the stored price of a listing. A pipe gets it unchanged.
func (t *terminal) price(stored string) string {
	p, err := listing.ParsePrice(stored, "")
	switch {
	case err != nil || !t.forPerson():
		return stored
	case p.Kind == listing.PriceAmount || p.Kind == listing.PriceRange:
		return t.language().FormatPrice(p.From, p.To, p.Unit, p.Per)
	case p.Kind == listing.PriceGift:
		return t.tr("gift")
	}
	return stored
}

// accountName returns the name of an account's owner. Only the treasury's name is translated.
func (t *terminal) accountName(owner api.Who) string {
	if owner.Name == member.Treasury { // no person can have this name
		return t.tr("treasury")
	}
	return line(owner.Name)
}

// size formats a number of bytes, as in "1.2 MB".
func (t *terminal) size(bytes int64) string {
	digits, unit, _ := strings.Cut(humanize.Bytes(uint64(bytes)), " ")
	return t.number(digits) + " " + unit
}

func (t *terminal) countRecords(n int) string {
	return t.tr(pluralize(n, "%s record", "%s records"), t.number(strconv.Itoa(n)))
}

func (t *terminal) countPhotos(n int) string { return t.tr(pluralize(n, "%d photo", "%d photos"), n) }

// printFields prints pairs of a label and a value, and skips empty values. It translates the labels.
func (t *terminal) printFields(pairs ...string) {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			fmt.Fprintf(t.out, "  %-*s %s\n", t.labelWidth(), t.label(pairs[i]), line(pairs[i+1]))
		}
	}
}

// labelWidth returns the width of the label column in [terminal.printFields]. Translated labels need more room.
func (t *terminal) labelWidth() int {
	if t.languageTag() == locale.English {
		return 10
	}
	return 14
}

func (t *terminal) optionalTime(at *time.Time) string {
	if at == nil {
		return ""
	}
	return t.when(*at)
}

// printText prints a member's text, indented and with control characters made harmless.
func (t *terminal) printText(s string) {
	if s == "" {
		return
	}
	fmt.Fprintln(t.out)
	for l := range strings.SplitSeq(strings.TrimRight(s, "\n"), "\n") {
		fmt.Fprintln(t.out, "  "+line(l))
	}
}

// optionalNumber is like [terminal.number], and leaves "" as it is.
func (t *terminal) optionalNumber(decimal string) string {
	if decimal == "" {
		return ""
	}
	return t.number(decimal)
}

func (t *terminal) wholeNumber(n int64) string { return t.number(strconv.FormatInt(n, 10)) }

// quantity formats a number of pieces or of kilograms.
func (t *terminal) quantity(n string, weighed bool) string {
	if weighed {
		return t.number(n) + " kg"
	}
	return t.number(n)
}

// withPending marks a status that is not confirmed yet.
func (t *terminal) withPending(status string, confirmed bool) string {
	if confirmed {
		return status
	}
	return t.tr("%s (not confirmed yet)", status)
}

// noteSuffix formats a payment's note for the end of a sentence. It returns "" if there is none.
func noteSuffix(note string) string {
	if note == "" {
		return ""
	}
	return fmt.Sprintf(" (%q)", line(note))
}

// describeLink returns the title and the short ID of a proposal, or "" for nil.
func (t *terminal) describeLink(d *api.Decision) string {
	if d == nil {
		return ""
	}
	return d.Title + " (" + d.ID.Short() + ")"
}

// printLines prints a member's text of several lines safely.
func (t *terminal) printLines(text string) {
	for l := range strings.SplitSeq(text, "\n") {
		fmt.Fprintln(t.out, line(l))
	}
}
