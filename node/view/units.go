package view

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/iso4217"
)

// Units returns the codes of the co-op's units.
func Units(s *coop.State) (codes []string) {
	for _, u := range s.People.Units {
		codes = append(codes, u.Code)
	}
	return codes
}

// FindUnit returns the unit that a code or a noun means. The empty string means the co-op's first unit.
func FindUnit(s *coop.State, code string) (member.Unit, error) {
	if code == "" {
		return s.People.Units[0], nil
	}
	u, ok := s.People.Unit(cmp.Or(UnitCalled(s, code), code))
	if !ok {
		return u, reason.New("unit/none", code, Units(s))
	}
	return u, nil
}

// UnitCalled returns the code of the unit that a word refers to, or "". The word may be the code, a common name of the
// unit, or one of the co-op's own nouns for it.
func UnitCalled(s *coop.State, word string) string {
	if code := amount.Among(word, Units(s)); code != "" {
		return code
	}
	for _, code := range Units(s) {
		n, ok := s.People.Bylaws.Nouns(member.UnitNouns + "/" + code)
		if ok && word != "" && slices.ContainsFunc([]string{n.One, n.Many, n.Short}, // the short noun may be empty
			func(noun string) bool { return text.Same(word, noun) }) {
			return code
		}
	}
	return ""
}

// CurrencyOf returns the ISO 4217 code that one of the co-op's units stands for, or "".
func CurrencyOf(s *coop.State, unit string) string {
	noun, _, _ := strings.Cut(s.People.Bylaws.Text(member.UnitNouns+"/"+unit), ",")
	iso, _ := iso4217.OfUnit(unit, noun)
	return iso.Code
}

// LacksDecimals says what to do if a unit has fewer decimals than its currency. Otherwise it returns nil.
func LacksDecimals(s *coop.State, unit string) *reason.Reason {
	u, _ := s.People.Unit(unit)
	if iso, _ := iso4217.Find(CurrencyOf(s, unit)); int(u.Scale) < iso.Decimals {
		return reason.New("currency/few-decimals", iso.Code, iso.Decimals, int(u.Scale), unit)
	}
	return nil
}
