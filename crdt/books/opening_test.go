package books_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"coop/crdt/books"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/record"
)

func TestOpeningBalancesAreValidated(t *testing.T) {
	w := newWorld(t)
	body := func(balances ...books.OpeningBalance) books.BalancesBody {
		return books.BalancesBody{Source: "Foodsoft", Unit: "euro", Balances: balances}
	}
	credit := books.OpeningBalance{Key: "1", Account: ana, Amount: 700}
	debt := books.OpeningBalance{Key: "2", Account: bo, Amount: -9000}
	w.must(w.next().CarryOver(body(credit)))
	w.must(w.next().CarryOver(body(credit, debt, debt)))
	w.balance(ana, 700)
	w.balance(bo, -9000)
	w.balance(treasury, 8300)

	w.Ledger.PutOwner(ledger.Owner{ID: idOf("bank"), Kind: ledger.OwnerBank})
	w.refused(w.next().CarryOver(body(books.OpeningBalance{Key: "3", Account: idOf("bank"), Amount: 1})),
		"adjust/real-money")

	longest := books.OpeningBalance{Key: strings.Repeat("k", books.MaxKeyLen), Account: ana, Amount: -ledger.MaxAmount}
	full := body(slices.Repeat([]books.OpeningBalance{longest}, books.MaxBalances)...)
	w.must(full.Check())
	if n := len(record.MarshalFields(full)); n > member.MaxFieldsLen-4096 {
		t.Errorf("%d bytes leave too little room for the rest of a proposal", n)
	}
	for _, b := range []books.BalancesBody{
		body(), body(append(full.Balances, credit)...), body(books.OpeningBalance{Key: "1"}),
		body(books.OpeningBalance{Amount: 1}), body(books.OpeningBalance{Key: "1", Amount: math.MinInt64}),
	} {
		w.refused(b.Check(), "amount/out-of-range")
	}
}
