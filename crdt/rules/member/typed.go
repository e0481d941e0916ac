package member

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/text"
)

// TidyName turns what a user typed into a valid name for a person. It makes
// only changes that the user would not notice: it normalizes spaces, accents
// and quotation marks, and removes invisible characters. A valid name is
// returned unchanged.
//
// If that is not enough, TidyName returns the error that the state machine
// would give. Where a valid name is close, the error also suggests it, such as
// "Jo Smith" for "Smith, Jo". For a long name, it says how many characters to drop.
//
// The state machine must not call TidyName: the rules for signed names are fixed.
func TidyName(typed string) (string, error) {
	return tidy(typed, nameOfPerson, checkPerson, replaceSeparators)
}

// TidyCoopName is like [TidyName], for the name of a co-op.
func TidyCoopName(typed string) (string, error) {
	return tidy(typed, nameOfCoop, CheckCoopName, text.Line)
}

// TidyDeviceName is like [TidyName], for the name of a device.
func TidyDeviceName(typed string) (string, error) {
	return tidy(typed, nameOfDevice, func(s string) error { return checkName(nameOfDevice, s) }, text.Line)
}

// plainQuotes replaces the typographic quotes that names may not contain, and
// the acute accent that many keyboards offer in place of an apostrophe.
var plainQuotes = strings.NewReplacer("´", "'", "＇", "'", "＂", `"`, "″", `"`, "‶", `"`)

// tidy implements [TidyName] for the kind of name that has the reason code of.
// rewrite derives a suggestion from a name that check rejects.
func tidy(typed, of string, check func(string) error, rewrite func(string) string) (string, error) {
	if !utf8.ValidString(typed) {
		return "", nameError(of, reason.New("name/character", strings.ToValidUTF8(typed, "\uFFFD"), "U+FFFD",
			text.UnicodeVersion))
	}
	if check(typed) == nil {
		return typed, nil
	}
	name := text.NFC(text.Line(text.Line(plainQuotes.Replace(typed)))) // removing a joiner can leave two spaces
	name = strings.ReplaceAll(name, "र्\u200d", "\u0931्")             // the eyelash ra, in its form without a joiner
	err := check(name)
	if err == nil {
		return name, nil
	}
	suggestion := text.NFC(text.Line(rewrite(strings.Map(keepInName, norm.NFKC.String(name)))))
	switch why := reason.Of(err).Args[0].Reason(); {
	case check(suggestion) == nil:
		return "", nameError(of, reason.New("name/suggestion", why, suggestion))
	case why.Code == "name/too-long":
		fits := strings.ToValidUTF8(name[:MaxNameLen], "")
		extra := utf8.RuneCountInString(name[len(fits):])
		return "", nameError(of, reason.New("name/shorten", why, text.Begin(name, MaxNameLen), extra))
	}
	return "", err
}

// keepInName is a mapping for [strings.Map] that drops the characters that no name may contain.
func keepInName(r rune) rune {
	if r != ' ' && text.CheckName(text.NFC("x"+string(r))) != nil {
		return -1
	}
	return r
}

var (
	// surnameFirst matches "Smith, Jo". The given name must not start in lower case, as in "Chi, the 2nd".
	surnameFirst = lazy.Regexp(`^([^,]+), ?([\p{Lu}\p{Lo}][\p{L}\p{M} .'’-]*)$`)
	nameSuffix   = lazy.Regexp(`^(?:[JS]r\.?|II|III|IV)$`)
)

// replaceSeparators rewrites name without the punctuation that is reserved in names of people.
func replaceSeparators(name string) string {
	if m := surnameFirst().FindStringSubmatch(name); m != nil && !nameSuffix().MatchString(m[2]) {
		name = m[2] + " " + m[1]
	}
	return strings.Map(func(r rune) rune {
		switch {
		case r == '/':
			return '-'
		case r == ',' || r == ':' || strings.ContainsRune(brackets, r):
			return ' '
		}
		return r
	}, name)
}
