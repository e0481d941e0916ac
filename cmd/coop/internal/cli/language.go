package cli

import (
	"fmt"
	"slices"
	"time"

	"coop/cmd/coop/locale"
	"coop/ui/api"
	"coop/ui/words"
)

// ForPerson reports whether a person reads the command's output. Only then does
// the locale apply, so a script gets the same text, on both streams, everywhere.
func (t *Terminal) ForPerson() bool { return t.TTY && !t.JSON && !t.Quiet }

// LanguageTag returns the language of the command's text.
func (t *Terminal) LanguageTag() string {
	if !t.ForPerson() {
		return locale.English
	}
	return locale.FromEnv(t.Getenv)
}

// Language returns the language in which the node's messages and terms are shown.
func (t *Terminal) Language() *words.Language {
	if !t.ForPerson() {
		return words.English
	}
	return api.TerminalLanguage(t.LanguageTag())
}

// InLanguage makes a client ask for messages in the command's language.
func (t *Terminal) InLanguage(c *api.Client) *api.Client {
	if t.ForPerson() {
		c.SetLanguage(t.LanguageTag())
	}
	return c
}

// Msg marks a sentence that is stored now and translated later, so that the
// tests of package locale find it.
func Msg(english string) string { return english }

// Label translates a heading or a label.
func (t *Terminal) Label(english string) string { return locale.Translate(t.LanguageTag(), english) }

// Tr translates a format and applies it. Arguments that are errors are
// translated too. Without arguments the text is not treated as a format.
func (t *Terminal) Tr(format string, args ...any) string {
	args = slices.Clone(args)
	for i, arg := range args {
		if err, ok := arg.(error); ok && t.ForPerson() && hasMessage(err) {
			args[i] = t.Localize(err).Text
		}
	}
	return sprintf(t.Label(format), args)
}

// sprintf is [fmt.Sprintf], except that text without arguments is left as it is.
func sprintf(format string, args []any) string {
	if len(args) == 0 {
		return format
	}
	return fmt.Sprintf(format, args...)
}

// Pluralize returns the singular if n is 1, and otherwise the plural.
func Pluralize(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// PipedOr chooses the wording of a table cell. Piped tables are a stable format, so
// they keep their words when those for people change.
func (t *Terminal) PipedOr(piped, forPeople string) string {
	if t.TTY {
		return forPeople
	}
	return piped
}

// Term translates a status, a role or a unit.
func (t *Terminal) Term(word string) string { return t.Language().Sentence(word) }

// List joins names as in "Ana, Bo and Chi".
func (t *Terminal) List(all []string) string { return t.Language().List(all) }

// Number formats a decimal number.
func (t *Terminal) Number(decimal string) string {
	if !t.ForPerson() {
		return decimal
	}
	return t.Language().FormatNumber(decimal)
}

// Amount formats a decimal amount with its unit.
func (t *Terminal) Amount(decimal, unit string) string {
	if !t.ForPerson() {
		return decimal + " " + unit
	}
	return t.Language().FormatAmount(decimal, unit)
}

// Date formats the day of a time, in the local time zone.
func (t *Terminal) Date(at time.Time) string {
	if !t.ForPerson() {
		return at.Local().Format(time.DateOnly)
	}
	return t.Language().Time("2 January 2006", at.Local())
}

const day = 24 * time.Hour

// timeUnits are the units of relative times, largest first.
var timeUnits = []struct {
	length       time.Duration
	past, future [2]string // singular and plural
}{
	{day, [2]string{Msg("%d day ago"), Msg("%d days ago")}, [2]string{Msg("in %d day"), Msg("in %d days")}},
	{time.Hour, [2]string{Msg("%d hour ago"), Msg("%d hours ago")}, [2]string{Msg("in %d hour"), Msg("in %d hours")}},
	{time.Minute, [2]string{Msg("%d minute ago"), Msg("%d minutes ago")},
		[2]string{Msg("in %d minute"), Msg("in %d minutes")}},
}

// maxRelativeTime is the distance from now beyond which a time is shown as a date.
const maxRelativeTime = 60 * day

// When formats a time: relative to now on a terminal, and as RFC 3339 in a pipe.
func (t *Terminal) When(at time.Time) string {
	if !t.TTY {
		return at.UTC().Format(time.RFC3339)
	}
	ago := t.Now().Sub(at)
	if ago.Abs() > maxRelativeTime {
		return t.Date(at)
	}
	for _, unit := range timeUnits {
		if ago.Abs() < unit.length {
			continue
		}
		forms := unit.past
		if ago < 0 {
			forms = unit.future
		}
		n := int(ago.Abs().Round(unit.length) / unit.length)
		return t.Tr(Pluralize(n, forms[0], forms[1]), n)
	}
	return t.Tr("now")
}

// LocalDay returns the day of a time in this computer's zone. Piped times are in UTC.
func LocalDay(at time.Time) string { return at.Local().Format(time.DateOnly) }
