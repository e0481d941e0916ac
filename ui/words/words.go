// Package words says reasons to people: it is all that a translation replaces. Below the
// interface there are codes and arguments, see crdt/reason; here is a sentence for each.
//
// In a sentence {0} is the first argument, as is right for its kind: a name, an amount with
// its unit, a day, a reason in its own words; a list is "Ana, Bo and Chi", and one of reasons has
// nothing but commas. Behind the number may stand
//
//	q    in quotes
//	#    the beginning of an id or key
//	!    as it is typed in a command, so that nobody else is meant; a computer as a teller's
//	.    a computer as its owner types it, among their own
//	,    a list with nothing but commas between, _ with spaces
//	;    a list with a line for each, of reasons with what to do about it
//	t    a word of the program, such as "declined", in the language
//	n    a number with decimals, as the language marks them
//
// and {0 day days} counts.
package words

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Status is what became of a wish, for programs. The terminal's exit status follows from it.
type Status string

// The statuses of an error.
const (
	Refused     Status = "refused"     // a rule speaks against it; nothing was signed
	Usage       Status = "usage"       // what was typed cannot be read
	NotFound    Status = "not-found"   // nothing, or more than one thing, is meant
	Pending     Status = "pending"     // it waits for somebody
	Unavailable Status = "unavailable" // the node does not answer
	Failed      Status = "failed"      // this computer could not
)

// Entry is what a language says for a code.
type Entry struct {
	Text   string
	Hint   string // what to do; "": what the reason in it says, if there is one
	Status Status // of an error; "": Refused. English alone says it
}

// Table has an entry for every code.
type Table map[string]Entry

// Speaker says reasons in a language about one co-op. Without the functions it shows ids.
type Speaker struct {
	Language *Language
	Name     func(record.ID) string     // of the person, or the title of the thing, that has an id
	Device   func(record.Key) string    // as in a sentence: "Bo", "Bo's desk", "your phone"
	Typed    func(reason.Arg) string    // who or what is meant, as it is typed in a command
	Own      func(record.Key) string    // a computer, as its owner types it
	Amount   func(reason.Amount) string // with its unit
	Decimals func(reason.Amount) string // without it, as programs read it
	Now      time.Time                  // by which "today" is meant; zero: days are written out
}

// Said is a reason in words.
type Said struct {
	Text   string
	Hint   string
	Status Status
}

// Say says a reason.
func (s Speaker) Say(r reason.Reason) Said {
	return Said{Text: s.Text(r), Hint: s.hint(r), Status: cmp.Or(English.Says[r.Code].Status, Refused)}
}

// Text says a reason without what to do.
func (s Speaker) Text(r reason.Reason) string {
	if r.Zero() {
		return ""
	}
	return s.fill(s.entry(r).Text, r.Args)
}

// hint says what to do: where a reason leaves it open, what the reason in it says.
func (s Speaker) hint(r reason.Reason) string {
	hint := s.fill(s.entry(r).Hint, r.Args)
	for _, a := range r.Args {
		if hint == "" && a.Kind == reason.KindReason {
			hint = s.hint(a.Reason())
		}
	}
	return hint
}

// entry is what the language says for a code. One that this version does not know is a peer's,
// and is shown as it is.
func (s Speaker) entry(r reason.Reason) Entry {
	e, ok := s.Language.Says[r.Code]
	if !ok {
		e.Text = strings.ReplaceAll(r.Error(), "{", "(")
	}
	return e
}

// fill puts the arguments into a sentence.
func (s Speaker) fill(sentence string, args []reason.Arg) string {
	return fill(sentence, func(place string) string { return s.place(place, args) })
}

// place says the argument that a place in a sentence names.
func (s Speaker) place(place string, args []reason.Arg) string {
	number, nouns, counts := strings.Cut(place, " ")
	digits := strings.TrimRight(number, "q#!.,_;tn")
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

// marked says an argument as the marks behind its number want it.
func (s Speaker) marked(a reason.Arg, marks string) string {
	if a.Kind == reason.KindList {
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

// short is the beginning of an id or key, as people type it.
func short(a reason.Arg) string {
	switch a.Kind {
	case reason.KindKey:
		return a.Key().Short()
	case reason.KindID:
		return a.ID().Short()
	}
	return a.String()
}

// Arg says an argument as a sentence does.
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
