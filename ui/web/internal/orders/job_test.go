package orders_test

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// couriers is a worker co-op that cleans and delivers. Ana plans, and Ines and Wei work.
type couriers struct {
	t              *testing.T
	Ana, Ines, Wei *nodetest.House
}

func newCouriers(t *testing.T) couriers {
	founded := webtest.NewTemplateCoop(t, "worker")
	c := couriers{t, founded.Ana, founded.Guest("Ines"), founded.Guest("Wei")}
	nodetest.Decide([]string{"members:Ines,Wei"}, c.Ana)
	webtest.PublishCleaning(c.Ana)
	c.Ana.Does(work.SaveService{Title: new("Cargo delivery"), Price: "18"})
	c.sync()
	return c
}

func (c couriers) sync() { nodetest.AwaitSame(c.Ana, c.Ines, c.Wei) }

// book has Ana enter a job, and returns its page.
func (c couriers) book(title string, days int, from, until, worker string, addresses ...string) string {
	act := c.Ana.Does(work.BookJob{
		Service: title, From: daysFromNow(days) + " " + from, Until: until, Workers: []string{worker},
		CustomerFields: work.CustomerFields{
			Name: new("Nora Quinn"), Contact: new("07700 900 142"), Addresses: &addresses,
			Note: new("Door code 4417. The vacuum is under the stairs."),
		},
	})
	c.sync()
	job := nodetest.Ask(c.Ana, func(v *view.View) record.ID {
		job, _ := work.JobBookedBy(v, act)
		return job
	})
	return jobPath(job, days)
}

func jobPath(job record.ID, days int) string {
	return "/jobs/" + job.String() + "/" + daysFromNow(days)
}

func visitAt(path string) work.JobVisit { return work.JobVisit{Job: strings.Split(path, "/")[2]} }

func jobPages(t *testing.T, ctx context.Context) {
	c := newCouriers(t)
	linden := c.book("Home cleaning", 0, "08:00", "11:00", "Ines", "18 Linden Street, flat 4")
	c.book("Home cleaning", 0, "15:00", "17:00", "Ines", "2 Beacon Court")
	c.Wei.Does(work.RecordVisit{JobVisit: visitAt(c.book("Cargo delivery", 0, "08:30", "10:00", "Wei", "9 Rope Walk"))})
	c.book("Cargo delivery", 0, "10:30", "12:00", "Wei", "63 Harbour Street", "5 Orchard Row")
	mill := c.book("Cargo delivery", 1, "12:00", "13:00", "Wei", "3 Mill Lane", "40 Dock Road")
	c.Wei.Does(work.DeclineVisit{JobVisit: visitAt(mill)})
	c.Ana.Does(work.ChangeVisit{JobVisit: visitAt(c.book("Home cleaning", 1, "08:00", "10:00", "Ines", "Elm School")), From: "09:00"})
	taken := c.book("Home cleaning", 1, "13:00", "15:00", "Ines", "11 Kiln Yard")
	c.Ana.Does(work.ChangeVisit{JobVisit: visitAt(taken), Workers: &[]string{"Wei"}})
	c.Ana.Does(work.AddHours{Hours: "8", Kind: "leave"})
	c.sync()
	request := webtest.BookCleaning(t, c.Ana, "Omar Haddad", "7 Quarry Hill", 2)
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, c.Ana).User, map[string]string{
		"job-day": "/jobs", "job-book": "/jobs/book", "job-booking": "/jobs/requests/" + request.String(),
		"job-booked-planner": linden,
	})
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, c.Ines).User, map[string]string{
		"job-booked": linden, "home-worker": "/", "money-worker": "/money",
	})
}

func jobForms(t *testing.T, covered map[string]bool) {
	c := newCouriers(t)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, c.Ana), T: t, Covered: covered}
	f.Send("/jobs/book", "save", "start", "09:00", "name", "Nora Quinn")
	f.Send("/jobs", "assign", "workers", webtest.IDOf(c.Ines))
	webtest.BookCleaning(t, c.Ana, "Omar Haddad", "7 Quarry Hill", 2)
	f.Send("/jobs", "accept")
	job := c.book("Cargo delivery", 0, "08:00", "09:00", "Ana", "9 Rope Walk")
	f.Send(job, "price", "quantity", "2")
	f.Send(job, "customer", "note", "Ring twice")
	c.Ana.Does(work.RecordVisit{JobVisit: visitAt(job)})
	f.Send(job, "undo")
}

// TestBookingIsAcceptedInOneClickAndDoneInOne uses a phone's screen, where both buttons must need no scrolling.
func TestBookingIsAcceptedInOneClickAndDoneInOne(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	webtest.Run(t, ctx, chromedp.EmulateViewport(375, 667))
	c := newCouriers(t)
	c.book("Cargo delivery", 0, "13:00", "15:00", "Ana", "9 Rope Walk")
	c.book("Cargo delivery", 0, "17:00", "18:00", "Wei", "63 Harbour Street")
	job := client.JobID(webtest.BookCleaning(t, c.Ana, "Omar Haddad", "7 Quarry Hill", 0))
	wantOnFirstScreen := func(action string) {
		t.Helper()
		script := `document.querySelector('button[value=` + action + `]').getBoundingClientRect().bottom <
			document.querySelector('#nav').getBoundingClientRect().top`
		if !webtest.Evaluate[bool](t, ctx, script) {
			t.Errorf("the button %q is not on the first screen", action)
		}
	}

	ana := webtest.OpenTab(t, ctx, c.Ana)
	ana.Open("/jobs")
	wantOnFirstScreen("accept")
	ana.Click("Accept") // Ines is the only one who is free
	ana.WantText("The booking is accepted.")
	c.sync()

	ines := webtest.OpenTab(t, ctx, c.Ines)
	ines.Open("/")
	ines.WantText("Today, Ines", "7 Quarry Hill", "Home cleaning · Omar Haddad", "We have a cat")
	wantOnFirstScreen("visit")
	ines.Click("Done")
	ines.WantText("Undo")
	c.sync()
	if !c.Ana.See().State.Hours.IsDone(job) {
		t.Error("the job is not done")
	}
	webtest.CheckPageTexts(t, ana.User, "/jobs", "1 booked job is done, for €84.00", "Confirm and invoice")
}

func TestOnlyPlannersAndItsWorkerSeeAJobsCustomer(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	job := c.book("Home cleaning", 0, "08:00", "11:00", "Ines", "18 Linden Street")
	request := webtest.BookCleaning(t, c.Ana, "Omar Haddad", "7 <b>Quarry Hill", 2)
	ines, wei := webtest.OpenAsMember(t, c.Ines), webtest.OpenAsMember(t, c.Wei)
	page := ines.Get(job)
	webtest.WantText(t, page, "18 Linden Street", "Nora Quinn", "Door code 4417", "Your copy is erased on")
	webtest.WantNoText(t, page, "Change price", "Cancel job")
	if !strings.Contains(page, `href="tel:07700900142"`) || !strings.Contains(page, "<title>Home cleaning") {
		t.Error("the page does not link to the phone number, or its title is not the service's")
	}
	for _, path := range []string{"/", "/jobs", "/jobs/week", job, "/hours", "/hours/month", "/news"} {
		webtest.WantNoText(t, wei.Get(path), "Linden", "Nora", "4417")
	}
	webtest.WantText(t, webtest.OpenAsMember(t, c.Ana).Get("/jobs/requests/"+request.String()), "7 <b>Quarry Hill")
}

func TestWorkerWhoCannotComeIsReplacedFromTheDay(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	job := c.book("Cargo delivery", 1, "12:00", "13:00", "Wei", "3 Mill Lane", "40 Dock Road")
	ana, ines, wei := webtest.OpenAsMember(t, c.Ana), webtest.OpenAsMember(t, c.Ines), webtest.OpenAsMember(t, c.Wei)
	webtest.CheckPageTexts(t, wei, job, "!Done")
	send(t, wei, job, "decline")
	webtest.CheckPageTexts(t, wei, "/", "Tomorrow", "You said that you can’t come")
	c.sync()
	webtest.CheckPageTexts(t, ana, "/jobs", "Needs a worker", "Wei can’t come", "3 Mill Lane → 40 Dock Road", "Wei (busy)")
	webtest.WantNoText(t, send(t, ana, "/jobs", "assign", "workers", webtest.IDOf(c.Ines)), "Needs a worker")
	c.sync()
	webtest.CheckPageTexts(t, ines, "/", "3 Mill Lane")

	send(t, ana, job, "save", "start", "11:00")
	c.sync()
	webtest.CheckPageTexts(t, ines, "/", "Moved from 12:00 by Ana")
	send(t, ana, job, "save", "workers", webtest.IDOf(c.Ana))
	c.sync()
	webtest.CheckPageTexts(t, ines, "/", "Don’t go. Ana gave it to Ana.", "!Mill Lane")
}

func TestPastJobStaysOnThePlanUntilItIsDoneOrCancelled(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	job := c.book("Cargo delivery", -60, "12:00", "13:00", "Wei", "3 Mill Lane")
	ana, wei := webtest.OpenAsMember(t, c.Ana), webtest.OpenAsMember(t, c.Wei)
	const heading = "Past jobs that are not done"
	webtest.CheckPageTexts(t, ana, "/jobs", heading, "3 Mill Lane")
	webtest.WantText(t, send(t, wei, job, "visit"), "You recorded 1:00 hours")
	webtest.WantText(t, send(t, wei, job, "visit", "hours", "1:30"), "You recorded 1:30 hours")
	c.sync()
	webtest.CheckPageTexts(t, ana, "/jobs", "!"+heading, "1 booked job is done, for €18.00")
	send(t, wei, job, "undo")
	c.sync()
	webtest.CheckPageTexts(t, ana, "/jobs", heading, "!is done, for")
	send(t, ana, job, "cancel")
	webtest.CheckPageTexts(t, ana, "/jobs", "!"+heading)
}

func TestPlannerAnswersBookingsAndRequestsToCancel(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	ana := webtest.OpenAsMember(t, c.Ana)
	declined := webtest.BookCleaning(t, c.Ana, "Lena Fischer", "21 Canal Walk", 2)
	page := send(t, ana, "/jobs/requests/"+declined.String(), "decline", "reason", "We are fully booked")
	webtest.WantNoText(t, page, "Lena Fischer")

	request := webtest.BookCleaning(t, c.Ana, "Omar Haddad", "7 Quarry Hill", 2)
	c.Ana.Does(work.SaveService{Service: "Home cleaning", Price: "30"})
	webtest.CheckPageTexts(t, ana, "/jobs", "€84.00", "the service now costs")
	at, job := "/jobs/requests/"+request.String(), jobPath(client.JobID(request), 2)
	twice, _ := webtest.FillForm(t, at, ana.Get(at), "accept")
	send(t, ana, at, "accept", "start", "13:00")
	webtest.WantText(t, ana.Submit(twice), "already")
	webtest.CheckPageTexts(t, ana, at, "13:00–16:30", "€84.00")
	webtest.WantText(t, send(t, ana, job, "save", "end", "17:30"), "13:00–17:30", "€84.00") // as the customer saw it
	webtest.WantText(t, send(t, ana, job, "price", "total", "90"), "€90.00", "Customer not told")
	c.sync()
	webtest.WantNoText(t, send(t, ana, job, "told"), "Customer not told")

	webtest.AskToCancel(t, c.Ana, request)
	webtest.CheckPageTexts(t, ana, "/jobs", "Customers who want to cancel", "Omar Haddad")
	webtest.WantNoText(t, send(t, ana, job, "keep", "reason", "Too late"), "wants to cancel")
}

func TestLaterStartKeepsTheLengthOfAJob(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	job := c.book("Cargo delivery", 0, "10:00", "10:30", "Wei", "3 Mill Lane")
	ana := webtest.OpenAsMember(t, c.Ana)
	webtest.WantText(t, send(t, ana, job, "save", "start", "12:00"), "12:00–12:30")
	c.sync()
	webtest.WantText(t, send(t, webtest.OpenAsMember(t, c.Wei), job, "visit"), "You recorded 0:30 hours")
	webtest.WantText(t, send(t, ana, job, "save", "start", "11:00", "end", "12:30"), "11:00–12:30")
	if n := strings.Count(ana.Get("/jobs"), `<col class="w2">`); n != 40 {
		t.Errorf("without a short job, %d columns have the usual width, want 40", n)
	}
	c.book("Cargo delivery", 0, "15:00", "15:30", "Wei", "3 Mill Lane")
	if n := strings.Count(ana.Get("/jobs"), `<col class="w6">`); n != 2 {
		t.Errorf("half an hour has %d wide columns, want 2", n)
	}
}

func TestPlannerDecidesAboutAJobWhoseCustomerWasRefused(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	ana := webtest.OpenAsMember(t, c.Ana)
	request := webtest.BookCleaning(t, c.Ana, "Omar Haddad", "7 Quarry Hill", 2)
	webtest.CheckPageTexts(t, ana, "/", "Accept or decline the booking of", "Home cleaning", "14:00", "!Omar")
	c.Ana.Does(work.BookJob{Request: request.String(), Workers: []string{"Wei"}})
	webtest.RefuseMeanwhile(t, c.Ana, request)
	const warning = "was told that you can"
	job := jobPath(client.JobID(request), 2)
	webtest.CheckPageTexts(t, ana, "/", warning, "!Omar")
	webtest.CheckPageTexts(t, ana, job, warning, "They still want it")
	webtest.WantNoText(t, send(t, ana, job, "told"), warning)
}

func TestServiceThatClosesAtMidnightShows24(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	id := c.Ana.Does(work.SaveService{Title: new("Night ride"), Price: "30", Open: &[]string{"fri 18:00-24:00"}})
	ana := webtest.OpenAsMember(t, c.Ana)
	at := "/services/" + id.String()
	if form, _ := webtest.FillForm(t, at, ana.Get(at), "save"); form.Values.Get("closes-0") != "00:00" {
		t.Errorf("the field for a time has %q", form.Values.Get("closes-0"))
	}
	webtest.WantText(t, send(t, ana, at, "save", "opens-0", "19:00"), "19:00–24:00")
}

func TestDayChartHasEachVisitInItsColumns(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	for _, times := range [][2]string{{"06:30", "09:00"}, {"08:00", "08:05"}, {"09:00", "10:00"}, {"23:00", "02:00"}} {
		c.book("Cargo delivery", 0, times[0], times[1], "Wei", "Dock Road")
	}
	page := webtest.OpenAsMember(t, c.Ana).Get("/jobs")
	_, body, _ := strings.Cut(page, "</thead>")
	const columns = (24 - 6) * 4
	var visits [][2]int // the first column, and the number of them
	for _, lane := range strings.Split(body, "<tr>")[1:] {
		column := 0
		for _, cell := range regexp.MustCompile(`<td colspan="(\d+)"( class="free)?`).FindAllStringSubmatch(lane, -1) {
			span, _ := strconv.Atoi(cell[1])
			if cell[2] == "" {
				visits = append(visits, [2]int{column, span})
			}
			column += span
		}
		if column != columns {
			t.Errorf("a lane has %d columns, want %d", column, columns)
		}
	}
	if want := [][2]int{{2, 10}, {12, 4}, {68, 4}, {8, 1}}; !slices.Equal(visits, want) {
		t.Errorf("the visits are at %v, want %v", visits, want)
	}
}

func TestWorkerCoopHidesWhatItDoesNotUse(t *testing.T) {
	t.Parallel()
	c := newCouriers(t)
	nodetest.Decide([]string{"storefront:address=shop.example.org"}, c.Ana, c.Ines, c.Wei)
	c.Ana.Does(service.ChooseParts{Show: []string{"offers"}})
	ana := webtest.OpenAsMember(t, c.Ana)
	wantListed := func(want bool) {
		t.Helper()
		for _, path := range []string{"/offers", "/deals", "/sales"} {
			if got := strings.Contains(ana.Get("/jobs"), `href="`+path+`"`); got != want {
				t.Errorf("the menu lists %s: %t", path, got)
			}
		}
		if got := strings.Contains(webtest.MainText(ana.Get("/money")), "Your balance"); got != want {
			t.Errorf("Money shows the balance: %t", got)
		}
	}
	wantListed(false)
	jam := c.Ana.Does(market.AddListing{ListingFields: webtest.ListingCalled("Jam")})
	c.Ana.Does(sales.PublishListings{Listings: []string{jam.String()}})
	c.Ana.Does(payments.Pay{Who: "treasury", Amount: "2"})
	wantListed(true)
}
