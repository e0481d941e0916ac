package work

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/sale"
	"coop/node/view"
)

// notifyOfClient tells workers of changes to their jobs, planners of new rates and of refusals, and an author of a
// change that was rejected or overruled.
func notifyOfClient(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind == sale.KindClose && r.State.Clients.Booked.Len() > 0 && n.By != r.Me.ID {
		readCancelledBooking(r, n, r.Load(ref))
	}
	isOfSubject := strings.HasPrefix(kind, "job/") || strings.HasPrefix(kind, "client/") || kind == client.KindService
	if !isOfSubject || kind == client.KindForget {
		return
	}
	if changesJob(kind) {
		notifyOfJobChange(r, n, ref)
	}
	switch problem, rejected := r.State.Problem(n.ID); {
	case rejected && n.By == r.Me.ID:
		r.Notify(n, view.WhyYours, r.Me.ID, reason.New("client/news-rejected", problem.Reason))
	case rejected || n.By == r.Me.ID:
	case kind == client.KindJob:
		readJobPlan(r, n, r.Load(ref))
	case kind == client.KindEdit:
		if b, _ := view.DecodeFields[client.EditBody](r.Load(ref)); len(b.Rates)+len(b.Dropped) > 0 && r.Me.Full() {
			r.Notify(n, view.WhyAll, b.Client, reason.New("client/news-rate", n.By, b.Client))
		}
	case kind == client.KindDecline && client.MayPlan(r.State.People, r.Me):
		b, _ := view.DecodeFields[client.DeclineBody](r.Load(ref))
		j, _ := r.State.Clients.Jobs.Get(b.Job)
		if v, ok := r.State.Clients.VisitOf(j, b.Date); ok && !b.Undo {
			r.Notify(n, view.WhyYours, j.ID, visitDeclined.about(n.By, v))
		}
	}
}

func readJobPlan(r *view.Notifier, n view.Notification, act *record.Record) {
	b, _ := view.DecodeFields[client.JobBody](act)
	j, _ := r.State.Clients.Jobs.Get(cmp.Or(b.Job, act.ID))
	switch had, has := slices.Contains(b.Told, r.Me.ID), slices.Contains(b.Plan.Workers, r.Me.ID); {
	case has && !had:
		r.Notify(n, view.WhyYours, j.ID, reason.New("job/news-assigned", n.By, j.Client))
	case had && !has && b.Plan.First != 0:
		r.Notify(n, view.WhyYours, j.ID, reason.New("job/news-replaced", n.By, j.Client))
	case had:
		r.Notify(n, view.WhyYours, j.ID, reason.New("job/news-changed", n.By, j.Client))
	}
}

func readCancelledBooking(r *view.Notifier, n view.Notification, act *record.Record) {
	b, _ := view.DecodeFields[sale.CloseBody](act)
	if _, rejected := r.State.Problem(n.ID); rejected || !b.Cancelled {
		return
	}
	x, _ := r.State.Sales.Sales.Get(b.Sale)
	for i := range x.Lines {
		if v, ok := bookedVisit(r.View, x, i); ok && slices.Contains(v.Workers, r.Me.ID) {
			r.Notify(n, view.WhyYours, v.Job.ID, visitCancelled.about(n.By, v))
		}
	}
}
