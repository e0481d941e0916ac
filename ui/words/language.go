package words

import (
	"strconv"
	"strings"
	"time"
)

// Language is how all is said in one language. English is in the program; another language is a
// file, of which each part is known by a code, or by what English says there.
type Language struct {
	Tag  string // as browsers call it
	Name string // in the language itself
	Says Table
	own  map[string]Nouns // see Calling

	base *Language // the language that [Language.Calling] copied, or nil
}

// ForPeople returns a language whose messages format amounts as [Language.FormatAmount] does. All languages do so
// except [English], whose output programs rely on.
func (l *Language) ForPeople() *Language {
	if !l.keepsReleasedFormats() {
		return l
	}
	formatted := *l
	formatted.base = nil
	return &formatted
}

// keepsReleasedFormats reports whether l is [English], with or without a co-op's nouns.
func (l *Language) keepsReleasedFormats() bool { return l == English || l.base == English }

// Sentence returns what a language has for a sentence of a page, with the same places in it.
func (l *Language) Sentence(english string) string {
	if own := l.thing(english); own != "" {
		return own
	}
	if e, ok := l.Says[english]; ok {
		return e.Text
	}
	return english
}

// Say fills a sentence that has nothing but texts in it: {0} is the first.
func (l *Language) Say(english string, texts ...string) string {
	return fill(l.Sentence(english), func(place string) string {
		if i, err := strconv.Atoi(place); err == nil && i < len(texts) {
			return texts[i]
		}
		return "{" + place + "}"
	})
}

// fill puts into a sentence what stands for each of its places.
func fill(sentence string, of func(place string) string) string {
	var b strings.Builder
	for {
		before, rest, found := strings.Cut(sentence, "{")
		b.WriteString(before)
		if !found {
			return b.String()
		}
		var place string
		place, sentence, _ = strings.Cut(rest, "}")
		b.WriteString(of(place))
	}
}

// List is "Ana, Bo and Chi".
func (l *Language) List(all []string) string {
	if len(all) < 2 {
		return strings.Join(all, "")
	}
	last := all[len(all)-1]
	return l.Say(l.And(last), strings.Join(all[:len(all)-1], ", "), last)
}

// And returns the sentence that puts a last thing behind others.
func (l *Language) And(last string) string {
	sound := strings.ToLower(last)
	if l.Tag == "es" && strings.HasPrefix(strings.TrimPrefix(sound, "h"), "i") && !strings.HasPrefix(sound, "hie") {
		return "{0} e {1}" // Ana e Inés: "y" would not be heard
	}
	return "{0} and {1}"
}

// Quote puts a text in quotes.
func (l *Language) Quote(text string) string {
	quoted := strconv.Quote(text)
	if _, own := l.Says[`"{0}"`]; !own {
		return quoted
	}
	return l.Say(`"{0}"`, strings.ReplaceAll(quoted[1:len(quoted)-1], `\"`, `"`))
}

// Number is a number with decimals, as the language marks them.
func (l *Language) Number(n string) string {
	return strings.Replace(n, ".", l.locale().decimalMark, 1)
}

// Amount formats an amount for a message. [English] writes a plain number and a noun, such as "2.50 hours". Other
// languages use [Language.FormatAmount].
func (l *Language) Amount(n, unit string) string {
	if l.keepsReleasedFormats() {
		return n + " " + l.Unit(n, unit)
	}
	return l.FormatAmount(n, unit)
}

// Time writes a time by a layout of package time. Another language may have another order, and has
// names of its own for days and months.
func (l *Language) Time(layout string, at time.Time) string {
	said := at.Format(l.Sentence(layout))
	for _, name := range []string{at.Weekday().String(), at.Month().String()} {
		said = strings.Replace(said, name, l.Sentence(name), 1)
	}
	return said
}

// Day says when something was, as seen from now; with now zero, the date.
func (l *Language) Day(at, now time.Time) string {
	at, now = at.Local(), now.Local()
	midnight := func(t time.Time) time.Time { return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC) }
	switch days := midnight(now).Sub(midnight(at)) / (24 * time.Hour); {
	case days == 0:
		return l.Time("today at 15:04", at)
	case days > 0 && days < 7:
		return l.Time("on Monday 15:04", at)
	}
	return l.Time("on 2 January 2006", at)
}
