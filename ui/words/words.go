// Package words turns the message codes of package reason into sentences, and formats amounts and dates, in English,
// German and Spanish. Packages below the user interface return only codes and arguments.
//
// In a message, {0} stands for the first argument, rendered according to its kind: a name, an amount with its unit, a
// day, or a nested message. A list becomes "Ana, Bo and Chi", except that nested messages are joined by commas alone.
// These modifiers may follow the number:
//
//	q    in quotation marks
//	#    the short form of an ID or key
//	!    as it must be typed in a command to be unambiguous; a device as a teller's
//	.    a device as its owner types it
//	,    a list joined by commas; _ joins it by spaces
//	;    a list with one item per line, and each nested message with its hint
//	t    a keyword such as "declined", translated
//	c    the reading of a clock, with its full date even if that is "today"
//	m    a date and a time without a preposition, for use after "until" or "since"
//	d    a day without its time; also a day or a month that is given as text, see [Language.SpellDate]
//	n    a decimal number with the language's decimal mark
//
// The form {0 day days} gives a number with its singular or plural noun. The form {0-1} gives the period between two
// times, as [Language.Period] does.
package words

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Status classifies an error for programs. It determines the CLI's exit status and the HTTP status code.
type Status string

// The statuses of an error.
const (
	Refused     Status = "refused"     // a rule forbids it, and nothing was signed
	Usage       Status = "usage"       // the input is malformed
	NotFound    Status = "not-found"   // the input matches nothing, or several things
	Pending     Status = "pending"     // it is waiting for someone else
	Unavailable Status = "unavailable" // the node does not answer
	Failed      Status = "failed"      // something failed on this computer
)

// Entry is the wording of a message code in one language.
type Entry struct {
	Text   string
	Hint   string // what to do next; if empty, the hint of a nested message is used
	Status Status // the status of an error, by default [Refused]; only the English entry's counts
}

// Table maps message codes, and in a translation also English sentences, to their wording.
type Table map[string]Entry

// Speaker words messages in one language, with the names and units of one co-op. If a function is nil, the raw
// argument is shown.
type Speaker struct {
	Language *Language
	Name     func(record.ID) string     // the name of a person, or the title of a listing or proposal
	Device   func(record.Key) string    // a device in a sentence: "Bo", "Bo's desk" or "your phone"
	Typed    func(reason.Arg) string    // an argument as it must be typed in a command
	Own      func(record.Key) string    // a device as its owner types it
	Amount   func(reason.Amount) string // an amount with its unit
	Decimals func(reason.Amount) string // an amount as a plain decimal number, for programs
	Now      time.Time                  // the reference for "today"; if zero, dates are given in full

	Listed func(record.Key) string            // replaces Device in a list of several devices
	Remedy func(reason.Reason) *reason.Reason // a message whose hint replaces that of the given one, or nil
	Screen func(reason.Reason) reason.Reason  // replaces a message that has a figure which the reader may not see
}

// Localized is a message in words.
type Localized struct {
	Text   string
	Hint   string
	Status Status
}

// Say words a message with its hint and status.
func (s Speaker) Say(r reason.Reason) Localized {
	return Localized{Text: s.Text(r), Hint: s.hint(r), Status: cmp.Or(English.Says[r.Code].Status, Refused)}
}

// Text words a message without its hint.
func (s Speaker) Text(r reason.Reason) string {
	if r.Zero() {
		return ""
	}
	r = s.screen(r)
	return s.fill(s.entry(r).Text, r.Args)
}

func (s Speaker) screen(r reason.Reason) reason.Reason {
	if s.Screen == nil {
		return r
	}
	return s.Screen(r)
}

// hint returns the hint of a message, or else that of its first nested message that has one.
func (s Speaker) hint(r reason.Reason) string {
	r = s.screen(r)
	if s.Remedy != nil {
		if better := s.Remedy(r); better != nil {
			r = *better
		}
	}
	hint := s.fill(s.entry(r).Hint, r.Args)
	for _, a := range r.Args {
		if hint == "" && a.Kind == reason.KindReason {
			hint = s.hint(a.Reason())
		}
	}
	return hint
}

// entry returns the wording of a message's code. An unknown code comes from a peer with another version, and is shown
// raw.
func (s Speaker) entry(r reason.Reason) Entry {
	e, ok := s.Language.Says[s.Language.codeOnDevice(explainSystemError(r))]
	if !ok {
		e.Text = strings.ReplaceAll(r.Error(), "{", "(")
		return e
	}
	e.Text, e.Hint = s.Language.nameDevice(e.Text), s.Language.nameDevice(e.Hint)
	return e
}

// fill replaces the placeholders of a sentence with args.
func (s Speaker) fill(sentence string, args []reason.Arg) string {
	if s.confusesAmounts(args) {
		s.Amount = func(a reason.Amount) string {
			n := s.Decimals(a)
			return s.Language.FormatNumber(n) + " " + s.Language.Unit(n, a.Unit)
		}
	}
	return fill(sentence, func(place string) string { return s.place(place, args) })
}

// confusesAmounts reports whether two different amounts among args round to the same minute. The sentence then needs
// decimals, or it would read "40 min is more than the 40 min available".
func (s Speaker) confusesAmounts(args []reason.Arg) bool {
	if s.Amount == nil || s.Decimals == nil {
		return false
	}
	for i, a := range args {
		if a.Kind != reason.KindAmount || !s.Language.countsHours(a.Amount().Unit) {
			continue
		}
		for _, b := range args[:i] {
			if b.Kind == reason.KindAmount && a.Amount() != b.Amount() && s.Arg(a) == s.Arg(b) {
				return true
			}
		}
	}
	return false
}

// place renders the argument that a placeholder refers to.
func (s Speaker) place(place string, args []reason.Arg) string {
	if from, until, ok := periodOf(place, args); ok {
		return s.Language.Period(from, until)
	}
	number, nouns, counts := strings.Cut(place, " ")
	digits := strings.TrimRight(number, "q#!.,_;tndcm")
	i, err := strconv.Atoi(digits)
	if err != nil || i >= len(args) {
		return "{" + place + "}"
	}
	if counts {
		one, many, _ := strings.Cut(nouns, " ")
		if args[i].Number() == 1 {
			many = one
		}
		count := strconv.FormatInt(args[i].Number(), 10)
		if !s.Language.keepsReleasedFormats() {
			count = s.Language.FormatNumber(count)
		}
		return count + " " + many
	}
	return s.marked(args[i], number[len(digits):])
}

// periodOf returns the two times that a placeholder such as {0-1} refers to.
func periodOf(place string, args []reason.Arg) (from, until time.Time, ok bool) {
	if len(place) != 3 || place[1] != '-' || int(max(place[0]-'0', place[2]-'0')) >= len(args) {
		return from, until, false
	}
	return time.UnixMilli(args[place[0]-'0'].Number()), time.UnixMilli(args[place[2]-'0'].Number()), true
}

// marked renders an argument according to the modifiers of its placeholder.
func (s Speaker) marked(a reason.Arg, marks string) string {
	if a.Kind == reason.KindList {
		if len(a.List()) > 1 && s.Listed != nil {
			s.Device = s.Listed
		}
		var all []string
		for _, one := range a.List() {
			said := s.marked(one, strings.TrimRight(marks, ",_;"))
			if hint := s.hint(one.Reason()); hint != "" && strings.HasSuffix(marks, ";") {
				said += ": " + hint
			}
			all = append(all, said)
		}
		for mark, between := range map[string]string{",": ",", "_": " ", ";": "\n"} {
			if strings.HasSuffix(marks, mark) {
				return strings.Join(all, between)
			}
		}
		if list := a.List(); len(list) > 0 && list[0].Kind == reason.KindReason {
			return strings.Join(all, ", ")
		}
		return s.Language.List(all)
	}
	switch marks {
	case "q":
		return s.Language.Quote(s.Arg(a))
	case "t":
		return s.Language.Sentence(s.Arg(a))
	case "d":
		if a.Kind == reason.KindTime {
			return s.Language.Time("2 January 2006", time.UnixMilli(a.Number()))
		}
		return s.Language.SpellDate(s.Arg(a))
	case "c":
		return s.Language.Time("on 2 January 2006 at 15:04", s.Language.local(time.UnixMilli(a.Number())))
	case "m":
		return s.Language.Time("2 January 2006, 15:04", s.Language.local(time.UnixMilli(a.Number())))
	case "n":
		return s.Language.Number(s.Arg(a))
	case "#":
		return short(a)
	case "!":
		if s.Typed != nil {
			return s.Typed(a)
		}
		return short(a)
	case ".":
		if s.Own != nil {
			return s.Own(a.Key())
		}
		return short(a)
	}
	return s.Arg(a)
}

// short returns the short form of an ID or key.
func short(a reason.Arg) string {
	switch a.Kind {
	case reason.KindKey:
		return a.Key().Short()
	case reason.KindID:
		return a.ID().Short()
	}
	return a.String()
}

// Arg renders an argument as a placeholder without modifiers does.
func (s Speaker) Arg(a reason.Arg) string {
	switch a.Kind {
	case reason.KindNumber:
		return strconv.FormatInt(a.Number(), 10)
	case reason.KindAmount:
		if s.Amount != nil {
			return s.Amount(a.Amount())
		}
	case reason.KindTime:
		return s.Language.Day(time.UnixMilli(a.Number()), s.Now)
	case reason.KindID:
		if s.Name != nil {
			return s.Name(a.ID())
		}
	case reason.KindKey:
		if s.Device != nil {
			return s.Device(a.Key())
		}
	case reason.KindReason:
		return s.Text(a.Reason())
	}
	return a.String()
}
