package service_test

import (
	"testing"

	"coop/crdt/rules/category"
	"coop/node/service/accounts"
)

func TestPartlyTaxedEntryHasNoRateToRepeat(t *testing.T) {
	for tax, want := range map[int64]bool{10_000: true, 200: false} {
		split := category.Split{{Category: category.Sales, Amount: 100_000}, {Category: "tax.10", Amount: tax}}
		if _, _, ok := accounts.SoleCategory(split); ok != want {
			t.Errorf("with a tax of %d, the result is %v", tax, ok)
		}
	}
}
