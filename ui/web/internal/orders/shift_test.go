package orders_test

import (
	"context"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/work"
	"coop/ui/web/internal/webtest"
)

func shiftPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	id := webtest.DailyShift(ana)
	nodetest.AwaitSame(ana, others[0])
	others[0].Does(work.JoinShift{Shift: id, Date: 2})
	nodetest.AwaitSame(ana, others[0])
	a := webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"shifts": "/shifts", "shift-new": "/shifts/new", "shift": "/shifts/" + id,
		"shift-edit": "/shifts/" + id + "/edit", "shift-move": "/shifts/" + id + "/edit?date=2",
	})
}

func shiftForms(t *testing.T, covered map[string]bool) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	a := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	day := ana.Now().AddDate(0, 0, 3).Format(time.DateOnly)
	page := a.Send("/shifts/new", "", "title", "Sweep", "day", day, "start", "22:00", "end", "01:00")
	a.Send(page, "join")
	a.Send(page+"/edit", "save", "places", "3")
	a.Send(page+"/edit?date=1", "move", "start", "21:00")
	a.Send(page, "leave")
	a.Send(page, "cancel")
	a.Send("/shifts/"+webtest.DailyShift(ana), "confirm", "who", "Bo")
}

// TestShiftLeadsFromWaitingListToPoints follows a shift from the waiting list to its points.
func TestShiftLeadsFromWaitingListToPoints(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	all := append(others, ana)
	a, bo, chiara := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0]), webtest.OpenAsMember(t, others[1])
	id := webtest.DailyShift(ana)
	act := func(p *webtest.User, do, date string, more ...string) {
		nodetest.AwaitSame(all...)
		p.Post("/shifts/"+id, append([]string{"do", do, "shift", id, "date", date}, more...)...)
		nodetest.AwaitSame(all...)
	}
	act(bo, "join", "2")
	act(chiara, "join", "2")
	webtest.WantOnPage(t, chiara, "/shifts", "You are on the waiting list.")
	act(bo, "leave", "2")
	webtest.WantOnPage(t, chiara, "/shifts", "You have a place.")
	webtest.WantOnPage(t, chiara, "/news", "A place became free")
	act(a, "cancel", "2")
	webtest.WantOnPage(t, chiara, "/news", "was cancelled")

	act(a, "confirm", "1", "who", "Bo")
	webtest.WantOnPage(t, bo, "/shifts?day="+ana.Now().AddDate(0, 0, -1).Format(time.DateOnly), "Your points: 2")
	webtest.WantOnPage(t, bo, "/shifts/"+id, "Confirm that Ana attended")
}
