package coop

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/client"
)

// bookedRules is the [subject] for services and the jobs that customers book.
type bookedRules struct{ noRules }

func (bookedRules) kinds() map[string]kind {
	const erases = 16 // the weight of an act that checks the other uses of many documents
	return map[string]kind{
		client.KindService: {act: (*step).applyClient, body: client.ServiceBody{}},
		client.KindBook:    {act: (*step).applyClient, body: client.BookBody{}},
		client.KindPrice:   {act: (*step).applyClient, body: client.PriceBody{}},
		client.KindForget:  {act: (*step).applyClient, body: client.ForgetBody{}, weight: erases, automatic: true},
	}
}

// superseded omits job/accepted, because its author must learn that their choice of a worker does not count.
func (bookedRules) superseded() []string { return []string{"job/forgotten"} }

func (bookedRules) readerRoles() map[string]readerRole {
	readers := func(a *Acts, job record.ID) []record.ID { return a.Clients.JobReaders(a.People, job) }
	return map[string]readerRole{
		client.PlannerRole: func(a *Acts, _ record.ID) []record.ID { return readers(a, record.ID{}) },
		client.WorkerRole:  readers,
	}
}

// How long planners' devices keep the texts of a booked job. No rule depends on these.
const (
	notesKeptDays    = 7 // after the day of the visit
	customerKeptDays = 30
)

// NotesEnd returns when the notes of a booked job are erased.
func (a *Acts) NotesEnd(b client.BookedJob) time.Time {
	return (a.Clients.OnlyVisit(b.ID).Day + 1 + notesKeptDays).Time()
}

// CustomerEnd returns when the customer's details of a booked job are erased. The result is false until the job is
// billed or cancelled, and while its own account has a balance. A client's account does not show which job is paid, so
// there the invoice's due date counts.
func (a *Acts) CustomerEnd(b client.BookedJob) (end time.Time, ok bool) {
	since := b.Changed
	ok = b.IsBilled() || a.Clients.OnlyVisit(b.ID).Cancelled
	if b.IsBilled() && b.Client != (record.ID{}) {
		bill, _ := a.Invoices.Bills.Get(b.Bill)
		since = max(since, bill.Due.Time().UnixMilli())
	}
	if a.Ledger.IsJobAccount(b.ID) { // also after its invoice was cancelled, because a refund may be due
		paid, settled := a.Ledger.JobSettled(b.ID)
		since = max(since, paid)
		ok = ok && settled
	}
	return keptUntil(since), ok
}

// keptUntil returns the midnight at which customerKeptDays are over, so that one act a day erases all that is due.
func keptUntil(millis int64) time.Time {
	return time.UnixMilli(millis).UTC().Truncate(24*time.Hour).AddDate(0, 0, 1+customerKeptDays)
}

// dueJobErasures returns the act with which a planner's device erases the texts of booked jobs whose time is over.
// Each must be over in the committed state too, because a pending cancellation or payment may still be rejected.
func (c *Coop) dueJobErasures(device record.Key, now time.Time) (due []Automatic, next time.Time) {
	me, err := c.layer.People.Author(device)
	if err != nil || !client.MayPlan(c.layer.People, me) {
		return nil, next
	}
	var body client.ForgetBody
	add := func(doc record.ID, end time.Time) {
		_, current := c.layer.Clients.JobOfText(doc)
		switch {
		case end.After(now):
			next = earliest(next, end)
		case current && len(body.Texts) < client.MaxForgotten:
			body.Texts = append(body.Texts, doc)
		}
	}
	for b := range c.committed.Clients.WithNotes() {
		end := c.committed.NotesEnd(b)
		if end.After(now) {
			next = earliest(next, end)
			break
		}
		add(b.Notes, c.layer.NotesEnd(b))
	}
	for b := range c.committed.Clients.ClosedWithCustomer() {
		if soonest := keptUntil(b.Changed); soonest.After(now) {
			next = earliest(next, soonest)
			break
		}
		pending, _ := c.layer.Clients.BookedJobs.Get(b.ID)
		end, ends := c.committed.CustomerEnd(b)
		if pendingEnd, stillEnds := c.layer.CustomerEnd(pending); ends && stillEnds && pendingEnd.Equal(end) {
			add(b.Customer, end)
		}
	}
	if len(body.Texts) == 0 {
		return nil, next
	}
	return []Automatic{{client.KindForget, record.MarshalFields(body)}}, next
}
