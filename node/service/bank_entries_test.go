package service_test

import (
	"testing"

	"coop/crdt/rules/bank"
	"coop/node/service/banking"
	"coop/node/service/debts"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
)

// TestCashLinesAreNumberedFromTheirSale checks that a line's number does not depend on the lines of other sales, which
// a computer that is offline may not have.
func TestCashLinesAreNumberedFromTheirSale(t *testing.T) {
	_, ana := foundWith(t, "euro")
	till := ana.mustRun(banking.ProposeBankAccount{Name: "Till", Cash: true})
	ana.mustRun(decide.Vote{Proposal: till.String(), Option: "yes"})
	ana.decides("storefront:shelf=yes")
	ana.mustRun(orders.StockShelf{Unit: "euro", Items: []orders.ShelfItem{{Name: "Oil", Price: "4", Add: "6"}}})
	for range 2 {
		id := ana.mustRun(sales.OpenSale{Items: []view.SaleItem{{Product: "oil", Quantity: 1}}})
		x, _ := ana.state().Sales.Sales.Get(id)
		ana.mustRun(sales.PaySale{Sale: id.String(), Amount: "2"})
		ana.mustRun(banking.EnterBankLine{Other: view.SaleReference(x.Source), Amount: "2"})
		keys, n := debts.WaitingForSale(ana.view().State, id), bank.SaleNumber(id)
		if len(keys) != 2 || keys[0].N != n || keys[1].N != n+1 {
			t.Errorf("got the lines %+v, want the numbers %d and %d", keys, n, n+1)
		}
	}
}
