// Package menu holds a co-op's choice of the parts of the program that it uses. See docs/protocol/menus.md.
//
// The choice only affects menus. No other rule reads it.
package menu

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// KindSet is the kind of record that replaces the choice. Its body is a [Choice].
const KindSet = "menu/set"

// Limits that are part of the protocol.
const (
	maxHidden  = 64
	maxNameLen = 24
)

// Choice says which parts a co-op uses. The zero Choice uses all [Parts]. It may name parts that this program does
// not know, so that a new part needs no new rules.
type Choice struct {
	Main   Part   `field:"1"` // see [Choice.Job]
	Hidden []Part `field:"2"` // in ascending order

	Added []Part `field:"3,since=5"` // the parts in use that are off by default, such as [Clients]

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// Job returns the co-op's main job, which is one of the [Jobs].
func (c Choice) Job() Part {
	if slices.Contains(Jobs(), c.Main) {
		return c.Main
	}
	return Offers
}

// Uses reports whether the co-op uses a part.
func (c Choice) Uses(p Part) bool {
	if p == Clients {
		return slices.Contains(c.Added, p)
	}
	return p == c.Job() || !slices.Contains(c.Hidden, p)
}

func (c Choice) check() error {
	malformed := func(p Part) bool { return !p.wellFormed() }
	if malformed(c.Main) || len(c.Hidden)+len(c.Added) > maxHidden || slices.ContainsFunc(c.Added, malformed) {
		return reason.New("parts/malformed")
	}
	for i, p := range c.Hidden {
		switch {
		case !p.wellFormed(), i > 0 && p <= c.Hidden[i-1]:
			return reason.New("parts/malformed")
		case p == c.Main:
			return reason.New("parts/main-hidden")
		}
	}
	return nil
}

func (p Part) wellFormed() bool {
	return p != "" && len(p) <= maxNameLen && strings.Trim(string(p), "abcdefghijklmnopqrstuvwxyz-") == ""
}

// State holds the choice at one position in the log.
type State struct {
	// names has, under the zero ID and separated by spaces, the main part, the hidden ones, and "+" with each
	// added one.
	names table.Table[record.ID, string]
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return []table.Any{table.Of(&s.names)} }

// Choice returns the latest choice, or the zero Choice if none was made.
func (s *State) Choice() (c Choice) {
	row, _ := s.names.Get(record.ID{})
	main, hidden, _ := strings.Cut(row, " ")
	c.Main = Part(main)
	for name := range strings.FieldsSeq(hidden) {
		if name, added := strings.CutPrefix(name, "+"); added {
			c.Added = append(c.Added, Part(name))
		} else {
			c.Hidden = append(c.Hidden, Part(name))
		}
	}
	return c
}

// MaySet reports whether m may change the choice.
func MaySet(people *member.State, m member.Member) bool {
	return people.InGoodStanding(m) && m.Holds(member.Sponsor)
}

// Set applies a [KindSet] record.
func (s *State) Set(people *member.State, by member.Member, r *record.Record) error {
	var c Choice
	if err := people.DecodeBody(r, &c); err != nil {
		return err
	}
	if !MaySet(people, by) {
		return reason.New("parts/not-admin")
	}
	if err := c.check(); err != nil {
		return err
	}
	names := []string{string(c.Main)}
	for _, p := range c.Hidden {
		names = append(names, string(p))
	}
	for _, p := range c.Added {
		names = append(names, "+"+string(p))
	}
	s.names.Put(record.ID{}, strings.Join(names, " "))
	return nil
}
