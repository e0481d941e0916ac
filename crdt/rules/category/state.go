// Package category holds a co-op's chart of categories, which say what money was for. See
// docs/protocol/categories.md.
//
// The standard categories are part of the rules, so every co-op has them without writing a record. The state holds
// only those that a treasurer added or changed. A category is never removed, and its kind never changes.
package category

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
	"coop/crdt/text"
)

// The limits of this package. They are protocol constants.
const (
	MaxCategories = 200 // categories that treasurers added or changed
	MaxCodeLen    = 24  // bytes
	MaxNameLen    = 60  // bytes
	MaxNumberLen  = 16  // bytes
	MaxParts      = 12  // categories in a split
)

// KindPut is the kind of record that adds or changes a category. Its body is a [Category].
const KindPut = "category/put"

// Code identifies a category. It stays the same when the category is renamed.
type Code string

// Compare orders codes.
func (c Code) Compare(o Code) int { return strings.Compare(string(c), string(o)) }

// Valid reports whether c has the form of a code.
func (c Code) Valid() bool { return len(c) <= MaxCodeLen && codePattern().MatchString(string(c)) }

// Kind says where a category appears in the reports.
type Kind string

// The kinds of categories.
const (
	Income    Kind = "income"
	Spending  Kind = "spending"
	Asset     Kind = "asset"
	Liability Kind = "liability"
	Equity    Kind = "equity" // only [Opening] has it
)

var (
	kinds         = []Kind{Income, Spending, Asset, Liability, Equity}
	codePattern   = lazy.Regexp(`^[a-z][a-z0-9-]*$`)
	numberPattern = lazy.Regexp(`^([A-Za-z0-9][A-Za-z0-9./-]*)?$`)
)

// Category is one line of the chart.
type Category struct {
	_      struct{} `cbor:",toarray"`
	Code   Code     `field:"1"`
	Kind   Kind     `field:"2"`
	Name   string   `field:"3"` // in English for a standard category, until it is renamed; see [Category.Title]
	Number string   `field:"4"` // the number that the co-op's accountant uses, or ""
	Hidden bool     `field:"5"` // see [State.Offered]

	Base record.Bytes `field:"20,since=10" cbor:"-" json:"-"` // see [member.EditBases]; it is never stored
}

// Title returns c's name for people. A standard category is translated unless it was renamed.
func (c Category) Title() *reason.Reason {
	if s, ok := findStandard(c.Code); ok && s.name == c.Name {
		return s.title
	}
	return reason.New("category/named", c.Name)
}

// State holds the categories at one position in the log.
type State struct {
	changed table.Table[Code, Category]
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return []table.Any{table.Of(&s.changed)} }

// Changed returns how many categories the treasurers have added or changed.
func (s *State) Changed() int { return s.changed.Len() }

// Get returns a category.
func (s *State) Get(code Code) (Category, bool) {
	if c, ok := s.changed.Get(code); ok {
		return c, true
	}
	c, ok := findStandard(code)
	return Category{Code: c.code, Kind: c.kind, Name: c.name}, ok
}

// All returns the categories by kind. Within a kind, the standard ones come first.
func (s *State) All() (all []Category) {
	for _, std := range standards {
		c, _ := s.Get(std.code)
		all = append(all, c)
	}
	for code, c := range s.changed.All() {
		if _, ok := findStandard(code); !ok {
			all = append(all, c)
		}
	}
	slices.SortStableFunc(all, func(a, b Category) int {
		return cmp.Compare(slices.Index(kinds, a.Kind), slices.Index(kinds, b.Kind))
	})
	return all
}

// Offered reports whether forms offer a category in a co-op of the given type, such as "food". No rule depends
// on it, so hiding a category never rejects an entry that is on its way.
func (s *State) Offered(code Code, coopType string) bool {
	if c, ok := s.changed.Get(code); ok {
		return !c.Hidden
	}
	std, ok := findStandard(code)
	return ok && (std.onlyFor == "" || std.onlyFor == coopType)
}

// Put applies a [KindPut] record.
func (s *State) Put(people *member.State, by member.Member, r *record.Record) error {
	var c Category
	if err := people.DecodeBody(r, &c); err != nil {
		return err
	}
	if !by.Holds(member.Treasurer) {
		return reason.New("category/not-treasurer")
	}
	if err := c.check(s.changed.Has(c.Code)); err != nil {
		return err
	}
	switch was, exists := s.Get(c.Code); {
	case exists && was.Kind != c.Kind:
		return reason.New("category/other-kind", was.Title())
	case !exists && (c.Kind == Equity || !slices.Contains(kinds, c.Kind)):
		return reason.New("category/kind")
	case !s.changed.Has(c.Code) && s.changed.Len() >= MaxCategories:
		return reason.New("category/too-many", MaxCategories)
	}
	for _, other := range s.All() {
		switch {
		case other.Code == c.Code:
		case text.Same(other.Name, c.Name):
			return reason.New("category/name-taken", other.Title())
		case c.Number != "" && other.Number == c.Number:
			return reason.New("category/number-taken", c.Number, other.Title())
		}
	}
	c.Base = ""
	s.changed.Put(c.Code, c)
	return nil
}

// check validates c. The code of a known category may be one of those for tax.
func (c Category) check(known bool) error {
	switch {
	case c.Name == "" || len(c.Name) > MaxNameLen:
		return reason.New("category/name", MaxNameLen)
	case !known && !c.Code.Valid():
		return reason.New("category/code", MaxCodeLen)
	case len(c.Number) > MaxNumberLen || !numberPattern().MatchString(c.Number):
		return reason.New("category/number", MaxNumberLen)
	}
	return text.CheckName(c.Name)
}
