package work

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/sale"
	"coop/node/view"
)

// The kinds of tasks about jobs.
const (
	TaskRecordVisit view.TaskKind = "record-visit" // record the hours of visits that are over
	TaskStaffVisit  view.TaskKind = "staff-visit"  // find someone for a visit
	TaskPlanBooking view.TaskKind = "plan-booking" // make a job of a customer's booking
)

const (
	visitDaysBack  = 45 // how long workers are asked for the hours of a visit
	visitDaysAhead = 14 // how early Home shows a visit
)

// FindJob returns the job whose ID starts with typed, the one whose booking has that reference, or the only current
// regular job of the client with that name.
func FindJob(v *view.View, typed string) (client.Job, error) {
	j, err := view.FindRow(v.State.Clients.Jobs, typed, reason.New("job/none", typed))
	if err == nil {
		return j, nil
	}
	r, _ := v.FindRequest(typed)
	if booked, ok := v.State.Clients.Jobs.Get(client.JobID(r.ID)); ok && r.Booking != nil {
		return booked, nil
	}
	if c, unknown := FindClient(v, typed); unknown == nil {
		jobs := slices.Collect(v.State.Clients.JobsOf(c.ID, v.Today()-visitDaysBack))
		if len(jobs) == 1 {
			return jobs[0], nil
		}
		return j, reason.New("job/which", c.Name, len(jobs))
	}
	return j, err
}

// JobTitle returns the name of a job's client and its own title, or the one of them that it has.
func JobTitle(s *coop.State, j client.Job) string {
	c, _ := s.Clients.Clients.Get(j.Client)
	if j.Title == "" || c.Name == "" {
		return c.Name + j.Title
	}
	return c.Name + " · " + j.Title
}

// VisitTimes returns the start and end of a visit in this device's time zone.
func VisitTimes(v client.Visit) (from, until time.Time) {
	return view.LocalTime(v.Day, v.Start, time.Local), view.LocalTime(v.Day, v.Start+v.Minutes, time.Local)
}

// VisitMinutes returns how long a visit takes. That differs from its plan on the night when the clocks change.
func VisitMinutes(v client.Visit) int64 {
	from, until := VisitTimes(v)
	return int64(until.Sub(from) / time.Minute)
}

// Visits is like [client.State.Visits]. It also follows cancelled bookings, and counts people who have left as having
// declined the visits that lie ahead.
func Visits(v *view.View, worker record.ID, first, last bank.Day) []client.Visit {
	all := v.State.Clients.Visits(worker, first, last)
	for i, visit := range all {
		all[i] = current(v, visit)
	}
	return all
}

// VisitOn returns a job's visit with a [client.Visit.Date], or else the one that was moved to that day.
func VisitOn(v *view.View, j client.Job, date bank.Day) (client.Visit, error) {
	if visit, ok := v.State.Clients.VisitOf(j, date); ok {
		return current(v, visit), nil
	}
	for _, v := range Visits(v, record.ID{}, date, date) {
		if v.Job.ID == j.ID {
			return v, nil
		}
	}
	return client.Visit{}, reason.New("job/no-visit")
}

func current(v *view.View, visit client.Visit) client.Visit {
	if visit.Job.Booking != (client.Booking{}) && visit.Date == visit.Job.Plans[0].First {
		x, _ := v.State.Sales.Sales.Get(visit.Job.Booking.Sale)
		visit.Cancelled = visit.Cancelled || x.Status == sale.Cancelled
	}
	if visit.Day > v.Today() {
		visit.Workers = slices.DeleteFunc(visit.Workers, func(id record.ID) bool {
			isFormer := view.IsFormer(v.State.People, id)
			if isFormer {
				visit.Declined = append(visit.Declined, id)
			}
			return isFormer
		})
	}
	return visit
}

// Clashes says, for each of some visits, which of its workers have another of them at the same time or are away. The
// visits must be sorted by their start.
func Clashes(v *view.View, visits []client.Visit) [][]*reason.Reason {
	all, earlier := make([][]*reason.Reason, len(visits)), map[record.ID][]int{}
	for i, visit := range visits {
		if visit.Cancelled {
			continue
		}
		from, _ := visit.Span()
		over := func(k int) bool { _, until := visits[k].Span(); return until <= from }
		for _, who := range visit.Workers {
			running := slices.DeleteFunc(earlier[who], over)
			for _, k := range running {
				all[i] = append(all[i], reason.New("job/clash", who, jobName(visits[k].Job)))
				all[k] = append(all[k], reason.New("job/clash", who, jobName(visit.Job)))
			}
			earlier[who] = append(running, i)
			if IsAway(v, who, visit.Day) {
				all[i] = append(all[i], reason.New("job/away", who))
			}
		}
	}
	return all
}

// IsAway reports whether a worker has leave or is sick on a day.
func IsAway(v *view.View, who record.ID, day bank.Day) bool { return daysAway(v, who, day, day) != nil }

// daysAway returns the days in a range on which a worker has leave or is sick.
func daysAway(v *view.View, who record.ID, first, last bank.Day) (days []bank.Day) {
	for e := range v.State.Hours.Between(who, first, last) {
		if v.State.Hours.PurposeOf(e).Kind.Absent() {
			days = append(days, e.Day)
		}
	}
	return days
}

// WithoutHours returns those of some visits that have begun and lack hours, each with only the workers concerned. Hours
// that were typed for the same client and day stand for one visit of a regular job.
func WithoutHours(v *view.View, visits []client.Visit) (open []client.Visit) {
	sheet := &v.State.Hours
	used := map[record.ID]bool{}
	stays := LazyStays(v)
	for _, visit := range visits {
		if from, _ := VisitTimes(visit); visit.Cancelled || from.After(v.Now) {
			continue
		}
		booked := v.State.Clients.BookedJobs.Has(visit.Job.ID)
		visit.Workers = slices.DeleteFunc(slices.Clone(visit.Workers), func(who record.ID) bool {
			if booked {
				return hasHours(v.State, who, visit) || LeftBefore(v.State, stays, who, visit.Day)
			}
			if _, ok := sheet.OfVisit(who, visit.Job.ID, visit.Date); ok || LeftBefore(v.State, stays, who, visit.Day) {
				return true
			}
			for e := range sheet.Between(who, visit.Day, visit.Day) {
				p := sheet.PurposeOf(e)
				if isTyped(e) && !used[e.ID] && p.Client == visit.Job.Client && p.Kind == hours.Work {
					used[e.ID] = true
					return true
				}
			}
			return false
		})
		if len(visit.Workers) > 0 {
			open = append(open, visit)
		}
	}
	return open
}

// VisitsToRecord returns the user's recent visits that lack their hours, earliest first. It leaves out the days on
// which they were away.
func VisitsToRecord(v *view.View) []client.Visit {
	if !v.Me.Full() {
		return nil
	}
	// Every page asks, and finding one worker's booked jobs reads everyone's. A change of a visit also changes its job.
	version := [...]any{v.State.Clients.Jobs.Identity(), v.Me.ID, v.Today()}
	recent := slices.Clone(view.Derive(v, "own recent visits", version, func() []client.Visit {
		return v.State.Clients.Visits(v.Me.ID, v.Today()-visitDaysBack, v.Today())
	}))
	for i, visit := range recent {
		recent[i] = current(v, visit)
	}
	return slices.DeleteFunc(WithoutHours(v, recent), func(visit client.Visit) bool {
		return !slices.Contains(visit.Workers, v.Me.ID) || IsAway(v, v.Me.ID, visit.Day)
	})
}

// UnplannedBookings returns the lines of the open sales of the co-op's own offers that have no job, newest sale first.
func UnplannedBookings(v *view.View) (all []client.Booking) {
	if !v.UsesClients() {
		return nil
	}
	for x := range v.State.Sales.Unfinished() {
		for i, l := range x.Lines {
			b := client.Booking{Sale: x.ID, Line: uint32(i)}
			if x.Status == sale.Open && !x.Own && l.Goods.IsListing() && !v.State.Clients.Booked.Has(b.ID()) {
				all = append(all, b)
			}
		}
	}
	return all
}

func comingClientDates(v *view.View) (all []view.UpcomingDate) {
	if !v.Me.Full() {
		return nil
	}
	for _, visit := range Visits(v, v.Me.ID, v.Today(), v.Today()+visitDaysAhead) {
		if from, until := VisitTimes(visit); !visit.Cancelled && until.After(v.Now) {
			all = append(all, view.UpcomingDate{
				What: "shift", At: from, About: view.Item{
					Kind: "job", ID: visit.Job.ID, Title: JobTitle(v.State, visit.Job),
				},
			})
		}
	}
	return all
}

func recordVisitTasks(v *view.View) (list view.TaskList) {
	over := slices.DeleteFunc(VisitsToRecord(v), func(visit client.Visit) bool {
		_, until := VisitTimes(visit)
		return until.After(v.Now)
	})
	if n := len(over); n > 0 {
		key := view.DismissKey(TaskRecordVisit, over[n-1].Job.ID, over[n-1].Date)
		list.Add(view.Task{What: reason.New("task/record-visit", n), Dismiss: key})
	}
	return list
}

// staffVisitTasks has the next visit of each job that has fewer people than planned, or none.
func staffVisitTasks(v *view.View) (list view.TaskList) {
	if !client.MayPlan(v.State.People, v.Me) {
		return list
	}
	listed := map[record.ID]bool{}
	for _, visit := range Unstaffed(v) {
		key := view.DismissKey(TaskStaffVisit, visit.Job.ID, visit.Date, visit.Declined)
		if listed[visit.Job.ID] || visit.Day > v.Today()+visitDaysAhead || slices.Contains(v.Dismissed, key) {
			continue
		}
		listed[visit.Job.ID] = true
		from, _ := VisitTimes(visit)
		list.Add(view.Task{
			What: reason.New("task/staff-visit", jobName(visit.Job), from), About: visit.Job.ID, Dismiss: key,
		})
	}
	return list
}

func planBookingTasks(v *view.View) (list view.TaskList) {
	if !client.MayPlan(v.State.People, v.Me) {
		return list
	}
	for _, b := range UnplannedBookings(v) {
		x, _ := v.State.Sales.Sales.Get(b.Sale)
		list.Add(view.Task{
			What: reason.New("task/plan-booking", view.SaleLineTitle(v.State, x.Lines[b.Line]),
				view.SaleReference(x.Source)),
			About: x.ID, Dismiss: view.DismissKey(TaskPlanBooking, b.ID()),
		})
	}
	return list
}
