package allapi_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/books"
	"coop/node/service/orders"
	"coop/ui/api/ordersapi"
)

func TestSoleTellerIsToldThatThePeriodStaysOpen(t *testing.T) {
	ana, bo := startPair(t)
	lastMonth := ana.Now().AddDate(0, 0, -40).Format("200601")
	nodetest.Decide([]string{"bylaw:period-first=" + lastMonth, "bylaw:period-months=12"}, ana.House, bo.House)
	for _, by := range []*handlerEntry{ana, bo} {
		nodetest.AwaitSame(ana.House, bo.House)
		m, err := by.client.Do(t.Context(), books.ClosePeriod{Early: true})
		if waits := by == ana; err != nil || m.NeedsWitness != waits || (len(m.Warnings) > 0) != waits {
			t.Errorf("%s got %+v and %v", by.See().Me.Name, m, err)
		}
	}
}

func TestLineWithoutALimitHasNoMaxPrice(t *testing.T) {
	ana, _ := startPair(t)
	var list orders.SupplierFile
	list.File, list.Unit = []byte("supplier,name,price,unit\nMill,Flour,1.50,piece\nMill,Rye,2,piece\n"), "euro"
	id := ana.do(t, orders.OpenOrder{SupplierFile: list, Title: "Week 20"})
	ana.do(t, orders.FillBasket{Order: id, Lines: []orders.BasketLine{
		{Code: "Flour", Count: "1"}, {Code: "Rye", Count: "1", MaxPrice: "2.20"},
	}})
	shares := ask(t, ana, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: id}).Mine.Shares
	if len(shares) != 2 || shares[0].MaxPrice != "" || !shares[0].NoLimit || shares[1].MaxPrice != "2.20" || shares[1].NoLimit {
		t.Errorf("got %+v", shares)
	}
}
