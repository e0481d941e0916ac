package orders_test

import (
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

func TestOrderStartsWithTheTermsOfThePreviousOne(t *testing.T) {
	_, house, _ := nodetest.Willow(t, true)
	nodetest.Decide([]string{"fund:Garden,5 euro"}, house)
	house.Does(orders.OpenOrder{
		SupplierFile: webtest.SupplierFile(webtest.MillList), Markup: "5", Minimum: "20", Fund: "Garden",
	})
	first := webtest.LatestOrder(house)
	want := func(when string, markup, minimum int64, sameFund bool) {
		t.Helper()
		o := webtest.LatestOrder(house)
		if o.Markup != markup || o.Minimum != minimum || (o.Fund == first.Fund) != sameFund {
			t.Errorf("%s, the markup is %d, the minimum %d and the fund %v", when, o.Markup, o.Minimum, o.Fund)
		}
	}
	mill := orders.SupplierFile{Supplier: "Mill Farm"}
	house.Does(orders.OpenOrder{SupplierFile: mill})
	want("without terms", 50_000, 2000, true)
	house.Does(orders.OpenOrder{SupplierFile: mill, Minimum: "0"})
	want("with a minimum of 0", 50_000, 0, true)

	ana, at := webtest.OpenAsMember(t, house), "/orders/new?supplier="+first.Supplier.String()
	form, _ := webtest.FillForm(t, at, ana.Get(at), "open")
	ana.Submit(form)
	want("from the unchanged form", 50_000, 0, true)
	form, _ = webtest.FillForm(t, at, ana.Get(at), "open", "markup", "", "fund", "")
	ana.Submit(form)
	want("from the emptied form", 0, 0, false)
}

// TestWhateverOpensAnOrderCanBeEdited compares the records, the commands and the forms. The supplier and its unit are
// what the baskets are for, and articles have corrections of their own.
func TestWhateverOpensAnOrderCanBeEdited(t *testing.T) {
	exempt := []string{"SupplierFile", "Supplier", "Unit", "Articles", "Parts", "Catalogue", "Follows"}
	for _, pair := range [][2]any{{order.OpenBody{}, order.EditBody{}}, {orders.OpenOrder{}, orders.EditOrder{}}} {
		for f := range reflect.TypeOf(pair[0]).Fields() {
			if _, ok := reflect.TypeOf(pair[1]).FieldByName(f.Name); !ok && !slices.Contains(exempt, f.Name) {
				t.Errorf("%T lacks %s", pair[1], f.Name)
			}
		}
	}

	_, house, _ := nodetest.Willow(t, true)
	nodetest.Decide([]string{"fund:Garden,5 euro"}, house)
	id, _ := openWeeklyOrder(house, house)
	house.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "juice", Count: "1"}}})
	house.Does(orders.RepeatBasket{Order: id})
	house.Refuses(orders.EditOrder{Order: id, Series: new("Friday")}, "order/series-in-use")
	house.Does(orders.RepeatBasket{Order: id, Stop: true})
	ana, at := webtest.OpenAsMember(t, house), "/orders/"+id+"/edit"
	editing := ana.Get(at)
	for _, field := range regexp.MustCompile(` name="\w+"`).FindAllString(ana.Get("/orders/new?supplier=Mill+Farm"), -1) {
		if !strings.Contains(editing, field) && field != ` name="supplier"` {
			t.Errorf("the form for editing lacks%s", field)
		}
	}
	form, _ := webtest.FillForm(t, at, editing, "edit", "markup", "10", "series", "Friday")
	form.Values.Set("fund", "Garden")
	form.Values.Set("category", "Drinks")
	ana.Submit(form)
	o, s := webtest.LatestOrder(house), house.See().State
	if offered := slices.Collect(s.Orders.Offered(o)); o.Markup != 100_000 || o.Series != "Friday" ||
		o.Fund == s.People.Coop || len(offered) != 1 || o.Baskets != 1 {
		t.Errorf("the order is %+v, and offers %v", o, offered)
	}
	house.Does(orders.EditOrder{Order: id, Markup: new("10")})
	if usual := house.See().State.Orders.UsualOf(o); usual.Markup != o.Markup {
		t.Errorf("later orders have the terms %+v", usual)
	}
}

func TestTickOnAnOutdatedListIsRefused(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	id, _ := openWeeklyOrder(house, others[0])
	fillMillBaskets(id, house, others[0])
	house.Does(orders.CloseOrder{Order: id})
	house.Does(orders.DeliverOrder{Order: id})
	ana := webtest.OpenAsMember(t, house)
	seen := webtest.HiddenValue(ana.Get("/orders/pickup"), "seen")
	house.Does(orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{{Code: "flour", Quantity: "0"}}})
	webtest.WantText(t, ana.PostExpecting("/orders/pickup", http.StatusConflict, "do", "collect", "once", api.NewToken(),
		"order", id, "who", webtest.IDOf(house), "seen", seen), "has changed since this list was shown")
}

// TestSuppliersWeekTakesTenClicks starts each of two days on Home. Sending the order and printing the packing list are
// four clicks more than it makes.
func TestSuppliersWeekTakesTenClicks(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	_, house, _ := nodetest.Willow(t, true)
	id, _ := openWeeklyOrder(house, house)
	house.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "juice", Count: "2"}, {Code: "cheese", Count: "0.5"}}})
	house.Does(orders.CloseOrder{Order: id})
	ana := webtest.OpenTab(t, ctx, house)
	ana.Open("/")
	ana.Click("View order")
	ana.WantText("Mill Farm", "Send by email")

	house.Sleep(4*24*time.Hour + time.Hour)
	ana.Open("/")
	ana.Click("View order")
	ana.Enter("q:"+id+":juice", "1", "w:"+id+":"+webtest.IDOf(house)+":cheese", "520 g")
	ana.Click("Save delivery")
	ana.Enter("amount:"+id, "8.48")
	ana.Click("Save invoices")
	ana.WantText("From members’ accounts: €8.48")
	ana.Click("Finish the day")
	ana.WantText("The delivered orders are settled")
}
