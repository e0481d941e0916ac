package period_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

func TestOpeningBalancesAreValidated(t *testing.T) {
	w := newWorld(t)
	body := func(balances ...period.OpeningBalance) period.BalancesBody {
		return period.BalancesBody{Source: "Foodsoft", Unit: "euro", Balances: balances}
	}
	credit := period.OpeningBalance{Key: "1", Account: ana, Amount: 700}
	debt := period.OpeningBalance{Key: "2", Account: bo, Amount: -9000}
	w.must(w.next().CarryOver(body(credit)))
	w.must(w.next().CarryOver(body(credit, debt, debt)))
	w.balance(ana, 700)
	w.balance(bo, -9000)
	w.balance(treasury, 8300)

	w.Ledger.PutOwner(ledger.Owner{ID: idOf("bank"), Kind: ledger.OwnerBank})
	w.refused(w.next().CarryOver(body(period.OpeningBalance{Key: "3", Account: idOf("bank"), Amount: 1})),
		"adjust/real-money")

	longest := period.OpeningBalance{Key: strings.Repeat("k", period.MaxKeyLen), Account: ana, Amount: -ledger.MaxAmount}
	full := body(slices.Repeat([]period.OpeningBalance{longest}, period.MaxBalances)...)
	w.must(full.Check())
	if n := len(record.MarshalFields(full)); n > member.MaxFieldsLen-4096 {
		t.Errorf("%d bytes leave too little room for the rest of a proposal", n)
	}
	for _, b := range []period.BalancesBody{
		body(), body(append(full.Balances, credit)...), body(period.OpeningBalance{Key: "1"}),
		body(period.OpeningBalance{Amount: 1}), body(period.OpeningBalance{Key: "1", Amount: math.MinInt64}),
	} {
		w.refused(b.Check(), "amount/out-of-range")
	}
}
