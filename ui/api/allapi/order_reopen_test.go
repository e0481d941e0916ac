package allapi_test

import (
	"fmt"
	"testing"
	"time"

	"coop/internal/lab/tier"
	"coop/node/service/orders"
)

func TestReopenedOrderCatchesUpWithTheCatalogue(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	list := func(rows string) {
		k.ana.Sleep(time.Second)
		k.do(orders.ImportCatalogue{SupplierFile: orders.SupplierFile{Supplier: "Mill", File: []byte("code,name,price\n" + rows)}})
	}
	list("oat,Oats,0.10 euro\noil,Oil,0.20 euro\nrye,Rye,0.30 euro\n")
	id := k.do(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Mill"}, Title: "Flour"})
	k.do(orders.FillBasket{Order: id, Lines: []orders.BasketLine{
		{Code: "oat", Count: "1"}, {Code: "oil", Count: "1"}, {Code: "rye", Count: "1"}}})
	list("oil,Oil,0.20 euro\nrye,Rye,0.30 euro\n")
	k.do(orders.CloseOrder{Order: id})
	list("oat,Oats,0.10 euro\noil,Oil,0.22 euro\n")
	k.do(orders.ReopenOrder{Order: id})
	s := k.ana.See().State
	o, _ := orders.FindOrder(s, id)
	var lots []string
	for _, lot := range s.Orders.Demand(o).Lots {
		lots = append(lots, fmt.Sprint(lot.Code, " ", lot.Net, " ", len(lot.Claims)))
	}
	wantStrings(t, lots, "oat 10 1, oil 22 1, rye 30 1")
}
