package computer_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/service/work"
	"coop/ui/web/internal/webtest"
)

// A visitCoop is an [outboxCoop] in which Bo has a job of two hours today, and had one a week ago.
type visitCoop struct {
	*outboxCoop
	job             record.ID
	today, lastWeek string
}

func newVisitCoop(t *testing.T) visitCoop {
	c := visitCoop{outboxCoop: newOutboxCoop(t)}
	year, month, day := c.ana.Now().Date()
	morning := time.Date(year, month, day+1, 9, 0, 0, 0, time.Local) // so that no test passes midnight
	c.ana.Sleep(morning.Sub(c.ana.Now()))
	c.bo.Sleep(morning.Sub(c.bo.Now()))
	c.today = morning.Format(time.DateOnly)
	c.lastWeek = morning.AddDate(0, 0, -7).Format(time.DateOnly)
	c.ana.Does(work.SaveClient{Client: "Surgery", New: true, Rate: "20"})
	c.job = c.ana.Does(work.PlanJob{
		Client: "Surgery", Title: "Cleaning", From: c.lastWeek + " 08:00", Until: "10:00", Every: new(1),
		Workers: &[]string{"Bo"},
	})
	nodetest.AwaitSame(c.ana, c.bo)
	return c
}

func (c visitCoop) visitOn(day string) work.JobVisit {
	return work.JobVisit{Job: c.job.String(), Date: day}
}

// wantMinutes checks the lengths of all entries of hours that Ana has, shortest first.
func (c visitCoop) wantMinutes(want ...int) {
	c.t.Helper()
	var got []int
	for _, e := range c.ana.See().State.Hours.Entries.All() {
		got = append(got, int(e.Minutes))
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		c.t.Errorf("the recorded minutes are %v, want %v", got, want)
	}
}

func TestDoneOutlastsTheApp(t *testing.T) {
	c := newVisitCoop(t)
	c.reopen()
	home := c.phone.Submit(c.form("/", "visit"))
	webtest.WantText(t, home, notSentYet, "Your hours are saved on this phone.")
	if _, offered := webtest.FillForm(t, "/", home, "visit"); offered {
		t.Error("Home still offers Done")
	}
	earlier := "/jobs/" + c.job.String() + "/" + c.lastWeek
	webtest.WantNoText(t, c.phone.Get(earlier), notSentYet)
	webtest.WantText(t, c.phone.Submit(c.form(earlier, "visit", "hours", "1:30")), notSentYet)

	c.reopen()
	c.connect()
	c.wantMinutes(90, 120)
	webtest.WantNoText(t, c.phone.Get("/"), notSentYet, "were not recorded")
}

func TestOutboxAsksAgainAfterAVisitChanges(t *testing.T) {
	c := newVisitCoop(t)
	c.reopen()
	c.phone.Submit(c.form("/", "visit"))
	c.ana.Does(work.ChangeVisit{JobVisit: c.visitOn(c.today), Until: "12:00"})
	c.connect()
	c.wantMinutes()
	webtest.WantText(t, c.phone.Get("/"), "Your hours were not recorded", "day or length has changed")

	webtest.WantNoText(t, c.phone.Submit(c.form("/", "visit")), "were not recorded")
	nodetest.AwaitSame(c.ana, c.bo)
	c.wantMinutes(240)
}

func TestOutboxYieldsToHoursFromAnotherDevice(t *testing.T) {
	c := newVisitCoop(t)
	c.reopen()
	c.phone.Submit(c.form("/", "visit"))
	c.ana.Does(work.RecordVisit{JobVisit: c.visitOn(c.today), Who: "Bo", Hours: "3"})
	c.connect()
	c.wantMinutes(180)
	webtest.WantText(t, c.phone.Get("/"), "were entered on another device")
	webtest.WantNoText(t, c.phone.Submit(c.form("/", "discard")), "were not recorded")
}

// outboxPages visits a phone's Home with hours that wait, and with hours that were refused.
func outboxPages(t *testing.T, ctx context.Context) {
	c := newVisitCoop(t)
	c.reopen()
	c.phone.Submit(c.form("/", "visit"))
	c.ana.Does(work.ChangeVisit{JobVisit: c.visitOn(c.today), Until: "12:00"})
	webtest.Run(t, ctx, webtest.Navigate(c.phone.BaseURL+c.phone.Server.Ticket()))
	webtest.CheckPages(t, ctx, c.phone, map[string]string{"phone-done-waits": "/"})
	c.connect()
	webtest.CheckPages(t, ctx, c.phone, map[string]string{"phone-done-refused": "/"})
}
