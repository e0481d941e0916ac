package wish_test

import (
	"testing"

	"coop/crdt/rules/bank"
	"coop/node/desk"
	"coop/node/wish"
)

// TestCashLinesAreNumberedFromTheirSale checks that a line's number does not depend on the lines of other sales, which
// a computer that is offline may not have.
func TestCashLinesAreNumberedFromTheirSale(t *testing.T) {
	_, ana := foundWith(t, "euro")
	till := ana.mustRun(wish.ProposeBankAccount{Name: "Till", Cash: true})
	ana.mustRun(wish.Vote{Proposal: till.String(), Option: "yes"})
	ana.decides("storefront:shelf=yes")
	ana.mustRun(wish.StockShelf{Unit: "euro", Items: []wish.ShelfItem{{Name: "Oil", Price: "4", Add: "6"}}})
	for range 2 {
		id := ana.mustRun(wish.OpenSale{Items: []desk.SaleItem{{Product: "oil", Quantity: 1}}})
		x, _ := ana.state().Sales.Sales.Get(id)
		ana.mustRun(wish.PaySale{Sale: id.String(), Amount: "2"})
		ana.mustRun(wish.EnterBankLine{Other: desk.SaleReference(x.Source), Amount: "2"})
		keys, n := desk.WaitingForSale(ana.desk().State, id), bank.SaleNumber(id)
		if len(keys) != 2 || keys[0].N != n || keys[1].N != n+1 {
			t.Errorf("got the lines %+v, want the numbers %d and %d", keys, n, n+1)
		}
	}
}
