package report

import (
	"fmt"
	"testing"

	"coop/crdt/rules/invoice"
)

func TestRefundsDoNotExceedThePurchase(t *testing.T) {
	var items []TaxItem
	for i, net := range []int64{1000, 800, 800, 200} {
		taxed := invoice.Taxed{Rate: 200_000, Net: net, Tax: net / 5}
		items = append(items, TaxItem{Taxed: taxed, held: "equipment", Purchase: i == 0})
	}
	pairRefunds(items)
	nets := map[bool][]int64{}
	for _, item := range items {
		nets[item.Purchase] = append(nets[item.Purchase], item.Net)
	}
	if got, want := fmt.Sprint(nets[true], nets[false]), "[1000 -800 -200] [800]"; got != want {
		t.Errorf("the purchases and sales are %s, want %s", got, want)
	}
}
