package member

import (
	"slices"
	"strings"

	"coop/crdt/reason"
)

// Limits of units and texts. They are constants of the protocol.
const (
	MaxUnits       = 8    // a co-op counts in a few things: hours, a currency, bread
	MaxUnitCodeLen = 12   // bytes; it stands beside every amount
	MaxScale       = 6    // decimals; 10^6 whole units at this scale are the greatest transfer, 10^12
	MaxTextLen     = 2000 // bytes of a text clause, about a page
)

// Unit is something a co-op's ledger counts in.
type Unit struct {
	_     struct{} `cbor:",toarray"`
	Code  string   // "hour", "euro": a-z, 0-9 and '-', a letter first
	Scale uint8    // decimals: 2 means that one minor unit is a hundredth
}

// Minor is how many minor units make one whole unit.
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

// ClauseKind says what the value of a clause is.
type ClauseKind uint8

// The kinds of clauses.
const (
	ClausePercent ClauseKind = iota // a whole number of hundredths
	ClauseDays                      // a whole number of days
	// a whole number of units, for each unit: its name is followed by "/" and the unit's code
	ClausePerUnit
	ClauseText      // a text; min and max are its length in bytes
	ClauseNouns     // what something is called, see Nouns; max is how many nouns there are at most
	ClauseUnitNouns // the same for each unit
)

// Clause is one rule of the bylaws that a decision can change.
type Clause struct {
	Name              string
	Kind              ClauseKind
	Default, Min, Max int64
}

// PerUnit reports whether there is a clause of this name for each unit.
func (c Clause) PerUnit() bool { return c.Kind == ClausePerUnit || c.Kind == ClauseUnitNouns }

// IsText reports whether the value of a clause is a text, and no number.
func (c Clause) IsText() bool {
	return c.Kind == ClauseText || c.Kind == ClauseNouns || c.Kind == ClauseUnitNouns
}

// ClauseName is how a clause is named in the bylaws of a co-op: with "/" and the unit's code where
// it is per unit.
type ClauseName string

// Compare orders clauses by name.
func (c ClauseName) Compare(o ClauseName) int { return strings.Compare(string(c), string(o)) }

// The names of the clauses.
const (
	CreditLimit  = "credit-limit"  // how far below zero the account of somebody who becomes a member may go
	OfflineLimit = "offline-limit" // how much a member may pay before the minutes confirm it; a rule of their node
	Quorum       = "quorum"        // how many of those who may vote must have voted in an ordinary poll
	PollDays     = "poll-days"     // how long an ordinary poll stays open unless its author says otherwise
	ProposalDays = "proposal-days" // how long any other proposal stays open unless its author says otherwise
	ShortestDays = "shortest-days" // how long tellers leave every proposal open at the least
	InviteDays   = "invite-days"   // how long an invite can be used unless its issuer says otherwise
	Purpose      = "purpose"       // what the co-op is for
	UnitNouns    = "unit-nouns"    // what one and several of a unit are called, and what it is in short
	OfferNouns   = "offer-nouns"   // what one and several offers are called
	NeedNouns    = "need-nouns"
	MemberNouns  = "member-nouns"
)

// Clauses lists every clause there is.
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

// Setting is the value a co-op gave to a clause.
type Setting struct {
	_      struct{} `cbor:",toarray"`
	Name   string   // of the clause, with "/" and the unit's code where it is per unit
	Number int64    // 0 for a text
	Text   string   // "" for a number
}

// Bylaws are the clauses that differ from their defaults, sorted by name.
// They are never changed in place.
type Bylaws []Setting

// Number returns the value of a clause that is a number, or its default. It
// returns 0 if there is no such clause.
func (b Bylaws) Number(name string) int64 {
	if i, ok := b.find(name); ok {
		return b[i].Number
	}
	c, _, _ := clauseOf(name)
	return c.Default
}

// Text returns the value of a clause that is a text, "" if it has none.
func (b Bylaws) Text(name string) string {
	if i, ok := b.find(name); ok {
		return b[i].Text
	}
	return ""
}

func (b Bylaws) find(name string) (int, bool) {
	return slices.BinarySearchFunc(b, name, func(s Setting, name string) int { return strings.Compare(s.Name, name) })
}

// With returns the bylaws with one clause set.
func (b Bylaws) With(s Setting) Bylaws {
	i, ok := b.find(s.Name)
	if ok {
		b = slices.Clone(b)
		b[i] = s
		return b
	}
	return slices.Insert(slices.Clone(b), i, s)
}

// clauseOf finds the clause that a setting's name means, and its unit.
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

// check holds what may be written into the bylaws of a co-op with these units.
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
