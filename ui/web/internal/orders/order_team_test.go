package orders_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/webtest"
)

// TestTwoBuyersLoseNoWeights has Bo save a form that is out of date, and then correct an order that Ana has settled.
func TestTwoBuyersLoseNoWeights(t *testing.T) {
	t.Parallel()
	street, ana, others := nodetest.Willow(t, true, "Bo")
	nodetest.Decide([]string{"office:Ana,buyer", "office:Bo,buyer"}, ana, others[0])
	bo := webtest.OpenAsMember(t, others[0])
	id := webtest.OpenMillOrder(webtest.MillList, ana, bo.House)
	weigh := func(who, weight string) orders.DeliverOrder {
		return orders.DeliverOrder{Order: id, Add: true, Weights: []orders.PortionWeight{{Code: "cheese", Who: who, Weight: weight}}}
	}
	fillMillBaskets(id, ana, bo.House)
	ana.Does(orders.CloseOrder{Order: id})
	nodetest.AwaitSame(ana, bo.House)

	at := "/orders/" + id + "/delivery?article=cheese"
	stale, _ := webtest.FillForm(t, at, bo.Get(at), "weigh", "w:"+ana.Whom("Bo"), "1 lb")
	ana.Does(weigh("Ana", "0.28"))
	nodetest.AwaitSame(ana, bo.House)
	bo.Submit(stale)
	webtest.WantText(t, bo.Get("/orders/"+id+"/lists?list=members"), "0.28", "0.454")

	nodetest.AwaitSame(ana, bo.House)
	latest := webtest.LatestOrder(ana).ID
	street.Part(bo.House)
	bo.Does(weigh("Bo", "430 g"))
	ana.Does(orders.SettleOrder{Order: id})
	ana.Await("the settlement is committed", func(v *view.View) bool {
		o, _ := v.State.Committed.Orders.Orders.Get(latest)
		return o.Status.Final()
	})
	street.Meet(ana, bo.House)
	nodetest.AwaitSame(ana, bo.House)
	webtest.WantText(t, bo.Get("/"), "settled before these figures", "430 g of")
	webtest.WantNoText(t, bo.Get("/trouble"), "no longer needed")
}

func TestPackingListTellsBrandsApartAndNamesAMissingDelivery(t *testing.T) {
	t.Parallel()
	_, ana, _ := nodetest.Willow(t, true)
	const list = "Supplier,Code,Name,Price,Unit,Note\nNuts,301,Butter,1.20,330 g,Monki\nNuts,302,Butter,1.60,330 g,Horizon\n"
	at := func(days int) string { return ana.Now().AddDate(0, 0, days).Format("2006-01-02 15:04") }
	var id string
	for _, title := range []string{"Late", "Early"} {
		ana.Does(orders.OpenOrder{SupplierFile: webtest.SupplierFile(list), Title: title, Pickup: at(9)})
		id = webtest.LatestOrder(ana).ID.String()
		ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "301", Count: "1"}, {Code: "302", Count: "1"}}})
		ana.Does(orders.CloseOrder{Order: id})
	}
	ana.Does(orders.DeliverOrder{Order: id})
	webtest.WantText(t, webtest.OpenAsMember(t, ana).Get("/orders/pickup"), "Butter, Monki", "Butter, Horizon", "leaves out “Late”")
	webtest.OpenAsMember(t, ana).ShowWith("/orders/pickup", func(pr *api.Presenter) {
		if day, err := ordersapi.PickupRoute.Answer(pr, ordersapi.PickupRequest{}); err != nil || day.Members[0].Lines[0].Name != "Butter" {
			t.Errorf("JSON must keep the article's name: %+v, %v", day.Members, err)
		}
	})
}
