package member

import (
	"slices"
	"strings"

	"coop/crdt/reason"
)

// Limits of units and text clauses. They are protocol constants.
const (
	MaxUnits       = 8    // a co-op counts in only a few things, such as hours, a currency and bread
	MaxUnitCodeLen = 12   // bytes; the code appears next to every amount
	MaxScale       = 6    // decimals; at this scale the largest transfer, 10^12, is 10^6 whole units
	MaxTextLen     = 2000 // bytes in a text clause, about a page
)

// Unit is a unit of account in a co-op's ledger.
type Unit struct {
	_     struct{} `cbor:",toarray"`
	Code  string   // such as "hour" or "euro": a letter followed by a-z, 0-9 or '-'
	Scale uint8    // number of decimals; with 2, a minor unit is a hundredth
}

// Minor returns the number of minor units in one whole unit.
func (u Unit) Minor() int64 {
	n := int64(1)
	for range u.Scale {
		n *= 10
	}
	return n
}

func (u Unit) check() error {
	if !isCode(u.Code, MaxUnitCodeLen) {
		return reason.New("unit/code", u.Code, MaxUnitCodeLen)
	}
	if u.Scale > MaxScale {
		return reason.New("unit/scale", u.Code, int(u.Scale), MaxScale)
	}
	return nil
}

func isCode(s string, maxLen int) bool {
	for i, c := range []byte(s) {
		letter := c >= 'a' && c <= 'z'
		if !letter && (i == 0 || c != '-' && (c < '0' || c > '9')) {
			return false
		}
	}
	return s != "" && len(s) <= maxLen
}

// ClauseKind is the type of a clause's value.
type ClauseKind uint8

// The kinds of clauses.
const (
	ClausePercent ClauseKind = iota // a whole percentage
	ClauseDays                      // a whole number of days
	// ClausePerUnit is a whole number of units, set separately for each unit as "name/code".
	ClausePerUnit
	ClauseText      // text; Min and Max bound its length in bytes
	ClauseNouns     // a list of [Nouns]; Max bounds their number
	ClauseUnitNouns // like ClauseNouns, set separately for each unit
)

// Clause defines a setting in the bylaws, which a decision can change.
type Clause struct {
	Name              string
	Kind              ClauseKind
	Default, Min, Max int64
}

// PerUnit reports whether c is set separately for each unit.
func (c Clause) PerUnit() bool { return c.Kind == ClausePerUnit || c.Kind == ClauseUnitNouns }

// IsText reports whether c's value is text rather than a number.
func (c Clause) IsText() bool {
	return c.Kind == ClauseText || c.Kind == ClauseNouns || c.Kind == ClauseUnitNouns
}

// ClauseName is the name of a setting: the clause's name, followed by "/" and the unit's code if it
// is per unit.
type ClauseName string

// Compare orders clauses by name.
func (c ClauseName) Compare(o ClauseName) int { return strings.Compare(string(c), string(o)) }

// The names of the clauses.
const (
	CreditLimit  = "credit-limit"  // how far below zero a new member's balance may go
	OfflineLimit = "offline-limit" // how much a member may have in uncommitted payments; enforced by their node
	Quorum       = "quorum"        // the percentage of the electorate that must vote in an ordinary poll
	PollDays     = "poll-days"     // the default duration of an ordinary poll
	ProposalDays = "proposal-days" // the default duration of any other proposal
	ShortestDays = "shortest-days" // the minimum time for which tellers leave a proposal open
	InviteDays   = "invite-days"   // the default validity of an invite
	Purpose      = "purpose"       // the co-op's purpose
	UnitNouns    = "unit-nouns"    // a unit's singular, plural and abbreviation
	OfferNouns   = "offer-nouns"   // the singular and plural of "offer"
	NeedNouns    = "need-nouns"
	MemberNouns  = "member-nouns"
)

// Clauses returns the definitions of all clauses.
func Clauses() []Clause { return slices.Clone(clauses) }

var clauses = []Clause{
	{CreditLimit, ClausePerUnit, 50, 0, 1_000_000},
	{OfflineLimit, ClausePerUnit, 10, 0, 1_000_000},
	{Quorum, ClausePercent, 30, 0, 100},
	{PollDays, ClauseDays, 7, 1, 365},
	{ProposalDays, ClauseDays, 30, 1, 365},
	{ShortestDays, ClauseDays, 1, 1, 30},
	{InviteDays, ClauseDays, 14, 1, 365},
	{Purpose, ClauseText, 0, 0, MaxTextLen},
	{UnitNouns, ClauseUnitNouns, 0, 0, 3},
	{OfferNouns, ClauseNouns, 0, 0, 2},
	{NeedNouns, ClauseNouns, 0, 0, 2},
	{MemberNouns, ClauseNouns, 0, 0, 2},
}

// Setting is the value that a co-op has given to a clause.
type Setting struct {
	_      struct{} `cbor:",toarray"`
	Name   string   // see [ClauseName]
	Number int64    // 0 for a text clause
	Text   string   // empty for a numeric clause
}

// Bylaws are the settings that override clause defaults, sorted by name. They are never modified in
// place.
type Bylaws []Setting

// Number returns the value of a numeric clause, or its default if it is not set. It returns 0 for
// an unknown clause.
func (b Bylaws) Number(name string) int64 {
	if i, ok := b.find(name); ok {
		return b[i].Number
	}
	c, _, _ := clauseOf(name)
	return c.Default
}

// Text returns the value of a text clause, or "" if it is not set.
func (b Bylaws) Text(name string) string {
	if i, ok := b.find(name); ok {
		return b[i].Text
	}
	return ""
}

func (b Bylaws) find(name string) (int, bool) {
	return slices.BinarySearchFunc(b, name, func(s Setting, name string) int { return strings.Compare(s.Name, name) })
}

// With returns a copy of b in which s is set.
func (b Bylaws) With(s Setting) Bylaws {
	i, ok := b.find(s.Name)
	if ok {
		b = slices.Clone(b)
		b[i] = s
		return b
	}
	return slices.Insert(slices.Clone(b), i, s)
}

// clauseOf resolves a setting's name to its clause and unit code.
func clauseOf(name string) (c Clause, unit string, err error) {
	clause, unit, perUnit := strings.Cut(name, "/")
	for _, c := range clauses {
		if c.Name == clause && perUnit == c.PerUnit() {
			return c, unit, nil
		}
		if c.Name == clause && perUnit {
			return Clause{}, "", reason.New("clause/for-all-units", clause, unit)
		}
		if c.Name == clause {
			return Clause{}, "", reason.New("clause/for-one-unit", clause)
		}
	}
	return Clause{}, "", reason.New("clause/unknown", name)
}

// check validates s for a co-op with the given units and bylaws.
func (s Setting) check(units []Unit, laws Bylaws) error {
	c, unit, err := clauseOf(s.Name)
	if err != nil {
		return err
	}
	if c.PerUnit() && !slices.ContainsFunc(units, func(u Unit) bool { return u.Code == unit }) {
		return reason.New("unit/unknown", unit)
	}
	if c.IsText() && s.Number != 0 {
		return reason.New("clause/is-text", s.Name)
	}
	switch c.Kind {
	case ClauseText:
		return checkText(s.Name, s.Text, int(c.Max))
	case ClauseUnitNouns:
		if err := s.checkDistinctNouns(unit, units, laws); err != nil {
			return err
		}
		return s.checkNouns(c)
	case ClauseNouns:
		return s.checkNouns(c)
	}
	if s.Text != "" {
		return reason.New("clause/is-number", s.Name)
	}
	if s.Number < c.Min || s.Number > c.Max {
		return reason.New("clause/range", s.Name, s.Number, c.Min, c.Max)
	}
	return nil
}
