package api_test

import (
	"testing"

	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api"
)

// newBakery returns a co-op with an open, repeating order of its own goods.
func newBakery(t *testing.T) (k bookkeeping, order string) {
	k = newBookkeeping(t)
	list := millList("1.50")
	k.do(wish.ImportCatalogue{SupplierFile: list})
	k.do(wish.SetOwnGoods{Supplier: "Mill", Own: true})
	nodetest.Decide([]string{"storefront:supplier=Mill"}, k.ana.House, k.bo.House)
	return k, k.do(wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill"}, Title: "Friday"})
}

func TestTakingsHaveWhatAMemberPaysLater(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.do(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "rye", Count: "1"}}})
	k.do(wish.CloseOrder{Order: id})
	k.do(wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "rye", Quantity: "3"}}})
	k.do(wish.HandOut{Order: id, Portions: []wish.HandedPortion{{Code: "rye", Who: "Ana", Quantity: "2"}}})
	takings := func() []string {
		x := askBank(k.ana, api.SaleDayR, api.SaleDayQ{ID: id}).Takings
		return []string{x.Members, x.Unpaid, x.Total}
	}
	k.wantBilled("before the end", takings(), "[1.80 1.20 3.00]")
	k.do(wish.SettleOrder{Order: id})
	k.wantBilled("after it", takings(), "[1.80 1.20 3.00]")
	for debt := range k.ana.See().State.Orders.UnpaidDebts(k.ana.See().Me.ID) {
		k.do(wish.AcceptDebt{Debt: debt.ID.String()})
	}
	k.wantBilled("once she has paid", takings(), "[3.00 0.00 3.00]")
}

func TestRequestForAnotherSizeIsNotAccepted(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.do(wish.EditCatalogueArticle{Supplier: "Mill", Article: "rye", CatalogueFields: wish.CatalogueFields{Measure: new("600 g")}})
	o, _ := desk.FindOrder(k.ana.See().State, id)
	offer, _ := k.ana.See().State.Orders.FindOffer(o, "rye")
	request := func(size string) wish.OpenSale {
		seen := desk.SeenItem{Title: offer.Name, Per: 1, Order: o.ID, Code: "rye", Size: size}
		return wish.OpenSale{Items: []desk.SaleItem{{Quantity: 1, Seen: seen}}}
	}
	k.ana.Refuses(request("800 g"), "sale/other-size")
	k.do(request("0,6kg"))
}

func TestSellerLearnsOfAStandingOrderWithoutFunds(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k, id := newBakery(t)
	k.bo.Does(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "rye", Count: "24"}}})
	k.bo.Does(wish.RepeatBasket{Order: id})
	nodetest.AwaitSame(k.ana.House, k.bo.House)
	k.wantBilled("the first day", k.ana.hasTask(desk.TaskSaleDay), "false")
	next := k.do(wish.OpenOrder{SupplierFile: wish.SupplierFile{Supplier: "Mill"}, Title: "Next Friday"})
	k.wantBilled("the next", askBank(k.ana, api.SaleDayR, api.SaleDayQ{ID: next}).Unplaced.Code, "task/unplaced-standing")
	k.wantBilled("its task", k.ana.hasTask(desk.TaskSaleDay), "true")
}
