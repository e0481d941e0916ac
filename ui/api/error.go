package api

import (
	"context"
	"errors"
	"net/http"
	"reflect"
	"strconv"

	"coop/crdt/reason"
	"coop/node"
	"coop/ui/words"
)

// Said is a reason as answers have it: for programs, and for people.
type Said struct {
	Code string `json:"code"`
	Args []any  `json:"args,omitempty"` // strings, numbers, ids, an Amount; of a list a list; of a reason a Said
	Text string `json:"text"`
	Hint string `json:"hint,omitempty"` // what to do
}

// Same reports whether two answers say the same thing, in whatever words.
func (s Said) Same(o Said) bool { return s.Code == o.Code && reflect.DeepEqual(s.Args, o.Args) }

// Error is why a question or a wish was not answered.
type Error struct {
	Status words.Status `json:"status"`
	Said
}

func (e *Error) Error() string { return e.Text }

// httpStatus is what an error's status is in HTTP.
var httpStatus = map[words.Status]int{
	words.Failed: http.StatusInternalServerError, words.Usage: http.StatusBadRequest,
	words.NotFound: http.StatusNotFound, words.Unavailable: http.StatusServiceUnavailable,
	words.Refused: http.StatusConflict, words.Pending: http.StatusGatewayTimeout,
}

// plain says reasons where neither a co-op nor a server is at hand.
var plain = words.Speaker{Language: words.English}

// AsError is the one place where errors become what people and programs are told.
func AsError(err error) *Error { return ErrorIn(err, plain) }

// Error is AsError with the names and units of the co-op.
func (v *View) Error(err error) *Error { return ErrorIn(err, v.speaker) }

// ErrorIn is AsError with a speaker of its own.
func ErrorIn(err error, speaker words.Speaker) *Error {
	var known *Error
	if errors.As(err, &known) {
		return known
	}
	why := reason.Of(err)
	if errors.Is(err, context.Canceled) {
		why = reason.Of(node.ErrClosed)
	}
	said := speaker.Say(*why)
	return &Error{Status: said.Status, Said: *newSaid(speaker, why, said)}
}

// say puts a reason into an answer; nil where there is none.
func say(speaker words.Speaker, why *reason.Reason) *Said {
	if why == nil || why.Zero() {
		return nil
	}
	return newSaid(speaker, why, speaker.Say(*why))
}

// answered puts a reason that was said into an answer.
func newSaid(speaker words.Speaker, why *reason.Reason, said words.Said) *Said {
	out := &Said{Code: why.Code, Text: said.Text, Hint: said.Hint}
	for _, a := range why.Args {
		out.Args = append(out.Args, argOf(speaker, a))
	}
	return out
}

// numberOf is a number as programs read it: a text, where many would read another number.
func numberOf(n int64) any {
	if -1<<53 <= n && n <= 1<<53 {
		return n
	}
	return strconv.FormatInt(n, 10)
}

// argOf is an argument as programs read it.
func argOf(speaker words.Speaker, a reason.Arg) any {
	switch a.Kind {
	case reason.KindNumber, reason.KindTime:
		return numberOf(a.Number())
	case reason.KindAmount:
		if speaker.Decimals != nil { // else nobody here knows what a minor unit is
			return Amount{speaker.Decimals(a.Amount()), a.Amount().Unit}
		}
	case reason.KindID:
		return a.ID()
	case reason.KindKey:
		return a.Key()
	case reason.KindReason:
		inner := a.Reason()
		return say(speaker, &inner)
	case reason.KindList:
		all := []any{}
		for _, one := range a.List() {
			all = append(all, argOf(speaker, one))
		}
		return all
	}
	return speaker.Arg(a)
}
