package desk

import (
	"slices"
	"sync"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/sale"
)

// The kinds of tasks about jobs.
const (
	TaskRecordVisit TaskKind = "record-visit" // record the hours of visits that are over
	TaskStaffVisit  TaskKind = "staff-visit"  // find someone for a visit
	TaskPlanBooking TaskKind = "plan-booking" // make a job of a customer's booking
)

const (
	visitDaysBack  = 45 // how long workers are asked for the hours of a visit
	visitDaysAhead = 14 // how early Home shows a visit
)

// FindJob returns the job whose ID starts with typed, or the only current job of the client with that name.
func (d *Desk) FindJob(typed string) (client.Job, error) {
	j, err := findRow(d.State.Clients.Jobs, typed, reason.New("job/none", typed))
	if err == nil {
		return j, nil
	}
	if c, unknown := d.FindClient(typed); unknown == nil {
		jobs := slices.Collect(d.State.Clients.JobsOf(c.ID, d.Today()-visitDaysBack))
		if len(jobs) == 1 {
			return jobs[0], nil
		}
		return j, reason.New("job/which", c.Name, len(jobs))
	}
	return j, err
}

// JobTitle returns the name of a job's client, followed by its own title if it has one.
func JobTitle(s *coop.State, j client.Job) string {
	c, _ := s.Clients.Clients.Get(j.Client)
	if j.Title == "" {
		return c.Name
	}
	return c.Name + " · " + j.Title
}

// VisitTimes returns the start and end of a visit in this device's time zone.
func VisitTimes(v client.Visit) (from, until time.Time) {
	y, m, day := v.Day.Time().Date()
	at := func(minute int64) time.Time { return time.Date(y, m, day, 0, int(minute), 0, 0, time.Local) }
	return at(v.Start), at(v.Start + v.Minutes)
}

// Visits is like [client.State.Visits]. It also follows cancelled bookings, and counts people who have left as having
// declined the visits that lie ahead.
func (d *Desk) Visits(worker record.ID, first, last bank.Day) []client.Visit {
	all := d.State.Clients.Visits(worker, first, last)
	for i, v := range all {
		all[i] = d.current(v)
	}
	return all
}

// Visit returns a job's visit with a [client.Visit.Date], or else the one that was moved to that day.
func (d *Desk) Visit(j client.Job, date bank.Day) (client.Visit, error) {
	if v, ok := d.State.Clients.VisitOf(j, date); ok {
		return d.current(v), nil
	}
	for _, v := range d.Visits(record.ID{}, date, date) {
		if v.Job.ID == j.ID {
			return v, nil
		}
	}
	return client.Visit{}, reason.New("job/no-visit")
}

func (d *Desk) current(v client.Visit) client.Visit {
	if v.Job.Booking != (client.Booking{}) && v.Date == v.Job.Plans[0].First {
		x, _ := d.State.Sales.Sales.Get(v.Job.Booking.Sale)
		v.Cancelled = v.Cancelled || x.Status == sale.Cancelled
	}
	if v.Day > d.Today() {
		v.Workers = slices.DeleteFunc(v.Workers, func(id record.ID) bool {
			m, _ := d.State.People.Members.Get(id)
			if m.Gone() {
				v.Declined = append(v.Declined, id)
			}
			return m.Gone()
		})
	}
	return v
}

// Clashes says, for each of some visits, which of its workers have another of them at the same time or are away. The
// visits must be sorted by their start.
func (d *Desk) Clashes(visits []client.Visit) [][]*reason.Reason {
	all, earlier := make([][]*reason.Reason, len(visits)), map[record.ID][]int{}
	for i, v := range visits {
		if v.Cancelled {
			continue
		}
		from, _ := v.Span()
		over := func(k int) bool { _, until := visits[k].Span(); return until <= from }
		for _, who := range v.Workers {
			running := slices.DeleteFunc(earlier[who], over)
			for _, k := range running {
				all[i] = append(all[i], reason.New("job/clash", who, visits[k].Job.Client))
				all[k] = append(all[k], reason.New("job/clash", who, v.Job.Client))
			}
			earlier[who] = append(running, i)
			if d.isAway(who, v.Day) {
				all[i] = append(all[i], reason.New("job/away", who))
			}
		}
	}
	return all
}

func (d *Desk) isAway(who record.ID, day bank.Day) bool { return d.daysAway(who, day, day) != nil }

// daysAway returns the days in a range on which a worker has leave or is sick.
func (d *Desk) daysAway(who record.ID, first, last bank.Day) (days []bank.Day) {
	for e := range d.State.Hours.Between(who, first, last) {
		if d.State.Hours.PurposeOf(e).Kind.Absent() {
			days = append(days, e.Day)
		}
	}
	return days
}

// WithoutHours returns those of some visits that have begun and lack hours, each with only the workers concerned. Hours
// that were typed for the same client and day stand for one visit.
func (d *Desk) WithoutHours(visits []client.Visit) (open []client.Visit) {
	sheet, used, stays := &d.State.Hours, map[record.ID]bool{}, sync.OnceValue(d.stays)
	for _, v := range visits {
		if from, _ := VisitTimes(v); v.Cancelled || from.After(d.Now) {
			continue
		}
		v.Workers = slices.DeleteFunc(slices.Clone(v.Workers), func(who record.ID) bool {
			if _, ok := sheet.OfVisit(who, v.Job.ID, v.Date); ok || leftBefore(d.State, stays, who, v.Day) {
				return true
			}
			for e := range sheet.Between(who, v.Day, v.Day) {
				p := sheet.PurposeOf(e)
				if isTyped(e) && !used[e.ID] && p.Client == v.Job.Client && p.Kind == hours.Work {
					used[e.ID] = true
					return true
				}
			}
			return false
		})
		if len(v.Workers) > 0 {
			open = append(open, v)
		}
	}
	return open
}

// VisitsToRecord returns the user's recent visits that lack their hours, earliest first. It leaves out the days on
// which they were away.
func (d *Desk) VisitsToRecord() []client.Visit {
	if !d.Me.Full() {
		return nil
	}
	return slices.DeleteFunc(d.WithoutHours(d.Visits(d.Me.ID, d.Today()-visitDaysBack, d.Today())),
		func(v client.Visit) bool { return !slices.Contains(v.Workers, d.Me.ID) || d.isAway(d.Me.ID, v.Day) })
}

// UnplannedBookings returns the lines of the open sales of the co-op's own offers that have no job, newest sale first.
func (d *Desk) UnplannedBookings() (all []client.Booking) {
	if !d.UsesClients() {
		return nil
	}
	for x := range d.State.Sales.Unfinished() {
		for i, l := range x.Lines {
			b := client.Booking{Sale: x.ID, Line: uint32(i)}
			if x.Status == sale.Open && !x.Own && l.Goods.IsListing() && !d.State.Clients.Booked.Has(b.ID()) {
				all = append(all, b)
			}
		}
	}
	return all
}

func (clientSubject) comingDates(d *Desk) (all []UpcomingDate) {
	if !d.Me.Full() {
		return nil
	}
	for _, v := range d.Visits(d.Me.ID, d.Today(), d.Today()+visitDaysAhead) {
		if from, until := VisitTimes(v); !v.Cancelled && until.After(d.Now) {
			all = append(all, UpcomingDate{"shift", from, Thing{"job", v.Job.ID, JobTitle(d.State, v.Job)}})
		}
	}
	return all
}

func (clientSubject) taskSources() []taskSource {
	return []taskSource{
		{TaskRecordVisit, (*Desk).recordVisitTasks}, {TaskStaffVisit, (*Desk).staffVisitTasks},
		{TaskPlanBooking, (*Desk).planBookingTasks},
	}
}

func (d *Desk) recordVisitTasks() (list TaskList) {
	over := slices.DeleteFunc(d.VisitsToRecord(), func(v client.Visit) bool {
		_, until := VisitTimes(v)
		return until.After(d.Now)
	})
	if n := len(over); n > 0 {
		key := dismissKey(TaskRecordVisit, over[n-1].Job.ID, over[n-1].Date)
		list.add(Task{What: reason.New("task/record-visit", n), Dismiss: key})
	}
	return list
}

// staffVisitTasks has the next visit of each job that has fewer people than planned, or none.
func (d *Desk) staffVisitTasks() (list TaskList) {
	if !client.MayPlan(d.State.People, d.Me) {
		return list
	}
	first, last := d.Today(), d.Today()+visitDaysAhead
	listed, absent := map[record.ID]bool{}, map[record.ID][]bank.Day{}
	for _, v := range d.Visits(record.ID{}, first, last) {
		away := func(who record.ID) bool {
			if _, known := absent[who]; !known {
				absent[who] = d.daysAway(who, first, last)
			}
			return slices.Contains(absent[who], v.Day)
		}
		if v.Cancelled || listed[v.Job.ID] ||
			(len(v.Workers) > 0 && len(v.Declined) == 0 && !slices.ContainsFunc(v.Workers, away)) {
			continue
		}
		key := dismissKey(TaskStaffVisit, v.Job.ID, v.Date, v.Declined)
		if from, until := VisitTimes(v); until.After(d.Now) && !slices.Contains(d.Dismissed, key) {
			listed[v.Job.ID] = true
			list.add(Task{What: reason.New("task/staff-visit", v.Job.Client, from), About: v.Job.ID, Dismiss: key})
		}
	}
	return list
}

func (d *Desk) planBookingTasks() (list TaskList) {
	if !client.MayPlan(d.State.People, d.Me) {
		return list
	}
	for _, b := range d.UnplannedBookings() {
		x, _ := d.State.Sales.Sales.Get(b.Sale)
		list.add(Task{
			What:  reason.New("task/plan-booking", SaleLineTitle(d.State, x.Lines[b.Line]), SaleReference(x.Source)),
			About: x.ID, Dismiss: dismissKey(TaskPlanBooking, b.ID()),
		})
	}
	return list
}

// VisitMinutes returns how long a visit takes. That differs from its plan on the night when the clocks change.
func VisitMinutes(v client.Visit) int64 {
	from, until := VisitTimes(v)
	return int64(until.Sub(from) / time.Minute)
}
