package work

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// visitCodes has the codes of one notification about a visit, for a job with a client and for one without.
type visitCodes struct{ withClient, oneOff string }

var (
	visitExpected  = visitCodes{"job/news-visit", "job/news-booked"}
	visitTakenOff  = visitCodes{"job/news-off-visit", "job/news-booked-off"}
	visitCancelled = visitCodes{"job/news-cancelled", "job/news-booked-cancelled"}
	visitDeclined  = visitCodes{"job/news-declined", "job/news-booked-declined"}
)

// about returns the sentence for what someone did to a visit. It never names a one-off customer.
func (codes visitCodes) about(by record.ID, visit client.Visit) *reason.Reason {
	code := codes.withClient
	if visit.Job.Client == (record.ID{}) {
		code = codes.oneOff
	}
	from, _ := VisitTimes(visit)
	return reason.New(code, by, jobName(visit.Job), from)
}

// jobNotifier tells the user what one act means for them, together with the concurrent acts that arrived before it. The
// notification then belongs to the later record, so that it is new whichever of them wins.
type jobNotifier struct {
	*view.Notifier
	n     view.Notification
	job   client.Job
	visit client.Visit // zero for a plan, or if the visit no longer exists
	now   aspects
}

func notifyOfJobChange(r *view.Notifier, n view.Notification, ref history.Ref) {
	c, ok := readJobChange(r, ref)
	if !ok {
		return
	}
	before := earlierChanges(r, c)
	isOnlyBooking := r.Coop.History().At(ref).Kind == client.KindBook && len(before) == 0
	if isOnlyBooking && !slices.Contains(c.workers, r.Me.ID) { // most acts are, and the rest is slower
		return
	}
	x := jobNotifier{Notifier: r, n: n, now: c.inForce(r.View)}
	x.job, _ = r.State.Clients.Jobs.Get(c.job)
	x.visit, _ = r.State.Clients.VisitOf(x.job, c.date)
	if !c.rejected && x.visit.Date != 0 && c.by != r.Me.ID {
		x.tellWorker(c)
	}
	for _, earlier := range before {
		concurrent := !r.Coop.History().InPast(earlier.ref, c.ref)
		switch {
		case earlier.date == c.date && concurrent:
			x.tellLoser(c, earlier)
			x.tellLoser(earlier, c)
		case c.date == 0 && earlier.date != 0:
			x.tellOfDroppedVisit(earlier, c, concurrent)
		case c.date != 0 && earlier.date == 0 && concurrent:
			x.tellOfDroppedVisit(c, earlier, concurrent)
		}
	}
}

// tellOnce reports what someone did, unless a later record has brought the same about that date.
func (x jobNotifier) tellOnce(by record.ID, date bank.Day, what *reason.Reason) {
	key := ledger.PartyOf(x.job.ID, date, what.Code)
	if by == x.Me.ID || x.Reported[key] {
		return
	}
	x.Reported[key] = true
	n := x.n
	n.By = by
	x.Notify(n, view.WhyYours, x.job.ID, what)
}

// tellWorker reports what c did to a visit that the user has or had, as far as that still holds.
func (x jobNotifier) tellWorker(c jobChange) {
	had := slices.Contains(c.told, x.Me.ID)
	has := slices.Contains(x.visit.Workers, x.Me.ID)
	changesPlan := c.holds(aspectDay, x.now) || c.holds(aspectTime, x.now) || c.holds(aspectCancelled, x.now) ||
		c.holds(aspectCustomer, x.now)
	switch {
	case c.cancels(x.now) && (had || has):
		x.tellOnce(c.by, c.date, visitCancelled.about(c.by, x.visit))
	case has && !x.visit.Cancelled && (changesPlan || slices.Contains(c.workers, x.Me.ID)):
		x.tellOnce(c.by, c.date, visitExpected.about(c.by, x.visit))
	case had && !has && c.removes(x.Me.ID):
		x.tellOnce(c.by, c.date, visitTakenOff.about(c.by, x.visit))
	}
}

// tellLoser tells the author of c and those whom it assigned if a concurrent change has overruled it.
func (x jobNotifier) tellLoser(c, rival jobChange) {
	if !c.lostTo(rival, x.now) {
		return
	}
	isPlan := c.date == 0
	switch {
	case c.by != x.Me.ID:
	case isPlan:
		x.tellOnce(rival.by, c.date, reason.New("job/news-plan-overruled", rival.by, jobName(x.job)))
	case x.visit.Date != 0:
		from, _ := VisitTimes(x.visit)
		x.tellOnce(rival.by, c.date, reason.New("job/news-overruled", rival.by, jobName(x.job), from))
	}
	if !slices.Contains(c.workers, x.Me.ID) || slices.Contains(rival.told, x.Me.ID) {
		return // the user is not its worker, or the rival tells them
	}
	stays := slices.Contains(x.visit.Workers, x.Me.ID) || slices.Contains(x.visit.Declined, x.Me.ID)
	switch {
	case isPlan && !slices.Contains(x.job.PlanOn(bank.MaxDay).Workers, x.Me.ID):
		x.tellOnce(rival.by, c.date, reason.New("job/news-replaced", rival.by, x.job.Client))
	case isPlan:
		x.tellOnce(rival.by, c.date, reason.New("job/news-changed", rival.by, x.job.Client))
	case x.visit.Date == 0:
	case rival.cancels(x.now):
		x.tellOnce(rival.by, c.date, visitCancelled.about(rival.by, x.visit))
	case !stays:
		x.tellOnce(rival.by, c.date, visitTakenOff.about(rival.by, x.visit))
	case !x.visit.Cancelled: // at the rival's time
		x.tellOnce(rival.by, c.date, visitExpected.about(rival.by, x.visit))
	}
}

// tellOfDroppedVisit reports that a change of a job's plan has dropped a coming visit which c changed. It tells those
// whom c assigned, and its author if the plan's author had not seen it.
func (x jobNotifier) tellOfDroppedVisit(c, plan jobChange, concurrent bool) {
	switch _, exists := x.State.Clients.VisitOf(x.job, c.date); {
	case exists || c.date < x.Today():
	case slices.Contains(c.workers, x.Me.ID):
		x.tellOnce(plan.by, c.date, reason.New("job/news-dropped", plan.by, x.job.Client, c.date.String()))
	case concurrent && c.by == x.Me.ID:
		x.tellOnce(plan.by, plan.date, reason.New("job/news-plan-overruled", plan.by, x.job.Client))
	}
}

// A VisitChange is the latest notification for the user about a visit of theirs.
type VisitChange struct {
	Visit client.Visit
	By    record.ID
	Taken bool // whether they are no longer expected, because it was cancelled or went to someone else
}

// VisitChanges returns what the user's notifications say about visits from today on, the latest first.
func VisitChanges(v *view.View) (all []VisitChange) {
	for _, n := range v.RecentNotifications() {
		is := func(codes visitCodes) bool { return n.What.Code == codes.withClient || n.What.Code == codes.oneOff }
		if !is(visitExpected) && !is(visitTakenOff) && !is(visitCancelled) {
			continue
		}
		visit, ok := notifiedVisit(v, n)
		same := func(c VisitChange) bool { return c.Visit.Job.ID == visit.Job.ID && c.Visit.Date == visit.Date }
		if ok && visit.Day >= v.Today() && !slices.ContainsFunc(all, same) {
			all = append(all, VisitChange{Visit: current(v, visit), By: n.By, Taken: !is(visitExpected)})
		}
	}
	return all
}

// notifiedVisit returns the visit that a notification with one of the [visitCodes] is about.
func notifiedVisit(v *view.View, n view.Notification) (client.Visit, bool) {
	j, _ := v.State.Clients.Jobs.Get(n.About)
	date := j.PlanOn(0).First
	ref, _ := v.Coop.History().Find(n.ID)
	if !v.State.Clients.BookedJobs.Has(j.ID) && v.Coop.History().At(ref).Kind == client.KindVisit {
		b, _ := view.DecodeFields[client.VisitBody](v.Load(ref))
		date = b.Date
	}
	return v.State.Clients.VisitOf(j, date)
}
