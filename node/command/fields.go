package command

import (
	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/format/tabular"
	"coop/node/view"
)

// MaxNamed is how many accounts get a warning of their own.
const MaxNamed = 10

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

func SetIfGiven[T any](field *T, given *T) {
	if given != nil {
		*field = *given
	}
}

// SetLineIfGiven is like [SetIfGiven], but tidies the text with [text.Line].
func SetLineIfGiven(field, given *string) {
	if given != nil {
		*field = text.Line(*given)
	}
}
