package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
)

const weeklyList = "code,name,category,price\nflour,Flour,Baking,1.50 euro\njuice,Juice,Drinks,1.00 euro\n"

func inDays(h *nodetest.House, n int) string {
	return h.Now().AddDate(0, 0, n).Format("2006-01-02 15:04")
}

func weeklyOrder(h *nodetest.House) orders.OpenOrder {
	return orders.OpenOrder{SupplierFile: millFile("Mill", weeklyList), Title: "Groceries", Closes: inDays(h, 2),
		Pickup: inDays(h, 4), Repeat: true}
}

// byClosingDay makes an order's series go by its closing days, and open on the weekday on which it does.
func byClosingDay(cmd orders.OpenOrder) orders.OpenOrder {
	cmd.ByPickup = new(false)
	return cmd
}

func newestOrder(h *nodetest.House) order.Order {
	return slices.Collect(h.See().State.Orders.Latest())[0]
}

// wantOrderNotifications compares the codes of the notifications about orders, without their common prefix.
func wantOrderNotifications(t *testing.T, h *nodetest.House, want ...string) {
	t.Helper()
	got := nodetest.Ask(h, func(v *view.View) (codes []string) {
		all, _ := service.Notifications(v)
		for _, n := range all {
			if code, ok := strings.CutPrefix(n.What.Code, "order/"); ok {
				codes = append(codes, code)
			}
		}
		return codes
	})
	if !slices.Equal(got, want) {
		t.Errorf("%s is told %q, want %q", h.Name, got, want)
	}
}

func TestOrderStepsAreReported(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo, cmd := others[0], weeklyOrder(ana)
	cmd.Repeat, cmd.Minimum = false, "10"
	do := func(h *nodetest.House, cmd command.Command) record.ID {
		defer nodetest.AwaitSame(ana, bo)
		return h.Does(cmd)
	}
	id := do(ana, cmd).String()
	do(bo, orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "flour", Count: "2"}}})
	bo.Refuses(orders.EditOrder{Order: id, Title: new("Mine")}, "order/not-buyer")
	for code, bad := range map[string]orders.EditOrder{
		"order/unchanged": {Title: new("Groceries")}, "order/closes-past": {Closes: new(inDays(ana, -1))},
		"order/pickup-early": {Closes: new(inDays(ana, 5))}, "order/pickup": {Pickup: new("2099-05-17")},
		"order/repeat-deadline": {Closes: new(""), Repeat: new(true)}, "order/empty-field": {Title: new(" ")},
	} {
		bad.Order = id
		ana.Refuses(bad, code)
	}
	edit := do(ana, orders.EditOrder{Order: id, Title: new("Groceries"), Closes: new(inDays(ana, 3)),
		Pickup: new(inDays(ana, 5))})
	signed := nodetest.Ask(ana, func(v *view.View) (b order.EditBody) {
		ref, _ := v.Coop.History().Find(edit)
		_ = record.UnmarshalFields(v.Load(ref).Body, &b, member.Rules)
		return b
	})
	if signed.Changed != order.TermClosesAt|order.TermPickup || signed.Title != "" {
		t.Errorf("signed %+v", signed)
	}
	wantOrderNotifications(t, bo, "news-deadline", "news-pickup", "news-open")
	do(ana, orders.CloseOrder{Order: id})
	wantOrderNotifications(t, bo, "news-below-minimum", "news-pickup")
	ana.Refuses(orders.EditOrder{Order: id, Closes: new(inDays(ana, 1))}, "order/reopen-first")
	do(ana, orders.ReopenOrder{Order: id})
	wantOrderNotifications(t, bo, "news-reopened-until", "news-pickup", "news-open")
	do(ana, orders.EditOrder{Order: id, Minimum: new("")})
	bo.Sleep(60 * time.Hour)
	wantOrderNotifications(t, bo, "due-closing", "news-reopened-until", "news-pickup", "news-open")
	do(ana, orders.CloseOrder{Order: id})
	wantOrderNotifications(t, bo, "news-closed", "news-pickup")
	do(ana, orders.DeliverOrder{Order: id})
	do(ana, orders.DeliverOrder{Order: id, Add: true, Arrivals: []orders.ArticleArrival{{Code: "flour", Quantity: "1"}}})
	bo.Sleep(48 * time.Hour)
	wantOrderNotifications(t, bo, "due-pickup", "news-ready", "news-pickup")
}

func TestBreaksAreAnnounced(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	skip := orders.SkipOrderDates{Order: ana.Does(weeklyOrder(ana)).String(), First: "2090-12-24"}
	for _, want := range []string{"news-breaks", "news-no-breaks"} {
		ana.Does(skip)
		nodetest.AwaitSame(ana, others[0])
		wantOrderNotifications(t, others[0], want, "news-open")
		skip.Undo = true
	}
}

func TestNextOrderKeepsLocalTimes(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	at := func(typed string) time.Time {
		parsed, _ := time.ParseInLocation("2006-01-02 15:04", typed, berlin)
		return parsed
	}
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Sleep(at("2099-03-23 09:00").Sub(ana.Now())) // a Monday; summer time begins on the 29th
	cmd := byClosingDay(weeklyOrder(ana))
	cmd.Closes, cmd.Pickup = at("2099-03-25 18:00").Format(time.RFC3339), at("2099-03-27 16:00").Format(time.RFC3339)
	id := ana.Does(cmd).String()
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.ReopenOrder{Order: id, Closes: at("2099-03-26 10:00").Format(time.RFC3339)})
	for now, want := range map[string]string{
		"2099-03-24 12:00": "Groceries, 2099-04-01: 30 Mar 09h, 1 Apr 18h, 3 Apr 16h",
		"2099-04-01 16:00": "Groceries, 2099-04-01: 30 Mar 09h, 1 Apr 18h, 3 Apr 16h",
		"2099-04-01 17:30": "Groceries, 2099-04-08: 6 Apr 09h, 8 Apr 18h, 10 Apr 16h",
		"2099-10-23 12:00": "Groceries, 2099-10-28: 26 Oct 09h, 28 Oct 18h, 30 Oct 16h",
	} {
		next, _ := ana.See().State.NextOrder(newestOrder(ana), at(now))
		hour := func(millis int64) string { return time.UnixMilli(millis + 30_000).In(berlin).Format("2 Jan 15h") }
		got := fmt.Sprintf("%s: %s, %s, %s", next.Body.Title, hour(next.Opens.UnixMilli()), hour(next.Body.ClosesAt),
			hour(next.Body.Pickup))
		if got != want {
			t.Errorf("on %s the next order is %s, want %s", now, got, want)
		}
	}
}

func TestBuyersNodeOpensNextOrder(t *testing.T) {
	tier.Long(t)
	street, ana, _ := nodetest.Willow(t, true)
	second := nodetest.Join(t, street, ana.DeviceCode(time.Hour), "Second")
	street.Meet(ana, second)
	second.Await("joined", nodetest.Joined)
	first := ana.Does(byClosingDay(weeklyOrder(ana)))
	nodetest.AwaitSame(ana, second)
	opening := func(h *nodetest.House, after time.Duration) bool {
		return nodetest.Ask(h, func(v *view.View) bool {
			due, _ := v.Coop.Due(v.Device, v.Now.AddDate(0, 0, 7).Add(after))
			return slices.ContainsFunc(due, func(a coop.Automatic) bool { return a.Kind == order.KindOpen })
		})
	}
	if opening(ana, -time.Minute) || opening(ana, 0) == opening(second, 0) || !opening(second, 5*time.Minute) {
		t.Error("the devices do not take turns from the same time next week")
	}
	second.Close()
	ana.Sleep(8 * 24 * time.Hour)
	ana.Reopen()
	ana.Await("the next order", func(v *view.View) bool { return v.State.Orders.Orders.Len() == 2 })
	o := newestOrder(ana)
	if plan := ana.See().State.Orders.PlanOf(o.ID); plan.Follows != first || !plan.Repeat || !plan.Catalogue ||
		o.ClosesAt < ana.Now().UnixMilli() {
		t.Errorf("the next order is %+v with %+v", o, plan)
	}
	ana.Refuses(orders.OpenNextOrder{Order: first.String()}, "order/continued")
	ana.Does(orders.EditOrder{Order: o.ID.String(), Repeat: new(false)})
	if ana.Refuses(orders.OpenNextOrder{Order: o.ID.String()}, "order/no-repeat"); opening(ana, 0) {
		t.Error("the order still repeats")
	}
}

func TestNextOrderWithoutArticlesIsATask(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	cmd := weeklyOrder(ana)
	cmd.Categories = []string{"drinks"}
	id := ana.Does(cmd).String()
	ana.Does(orders.ImportCatalogue{SupplierFile: millFile("Mill", "code,name,price\nrye,Rye,1.00\n")})
	ana.Sleep(8 * 24 * time.Hour)
	ana.Refuses(orders.OpenNextOrder{Order: id}, "order/nothing-offered")
	tasks := nodetest.Ask(ana, service.Tasks)
	if !slices.ContainsFunc(tasks, func(l view.TaskList) bool { return l.Kind == orders.TaskNextOrder }) {
		t.Errorf("the tasks are %+v", tasks)
	}
}

func TestLargeOrderRefersToCatalogue(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(orders.ImportCatalogue{SupplierFile: millFile("Mill", weeklyList)})
	var list strings.Builder
	list.WriteString("code,name,price\n")
	for i := range order.MaxArticles + 1 {
		fmt.Fprintf(&list, "a%d,Article %d,1.00\n", i, i)
	}
	offered := func() int { return len(slices.Collect(ana.See().State.Orders.Offered(newestOrder(ana)))) }
	if ana.Does(orders.OpenOrder{SupplierFile: millFile("Mill", list.String())}); offered() != order.MaxArticles+1 {
		t.Errorf("the order of a price list offers %d articles", offered())
	}
	ids, err := ana.Do(t.Context(), orders.OpenOrder{SupplierFile: millFile("Mill", "")})
	if err != nil {
		t.Fatal(err)
	}
	size := nodetest.Ask(ana, func(v *view.View) int {
		ref, _ := v.Coop.History().Find(ids[0])
		return len(v.Load(ref).Body)
	})
	if len(ids) != 1 || size > 200 || offered() != order.MaxArticles+3 {
		t.Errorf("%d records, the first of %d bytes, offer %d articles", len(ids), size, offered())
	}
}

func TestSeriesGoesByPickupDaysByDefault(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	id := ana.Does(weeklyOrder(ana)).String()
	ana.Does(orders.EditOrder{Order: id, Title: new("Dry goods")})
	o := newestOrder(ana)
	next, _ := ana.See().State.NextOrder(o, ana.Now().Local())
	want := "Dry goods, " + time.UnixMilli(next.Body.Pickup).Format(time.DateOnly)
	if next.Body.Title != want || next.Opens.UnixMilli() != o.ClosesAt {
		t.Errorf("%q opens at %v, want %q when the first order closes", next.Body.Title, next.Opens, want)
	}
}

func TestNextOrderOpensWhenTheLastCloses(t *testing.T) {
	for _, own := range []bool{false, true} {
		ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
		cmd := byClosingDay(weeklyOrder(ana))
		if own {
			ana.Does(sales.AddOwnGoods{Name: "Mill", Unit: "euro"})
		} else {
			cmd.Closes = ana.Now().Add(8 * time.Hour).Format(time.RFC3339)
		}
		ana.Does(cmd)
		o := newestOrder(ana)
		next, _ := ana.See().State.NextOrder(o, ana.Now().Local())
		byPickup := next.Body.Title == "Groceries, "+time.UnixMilli(next.Body.Pickup).Format(time.DateOnly)
		if next.Opens.UnixMilli() != o.ClosesAt || byPickup != own {
			t.Errorf("own goods %t: %q opens at %v", own, next.Body.Title, next.Opens)
		}
	}
}
