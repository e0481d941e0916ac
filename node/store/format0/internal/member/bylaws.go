package member

import (
	"fmt"
	"slices"
	"strings"
)

const (
	MaxUnits       = 8
	MaxUnitCodeLen = 12
	MaxScale       = 6
	MaxTextLen     = 2000
)

type Unit struct {
	_     struct{} `cbor:",toarray"`
	Code  string
	Scale uint8
}

func (u Unit) Minor() int64 {
	n := int64(1)
	for range u.Scale {
		n *= 10
	}
	return n
}

func (u Unit) check() error {
	if !isCode(u.Code, MaxUnitCodeLen) {
		return fmt.Errorf("unit %q is not 1 to %d of a-z, 0-9 and -, a letter first", u.Code, MaxUnitCodeLen)
	}
	if u.Scale > MaxScale {
		return fmt.Errorf("unit %s has %d decimals, more than %d", u.Code, u.Scale, MaxScale)
	}
	return nil
}

func isCode(s string, maxLen int) bool {
	for i, c := range []byte(s) {
		letter := c >= 'a' && c <= 'z'
		if !letter && (i == 0 || (c != '-' && (c < '0' || c > '9'))) {
			return false
		}
	}
	return s != "" && len(s) <= maxLen
}

type ClauseKind uint8

const (
	ClausePercent ClauseKind = iota
	ClauseDays
	ClausePerUnit
	ClauseText
)

type Clause struct {
	Name              string
	Kind              ClauseKind
	Default, Min, Max int64
	Meaning           string
}

const (
	CreditLimit  = "credit-limit"
	OfflineLimit = "offline-limit"
	Quorum       = "quorum"
	PollDays     = "poll-days"
	InviteDays   = "invite-days"
	Purpose      = "purpose"
)

func Clauses() []Clause {
	return []Clause{
		{CreditLimit, ClausePerUnit, 50, 0, 1_000_000,
			"how far below zero the account of somebody who becomes a member may go"},
		{OfflineLimit, ClausePerUnit, 10, 0, 1_000_000,
			"how much a member may pay before the minutes confirm it; members' own nodes hold to it"},
		{Quorum, ClausePercent, 30, 0, 100, "how many of those who may vote must have voted in an ordinary poll"},
		{PollDays, ClauseDays, 7, 1, 365, "how long an ordinary poll stays open unless its author says otherwise"},
		{InviteDays, ClauseDays, 14, 1, 365, "how long an invite can be used unless its issuer says otherwise"},
		{Purpose, ClauseText, 0, 0, MaxTextLen, "what the co-op is for"},
	}
}

type Setting struct {
	_      struct{} `cbor:",toarray"`
	Name   string
	Number int64
	Text   string
}

// Bylaws are the clauses that differ from their defaults, sorted by name.
type Bylaws []Setting

func (b Bylaws) Number(name string) int64 {
	if i, ok := b.find(name); ok {
		return b[i].Number
	}
	c, _, _ := clauseOf(name)
	return c.Default
}

func (b Bylaws) Text(name string) string {
	if i, ok := b.find(name); ok {
		return b[i].Text
	}
	return ""
}

func (b Bylaws) find(name string) (int, bool) {
	return slices.BinarySearchFunc(b, name, func(s Setting, name string) int { return strings.Compare(s.Name, name) })
}

func (b Bylaws) with(s Setting) Bylaws {
	i, ok := b.find(s.Name)
	if ok {
		b = slices.Clone(b)
		b[i] = s
		return b
	}
	return slices.Insert(slices.Clone(b), i, s)
}

func clauseOf(name string) (c Clause, unit string, err error) {
	clause, unit, perUnit := strings.Cut(name, "/")
	for _, c := range Clauses() {
		if c.Name == clause && perUnit == (c.Kind == ClausePerUnit) {
			return c, unit, nil
		}
		if c.Name == clause && perUnit {
			return Clause{}, "", fmt.Errorf("the clause %s is one for all units: leave out /%s", clause, unit)
		}
		if c.Name == clause {
			return Clause{}, "", fmt.Errorf("the clause %s is set for one unit: write %s/ and the unit", clause, clause)
		}
	}
	return Clause{}, "", fmt.Errorf("the bylaws have no clause %q", name)
}

func (s Setting) check(units []Unit) error {
	c, unit, err := clauseOf(s.Name)
	if err != nil {
		return err
	}
	if c.Kind == ClausePerUnit && !slices.ContainsFunc(units, func(u Unit) bool { return u.Code == unit }) {
		return fmt.Errorf("%s: the co-op has no unit %q", s.Name, unit)
	}
	if c.Kind == ClauseText {
		if s.Number != 0 {
			return fmt.Errorf("%s is a text, not a number", s.Name)
		}
		return checkText(s.Name, s.Text, int(c.Max))
	}
	if s.Text != "" {
		return fmt.Errorf("%s is a number, not a text", s.Name)
	}
	if s.Number < c.Min || s.Number > c.Max {
		return fmt.Errorf("%s is %d, not %d to %d", s.Name, s.Number, c.Min, c.Max)
	}
	return nil
}
