package orders_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/billing"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// cleaners is a co-op in which Ana and Bo have cleaned a school every day since yesterday. Chi is a guest.
type cleaners struct {
	webtest.BooksCoop
	street      *nodetest.Street
	client, job string // their pages
}

func daysFromNow(n int) string { return time.Now().AddDate(0, 0, n).Format(time.DateOnly) }

func newCleaners(t *testing.T) cleaners {
	street, ana, others := nodetest.Willow(t, false, "Bo", "Chi")
	nodetest.Decide([]string{"class:Members,voting", "class:Probation,non-voting", "members:Bo"}, ana)
	c := cleaners{BooksCoop: webtest.BooksCoop{Ana: ana, Bo: others[0], Chi: others[1]}, street: street}
	c.Do(ana, work.SaveClient{New: true, Client: "Elm School", Rate: "28.50 euro", Address: new("1 Elm Road\nLeeds")})
	c.client = "/clients/" + work.Clients(ana.See())[0].ID.String()
	c.job = "/jobs/" + c.Do(ana, work.PlanJob{
		Client: "Elm School", Title: "Classrooms", From: daysFromNow(-1) + " 16:00", Until: "19:00",
		Weekdays: strings.Fields("mon tue wed thu fri sat sun"), Workers: &[]string{"Ana", "Bo"},
	})
	c.Do(ana, work.SetClientNotes{Client: "Elm School", Text: "Door code <b>4711"})
	return c
}

func schoolVisit(days int) work.JobVisit {
	return work.JobVisit{Job: "Elm School", Date: daysFromNow(days)}
}

func clientPages(t *testing.T, ctx context.Context) {
	c := newCleaners(t)
	c.Do(c.Ana, work.SaveClient{New: true, Client: "Mill Lane Surgery", Rate: "31 euro"})
	c.Do(c.Ana, work.PlanJob{
		Client: "Mill Lane Surgery", From: daysFromNow(0) + " 18:00", Until: "20:00", Workers: &[]string{"Bo"},
	})
	c.Do(c.Ana, work.RecordVisit{JobVisit: schoolVisit(-1), Who: "Bo"})
	c.Do(c.Bo, work.AddHours{Hours: "0:40", Kind: "travel"})
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, c.Ana).User, map[string]string{
		"clients": "/clients", "client": c.client, "client-new": "/clients/new", "client-edit": c.client + "/edit",
		"job-week": "/jobs/week", "job-new": "/jobs/new", "job": c.job, "job-visit": c.job + "/" + daysFromNow(-1),
		"hours-month": "/hours/month?month=" + daysFromNow(-1)[:7], "hours-visits": "/hours", "probation": "/probation",
	})
}

func clientForms(t *testing.T, covered map[string]bool) {
	c := newCleaners(t)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, c.Ana), T: t, Covered: covered}
	f.Send("/clients/new", "save", "name", "Studio")
	f.Send("/clients/Studio", "archive")
	f.Send(c.client+"/edit", "save", "days", "30")
	f.Send(c.client, "rate", "amount", "30", "from", "2090-05-17")
	f.Send(c.client, "drop")
	f.Send(c.client, "notes", "text", "")
	f.Send(c.job+"/"+daysFromNow(0), "visit", "hours", "2")
	f.Send("/hours", "visit")
	f.Send(c.job+"/"+daysFromNow(1), "save", "end", "20:00")
	f.Send(c.job+"/"+daysFromNow(2), "decline")
	f.Send(c.job+"/"+daysFromNow(2), "cancel")
	f.Send(c.job, "save", "title", "Gym", "every", "1")
	f.Send("/jobs/new", "save", "client", "Elm School", "day", "2090-05-17", "start", "08:00", "end", "10:00")
	f.Send("/probation", "propose")
	f.User = webtest.OpenAsMember(t, shopBeforeServices(t).Ana)
	f.Send("/clients", "offer")
	f.Send("/clients", "own")
}

func TestVisitRecordedOfflineCountsOnce(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCleaners(t)
	ana, bo := webtest.OpenAsMember(t, c.Ana), webtest.OpenAsMember(t, c.Bo)
	c.Do(c.Ana, work.ChangeVisit{JobVisit: schoolVisit(0), Cancelled: new(true)})
	webtest.WantText(t, bo.Get("/news"), "Ana assigned you to a job for Elm School", "Ana cancelled your visit")
	webtest.WantText(t, bo.Get("/"), "Record your hours for 1 visit", "Elm School · Classrooms")
	webtest.WantInCalendar(t, c.Bo, "SUMMARY:Elm School · Classrooms", "STATUS:CANCELLED")
	webtest.WantText(t, bo.Get("/find?q=classrooms"), "Elm School")

	c.street.Part(c.Bo)
	c.Ana.Does(work.RecordVisit{JobVisit: schoolVisit(-1), Who: "Bo"})
	c.Ana.Await("the hours are committed", func(v *view.View) bool { return v.State.Committed.Hours.Entries.Len() == 1 })
	tap, _ := webtest.FillForm(t, "/hours", bo.Get("/hours"), "visit")
	webtest.WantNoText(t, bo.Submit(tap), "Your visits without hours")
	c.street.Meet(c.Ana, c.Bo)
	c.Sync()
	webtest.WantText(t, bo.Get("/news"), "Bo already has hours for this visit")

	again, _ := webtest.FillForm(t, "/hours", bo.Get("/hours"), "add", "hours", "3", "day", daysFromNow(-1))
	webtest.WantText(t, bo.Submit(again), "does not count twice")
	c.Sync()
	review, _ := webtest.FillForm(t, "/hours", ana.Get("/hours"), "confirm")
	webtest.WantText(t, ana.Submit(review), "May be a duplicate")
	webtest.WantText(t, ana.Get("/hours/month?month="+daysFromNow(-1)[:7]), "Working time3:00", "Visits without hours")
}

func TestVisitOnASickDayIsNeitherAskedForNorTicked(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCleaners(t)
	ana, bo := webtest.OpenAsMember(t, c.Ana), webtest.OpenAsMember(t, c.Bo)
	c.Do(c.Ana, work.ChangeVisit{JobVisit: schoolVisit(0), Cancelled: new(true)})
	tap, _ := webtest.FillForm(t, "/hours", bo.Get("/hours"), "visit")
	sick, _ := webtest.FillForm(t, "/hours", bo.Get("/hours"), "add", "hours", "3", "day", daysFromNow(-1), "kind", "sick")
	webtest.WantNoText(t, bo.Submit(sick), "Your visits without hours")
	webtest.WantText(t, bo.Submit(tap), "does not count twice")
	c.Sync()
	webtest.WantText(t, ana.Get("/hours"), "May be a duplicate")
}

func TestNewcomerGetsClientNotesOnceAssigned(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newCleaners(t)
	ana, chi := webtest.OpenAsMember(t, c.Ana), webtest.OpenAsMember(t, c.Chi)
	webtest.WantText(t, chi.Get("/hours"), "Guests can’t record hours")
	id := c.Do(c.Ana, people.ProposeProbation{Who: "Chi", Title: "Chi"})
	c.Do(c.Ana, decide.Vote{Proposal: id, Option: "yes"})
	c.Do(c.Bo, decide.Vote{Proposal: id, Option: "yes"})
	webtest.WantText(t, ana.Get("/probation"), "Propose full membership")
	c.Do(c.Chi, work.AddHours{Hours: "2", Client: "elm school"})
	webtest.WantNoText(t, chi.Get(c.client), "Door code")

	c.Do(c.Bo, work.DeclineVisit{JobVisit: schoolVisit(1)})
	webtest.WantText(t, ana.Get("/"), "Find someone for Elm School")
	c.Do(c.Ana, work.ChangeVisit{JobVisit: schoolVisit(1), Workers: &[]string{"Ana", "Chi"}})
	webtest.WantNoText(t, ana.Get("/"), "Find someone")
	if err := c.Ana.PassKeys(t.Context()); err != nil {
		t.Fatal(err)
	}
	c.Sync()
	webtest.WantText(t, chi.Get(c.job+"/"+daysFromNow(1)), "Door code <b>4711")
}

func TestBookingBecomesAClientsJob(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	s := shopBeforeServices(t)
	ana := webtest.OpenAsMember(t, s.Ana)
	send(t, ana, "/clients", "offer")
	send(t, ana, "/clients", "offer")
	send(t, ana, s.Request(t, "Zoë Lind"), "accept")
	webtest.WantText(t, ana.Get("/"), "Plan a job for the booking")
	v := s.Ana.See()
	if n := len(work.UnplannedBookings(v)); n != 1 {
		t.Fatalf("%d bookings wait for a job", n)
	}
	sale, _ := v.State.Sales.Sales.Get(work.UnplannedBookings(v)[0].Sale)
	if sale.Payee != v.State.People.Coop || sale.Due() != 0 {
		t.Errorf("the booking is credited to someone: %+v", sale)
	}
	webtest.WantText(t, ana.Get("/sales?show=open"), "Invoiced after the work")
	query := "?booking=" + sale.ID.String()
	webtest.WantText(t, send(t, ana, "/clients/new"+query, "save"), "Booked by Zoë Lind")
	webtest.WantText(t, send(t, ana, "/jobs/new"+query, "save", "client", "Z.L."), "10:00–11:00", "Z.L.", "Repair")
	webtest.WantNoText(t, ana.Get("/"), "Plan a job for the booking")
	webtest.WantNoText(t, ana.Get("/sales?show=open"), "Invoiced after the work")
	s.Do(s.Ana, work.ChangeVisit{JobVisit: work.JobVisit{Job: "Z.L.", Date: "2090-05-17"}, From: "2090-05-18 10:30",
		Workers: &[]string{"Bo"}})
	booked := sale.Lines[0].Goods
	for _, cancelled := range []bool{true, false} {
		s.Do(s.Ana, work.ChangeVisit{JobVisit: work.JobVisit{Job: "Z.L."}, Cancelled: &cancelled})
		held := slices.Collect(s.Ana.See().State.Deals.Bookings(booked.Listing, 0))
		if cancelled && len(held) > 0 || !cancelled && (len(held) != 1 || held[0].From-booked.From != (24*60+30)*60_000) {
			t.Errorf("cancelled: %t, and the storefront reserves %v", cancelled, held)
		}
	}
	s.Do(s.Ana, sales.CloseSale{Sale: sale.ID.String(), Cancel: true})
	webtest.WantText(t, webtest.OpenAsMember(t, s.Bo).Get("/news"), "cancelled your visit")
	webtest.WantText(t, ana.Get("/jobs/week?day=2090-05-17"), "Cancelled")
}

func TestHoursForACancelledVisitAreNotTicked(t *testing.T) {
	t.Parallel()
	c := newCleaners(t)
	c.Do(c.Bo, work.RecordVisit{JobVisit: schoolVisit(-1)})
	c.Do(c.Ana, work.ChangeVisit{JobVisit: schoolVisit(-1), Cancelled: new(true)})
	page := webtest.OpenAsMember(t, c.Ana).Get("/hours")
	webtest.WantText(t, page, "The visit was cancelled")
	if strings.Contains(page, `@0" checked`) {
		t.Error("the hours are ticked for confirmation")
	}
}

func TestClientsAreSortedAndArchivingWarnsOfFees(t *testing.T) {
	c := newCleaners(t)
	c.Do(c.Ana, work.SaveClient{New: true, Client: "Éclair", Rate: "30 euro"})
	c.Do(c.Ana, billing.SetClientPrice{Client: "Éclair", Text: "Supplies", Per: "month", Amount: "10", From: "2024-01"})
	first := work.Clients(c.Ana.See())[0]
	if first.Name != "Éclair" {
		t.Fatalf("the first client is %s", first.Name)
	}
	page := webtest.OpenAsMember(t, c.Ana).Post("/clients/"+first.ID.String(), "do", "archive", "archived", "true")
	webtest.WantText(t, page, "on are not billed")
}

func TestOpenClientFormsKeepWhatWasSavedMeanwhile(t *testing.T) {
	c := newCleaners(t)
	ana, bo := webtest.OpenAsMember(t, c.Ana), c.Bo.See().Me.ID.String()
	webtest.CheckConcurrentEdits(t, ana, c.client+"/edit", "save",
		"invoice-language", "de", "address", "9 Rowan Way", "reference", "PO 4711")
	webtest.CheckConcurrentEdits(t, ana, c.job+"/"+daysFromNow(2), "save",
		"workers", bo, "start", "15:00", "day", daysFromNow(3))
	webtest.CheckConcurrentEdits(t, ana, c.job, "save",
		"title", "Gym", "workers", bo, "on", "Tuesday", "start", "15:00", "last", "2090-05-17")
}

func TestNewClientKeepsWhatItsFormSuggested(t *testing.T) {
	ana := webtest.OpenAsMember(t, newCleaners(t).Ana)
	page := ana.Post("/clients/new", "do", "save", "name", "Z.", "billing-name", "Zoe Marsh",
		"was-billing-name", "Zoe Marsh", "email", "zoe@alder", "was-email", "zoe@alder")
	webtest.WantText(t, page, "Zoe Marsh")
	webtest.WantText(t, page, "zoe@alder")
}
