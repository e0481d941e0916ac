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

// screenWords maps values of the API and of piped tables, which are released formats, to the words that people read.
var screenWords = map[string]string{
	// Buyers' costs.
	"spent":    msg("within allowance"),
	"approved": msg("approved"), "corrected": msg("corrected"), "issued": msg("issued"), "replaced": msg("replaced"),
	"waiting":  msg("waiting"),
	"declined": msg("declined"),

	// Sales.
	"completed": msg("completed"),

	// Parts, and what is coming up.
	"main": msg("main job"), "shown": msg("shown"), "closes": msg("closes"),
	"pickup": msg("pickup"), "shift": msg("shift"), "booking": msg("booking"), "meeting": msg("meeting"),
	"vote": msg("vote"),

	// Attachments.
	"stored": msg("stored"), "not-stored": msg("not stored"),

	// People and devices.
	"associate":         msg("guest"),
	"resting":           msg("inactive"),
	api.Suspended:       msg("suspended"),
	"awaited":           msg("not joined yet"),
	"founder":           msg("founder"),
	"sponsor":           msg("membership admin"),
	"teller":            msg("teller"),
	"keeps the minutes": msg("teller"),
	"in use":            msg("in use"),
	"revoked":           msg("removed"),
	"forked":            msg("blocked"),

	// Tellers.
	"here now":                  msg("online"),
	"reached through others":    msg("reachable through others"),
	"nothing of theirs is here": msg("no activity yet"),

	// Invitations, listings and money.
	"used up":                msg("used up"),
	"taken back":             msg("revoked"),
	"ended":                  msg("ended"),
	"need":                   msg("request"),
	"over":                   msg("expired"),
	"hidden":                 msg("hidden"),
	"apart":                  msg("conflicting edits"),
	"to be erased":           msg("erasure pending"),
	"comma":                  msg("comma"),
	"point":                  msg("point"),
	"balance before":         msg("opening balance"),
	"not in the minutes yet": msg("pending"),

	// Checks of "doctor".
	"documents": msg("documents"),
	"home":      msg("data folder"),
	"network":   msg("network"),
	"store":     msg("database"),
	"host":      msg("always-on node"),
	"app":       msg("phone app"),
	"others":    msg("other devices"),
	"clock":     msg("clock"),

	// Reasons for a notification.
	"due":       msg("action needed"),
	"account":   msg("your account"),
	"yours":     msg("your post"),
	"commented": msg("you commented"),
	"followed":  msg("following"),
	"everybody": msg("general"),
}

// word returns the on-screen word for a value of the API, for use in prose.
func (t *terminal) word(value string) string {
	if shown, ok := screenWords[value]; ok {
		return t.tr(shown)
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
