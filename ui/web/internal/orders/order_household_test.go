package orders_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func TestPartnersGoodsGoToTheHousehold(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	invited, err := bo.InviteHousehold(t.Context(), 0, people.Powers{})
	if err != nil {
		t.Fatal(err)
	}
	alex := nodetest.Join(t, street, invited.Code, "Alex")
	street.Meet(bo, alex)
	bo.Await("the request", func(v *view.View) bool { return len(v.PendingJoins()) > 0 })
	home := webtest.OpenAsMember(t, bo)
	webtest.WantText(t, home.Get("/"), "forward to an admin")
	bo.Does(people.Admit{Who: "Alex"})
	webtest.WantNoText(t, home.Get("/"), "forward to an admin")
	nodetest.AwaitSame(ana, bo)
	ana.Does(people.Admit{Who: "Alex"})
	alex.Await("joined", nodetest.Joined)

	list := webtest.SupplierFile("code,name,price,deposit\nmilk,Milk,1.24,0.16\noat,Oat milk,2,\n")
	list.Supplier = "Mill"
	id := ana.Does(orders.OpenOrder{SupplierFile: list}).String()
	nodetest.AwaitSame(ana, bo)
	bo.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "milk", Count: "2"}}})
	nodetest.AwaitSame(ana, bo)
	ana.Does(orders.CloseOrder{Order: id})
	buyer := webtest.OpenAsMember(t, ana)
	webtest.WantText(t, buyer.Get("/orders/"+id+"/baskets?who="+ana.Whom("Alex")), "Basket of Bo")
	ana.Does(orders.EnterBasket{Order: id, Who: "Alex", Lines: []orders.EnteredLine{{Code: "oat", Count: "3"}}})
	ana.Does(orders.DeliverOrder{Order: id})
	ana.Does(orders.HandOut{Order: id, Portions: []orders.HandedPortion{
		{Code: "oat", Who: "Alex", Quantity: "1"}, {Code: "oat", Who: "Bo", Quantity: "1"}}})
	ana.Does(orders.SettleOrder{Order: id})
	ana.Does(orders.AdjustOrder{Order: id, Reason: "Late", Refunds: []orders.MemberAmount{{Who: "Alex", Amount: "0.10"}}})
	ana.Does(orders.RefundOrder{Order: id, Who: "Alex", Code: "milk", Count: "1"})
	webtest.WantText(t, buyer.Get("/orders/empties?who="+ana.Whom("Alex")), "Milk")
	ana.Does(orders.ReturnEmpties{Who: "Alex", Lines: []orders.EnteredLine{{Code: "milk", Count: "1"}}})
	tabs := 0
	for tab := range ana.See().State.Orders.Tabs(webtest.LatestOrder(ana).ID) {
		if tabs++; tabs > 1 || tab.Member != bo.See().Me.ID || tab.Goods != 280+400 || tab.Refunded != 10+140+16 {
			t.Errorf("the order has the tab %+v", tab)
		}
	}
}
