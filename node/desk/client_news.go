package desk

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/sale"
)

// notifyOfClient tells workers of changes to their jobs, planners of new rates and of refusals, and an author of a
// change that was rejected.
func notifyOfClient(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind == sale.KindClose && r.State.Clients.Booked.Len() > 0 && n.by != r.Me.ID {
		r.readCancelledBooking(n, r.Load(ref))
	}
	if !strings.HasPrefix(kind, "job/") && !strings.HasPrefix(kind, "client/") {
		return
	}
	switch problem, rejected := r.State.Problem(n.ID); {
	case rejected && n.by == r.Me.ID:
		r.notify(n, WhyYours, r.Me.ID, reason.New("client/news-rejected", problem.Reason))
	case rejected || n.by == r.Me.ID:
	case kind == client.KindJob:
		r.readJobPlan(n, r.Load(ref))
	case kind == client.KindVisit:
		r.readVisitChange(n, r.Load(ref))
	case kind == client.KindEdit:
		if b, _ := decodeFields[client.EditBody](r.Load(ref)); len(b.Rates)+len(b.Dropped) > 0 && r.Me.Full() {
			r.notify(n, WhyAll, b.Client, reason.New("client/news-rate", n.by, b.Client))
		}
	case kind == client.KindDecline && client.MayPlan(r.State.People, r.Me):
		b, _ := decodeFields[client.DeclineBody](r.Load(ref))
		j, _ := r.State.Clients.Jobs.Get(b.Job)
		if v, ok := r.State.Clients.VisitOf(j, b.Date); ok && !b.Undo {
			from, _ := VisitTimes(v)
			r.notify(n, WhyYours, j.ID, reason.New("job/news-declined", n.by, j.Client, from))
		}
	}
}

func (r *notifier) readJobPlan(n Notification, act *record.Record) {
	b, _ := decodeFields[client.JobBody](act)
	j, _ := r.State.Clients.Jobs.Get(cmp.Or(b.Job, act.ID))
	switch had, has := slices.Contains(b.Told, r.Me.ID), slices.Contains(b.Plan.Workers, r.Me.ID); {
	case has && !had:
		r.notify(n, WhyYours, j.ID, reason.New("job/news-assigned", n.by, j.Client))
	case had && !has && b.Plan.First != 0:
		r.notify(n, WhyYours, j.ID, reason.New("job/news-replaced", n.by, j.Client))
	case had:
		r.notify(n, WhyYours, j.ID, reason.New("job/news-changed", n.by, j.Client))
	}
}

func (r *notifier) readVisitChange(n Notification, act *record.Record) {
	b, _ := decodeFields[client.VisitBody](act)
	j, _ := r.State.Clients.Jobs.Get(b.Job)
	v, planned := r.State.Clients.VisitOf(j, b.Date)
	from, _ := VisitTimes(v)
	switch had, has := slices.Contains(b.Told, r.Me.ID), slices.Contains(v.Workers, r.Me.ID); {
	case !planned || (!had && !has):
	case b.Cancelled:
		r.notify(n, WhyYours, j.ID, reason.New("job/news-cancelled", n.by, j.Client, from))
	case has && !v.Cancelled:
		r.notify(n, WhyYours, j.ID, reason.New("job/news-visit", n.by, j.Client, from))
	case b.SetWorkers && !slices.Contains(b.Workers, r.Me.ID):
		r.notify(n, WhyYours, j.ID, reason.New("job/news-off-visit", n.by, j.Client, from))
	}
}

func (r *notifier) readCancelledBooking(n Notification, act *record.Record) {
	b, _ := decodeFields[sale.CloseBody](act)
	if _, rejected := r.State.Problem(n.ID); rejected || !b.Cancelled {
		return
	}
	x, _ := r.State.Sales.Sales.Get(b.Sale)
	for i := range x.Lines {
		if v, ok := r.bookedVisit(x, i); ok && slices.Contains(v.Workers, r.Me.ID) {
			from, _ := VisitTimes(v)
			r.notify(n, WhyYours, v.Job.ID, reason.New("job/news-cancelled", n.by, v.Job.Client, from))
		}
	}
}
