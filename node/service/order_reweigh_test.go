package service_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/node/service/tax"
	"coop/node/start"
)

// rulesWithoutWeights are the rules under which only the reason of an adjustment has a late weight.
var rulesWithoutWeights = member.LateWeights.Since() - 1

// A settledOrder has Ana's 2 kg of squash for 8.00, 200 g of cheese for 5.00, 4 × 100 g of brie for 10.00, and two
// bottles of wine for 23.80. Only the wine is taxed.
type settledOrder struct {
	t    *testing.T
	ana  *nodetest.House
	id   string
	paid int64 // cents, as last checked
}

func settleUnder(t *testing.T, rules int64) *settledOrder {
	ana := nodetest.FoundWith(t, nodetest.NewStreet(),
		start.FoundAs{Name: "Willow", As: "Ana", Units: []string{"euro"}, Template: "food", Rules: rules})
	nodetest.Decide([]string{"credit-limit:Ana,1000 euro"}, ana)
	list := euroList("code,name,price,unit,tax\nsquash,Squash,4.00,kg,0\ncheese,Cheese,25.00,kg,0\n" +
		"brie,Brie,2.50,100 g,0\nwine,Wine,10.00,piece,19\n")
	id := ana.Does(orders.OpenOrder{SupplierFile: list}).String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{
		{Code: "squash", Count: "2 kg"}, {Code: "cheese", Count: "200 g"}, {Code: "brie", Count: "4"},
		{Code: "wine", Count: "2"},
	}})
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id})
	ana.Does(orders.SettleOrder{Order: id})
	o := &settledOrder{t: t, ana: ana, id: id}
	o.paid = o.cost()
	return o
}

// cost returns what Ana has paid and is still asked for.
func (o *settledOrder) cost() int64 {
	v := o.ana.See()
	sum := -v.State.Ledger.Account(newestOrder(o.ana).Account(v.Me.ID)).Balance
	for debt := range v.State.Orders.UnpaidDebts(v.Me.ID) {
		sum += debt.Amount
	}
	return sum
}

// charges runs a command, which must cost Ana some cents.
func (o *settledOrder) charges(cents int64, cmd command.Command) {
	o.t.Helper()
	o.ana.Does(cmd)
	now := o.cost()
	if got := now - o.paid; got != cents {
		o.t.Errorf("%+v cost %d, want %d", cmd, got, cents)
	}
	o.paid = now
}

func (o *settledOrder) weigh(code, weight string) orders.ReweighOrder {
	return orders.ReweighOrder{Order: o.id, Weights: []orders.PortionWeight{{Code: code, Who: "Ana", Weight: weight}}}
}

func (o *settledOrder) refund(code, count string) orders.RefundOrder {
	return orders.RefundOrder{Order: o.id, Who: "Ana", Code: code, Count: count}
}

func (o *settledOrder) takeBack(code string) orders.RefundOrder {
	return orders.RefundOrder{Order: o.id, Who: "Ana", Code: code, Undo: true}
}

func (o *settledOrder) lowerPrice(code, by string) orders.AdjustOrder {
	return orders.AdjustOrder{Order: o.id, Reason: "Cheaper", Article: code, RefundEach: by}
}

func (o *settledOrder) upgrade() {
	nodetest.Decide([]string{fmt.Sprint("rules:", member.LateWeights.Since())}, o.ana)
}

func TestCorrectionsFollowALateWeightUnderAllRules(t *testing.T) {
	for name, story := range map[string]func(o *settledOrder){
		"refunds in parts": func(o *settledOrder) {
			o.charges(160, o.weigh("squash", "2.4"))
			o.ana.Refuses(o.refund("squash", "2.5 kg"), "order/refund-count")
			o.charges(-400, o.refund("squash", "1 kg"))
			o.charges(400, o.takeBack("squash"))
			o.charges(-400, o.refund("squash", "1 kg"))
			o.charges(-560, o.refund("squash", "1.4 kg"))
			o.ana.Refuses(o.refund("squash", "1 g"), "order/refund-count")
		},
		"a light portion": func(o *settledOrder) {
			o.charges(-306, o.weigh("squash", "1235 g"))
			o.ana.Refuses(o.refund("squash", "2 kg"), "order/refund-count")
			o.charges(-400, o.refund("squash", "1 kg"))
			o.charges(-94, o.refund("squash", "235 g"))
		},
		"a lower price afterwards": func(o *settledOrder) {
			o.charges(160, o.weigh("squash", "2.4"))
			o.charges(-240, o.lowerPrice("squash", "1.00"))
			o.charges(-300, o.refund("squash", "1 kg"))
			o.charges(-70, o.lowerPrice("squash", "0.50"))
			o.charges(250, o.takeBack("squash"))
		},
		"a lower price before": func(o *settledOrder) {
			o.charges(-200, o.lowerPrice("squash", "1.00"))
			o.charges(120, o.weigh("squash", "2.4"))
			o.charges(-60, o.weigh("squash", "2.2"))
			o.charges(-300, o.refund("squash", "1 kg"))
		},
		"pieces that are weighed": func(o *settledOrder) {
			o.charges(100, o.weigh("brie", "440 g"))
			o.charges(-220, o.lowerPrice("brie", "0.50"))
			o.charges(-220, o.refund("brie", "1"))
			o.charges(-33, o.lowerPrice("brie", "0.10"))
		},
		"weights that are not paid yet": func(o *settledOrder) {
			o.charges(2400, o.weigh("squash", "8"))
			o.charges(-800, o.weigh("squash", "6"))
			o.charges(-1200, o.refund("squash", "3 kg"))
			o.charges(-600, o.refund("squash", "1.5 kg"))
		},
	} {
		for _, rules := range []int64{rulesWithoutWeights, member.Rules} {
			t.Run(fmt.Sprint(name, " under rules ", rules), func(t *testing.T) { story(settleUnder(t, rules)) })
		}
	}
}

func TestRefundFollowsAWeightFromBeforeTheUpgrade(t *testing.T) {
	o := settleUnder(t, rulesWithoutWeights)
	o.charges(160, o.weigh("squash", "2.4"))
	o.charges(50, o.weigh("cheese", "220 g"))
	o.upgrade()
	o.charges(-400, o.refund("squash", "1 kg"))
	o.charges(-140, o.lowerPrice("squash", "1.00"))
	o.charges(25, o.weigh("cheese", "230 g"))
	o.charges(-125, o.refund("cheese", "50 g"))
}

func TestRefundThatWouldMissTheAmountIsRefused(t *testing.T) {
	o := settleUnder(t, rulesWithoutWeights)
	o.charges(50, o.weigh("cheese", "220 g"))
	o.ana.Refuses(o.refund("cheese", "50 g"), "order/refund-inexact", "125 euro")
	o.charges(-550, o.refund("cheese", "220 g"))
}

func TestTaxedCorrectionsWaitForTheUpgrade(t *testing.T) {
	o := settleUnder(t, rulesWithoutWeights)
	o.charges(-1190, o.refund("wine", "1"))
	o.charges(2000, orders.AdjustOrder{Order: o.id, Reason: "Dearer", Article: "wine", ChargeEach: "20"})
	v := o.ana.See()
	debt := slices.Collect(v.State.Orders.UnpaidDebts(v.Me.ID))[0]
	renewal := orders.RenewDebt{Debt: debt.ID.String(), Reason: "Please pay"}
	stated := orders.AdjustOrder{Order: o.id, Reason: "Corked", Article: "wine",
		Refunds: []orders.MemberAmount{{Who: "Ana", Amount: "1"}}}

	o.ana.Does(tax.SetTax{Rates: []string{"19"}, From: "2020-01-01"})
	for _, cmd := range []command.Command{o.lowerPrice("wine", "1"), stated, renewal, o.takeBack("wine")} {
		o.ana.Refuses(cmd, "order/tax-needs-upgrade", "Wine")
	}
	o.charges(-200, o.lowerPrice("squash", "1"))

	o.upgrade()
	o.charges(0, renewal)
	o.charges(-100, stated)
	o.charges(3190, o.takeBack("wine"))
}

func TestTaxedLateWeightWaitsForTheUpgrade(t *testing.T) {
	o := settleUnder(t, rulesWithoutWeights)
	o.ana.Does(tax.SetTax{Rates: []string{"7"}, From: "2020-01-01"})
	list := euroList("code,name,price,unit,tax\nkale,Kale,10.00,kg,7\n")
	o.id = o.ana.Does(orders.OpenOrder{SupplierFile: list}).String()
	fillBasket(o.ana, o.id, "kale")
	o.ana.Does(orders.CloseOrder{Order: o.id})
	o.ana.Does(orders.DeliverOrder{Order: o.id})
	o.charges(2140, orders.SettleOrder{Order: o.id})
	o.ana.Refuses(o.weigh("kale", "2.1"), "order/tax-needs-upgrade")
	o.charges(-1070, o.refund("kale", "1 kg")) // a report finds the rate of a refund of goods
	o.charges(1070, o.takeBack("kale"))

	o.upgrade()
	o.charges(107, o.weigh("kale", "2.1"))
}
