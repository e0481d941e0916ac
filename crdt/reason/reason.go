// Package reason represents errors and events as a message code with typed arguments.
//
// Packages below ui never write sentences for people. They return a [Reason], and package ui/words
// turns it into text in the reader's language.
//
// A code begins with its subject, as in "ledger/short". Codes never change, because programs and
// scripts match on them and nodes exchange them.
package reason

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/record"
)

// Reason is a message code with its arguments. It implements error.
type Reason struct {
	_    struct{} `cbor:",toarray"`
	Code string
	Args []Arg // the code defines their number and order
}

// Arg is an argument of a [Reason]. Its encoding is deterministic, so equal reasons have equal
// bytes.
type Arg struct {
	_     struct{} `cbor:",toarray"`
	Kind  Kind
	Value []byte
}

// Kind is the type of an [Arg].
type Kind uint8

// The kinds of arguments.
const (
	KindText   Kind = iota + 1 // user text or a protocol keyword
	KindNumber                 // an integer
	KindAmount                 // an [Amount]
	KindTime                   // Unix milliseconds
	KindID                     // the ID of a person or a record
	KindKey                    // a device, invite or root key
	KindReason                 // a nested reason
	KindList                   // a list of arguments of one kind
)

// Amount is an amount of a currency or of time, in minor units.
type Amount struct {
	N    int64
	Unit string // the unit's code
}

// New returns a reason with the given code. An argument may be a string, an integer, an [Amount], a
// [time.Time], a [record.ID], a [record.Key] or an error, or a slice of strings, IDs, keys, reasons
// or amounts. Errors are converted with [Of], and any other value is formatted as text.
func New(code string, args ...any) *Reason {
	r := &Reason{Code: code, Args: make([]Arg, len(args))}
	for i, a := range args {
		r.Args[i] = arg(a)
	}
	return r
}

func arg(a any) Arg {
	switch a := a.(type) {
	case string:
		return Arg{Kind: KindText, Value: []byte(a)}
	case int:
		return number(int64(a))
	case int64:
		return number(a)
	case uint32:
		return number(int64(a))
	case uint64:
		return number(int64(a))
	case Amount:
		return Arg{Kind: KindAmount, Value: append(number(a.N).Value, a.Unit...)}
	case time.Time:
		return Arg{Kind: KindTime, Value: number(a.UnixMilli()).Value}
	case record.ID:
		return Arg{Kind: KindID, Value: a[:]}
	case record.Key:
		return Arg{Kind: KindKey, Value: a[:]}
	case *Reason:
		return Arg{Kind: KindReason, Value: record.Marshal(*a)}
	case Reason:
		return Arg{Kind: KindReason, Value: record.Marshal(a)}
	case error:
		return arg(Of(a))
	case []string:
		return list(a)
	case []record.ID:
		return list(a)
	case []record.Key:
		return list(a)
	case []*Reason:
		return list(a)
	case []Amount:
		return list(a)
	}
	return arg(fmt.Sprint(a))
}

func number(n int64) Arg {
	return Arg{Kind: KindNumber, Value: binary.BigEndian.AppendUint64(nil, uint64(n))}
}

func list[T any](all []T) Arg {
	args := make([]Arg, len(all))
	for i, a := range all {
		args[i] = arg(a)
	}
	return Arg{Kind: KindList, Value: record.Marshal(args)}
}

// CodeOther is the code for an error that has no code of its own. The argument is the error's text.
// Only errors from the system or a library, such as a full disk, should end up with it.
const CodeOther = "other"

// Of returns the first reason in err's chain, or else a [CodeOther] reason with err's text.
func Of(err error) *Reason {
	if r := (*Reason)(nil); errors.As(err, &r) {
		return r
	}
	return New(CodeOther, err.Error())
}

// CodeProtocol is the code that [Agreed] substitutes for [CodeOther].
const CodeProtocol = "protocol/broken"

// Agreed returns err's reason in a form that is identical on all nodes, for storing in the
// replicated state. It drops the text of errors without a code, which can vary between versions of
// Go or of a library.
func Agreed(err error) Reason { return agreed(*Of(err)) }

func agreed(r Reason) Reason {
	if r.Code == CodeOther {
		return *New(CodeProtocol)
	}
	r.Args = agreedArgs(r.Args)
	return r
}

func agreedArgs(args []Arg) []Arg {
	out := slices.Clone(args)
	for i, a := range out {
		switch a.Kind {
		case KindReason:
			out[i].Value = record.Marshal(agreed(a.Reason()))
		case KindList:
			out[i].Value = record.Marshal(agreedArgs(a.List()))
		}
	}
	return out
}

// Is reports whether the first reason in err's chain has the given code. It does not look at
// arguments.
func Is(err error, code string) bool {
	r := (*Reason)(nil)
	return errors.As(err, &r) && r.Code == code
}

// Equal reports whether r and o have the same code and arguments.
func (r Reason) Equal(o Reason) bool {
	return r.Code == o.Code && slices.EqualFunc(r.Args, o.Args,
		func(a, b Arg) bool { return a.Kind == b.Kind && string(a.Value) == string(b.Value) })
}

// Zero reports whether r has no code.
func (r Reason) Zero() bool { return r.Code == "" }

// Error formats r as code(arguments), for logs and tests.
func (r Reason) Error() string {
	args := make([]string, len(r.Args))
	for i, a := range r.Args {
		args[i] = a.String()
	}
	return strings.TrimSuffix(r.Code+"("+strings.Join(args, ", ")+")", "()")
}

// String formats a for logs.
func (a Arg) String() string {
	switch a.Kind {
	case KindNumber, KindTime:
		return strconv.FormatInt(a.Number(), 10)
	case KindAmount:
		return fmt.Sprintf("%d %s", a.Amount().N, a.Amount().Unit)
	case KindID:
		return a.ID().Short()
	case KindKey:
		return a.Key().Short()
	case KindReason:
		return a.Reason().Error()
	case KindList:
		return fmt.Sprint(a.List())
	}
	return strings.ToValidUTF8(string(a.Value), "\uFFFD")
}

// Number decodes a [KindNumber] or [KindTime] argument. It returns 0 if the value is too short.
func (a Arg) Number() int64 {
	if len(a.Value) < 8 {
		return 0
	}
	return int64(binary.BigEndian.Uint64(a.Value))
}

// Amount decodes a [KindAmount] argument. A [KindNumber] argument yields an amount without a unit.
func (a Arg) Amount() Amount {
	if len(a.Value) < 8 {
		return Amount{}
	}
	return Amount{N: a.Number(), Unit: string(a.Value[8:])}
}

// ID decodes a [KindID] argument. It does not check the kind.
func (a Arg) ID() (id record.ID) {
	copy(id[:], a.Value)
	return id
}

// Key decodes a [KindKey] argument. It does not check the kind.
func (a Arg) Key() (key record.Key) {
	copy(key[:], a.Value)
	return key
}

// Reason decodes a [KindReason] argument. Arguments can come from peers, so any other or malformed
// argument yields the zero Reason.
func (a Arg) Reason() (r Reason) {
	if a.Kind != KindReason || record.Unmarshal(a.Value, &r) != nil {
		return Reason{}
	}
	return r
}

// List decodes a [KindList] argument. It returns nil for any other or malformed argument.
func (a Arg) List() (args []Arg) {
	if a.Kind != KindList || record.Unmarshal(a.Value, &args) != nil {
		return nil
	}
	return args
}
