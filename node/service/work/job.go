package work

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/node/view"
)

// TaskCloseJobs asks planners what became of the booked jobs that are past and not done.
const TaskCloseJobs view.TaskKind = "close-jobs"

// CheckPlanner returns an error unless the user may plan jobs.
func CheckPlanner(v *view.View) error {
	if !client.MayPlan(v.State.People, v.Me) {
		return reason.New("client/not-planner")
	}
	return nil
}

// FindBookedJob returns the booked job whose ID starts with typed.
func FindBookedJob(v *view.View, typed string) (client.BookedJob, error) {
	return view.FindRow(v.State.Clients.BookedJobs, typed, reason.New("job/none", typed))
}

// JobBookedBy returns the job that an act booked. Its ID derives from the request's, and is not the act's.
func JobBookedBy(v *view.View, act record.ID) (job record.ID, ok bool) {
	ref, held := v.Coop.History().Find(act)
	if !held || v.Coop.History().At(ref).Kind != client.KindBook {
		return job, false
	}
	b, _ := view.DecodeFields[client.BookBody](v.Load(ref))
	job = client.JobID(b.Request)
	return job, v.State.Clients.Jobs.Has(job)
}

// jobName returns what a sentence calls a job: its client, or else its service.
func jobName(j client.Job) any {
	if j.Client == (record.ID{}) {
		return j.Title
	}
	return j.Client
}

// IsDone reports whether someone has waiting or confirmed hours for a visit. For a booked job, they need not be
// assigned to it.
func IsDone(s *coop.State, visit client.Visit) bool {
	return s.Hours.IsDone(visit.Job.ID) ||
		slices.ContainsFunc(visit.Workers, func(who record.ID) bool { return hasHours(s, who, visit) })
}

func hasHours(s *coop.State, who record.ID, visit client.Visit) bool {
	e, _ := s.Hours.OfVisit(who, visit.Job.ID, visit.Date)
	return e.Status.Active()
}

// undoneJobs returns the visits of the booked jobs from one day through another that are not done, billed or
// cancelled, by day.
func undoneJobs(v *view.View, first, last bank.Day) (all []client.Visit) {
	for b := range v.State.Clients.OpenJobs(last) {
		if v.State.Hours.IsDone(b.ID) {
			continue
		}
		if visit := v.State.Clients.OnlyVisit(b.ID); visit.Day >= first {
			all = append(all, current(v, visit))
		}
	}
	return all
}

// OverdueJobs returns the visits of the booked jobs before today that are not done, billed or cancelled, by day.
func OverdueJobs(v *view.View) []client.Visit { return undoneJobs(v, 0, v.Today()-1) }

// Unstaffed returns the visits from today on that have fewer people than planned, or none, earliest first. It looks
// [visitDaysAhead] ahead for regular jobs, and has every booked job.
func Unstaffed(v *view.View) []client.Visit {
	first, last := v.Today(), v.Today()+visitDaysAhead
	absent := map[record.ID][]bank.Day{}
	needsSomeone := func(visit client.Visit) bool {
		away := func(who record.ID) bool {
			if _, known := absent[who]; !known {
				absent[who] = daysAway(v, who, first, bank.MaxDay)
			}
			return slices.Contains(absent[who], visit.Day)
		}
		return len(visit.Workers) == 0 || len(visit.Declined) > 0 || slices.ContainsFunc(visit.Workers, away)
	}
	isOver := func(visit client.Visit) bool {
		if b, booked := v.State.Clients.BookedJobs.Get(visit.Job.ID); booked {
			return b.IsBilled() || v.State.Hours.IsDone(b.ID)
		}
		_, until := VisitTimes(visit)
		return !until.After(v.Now)
	}
	all := append(Visits(v, record.ID{}, first, last), undoneJobs(v, last+1, bank.MaxDay)...)
	return slices.DeleteFunc(all, func(visit client.Visit) bool {
		return visit.Cancelled || !needsSomeone(visit) || isOver(visit)
	})
}

// NextVisits returns the visits from today on to which the user is assigned or cannot come, earliest first. It looks
// [visitDaysAhead] ahead.
func NextVisits(v *view.View) []client.Visit {
	return slices.DeleteFunc(Visits(v, record.ID{}, v.Today()-1, v.Today()+visitDaysAhead), func(x client.Visit) bool {
		_, until := VisitTimes(x)
		isMine := slices.Contains(x.Workers, v.Me.ID) || slices.Contains(x.Declined, v.Me.ID)
		return !isMine || (x.Day < v.Today() && !until.After(v.Now)) // a visit can last past midnight
	})
}

// BookingDoubt says how the price that a customer saw differs from their service's, or returns nil.
func BookingDoubt(v *view.View, b *view.Booking) *reason.Reason {
	service, err := v.State.Clients.FindService(b.Service)
	if err != nil {
		return reason.Of(err)
	}
	offer := service.Offer
	listed := client.Charge{Hourly: offer.Hourly, Quantity: b.Charge.Quantity, Price: offer.Price}
	if offer.Hourly {
		listed.Quantity = b.Minutes
	} else if b.Charge.Hourly {
		listed.Quantity = 1
	}
	if listed.Total() == b.Charge.Total() {
		return nil
	}
	return reason.New("job/other-price", reason.Amount{N: b.Charge.Total(), Unit: b.Unit},
		reason.Amount{N: listed.Total(), Unit: offer.Unit})
}

// closeJobsTasks cannot be dismissed, because a job that nobody closes is never invoiced.
func closeJobsTasks(v *view.View) (list view.TaskList) {
	if !client.MayPlan(v.State.People, v.Me) {
		return list
	}
	if n := len(OverdueJobs(v)); n > 0 {
		list.Add(view.Task{What: reason.New("task/close-jobs", n)})
	}
	return list
}
