package member

import (
	"cmp"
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
		if !letter && (i == 0 || (c != '-' && (c < '0' || c > '9'))) {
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
	ClauseNumber    // a whole number of anything else
	ClauseChoice    // text that is one of [Addition.Choices]
)

// Clause defines a setting in the bylaws, which a decision can change.
type Clause struct {
	Name              string
	Kind              ClauseKind
	Default, Min, Max int64
	Added             *Addition // nil for the clauses of rules version 1
}

// Addition describes a clause that a later version of the rules added.
type Addition struct {
	Since   int64          // that version
	Group   *reason.Reason // its section in a list of the bylaws
	Label   *reason.Reason // its name for people; the hint, if any, explains it
	Choices []Choice       // the values of a [ClauseChoice], starting with the default
}

// Choice is one of the values that a [ClauseChoice] can have.
type Choice struct {
	Value string
	Label *reason.Reason
}

// PerUnit reports whether c is set separately for each unit.
func (c Clause) PerUnit() bool { return c.Kind == ClausePerUnit || c.Kind == ClauseUnitNouns }

// IsText reports whether c's value is text rather than a number.
func (c Clause) IsText() bool {
	return c.Kind == ClauseText || c.Kind == ClauseNouns || c.Kind == ClauseUnitNouns || c.Kind == ClauseChoice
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

// Clauses returns the definitions of the clauses of rules version 1. See [ClausesIn].
func Clauses() []Clause { return ClausesIn(1) }

// ClausesIn returns the definitions of all clauses that a version of the rules has.
func ClausesIn(rules int64) []Clause {
	return slices.DeleteFunc(slices.Clone(allClauses), func(c Clause) bool { return !c.existsIn(rules) })
}

// FindClause returns the definition of a setting's clause, in any version of the rules.
func FindClause(name string) (Clause, bool) {
	c, _, err := clauseOf(name, Rules)
	return c, err == nil
}

func (c Clause) existsIn(rules int64) bool { return c.Added == nil || c.Added.Since <= rules }

var allClauses = slices.Concat(
	clauses, orderClauses, shiftClauses, pollClauses, meetingClauses, joiningClauses, fundClauses, booksClauses,
	hostingClauses, privacyClauses, networkClauses,
	phoneClauses, allowanceClauses, yearClauses, categoryClauses, approvalClauses,
)

var clauses = []Clause{
	{Name: CreditLimit, Kind: ClausePerUnit, Default: 50, Max: 1_000_000},
	{Name: OfflineLimit, Kind: ClausePerUnit, Default: 10, Max: 1_000_000},
	{Name: Quorum, Kind: ClausePercent, Default: 30, Max: 100},
	{Name: PollDays, Kind: ClauseDays, Default: 7, Min: 1, Max: 365},
	{Name: ProposalDays, Kind: ClauseDays, Default: 30, Min: 1, Max: 365},
	{Name: ShortestDays, Kind: ClauseDays, Default: 1, Min: 1, Max: 30},
	{Name: InviteDays, Kind: ClauseDays, Default: 14, Min: 1, Max: 365},
	{Name: Purpose, Kind: ClauseText, Max: MaxTextLen},
	{Name: UnitNouns, Kind: ClauseUnitNouns, Max: 3},
	{Name: OfferNouns, Kind: ClauseNouns, Max: 2},
	{Name: NeedNouns, Kind: ClauseNouns, Max: 2},
	{Name: MemberNouns, Kind: ClauseNouns, Max: 2},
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
	c, _ := FindClause(name)
	return c.Default
}

// Text returns the value of a text clause. If it is not set, that is its default choice or "".
func (b Bylaws) Text(name string) string {
	if i, ok := b.find(name); ok {
		return b[i].Text
	}
	if c, _ := FindClause(name); c.Kind == ClauseChoice {
		return c.Added.Choices[0].Value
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
func clauseOf(name string, rules int64) (c Clause, unit string, err error) {
	clause, unit, perUnit := strings.Cut(name, "/")
	for i := range allClauses {
		switch c := &allClauses[i]; {
		case c.Name != clause || !c.existsIn(rules):
		case perUnit == c.PerUnit():
			return *c, unit, nil
		case perUnit:
			return Clause{}, "", reason.New("clause/for-all-units", clause, unit)
		default:
			return Clause{}, "", reason.New("clause/for-one-unit", clause)
		}
	}
	return Clause{}, "", reason.New("clause/unknown", name)
}

// check validates s for a co-op with the given units, bylaws and version of the rules.
func (s Setting) check(units []Unit, laws Bylaws, rules int64) error {
	c, unit, err := clauseOf(s.Name, rules)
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
		if c.Name == AppAddress {
			return cmp.Or(checkText(s.Name, s.Text, int(c.Max)), checkAppAddress(s.Text))
		}
		if c.Name == HostName {
			return checkHostName(s.Text)
		}
		if c.Name == TimeZone {
			return cmp.Or(checkText(s.Name, s.Text, int(c.Max)), checkTimeZone(s.Text))
		}
		return checkText(s.Name, s.Text, int(c.Max))
	case ClauseUnitNouns:
		if err := s.checkDistinctNouns(unit, units, laws); err != nil {
			return err
		}
		return s.checkNouns(c)
	case ClauseNouns:
		return s.checkNouns(c)
	case ClauseChoice:
		return s.checkChoice(c)
	}
	if s.Text != "" {
		return reason.New("clause/is-number", s.Name)
	}
	if s.Number < c.Min || s.Number > c.Max {
		return reason.New("clause/range", s.Name, s.Number, c.Min, c.Max)
	}
	return nil
}

func (s Setting) checkChoice(c Clause) error {
	var values []string
	for _, choice := range c.Added.Choices {
		values = append(values, choice.Value)
	}
	if !slices.Contains(values, s.Text) {
		return reason.New("clause/choice", s.Name, s.Text, values)
	}
	return nil
}
