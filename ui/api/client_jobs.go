package api

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sale"
	"coop/internal/alphabet"
	"coop/internal/parse"
	"coop/node/desk"
	"coop/node/wish"
)

type (
	// Job is work for a client, with its latest plan. Days have the form YYYY-MM-DD.
	Job struct {
		ID       record.ID `json:"id"`
		Client   Thing     `json:"client"`
		Title    string    `json:"title"`
		First    string    `json:"first"`
		Since    string    `json:"since,omitempty"` // the day on which this plan replaces an earlier one
		Last     string    `json:"last,omitempty"`
		Every    int64     `json:"every"`             // weeks between visits; 0 if there is only one
		Monthly  bool      `json:"monthly,omitempty"` // whether only the first date's week of each month has visits
		Weekdays []string  `json:"weekdays"`          // such as Monday
		Start    string    `json:"start"`             // a time of day, such as 09:00
		End      string    `json:"end"`
		Workers  []Who     `json:"workers"`
		Booking  *Thing    `json:"booking,omitempty"` // the sale in the storefront from which it came
	}

	// Visit is one date of a job.
	Visit struct {
		Job    record.ID `json:"job"`
		Date   string    `json:"date"` // the day that identifies it, even after a move
		Client Thing     `json:"client"`
		Title  string    `json:"title"`
		Day    string    `json:"day"` // on which it takes place
		Start  string    `json:"start"`
		End    string    `json:"end"`
		Worked
		Workers   []Who   `json:"workers"`
		Declined  []Who   `json:"declined"` // those who cannot come, or have left
		Missing   []Who   `json:"missing"`  // once it has begun, the workers who have no hours for it
		Cancelled bool    `json:"cancelled"`
		Clashes   []*Said `json:"clashes,omitempty"`
	}

	// JobsQ selects jobs.
	JobsQ struct {
		Client string `json:"client,omitempty"`
		All    bool   `json:"all,omitempty"` // include those that have ended
	}

	// JobsA lists jobs by client.
	JobsA struct {
		Jobs []Job `json:"jobs"`
	}

	// JobA is a job with its visits from a week ago to five weeks ahead, or with its only visit.
	JobA struct {
		Job
		Visits []Visit `json:"visits"`
	}

	// VisitQ names a visit.
	VisitQ wish.JobVisit

	// VisitA is a visit with the hours that were recorded for it.
	VisitA struct {
		Visit
		Entries []HoursEntry `json:"entries"`
	}

	// WeekQ selects visits.
	WeekQ struct {
		Day      string `json:"day,omitempty"`       // any day of the week; defaults to today
		Who      string `json:"who,omitempty"`       // only this worker's
		ToRecord bool   `json:"to_record,omitempty"` // instead, the user's recent visits that lack their hours
	}

	// WeekA lists visits, earliest first.
	WeekA struct {
		Monday string  `json:"monday"`
		Visits []Visit `json:"visits"`
	}
)

func timeOfDay(minute int64) string { return fmt.Sprintf("%02d:%02d", minute/60%24, minute%60) }

func (v *View) workers(ids []record.ID) []Who {
	all := convertAll(ids, v.who)
	slices.SortStableFunc(all, compareNames)
	return all
}

func (v *View) job(j client.Job) Job {
	p := j.PlanOn(bank.MaxDay)
	out := Job{
		ID: j.ID, Client: *v.clientThing(j.Client), Title: j.Title, First: p.First.String(),
		Since: dayUnlessOpen(p.Since), Last: dayUnlessOpen(j.Last), Every: p.Every, Weekdays: []string{},
		Start: timeOfDay(p.Start), End: timeOfDay(p.Start + p.Minutes), Workers: v.workers(p.Workers),
		Booking: v.thing(j.Booking.Sale), Monthly: p.Monthly,
	}
	for day := range 7 {
		if p.Weekdays&(1<<day) != 0 {
			out.Weekdays = append(out.Weekdays, time.Weekday((day+1)%7).String())
		}
	}
	return out
}

func (v *View) visit(x client.Visit, missing []record.ID) Visit {
	return Visit{
		Job: x.Job.ID, Date: x.Date.String(), Client: *v.clientThing(x.Job.Client), Title: x.Job.Title,
		Day: x.Day.String(), Start: timeOfDay(x.Start), End: timeOfDay(x.Start + x.Minutes),
		Workers: v.workers(x.Workers), Declined: v.workers(x.Declined), Missing: v.workers(missing),
		Cancelled: x.Cancelled, Worked: worked(desk.VisitMinutes(x)),
	}
}

// visits describes those visits from one day through another that are wanted, with their clashes.
func (v *View) visits(first, last bank.Day, wanted func(client.Visit) bool) []Visit {
	all, out := v.Visits(record.ID{}, first-1, last+1), []Visit{} // a visit can last past midnight
	clashes, open := v.Clashes(all), v.WithoutHours(all)
	for i, x := range all {
		var missing []record.ID
		if len(open) > 0 && open[0].Job.ID == x.Job.ID && open[0].Date == x.Date {
			missing, open = open[0].Workers, open[1:]
		}
		if x.Day >= first && x.Day <= last && wanted(x) {
			out = append(out, v.visit(x, missing))
			out[len(out)-1].Clashes = appendEach(nil, clashes[i], v.localize)
		}
	}
	return out
}

func listJobs(v *View, q JobsQ) (out JobsA, err error) {
	c, from := client.Client{}, v.Today()
	if q.Client != "" {
		c, err = v.FindClient(q.Client)
	}
	if err != nil {
		return out, err
	}
	if q.All {
		from = 0
	}
	out.Jobs = convertAll(slices.Collect(v.State.Clients.JobsOf(c.ID, from)), v.job)
	slices.SortStableFunc(out.Jobs, func(a, b Job) int {
		return cmp.Or(alphabet.Compare(a.Client.Title, b.Client.Title), cmp.Compare(a.First+a.Start, b.First+b.Start))
	})
	return out, nil
}

// daysShown returns the days whose visits a [JobA] lists.
func (v *View) daysShown(j client.Job) (first, last bank.Day) {
	p := j.Plans[0]
	if only, err := v.Visit(j, p.First); err == nil && p.Every == 0 && len(j.Plans) == 1 {
		return only.Day, only.Day
	}
	first = max(min(v.Today(), j.Last), p.First) - 7
	return first, first + 6*7
}

func getJob(v *View, q IDQ) (JobA, error) {
	j, err := v.FindJob(q.ID)
	if err != nil {
		return JobA{}, err
	}
	first, last := v.daysShown(j)
	return JobA{v.job(j), v.visits(first, last, func(x client.Visit) bool { return x.Job.ID == j.ID })}, nil
}

func getVisit(v *View, q VisitQ) (VisitA, error) {
	x, err := wish.JobVisit(q).Find(v.Desk)
	if err != nil {
		return VisitA{}, err
	}
	same := func(o client.Visit) bool { return o.Job.ID == x.Job.ID && o.Date == x.Date }
	out := VisitA{v.visits(x.Day, x.Day, same)[0], []HoursEntry{}}
	for id := range v.State.People.Members.All() {
		if e, ok := v.State.Hours.OfVisit(id, x.Job.ID, x.Date); ok {
			out.Entries = append(out.Entries, v.hoursEntry(e))
		}
	}
	return out, nil
}

func getWeek(v *View, q WeekQ) (out WeekA, err error) {
	var who member.Member
	if q.Who != "" {
		who, err = desk.FindMember(v.State, q.Who)
	}
	day, badDay := parse.Day(cmp.Or(q.Day, v.Today().String()))
	if err := cmp.Or(err, parse.Or(badDay, reason.New("job/day"))); err != nil {
		return out, err
	}
	monday := client.Monday(bank.DayOf(day))
	out.Monday = monday.String()
	if q.ToRecord {
		out.Visits = convertAll(v.VisitsToRecord(), func(x client.Visit) Visit { return v.visit(x, x.Workers) })
		return out, nil
	}
	out.Visits = v.visits(monday, monday+6, func(x client.Visit) bool {
		return q.Who == "" || slices.Contains(x.Workers, who.ID) || slices.Contains(x.Declined, who.ID)
	})
	return out, nil
}

// isPlanned reports whether x is a booking whose lines have all become jobs, so that nothing is left to hand over.
func (v *View) isPlanned(x sale.Sale) bool {
	for i := range x.Lines {
		if !x.Invoiced() || !v.State.Clients.Booked.Has(client.Booking{Sale: x.ID, Line: uint32(i)}.ID()) {
			return false
		}
	}
	return len(x.Lines) > 0
}
