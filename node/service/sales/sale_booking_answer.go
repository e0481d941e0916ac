package sales

import (
	"fmt"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/invoice"
	"coop/node/view"
)

// TaskBooking asks a planner to answer a booking or a request to cancel one, or to tell a customer of a change.
const TaskBooking view.TaskKind = "answer-booking"

// JobOf returns the job that a request became, if it is a booking and has been accepted.
func JobOf(a *coop.Acts, request record.ID) (client.BookedJob, bool) {
	if a.Clients.BookedJobs.Len() == 0 { // saves deriving an ID in a co-op that only sells goods
		return client.BookedJob{}, false
	}
	return a.Clients.BookedJobs.Get(client.JobID(request))
}

// bookings returns the requests on this device that are for the planners, if the user is one.
func bookings(v *view.View) (all []view.CustomerRequest) {
	if !client.MayPlan(v.State.People, v.Me) {
		return nil
	}
	for _, r := range v.Requests {
		if r.Booking != nil {
			all = append(all, r)
		}
	}
	return all
}

// WaitingBookings returns the bookings that the user can accept or decline, oldest first.
func WaitingBookings(v *view.View) (waiting []view.CustomerRequest) {
	all := bookings(v)
	withdrawn := map[record.ID]bool{}
	for _, r := range all {
		withdrawn[r.Cancels] = true
	}
	for _, r := range all {
		_, accepted := JobOf(&v.State.Acts, r.ID)
		if !accepted && r.IsAnswerable(v.Now) && !withdrawn[r.ID] && r.Cancels == (record.ID{}) {
			waiting = append(waiting, r)
		}
	}
	return waiting
}

// CancelRequests returns the requests to cancel a job that the user can answer, oldest first. Cancelling or billing
// the job answers one. Its [view.CustomerRequest.Booking] is empty.
func CancelRequests(v *view.View) (waiting []view.CustomerRequest) {
	for _, r := range bookings(v) {
		if r.Cancels == (record.ID{}) || r.Reply.Declined {
			continue
		}
		job, accepted := JobOf(&v.State.Acts, r.Cancels)
		if accepted && !job.IsBilled() && !v.State.Clients.OnlyVisit(job.ID).Cancelled {
			waiting = append(waiting, r)
		}
	}
	return waiting
}

// OwnInvoice returns the invoice that a job's customer may see. A client's invoice is never that, because it may be
// for other jobs too.
func OwnInvoice(a *coop.Acts, job client.BookedJob) (invoice.Invoice, bool) {
	in, _ := a.Invoices.Invoices.Get(job.Bill)
	if job.Client != (record.ID{}) || in.Number == "" {
		return invoice.Invoice{}, false
	}
	return in, true
}

// IsPaid reports whether a job without a client is billed, and nothing is left to pay or refund.
func IsPaid(a *coop.Acts, job client.BookedJob) bool {
	_, settled := a.Ledger.JobSettled(job.ID)
	return settled && job.IsBilled()
}

// JobStage has everything about a job of which its customer is told.
type JobStage struct {
	Cancelled      bool // if so, the time and the total are zero
	Day            bank.Day
	Start, Minutes int64
	Total          int64
	Invoice        string // the ID of its [OwnInvoice], or "none"
}

const noInvoice = "none"

// StageOfJob returns the present stage of a job.
func StageOfJob(a *coop.Acts, job client.BookedJob) JobStage {
	stage := JobStage{Cancelled: true, Invoice: noInvoice}
	if v := a.Clients.OnlyVisit(job.ID); !v.Cancelled {
		stage = JobStage{false, v.Day, v.Start, v.Minutes, job.Charge.Total(), noInvoice}
	}
	if in, ok := OwnInvoice(a, job); ok {
		stage.Invoice = in.ID.String()
	}
	return stage
}

// String returns s as an [Outlook.Stage].
func (s JobStage) String() string {
	return fmt.Sprintf("%t %d %d %d %d %s", s.Cancelled, int64(s.Day), s.Start, s.Minutes, s.Total, s.Invoice)
}

// ParseJobStage undoes [JobStage.String]. Any other text gives a stage that is not cancelled and has no invoice.
func ParseJobStage(text string) (s JobStage) {
	if _, err := fmt.Sscan(text, &s.Cancelled, &s.Day, &s.Start, &s.Minutes, &s.Total, &s.Invoice); err != nil {
		return JobStage{Invoice: noInvoice}
	}
	return s
}

// HasInvoice reports whether the job has an [OwnInvoice] at s.
func (s JobStage) HasInvoice() bool { return s.Invoice != noInvoice }

// BringsInvoice reports whether s has an invoice that an earlier stage lacks.
func (s JobStage) BringsInvoice(was JobStage) bool { return s.HasInvoice() && s.Invoice != was.Invoice }

// bookingOf returns the request that a job came from, or nil unless the user is a planner and this device has it.
func bookingOf(v *view.View, job client.BookedJob) *view.CustomerRequest {
	type byID map[record.ID]*view.CustomerRequest
	return view.Memo(v, func() byID {
		all, requests := byID{}, bookings(v)
		for i, r := range requests {
			all[r.ID] = &requests[i]
		}
		return all
	})[job.Request]
}

// CustomerNotTold reports whether a job has changed since its customer last heard of it. Only a device that has the
// booking can know that.
func CustomerNotTold(v *view.View, job record.ID) bool {
	b, _ := v.State.Clients.BookedJobs.Get(job)
	r := bookingOf(v, b)
	return r != nil && isNotTold(v, *r, b)
}

// CustomerRefused reports whether a job is planned although its customer was told that the co-op cannot take it.
func CustomerRefused(v *view.View, job client.BookedJob) bool {
	r := bookingOf(v, job)
	return r != nil && r.Reply.Held && !v.State.Clients.OnlyVisit(job.ID).Cancelled
}

func isNotTold(v *view.View, r view.CustomerRequest, job client.BookedJob) bool {
	if r.Customer == (view.Customer{}) || IsPaid(&v.State.Acts, job) {
		return false
	}
	return r.Reply.Stage != StageOfJob(&v.State.Acts, job).String()
}

// bookingTasks names no customer, because tasks become reminders.
func bookingTasks(v *view.View) (list view.TaskList) {
	for _, r := range WaitingBookings(v) {
		what := reason.New("task/answer-new-booking") // a host that reminds a planner cannot read it
		if service, known := v.State.Clients.Services.Get(r.Booking.Service); known {
			what = reason.New("task/answer-booking", service.Offer.Title, startOf(v, r.Booking.Day, r.Booking.Start))
		}
		list.Add(view.Task{What: what, About: r.ID})
	}
	cancels := CancelRequests(v)
	for _, r := range cancels {
		list.Add(view.Task{What: aboutJob(v, "task/cancel-booking", client.JobID(r.Cancels)), About: r.ID})
	}
	for _, r := range bookings(v) {
		if r.Reply.State != view.ReplyManual && !r.Reply.Overruled {
			continue
		}
		job, accepted := JobOf(&v.State.Acts, r.ID)
		if !accepted || slices.ContainsFunc(cancels, func(c view.CustomerRequest) bool { return c.Cancels == r.ID }) {
			continue
		}
		t := view.Task{About: job.ID}
		switch stage := StageOfJob(&v.State.Acts, job); {
		case CustomerRefused(v, job):
			t.What = aboutJob(v, "task/refused-job", job.ID)
		case r.Reply.State == view.ReplyManual && !r.Reply.Held && isNotTold(v, r, job):
			t.What = aboutJob(v, "task/tell-customer", job.ID)
			t.Dismiss = view.DismissKey(TaskBooking, job.ID, stage.String())
		case r.Reply.Overruled && !stage.Cancelled && stage.Day >= v.Today():
			t.What = aboutJob(v, "task/refusal-overruled", job.ID)
			t.Dismiss = view.DismissKey(TaskBooking, job.ID)
		default:
			continue
		}
		list.Add(t)
	}
	return list
}

func startOf(v *view.View, day bank.Day, start int64) time.Time {
	return view.LocalTime(day, start, view.ZoneOf(v.State.People))
}

// aboutJob returns a sentence with the service and the start of a job.
func aboutJob(v *view.View, code string, job record.ID) *reason.Reason {
	visit := v.State.Clients.OnlyVisit(job)
	return reason.New(code, visit.Job.Title, startOf(v, visit.Day, visit.Start))
}
