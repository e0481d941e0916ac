package command

import (
	"cmp"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/format/tabular"
	"coop/node/view"
)

// splitAmount splits typed into its parts and returns the code of the co-op's unit that
// it names, if any. The co-op's own nouns name a unit too, and a duration names its
// unit of time.
func splitAmount(s *coop.State, typed string) (parts amount.Parts, code string) {
	knows := func(word string) bool { return view.UnitCalled(s, word) != "" || amount.IsMoney(word) }
	parts, ok, _ := amount.Take(typed, knows)
	if ok {
		code = view.UnitCalled(s, parts.Unit)
	}
	if unit := amount.DurationUnit(typed, view.Units(s)); code == "" && unit != "" {
		return amount.Parts{Unit: unit}, unit
	}
	return parts, code
}

// NamedUnit returns the code of the unit that typed names. It returns the word itself
// if the co-op has no such unit, and "" if typed names none.
func NamedUnit(s *coop.State, typed string) string {
	parts, code := splitAmount(s, typed)
	return cmp.Or(code, parts.Unit)
}

// ReadAmount parses an amount and returns its unit and its value in minor units. The
// unit is the one given by code. If code is empty, it is the unit that typed names, or
// else the co-op's first unit.
func ReadAmount(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	if u, err = view.FindUnit(s, cmp.Or(code, NamedUnit(s, typed))); err != nil {
		return u, 0, err
	}
	if parts, code := splitAmount(s, typed); code == u.Code && !amount.Same(parts.Unit, code) {
		typed = strings.Replace(typed, parts.Unit, code, 1)
	}
	n, err = ledger.ParseAmount(typed, u)
	return u, n, err
}

// ReadPositiveAmount is like [ReadAmount] but refuses zero.
func ReadPositiveAmount(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	if u, n, err = ReadAmount(s, typed, code); err == nil && n == 0 {
		err = reason.New("amount/nothing", typed)
	}
	return u, n, err
}

// ReadSignedAmount parses an amount that may begin with a minus sign.
func (a *Author) ReadSignedAmount(typed, unit string) (int64, error) {
	typed, negative := strings.CutPrefix(strings.ReplaceAll(strings.TrimSpace(typed), "−", "-"), "-")
	_, n, err := ReadAmount(a.State, typed, unit)
	if negative {
		n = -n
	}
	return n, err
}

// CheckTableCurrency compares the currency that a table states with the unit of an import. It fails only if both are
// known to differ, and the user has not named the unit.
func CheckTableCurrency(v *view.View, stated, unit string, named bool) (warnings []*reason.Reason, err error) {
	own := view.UnitCalled(v.State, stated)
	if own == unit || amount.Same(stated, unit) || (own == "" && !tabular.IsCurrency(stated)) {
		return nil, nil
	}
	const isoCodeLen = 3
	differs := reason.New("table/other-currency", stated, unit)
	if !named && (own != "" || (amount.IsMoney(unit) && len(tabular.CurrencyOf(stated)) == isoCodeLen)) {
		return nil, differs
	}
	return []*reason.Reason{differs}, nil
}
