package orders_test

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// openWeeklyOrder opens a repeating order without a day in its title, and returns its ID and its pickup day.
func openWeeklyOrder(ana, bo *nodetest.House) (id, day string) {
	day = ana.Now().AddDate(0, 0, 4).Format("2006-01-02")
	id = ana.Does(orders.OpenOrder{SupplierFile: webtest.SupplierFile(webtest.MillList), Title: "Groceries", Repeat: true,
		Closes: ana.Now().AddDate(0, 0, 2).Format("2006-01-02") + " 18:00", Pickup: day + " 16:00",
		ByPickup: new(false)}).String()
	nodetest.AwaitSame(ana, bo)
	return id, day
}

func weeklyOrderPages(t *testing.T, ctx context.Context) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	ana := webtest.OpenTab(t, ctx, house).User
	id, _ := openWeeklyOrder(house, others[0])
	fillMillBaskets(id, house, others[0])
	house.Does(orders.CloseOrder{Order: id})
	house.Does(orders.SkipOrderDates{Order: id, First: "2090-12-24", Last: "2091-01-06"})
	webtest.CheckPages(t, ctx, ana, map[string]string{"order-edit": "/orders/" + id + "/edit"})
	house.Does(orders.CollectOrder{Order: id, Who: []string{"Ana"}})
	webtest.CheckPages(t, ctx, ana, map[string]string{"order-pickup": "/orders/pickup"})
}

func weeklyOrderForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	id, day := openWeeklyOrder(ana, others[0])
	at := "/orders/" + id + "/edit"
	f.Send(at, "edit", "pickup", day+"T17:00")
	holiday := ana.Now().AddDate(0, 0, 11).Format("2006-01-02")
	f.Send(at, "skip", "first", holiday, "last", holiday)
	f.Send(at, "unskip")
	fillMillBaskets(id, ana, others[0])
	ana.Does(orders.AmendOrder{Order: id, Withdraw: []string{"cheese"}})
	f.Send("/orders/"+id, "drop")
	ana.Does(orders.CloseOrder{Order: id})
	f.Send(at, "reopen")
	f.Send(f.Send(at, "next")+"/edit", "stop")
	ana.Does(orders.CloseOrder{Order: id})
	ana.Does(orders.DeliverOrder{Order: id})
	f.Send("/orders/pickup?day="+day, "collect")
	f.Send("/orders/"+id+"/lists?list=members", "collect")
	f.Send("/orders/"+id+"/review", "invoice", "amount", "18.50")
}

func TestStaleOrderFormKeepsOtherChanges(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: map[string]bool{}}
	id, _ := openWeeklyOrder(ana, others[0])
	ana.Does(orders.EditOrder{Order: id, Title: new("Dry goods"), ByPickup: new(false)})
	f.Post("/orders/"+id+"/edit", "do", "edit", "once", api.NewToken(), "title", "Groceries",
		"shown-title", "Groceries", "note", "Bring bags", "shown-note", "")
	if o := webtest.LatestOrder(ana); o.Title != "Dry goods" || o.Note != "Bring bags" || o.ClosesAt == 0 {
		t.Errorf("the order is %+v", o)
	}
}

func TestOrderPageShowsThePickupTime(t *testing.T) {
	_, house, others := nodetest.Willow(t, true, "Bo")
	ana := webtest.OpenAsMember(t, house)
	id, _ := openWeeklyOrder(house, others[0])
	webtest.WantText(t, ana.Get("/orders/"+id), "Save basket", "Pickup: ", "16:00")
	fillMillBaskets(id, house, others[0])
	house.Does(orders.CloseOrder{Order: id})
	webtest.WantText(t, ana.Get("/orders/"+id), "Your goods", "Pickup: ", "16:00")
}

func TestReminderOfAnOrderHasOneTime(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	id, _ := openWeeklyOrder(ana, others[0])
	fillMillBaskets(id, ana, others[0])
	bo := webtest.OpenAsMember(t, others[0])
	wantOneTime := func(date time.Time, sentence string) {
		t.Helper()
		others[0].Sleep(date.Add(-time.Hour).Sub(others[0].Now()))
		row := regexp.MustCompile(sentence + `(?s).*?</a>(.*?)</li>`).FindStringSubmatch(bo.Get("/news"))
		if row == nil || strings.Contains(row[1], "<time") {
			t.Errorf("the reminder is %q, want no time after its sentence", row)
		}
	}
	o := webtest.LatestOrder(ana)
	wantOneTime(time.UnixMilli(o.ClosesAt), `The order [^<]* closes `)
	ana.Does(orders.CloseOrder{Order: id})
	nodetest.AwaitSame(ana, others[0])
	wantOneTime(time.UnixMilli(ana.See().State.Orders.PlanOf(o.ID).Pickup), `The pickup for the order `)
}
