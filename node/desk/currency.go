package desk

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/internal/iso4217"
)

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
