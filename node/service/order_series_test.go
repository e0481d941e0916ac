package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/service"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/node/service/work"
	"coop/node/start"
	"coop/node/view"
)

// wantDemand compares the name, net price and count of each article that somebody wants in the newest order.
func wantDemand(t *testing.T, h *nodetest.House, want string) {
	t.Helper()
	var got []string
	for _, lot := range h.See().State.Orders.Demand(newestOrder(h)).Lots {
		if lot.Count > 0 {
			got = append(got, fmt.Sprint(lot.Name, " ", lot.Net, "×", lot.Count))
		}
	}
	if strings.Join(got, ", ") != want {
		t.Errorf("the order has %q, want %q", got, want)
	}
}

func euroList(list string) orders.SupplierFile {
	f := millFile("Mill", list)
	f.Unit = "euro"
	return f
}

func fillBasket(h *nodetest.House, id string, codes ...string) {
	cmd := orders.FillBasket{Order: id}
	for _, code := range codes {
		cmd.Lines = append(cmd.Lines, orders.BasketLine{Code: code, Count: "2"})
	}
	h.Does(cmd)
}

func TestOpenOrderFollowsPriceList(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	list := func(rows string) orders.SupplierFile { return euroList("code,name,price\n" + rows) }
	id := ana.Does(orders.OpenOrder{SupplierFile: list("a,Apples,1\nb,Beans,1\nc,Carrots,1\nd,Dates,1\ne,Eggs,1\n")}).String()
	fillBasket(ana, id, "a", "b", "c", "d", "e")
	ana.Does(orders.ChangeOrderPrices{Order: id, Prices: []orders.ArticlePrice{{Code: "b", Net: "0.50"}}})
	ana.Does(orders.ImportCatalogue{Same: []string{"D"},
		SupplierFile: list("a,Apples,0.90\nb,Beans,1.10\nd,Medjool dates,1\ne,Endive,1\n")})
	wantDemand(t, ana, "Apples 90×2, Beans 50×2, Medjool dates 100×2")
	ana.Does(orders.ImportCatalogue{SupplierFile: list("a,Apples,0.70\n"), Keep: true, SkipOrders: []string{id}})
	wantDemand(t, ana, "Apples 90×2, Beans 50×2, Medjool dates 100×2")
}

func TestDetailsSurviveImports(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(orders.ImportCatalogue{SupplierFile: millFile("Mill", weeklyList)})
	cmd := orders.DescribeArticle{Supplier: "Mill", Article: "flour", Description: new("Stone-ground")}
	ana.Does(cmd)
	for _, c := range [][2]string{{"Flour", "Stone-ground"}, {"Peanuts", ""}} {
		ana.Does(orders.ImportCatalogue{SupplierFile: euroList("code,name,price\nflour," + c[0] + ",2\n")})
		supplier, article, err := cmd.Find(ana.See().State)
		if got := ana.See().State.Orders.DetailsOf(supplier, article).Description; err != nil || got != c[1] {
			t.Errorf("%s is described as %q: %v", c[0], got, err)
		}
	}
}

func TestPauseRemovesAndSkipsBaskets(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	id := ana.Does(weeklyOrder(ana)).String()
	fillBasket(ana, id, "flour")
	ana.Does(orders.RepeatBasket{Order: id})
	next := func(want string) {
		t.Helper()
		id = ana.Does(orders.OpenNextOrder{Order: id}).String()
		wantDemand(t, ana, want)
	}
	next("Flour 150×2")
	ana.Refuses(orders.PauseStanding{Order: id, Until: "2020-01-01"}, "order/pause-day")
	ana.Does(orders.PauseStanding{Order: id, Until: ana.Now().AddDate(0, 0, 21).Format(time.DateOnly)})
	wantDemand(t, ana, "")
	next("")
	next("Flour 150×2")
}

func TestEmptiesComeBackInAnyWeek(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	for range 2 {
		id := ana.Does(orders.OpenOrder{SupplierFile: euroList("code,name,price,deposit\nj,Juice,1,0.25\n")}).String()
		fillBasket(ana, id, "j")
		ana.Does(orders.CloseOrder{Order: id})
		ana.Does(orders.DeliverOrder{Order: id})
		ana.Does(orders.SettleOrder{Order: id})
	}
	cmd := orders.ReturnEmpties{Who: "Ana", Lines: []orders.EnteredLine{{Code: "juice", Count: "3"}}}
	ana.Sleep(7 * 24 * time.Hour)
	ana.Does(cmd)
	s := ana.See().State
	refund := slices.Collect(s.Ledger.Latest(1 << 62))[0]
	if day := s.YearEnv().DateOf(refund).Day; day < ana.See().Today()-1 {
		t.Errorf("the refund counts on %s, before the bottles came back", day)
	}
	ana.Refuses(cmd, "order/empties-count")
	v := ana.See()
	if got := v.State.Ledger.Account(newestOrder(ana).Account(v.Me.ID)).Balance; got != -500+75 {
		t.Errorf("the balance is %d", got)
	}
}

func TestCorrectedWeightLowersDelivery(t *testing.T) {
	ana := nodetest.FoundWith(t, nodetest.NewStreet(),
		start.FoundAs{Name: "Willow", As: "Ana", Units: []string{"euro"}, Template: "food"})
	id := ana.Does(orders.OpenOrder{SupplierFile: euroList("code,name,price,unit\nc,Cheese,10,kg\n")}).String()
	for typed, want := range map[string]int{"500": 1, "500 g": 0} {
		cmd := orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "c", Count: typed}}}
		if got := nodetest.Ask(ana, func(v *view.View) int { b, _ := cmd.Draft(v); return len(b.Doubts()) }); got != want {
			t.Errorf("%s raises %d doubts", typed, got)
		}
	}
	fillBasket(ana, id, "c")
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id})
	for i, typed := range []string{"21", "2.1"} {
		cmd := orders.DeliverOrder{Order: id, Add: true, Weights: []orders.PortionWeight{{Code: "c", Who: "Ana", Weight: typed}}}
		if got := nodetest.Ask(ana, func(v *view.View) []*reason.Reason { return cmd.Doubts(v) }); len(got) != 1-i {
			t.Errorf("%s kg raises the doubts %v", typed, got)
		}
		ana.Does(cmd)
	}
	if got := ana.See().State.Orders.Allocate(newestOrder(ana)).Gross; got != 2100 {
		t.Errorf("the supplier gets %d", got)
	}
}

func TestHouseholdSharesItsNotifications(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dee")
	bo, partner, all := others[0], others[1], append(others, ana)
	bo.Does(people.AddHelper{Helper: "Chi"})
	id := ana.Does(weeklyOrder(ana)).String()
	nodetest.AwaitSame(all...)
	fillBasket(bo, id, "flour")
	nodetest.AwaitSame(all...)
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id})
	nodetest.AwaitSame(all...)
	for h, want := range map[*nodetest.House]bool{bo: true, partner: true, others[2]: false} {
		told := nodetest.Ask(h, func(v *view.View) bool {
			notifications, _ := service.Notifications(v)
			return slices.ContainsFunc(notifications, func(n view.Notification) bool { return n.What.Code == "order/news-ready" })
		})
		if told != want {
			t.Errorf("%s is told of the delivery: %t", h.Name, told)
		}
	}
}

func TestVarietyStaysOrderedWhenItsSiblingSellsOut(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	const brown, white = "code,name,variety,price\nb,Rice,brown,2\no,Oats,,1\n", "w,Rice,white,2\n"
	fillBasket(ana, ana.Does(orders.OpenOrder{SupplierFile: euroList(brown + white)}).String(), "b")
	ana.Does(orders.ImportCatalogue{SupplierFile: euroList(brown)})
	wantDemand(t, ana, "Rice 200×2")
	ana.Does(orders.ImportCatalogue{SupplierFile: euroList(brown + white)})
	wantDemand(t, ana, "Rice, brown 200×2")
}

func TestLowCreditLimitLeavesAHelperTwoWeeksOfFood(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	nodetest.Decide([]string{"bylaw:" + member.CategorySet + "=food", "bylaw:credit-limit/euro=50"}, ana)
	if got := people.UsualTotals(ana.See().State.People); got[0].Amount != 20_000 {
		t.Errorf("the totals are %+v", got)
	}
}

func TestImplausibleArrivalIsDoubtedOnce(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	id := ana.Does(orders.OpenOrder{SupplierFile: euroList(dairyList)}).String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "eggs", Count: "2"}}})
	ana.Does(orders.CloseOrder{Order: id})
	deliver := func(quantity, net string, want int) orders.DeliverOrder {
		t.Helper()
		cmd := orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "eggs", Quantity: quantity, Net: net}}}
		if got := nodetest.Ask(ana, cmd.Doubts); len(got) != want {
			t.Errorf("%q at %q: got the doubts %v, want %d", quantity, net, got, want)
		}
		return cmd
	}
	deliver("6", "9.45", 0)
	deliver("7", "", 1)
	ana.Does(deliver("22", "31.50", 2))
	deliver("22", "31.50", 0)
}

func TestCorrectionsSurviveAWrongPriceList(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	list := func(rows string) orders.SupplierFile { return euroList("code,name,price\n" + rows) }
	const corrected = "b,Beans,1\nc,Carrots,1\n"
	id := ana.Does(orders.OpenOrder{SupplierFile: list("a,Apples,1\n" + corrected)}).String()
	fillBasket(ana, id, "a", "b", "c")
	ana.Does(orders.ChangeOrderPrices{Order: id, Prices: []orders.ArticlePrice{{Code: "b", Net: "0.50"}}})
	ana.Does(orders.AmendOrder{Order: id, Withdraw: []string{"c"}})
	for _, wrong := range []string{"r,Rye,3\n", "a,Rye,3\nb,Spelt,3\nc,Wheat,3\n", "r,Rye,3\n"} {
		ana.Does(orders.ImportCatalogue{SupplierFile: list(wrong)})
		wantDemand(t, ana, "")
		ana.Does(orders.ImportCatalogue{SupplierFile: list("a,Apples,0.90\n" + corrected)})
		wantDemand(t, ana, "Apples 90×2, Beans 50×2")
	}
	ana.Does(orders.AmendOrder{Order: id, Articles: []orders.ArticleCorrection{{Code: "c"}}})
	wantDemand(t, ana, "Apples 90×2, Beans 50×2, Carrots 100×2")
}

func TestSplitSeriesAsksWhichOrderWasMeant(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	cmd := weeklyOrder(ana)
	cmd.Series, cmd.Title = "Mill", "Friday"
	friday := ana.Does(cmd).String()
	cmd.Title = "Tuesday"
	tuesday := ana.Does(cmd).String()
	wantAsked := func(want bool) {
		t.Helper()
		o := newestOrder(ana)
		got := nodetest.Ask(ana, func(v *view.View) [2]bool {
			notifications, _ := service.Notifications(v)
			asks := func(r *reason.Reason) bool { return r.Code == "order/standing-split" }
			names := func(n view.Notification) bool { return n.What.Code == "order/series-split" }
			return [2]bool{slices.ContainsFunc(orders.BasketWarnings(v, o), asks), slices.ContainsFunc(notifications, names)}
		})
		if got != [2]bool{want, want} {
			t.Errorf("the member and the buyer are told: %v, want %t", got, want)
		}
	}
	fillBasket(ana, friday, "flour")
	ana.Does(orders.RepeatBasket{Order: friday})
	wantAsked(false)
	ana.Does(orders.EditOrder{Order: friday, Series: new("Friday")})
	wantAsked(true)
	ana.Does(orders.RepeatBasket{Order: friday})
	tuesday = ana.Does(orders.OpenNextOrder{Order: tuesday}).String()
	wantAsked(true)
	ana.Does(orders.RepeatBasket{Order: tuesday})
	wantAsked(false)
}

func TestEmptiesFromTheShelfComeBackOnce(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	id := ana.Does(orders.OpenOrder{SupplierFile: euroList("code,name,price,deposit\nj,Juice,1,0.25\n")}).String()
	fillBasket(ana, id, "j")
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id})
	ana.Does(orders.HandOut{Order: id, Portions: []orders.HandedPortion{{Code: "j", Who: "Ana", Quantity: "0"}}})
	ana.Does(orders.SettleOrder{Order: id})
	ana.Does(orders.ShelveSurplus{Order: id})
	nodetest.AwaitSame(ana, bo)
	booking := bo.Does(orders.TakeFromShelf{Items: []orders.TakenItem{{Code: "j", Quantity: "2"}}})
	nodetest.AwaitSame(ana, bo)
	balance := func() int64 { return ana.See().State.Ledger.Account(newestOrder(ana).Account(bo.See().Me.ID)).Balance }
	one := orders.ReturnEmpties{Who: "Bo", Lines: []orders.EnteredLine{{Code: "juice", Count: "1"}}}
	ana.Does(one)
	ana.Does(one)
	ana.Refuses(one, "order/empties-count")
	kept := balance()
	if ana.Does(orders.RefundBooking{Booking: booking.String()}); kept != -200 || balance() != 0 {
		t.Errorf("the balance is %d after the empties, and %d after the reversal", kept, balance())
	}
}

func TestLateBasketNamesWhoGetsLess(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	id := ana.Does(orders.OpenOrder{SupplierFile: euroList("code,name,price,case\nm,Milk,1,6\n")}).String()
	ana.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "m", Count: "6"}}})
	ana.Does(orders.CloseOrder{Order: id})
	for count, want := range map[string]int{"3": 1, "6": 0} {
		cmd := orders.EnterBasket{Order: id, Who: "Bo", Lines: []orders.EnteredLine{{Code: "m", Count: count}}}
		if got := nodetest.Ask(ana, cmd.Doubts); len(got) != want {
			t.Errorf("a basket of %s has the doubts %v", count, got)
		}
	}
}

func TestLimitOfZeroIsRefused(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(orders.ImportCatalogue{SupplierFile: euroList("code,name,price\nkale,Kale,2\n")})
	ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Code: "kale", Name: "Kale", Weighed: true, Price: "2", Add: "9"}}})
	for supplier, refusal := range map[string]string{"Mill": "order/limit-zero", "": "order/shelf-limit-zero"} {
		limit := func(typed string) orders.DescribeArticle {
			return orders.DescribeArticle{Supplier: supplier, Article: "kale", Limit: &typed}
		}
		ana.Does(limit("3"))
		ana.Refuses(limit("0"), "supplier/field", refusal)
		ana.Does(limit(""))
	}
}

func TestAddedPartyIsFoundByItsRecord(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	supplier := ana.Does(orders.AddSupplier{Name: "Mill"}).String()
	client := ana.Does(work.SaveClient{Client: "Elm", New: true, Address: new("2 Elm Road")}).String()
	ana.Does(orders.SetSupplierNote{Supplier: supplier, Note: "Back door"})
	ana.Does(work.SaveClient{Client: client, Rate: "30"})
	ana.Refuses(work.SaveClient{Client: supplier, Rate: "31"}, "client/none")
}
