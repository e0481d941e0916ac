package wish_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/desk"
	"coop/node/start"
	"coop/node/wish"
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

func euroList(list string) wish.SupplierFile {
	f := millFile("Mill", list)
	f.Unit = "euro"
	return f
}

func fillBasket(h *nodetest.House, id string, codes ...string) {
	cmd := wish.FillBasket{Order: id}
	for _, code := range codes {
		cmd.Lines = append(cmd.Lines, wish.BasketLine{Code: code, Count: "2"})
	}
	h.Does(cmd)
}

func TestOpenOrderFollowsPriceList(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	list := func(rows string) wish.SupplierFile { return euroList("code,name,price\n" + rows) }
	id := ana.Does(wish.OpenOrder{SupplierFile: list("a,Apples,1\nb,Beans,1\nc,Carrots,1\nd,Dates,1\ne,Eggs,1\n")}).String()
	fillBasket(ana, id, "a", "b", "c", "d", "e")
	ana.Does(wish.ChangeOrderPrices{Order: id, Prices: []wish.ArticlePrice{{Code: "b", Net: "0.50"}}})
	ana.Does(wish.ImportCatalogue{Same: []string{"D"},
		SupplierFile: list("a,Apples,0.90\nb,Beans,1.10\nd,Medjool dates,1\ne,Endive,1\n")})
	wantDemand(t, ana, "Apples 90×2, Beans 50×2, Medjool dates 100×2")
	ana.Does(wish.ImportCatalogue{SupplierFile: list("a,Apples,0.70\n"), Keep: true, SkipOrders: []string{id}})
	wantDemand(t, ana, "Apples 90×2, Beans 50×2, Medjool dates 100×2")
}

func TestDetailsSurviveImports(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(wish.ImportCatalogue{SupplierFile: millFile("Mill", weeklyList)})
	cmd := wish.DescribeArticle{Supplier: "Mill", Article: "flour", Description: new("Stone-ground")}
	ana.Does(cmd)
	for _, c := range [][2]string{{"Flour", "Stone-ground"}, {"Peanuts", ""}} {
		ana.Does(wish.ImportCatalogue{SupplierFile: euroList("code,name,price\nflour," + c[0] + ",2\n")})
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
	ana.Does(wish.RepeatBasket{Order: id})
	next := func(want string) {
		t.Helper()
		id = ana.Does(wish.OpenNextOrder{Order: id}).String()
		wantDemand(t, ana, want)
	}
	next("Flour 150×2")
	ana.Refuses(wish.PauseStanding{Order: id, Until: "2020-01-01"}, "order/pause-day")
	ana.Does(wish.PauseStanding{Order: id, Until: ana.Now().AddDate(0, 0, 21).Format(time.DateOnly)})
	wantDemand(t, ana, "")
	next("")
	next("Flour 150×2")
}

func TestEmptiesComeBackInAnyWeek(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	for range 2 {
		id := ana.Does(wish.OpenOrder{SupplierFile: euroList("code,name,price,deposit\nj,Juice,1,0.25\n")}).String()
		fillBasket(ana, id, "j")
		ana.Does(wish.CloseOrder{Order: id})
		ana.Does(wish.DeliverOrder{Order: id})
		ana.Does(wish.SettleOrder{Order: id})
	}
	cmd := wish.ReturnEmpties{Who: "Ana", Lines: []wish.EnteredLine{{Code: "juice", Count: "3"}}}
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
	id := ana.Does(wish.OpenOrder{SupplierFile: euroList("code,name,price,unit\nc,Cheese,10,kg\n")}).String()
	for typed, want := range map[string]int{"500": 1, "500 g": 0} {
		cmd := wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "c", Count: typed}}}
		if got := nodetest.Ask(ana, func(v *desk.View) int { b, _ := cmd.Draft(v); return len(b.Doubts()) }); got != want {
			t.Errorf("%s raises %d doubts", typed, got)
		}
	}
	fillBasket(ana, id, "c")
	ana.Does(wish.CloseOrder{Order: id})
	ana.Does(wish.DeliverOrder{Order: id})
	for i, typed := range []string{"21", "2.1"} {
		cmd := wish.DeliverOrder{Order: id, Add: true, Weights: []wish.PortionWeight{{Code: "c", Who: "Ana", Weight: typed}}}
		if got := nodetest.Ask(ana, func(v *desk.View) []*reason.Reason { return cmd.Doubts(v) }); len(got) != 1-i {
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
	bo.Does(wish.AddHelper{Helper: "Chi"})
	id := ana.Does(weeklyOrder(ana)).String()
	nodetest.AwaitSame(all...)
	fillBasket(bo, id, "flour")
	nodetest.AwaitSame(all...)
	ana.Does(wish.CloseOrder{Order: id})
	ana.Does(wish.DeliverOrder{Order: id})
	nodetest.AwaitSame(all...)
	for h, want := range map[*nodetest.House]bool{bo: true, partner: true, others[2]: false} {
		told := nodetest.Ask(h, func(v *desk.View) bool {
			notifications, _ := v.Notifications()
			return slices.ContainsFunc(notifications, func(n desk.Notification) bool { return n.What.Code == "order/news-ready" })
		})
		if told != want {
			t.Errorf("%s is told of the delivery: %t", h.Name, told)
		}
	}
}

func TestVarietyStaysOrderedWhenItsSiblingSellsOut(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	const brown, white = "code,name,variety,price\nb,Rice,brown,2\no,Oats,,1\n", "w,Rice,white,2\n"
	fillBasket(ana, ana.Does(wish.OpenOrder{SupplierFile: euroList(brown + white)}).String(), "b")
	ana.Does(wish.ImportCatalogue{SupplierFile: euroList(brown)})
	wantDemand(t, ana, "Rice 200×2")
	ana.Does(wish.ImportCatalogue{SupplierFile: euroList(brown + white)})
	wantDemand(t, ana, "Rice, brown 200×2")
}

func TestLowCreditLimitLeavesAHelperTwoWeeksOfFood(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	nodetest.Decide([]string{"bylaw:" + member.CategorySet + "=food", "bylaw:credit-limit/euro=50"}, ana)
	if got := wish.UsualTotals(ana.See().State.People); got[0].Amount != 20_000 {
		t.Errorf("the totals are %+v", got)
	}
}

func TestImplausibleArrivalIsDoubtedOnce(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	id := ana.Does(wish.OpenOrder{SupplierFile: euroList(dairyList)}).String()
	ana.Does(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "eggs", Count: "2"}}})
	ana.Does(wish.CloseOrder{Order: id})
	deliver := func(quantity, net string, want int) wish.DeliverOrder {
		t.Helper()
		cmd := wish.DeliverOrder{Order: id, Arrivals: []wish.ArticleArrival{{Code: "eggs", Quantity: quantity, Net: net}}}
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
	list := func(rows string) wish.SupplierFile { return euroList("code,name,price\n" + rows) }
	const corrected = "b,Beans,1\nc,Carrots,1\n"
	id := ana.Does(wish.OpenOrder{SupplierFile: list("a,Apples,1\n" + corrected)}).String()
	fillBasket(ana, id, "a", "b", "c")
	ana.Does(wish.ChangeOrderPrices{Order: id, Prices: []wish.ArticlePrice{{Code: "b", Net: "0.50"}}})
	ana.Does(wish.AmendOrder{Order: id, Withdraw: []string{"c"}})
	for _, wrong := range []string{"r,Rye,3\n", "a,Rye,3\nb,Spelt,3\nc,Wheat,3\n", "r,Rye,3\n"} {
		ana.Does(wish.ImportCatalogue{SupplierFile: list(wrong)})
		wantDemand(t, ana, "")
		ana.Does(wish.ImportCatalogue{SupplierFile: list("a,Apples,0.90\n" + corrected)})
		wantDemand(t, ana, "Apples 90×2, Beans 50×2")
	}
	ana.Does(wish.AmendOrder{Order: id, Articles: []wish.ArticleCorrection{{Code: "c"}}})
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
		got := nodetest.Ask(ana, func(v *desk.View) [2]bool {
			notifications, _ := v.Notifications()
			asks := func(r *reason.Reason) bool { return r.Code == "order/standing-split" }
			names := func(n desk.Notification) bool { return n.What.Code == "order/series-split" }
			return [2]bool{slices.ContainsFunc(v.BasketWarnings(o), asks), slices.ContainsFunc(notifications, names)}
		})
		if got != [2]bool{want, want} {
			t.Errorf("the member and the buyer are told: %v, want %t", got, want)
		}
	}
	fillBasket(ana, friday, "flour")
	ana.Does(wish.RepeatBasket{Order: friday})
	wantAsked(false)
	ana.Does(wish.EditOrder{Order: friday, Series: new("Friday")})
	wantAsked(true)
	ana.Does(wish.RepeatBasket{Order: friday})
	tuesday = ana.Does(wish.OpenNextOrder{Order: tuesday}).String()
	wantAsked(true)
	ana.Does(wish.RepeatBasket{Order: tuesday})
	wantAsked(false)
}

func TestEmptiesFromTheShelfComeBackOnce(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	id := ana.Does(wish.OpenOrder{SupplierFile: euroList("code,name,price,deposit\nj,Juice,1,0.25\n")}).String()
	fillBasket(ana, id, "j")
	ana.Does(wish.CloseOrder{Order: id})
	ana.Does(wish.DeliverOrder{Order: id})
	ana.Does(wish.HandOut{Order: id, Portions: []wish.HandedPortion{{Code: "j", Who: "Ana", Quantity: "0"}}})
	ana.Does(wish.SettleOrder{Order: id})
	ana.Does(wish.ShelveSurplus{Order: id})
	nodetest.AwaitSame(ana, bo)
	booking := bo.Does(wish.TakeFromShelf{Items: []wish.TakenItem{{Code: "j", Quantity: "2"}}})
	nodetest.AwaitSame(ana, bo)
	balance := func() int64 { return ana.See().State.Ledger.Account(newestOrder(ana).Account(bo.See().Me.ID)).Balance }
	one := wish.ReturnEmpties{Who: "Bo", Lines: []wish.EnteredLine{{Code: "juice", Count: "1"}}}
	ana.Does(one)
	ana.Does(one)
	ana.Refuses(one, "order/empties-count")
	kept := balance()
	if ana.Does(wish.RefundBooking{Booking: booking.String()}); kept != -200 || balance() != 0 {
		t.Errorf("the balance is %d after the empties, and %d after the reversal", kept, balance())
	}
}

func TestLateBasketNamesWhoGetsLess(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	id := ana.Does(wish.OpenOrder{SupplierFile: euroList("code,name,price,case\nm,Milk,1,6\n")}).String()
	ana.Does(wish.FillBasket{Order: id, Lines: []wish.BasketLine{{Code: "m", Count: "6"}}})
	ana.Does(wish.CloseOrder{Order: id})
	for count, want := range map[string]int{"3": 1, "6": 0} {
		cmd := wish.EnterBasket{Order: id, Who: "Bo", Lines: []wish.EnteredLine{{Code: "m", Count: count}}}
		if got := nodetest.Ask(ana, cmd.Doubts); len(got) != want {
			t.Errorf("a basket of %s has the doubts %v", count, got)
		}
	}
}

func TestLimitOfZeroIsRefused(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(wish.ImportCatalogue{SupplierFile: euroList("code,name,price\nkale,Kale,2\n")})
	ana.Does(wish.StockShelf{Items: []wish.ShelfItem{{Code: "kale", Name: "Kale", Weighed: true, Price: "2", Add: "9"}}})
	for supplier, refusal := range map[string]string{"Mill": "order/limit-zero", "": "order/shelf-limit-zero"} {
		limit := func(typed string) wish.DescribeArticle {
			return wish.DescribeArticle{Supplier: supplier, Article: "kale", Limit: &typed}
		}
		ana.Does(limit("3"))
		ana.Refuses(limit("0"), "supplier/field", refusal)
		ana.Does(limit(""))
	}
}

func TestAddedPartyIsFoundByItsRecord(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	supplier := ana.Does(wish.AddSupplier{Name: "Mill"}).String()
	client := ana.Does(wish.SaveClient{Client: "Elm", New: true, Address: new("2 Elm Road")}).String()
	ana.Does(wish.SetSupplierNote{Supplier: supplier, Note: "Back door"})
	ana.Does(wish.SaveClient{Client: client, Rate: "30"})
	ana.Refuses(wish.SaveClient{Client: supplier, Rate: "31"}, "client/none")
}
