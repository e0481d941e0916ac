package orders_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/books"
	"coop/node/service/orders"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// bakery returns a co-op in which Bo has attended a shift of two hours, and the page of his entry of 7:30 hours.
func bakery(t *testing.T) (ana, bo *nodetest.House, entry string) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo = others[0]
	shift := ana.Does(work.OpenShift{Title: "Sweep", Start: "2020-02-03 10:00", End: "12:00"})
	ana.Does(work.ConfirmShift{Shift: shift.String(), Attended: []string{"Bo"}})
	entry = "/hours/" + bo.Does(work.AddHours{Hours: "7:30", Note: "<b>Baking"}).String()
	nodetest.AwaitSame(ana, bo)
	return ana, bo, entry
}

func hoursPages(t *testing.T, ctx context.Context) {
	ana, _, entry := bakery(t)
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, ana).User, map[string]string{"hours": "/hours", "hours-entry": entry})
}

func hoursForms(t *testing.T, covered map[string]bool) {
	ana, _, entry := bakery(t)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	f.Send("/hours", "add", "hours", "2")
	f.Send("/hours", "shifts")
	f.Send("/hours", "confirm")
	f.Send(entry, "decline")
	f.Send(entry, "confirm")
	f.Send(entry, "correct", "hours", "7")
}

func TestDividendFollowsConfirmedHours(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	anas, bos, _ := bakery(t)
	c, ana, bo := webtest.BooksCoop{Ana: anas, Bo: bos, Chi: bos}, webtest.OpenAsMember(t, anas), webtest.OpenAsMember(t, bos)
	now := time.Now()
	month := time.Date(now.Year(), now.Month()-1, 1, 0, 0, 0, 0, time.UTC)
	day := month.Format(time.DateOnly)
	c.Do(anas, work.AddHours{Hours: "1:20", Day: day})
	c.Do(bos, work.AddHours{Hours: "4", Day: day})
	c.Do(bos, work.ReviewHours{All: true})
	webtest.WantText(t, ana.Get("/"), "Confirm 2 entries of hours worked")
	form, _ := webtest.FillForm(t, "/hours", ana.Get("/hours"), "confirm")
	if page := ana.Submit(form); strings.Contains(page, "<b>Baking") {
		t.Error("the note is not escaped")
	}
	c.Do(anas, orders.BookInvoice{
		Party: "Bank", New: true, Issued: true, Total: "100 euro", Number: new("1"), Day: day, Category: new("loans"),
	})
	webtest.WantText(t, bo.Get("/news"), "Ana confirmed 11:30 hours of your work")

	nodetest.Decide([]string{"office:Bo,auditor", "bylaw:period-first=" + month.Format("200601")}, anas, bos)
	bos.Await("the period is closed", func(v *view.View) bool { return v.State.Committed.Books.Closed() > 0 })
	c.Do(bos, books.SignPeriod{Period: "1"})
	const link = "/decisions/new?what=dividend"
	propose := func(surplus string) string {
		form, _ := webtest.FillForm(t, link, bo.Get(link), "look", "amount", "100", "unit", "euro", "from", "1", "to", "1",
			"basis", "hours", "surplus", surplus)
		return bo.Submit(form)
	}
	if page := propose("within-surplus"); strings.Contains(page, "divided by their hours") {
		t.Error("a dividend from a loan needs no confirmation")
	}
	webtest.WantText(t, propose("above-surplus"), "divided by their hours", "even if that is more than the surplus")
	nodetest.Decide([]string{"dividend:100 euro,1,1,hours,100,,above-surplus"}, anas, bos)
	c.Sync()
	d, _ := bos.See().State.Books.Dividends.Get(0)
	webtest.WantText(t, bo.Get("/dividends/"+d.ID.String()), "Hours in period 14:00", "€100.00 × 4:00 ÷ 5:20 = €75.00")
}

func TestHoursPageSumsTheUsersWeek(t *testing.T) {
	ana, bo, _ := bakery(t)
	bo.Does(work.AddHours{Hours: "1:15"})
	bo.Does(work.AddHours{Hours: "3", Day: bo.Now().AddDate(0, 0, -7).Format(time.DateOnly)})
	webtest.WantText(t, webtest.OpenAsMember(t, bo).Get("/hours"), "This week 8:45")
	webtest.WantText(t, webtest.OpenAsMember(t, ana).Get("/hours"), "This week 0:00")
}
