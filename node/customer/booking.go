package customer

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/text"
	"coop/node/service/sales"
	"coop/node/view"
)

// A booking needs no answer on the device that accepts it. Any planner's device that has the request asks the host for
// an [Update] whenever the committed job is at another stage than its customer knows.

// retryPause is how long a device waits before it repeats an update that the host could not email.
const retryPause = 10 * time.Minute

// cleanBooking is like [Clean] for a booking, which may be nil.
func cleanBooking(b *view.Booking) *view.Booking {
	if b == nil {
		return nil
	}
	clean := *b
	clean.Title = text.Line(b.Title)
	clean.BillTo = text.Lines(b.BillTo)
	clean.Addresses = nil
	for _, address := range b.Addresses[:min(len(b.Addresses), client.MaxAddresses)] {
		clean.Addresses = append(clean.Addresses, text.Line(address))
	}
	return &clean
}

// hasJob reports whether a booking has been accepted, even if that is not committed yet.
func hasJob(s *coop.State, request record.ID) bool {
	_, accepted := sales.JobOf(&s.Acts, request)
	return accepted
}

// isJobOver reports whether the details of a booking's customer are no longer needed. The second result is false if it
// has no job.
func isJobOver(s *coop.State, request record.ID, now time.Time) (over, accepted bool) {
	job, committed := sales.JobOf(s.Committed, request)
	if !committed {
		return false, hasJob(s, request)
	}
	end, ends := s.Committed.CustomerEnd(job)
	return ends && !now.Before(end), true
}

// Decline queues the refusal of a booking, or of a request to cancel one. The customer's link will show the reason.
func (b *Book) Decline(id record.ID, reply view.Reply, reason string) error {
	return b.change(id, func(e *entry) {
		if !e.Reply.Declined { // the button may be pressed twice
			e.Reply, e.Reason = reply, reason
			e.revise()
		}
	})
}

// NoteTold records that the user has told a booking's customer of a stage of their job, so that no email is needed.
func (b *Book) NoteTold(id record.ID, stage string) error {
	return b.change(id, func(e *entry) {
		e.setJobReply(view.Reply{State: view.ReplyManual, Stage: stage})
		e.ToldByHand = true
	})
}

// setJobReply notes what the customer of a job knows. If the user had declined it, the other planners may have deleted
// the details, and need a new copy.
func (e *entry) setJobReply(reply view.Reply) {
	if e.Reply.Declined {
		e.revise()
	}
	reply.Overruled = e.Reply.Overruled || (e.Reply.Declined && e.Reply.State != view.ReplyEmailed && !reply.Held)
	e.Reply = reply
	e.Reason = ""
}

// refusalLetter returns the letter for the pending refusal of a booking, or of a request to cancel one.
func (b *Book) refusalLetter(s *coop.State, r view.CustomerRequest) *Letter {
	if hasJob(s, r.ID) { // another planner has accepted it
		return &Letter{ID: r.ID}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	booked := b.entries[cmp.Or(r.Cancels, r.ID)]
	return &Letter{
		ID: r.ID, Declined: true, To: booked.Customer.Contact, Subject: r.Reply.Subject, Body: r.Reply.Body,
		Reason: b.entries[r.ID].Reason, Receipt: booked.Receipt,
	}
}

// HasDueMessage reports whether there is something that a customer should be told now.
func (b *Book) HasDueMessage(s *coop.State, now time.Time) bool {
	return b.NextLetter(s) != nil || b.nextJobUpdate(s, now) != nil
}

// nextJobUpdate returns a stage of a committed job that the host has not been told, or nil. Repeated attempts come
// last and take turns, so that they delay no other email.
func (b *Book) nextJobUpdate(s *coop.State, now time.Time) (next *Update) {
	b.mu.Lock()
	defer b.mu.Unlock()
	oldest := now.Add(-retryPause)
	for _, r := range b.All() {
		if r.Booking == nil || r.Customer == (view.Customer{}) {
			continue
		}
		job, committed := sales.JobOf(s.Committed, r.ID)
		if !committed {
			continue
		}
		stage := sales.StageOfJob(s.Committed, job).String()
		byHand := b.entries[r.ID].ToldByHand
		if (stage == r.Reply.Stage && !byHand) || (byHand && isToldAhead(s, r, stage)) {
			continue
		}
		u := &Update{ID: r.ID, Stage: stage, Language: r.Language, Receipt: r.Receipt}
		if stage == r.Reply.Stage {
			u.ByHand = true
			return u
		}
		u.To = r.Customer.Contact
		if b.entries[r.ID].Unsent != stage {
			return u
		}
		if tried := b.tried[r.ID]; !tried.After(oldest) && !sales.IsPaid(s.Committed, job) {
			next, oldest = u, tried
		}
	}
	return next
}

// isToldAhead reports whether the customer knows of a change that is pending, and so not in the committed stage.
func isToldAhead(s *coop.State, r view.CustomerRequest, committed string) bool {
	return r.Reply.Stage != committed && r.Reply.Stage == sales.NewOutlook(&s.Acts).Stage(r.ID)
}

// noteJobUpdate stores the result of an update about a job.
func (b *Book) noteJobUpdate(e entry, u Update, result string, now time.Time) error {
	reply := view.Reply{State: view.ReplyManual, Stage: e.Reply.Stage, Held: result == updateHeld}
	reply.Overruled = e.Reply.Overruled
	switch {
	case u.ByHand:
		e.ToldByHand = e.ToldByHand && e.Reply.Stage != u.Stage
	case result == updateEmailed:
		reply = view.Reply{State: view.ReplyEmailed, Stage: u.Stage}
		e.ToldByHand = false
		e.Unsent = ""
	default:
		b.tried[e.ID] = now
		if e.Unsent == u.Stage && reply == e.Reply {
			return nil
		}
		e.Unsent = u.Stage
	}
	e.setJobReply(reply)
	return b.put(e.withdrawn())
}

// maxFailures is how often the host tries to email one stage of a job.
const maxFailures = 6

// SealBookings is like [Seal] for the services in an order. Each is a request of its own, for the planners.
func SealBookings(v *view.View, order view.CustomerRequest, choices []sales.BookingChoice) (all []Envelope, err error) {
	for _, choice := range choices {
		r := newRequest(order, v.Now)
		r.Booking, err = choice.Booking(v.State)
		if err != nil {
			return nil, err
		}
		e, err := newEnvelope(v, r, sales.Planners)
		if err != nil {
			return nil, err
		}
		all = append(all, e)
	}
	return all, nil
}

// isBooking reports whether e has a booking, or a request to cancel one.
func (e Envelope) isBooking() bool { return e.Seller == sales.Planners }

// isRefused reports whether a planner declined the request in e, or nobody answered it in time.
func (e Envelope) isRefused() bool { return e.Declined || e.Lapsed }

// isEnded reports whether the last thing that a booking's customer learned is that it is off. A planner may still
// have accepted it offline. The customer may have booked elsewhere, so that job needs a planner's decision.
func (e Envelope) isEnded() bool { return e.Told == "" && (e.isRefused() || (e.Withdrawn && !e.Kept)) }

// find returns the envelope of a request, or zero.
func (m *Mailbox) find(id record.ID) Envelope {
	m.mu.Lock()
	defer m.mu.Unlock()
	if i := slices.IndexFunc(m.all, func(e Envelope) bool { return e.ID == id }); i >= 0 {
		return m.all[i]
	}
	return Envelope{}
}

// sendJobUpdate is [Mailbox.sendUpdate] for a booking, whose first answer is an update too. Invoices have a limit of
// their own, so that many moves cannot keep one from the customer.
func (m *Mailbox) sendJobUpdate(from record.Key, e Envelope, u Update) (result string, err error) {
	u.Was = e.Told
	l, current := m.word(u)
	if !current {
		return updateLater, nil
	}
	stage := sales.ParseJobStage(u.Stage)
	isInvoice := stage.BringsInvoice(sales.ParseJobStage(e.Told))
	sent := func(e *Envelope) *int {
		if isInvoice {
			return &e.Invoices
		}
		return &e.Updates
	}
	allowed := false
	err = m.update(u.ID, from, func(e *Envelope) {
		e.Sealed = nil
		staysOff := e.isEnded() && stage.Cancelled && !stage.HasInvoice()
		if u.ByHand || e.Told == u.Stage || staysOff {
			e.Told, result = u.Stage, updateEmailed
			return
		}
		if e.isEnded() {
			if e.isRefused() { // otherwise the planners have a request to cancel
				result = updateHeld
			}
			return
		}
		if e.Tried != u.Stage {
			e.Tried, e.Failures = u.Stage, 0
		}
		allowed = *sent(e) < maxUpdates && e.Failures < maxFailures
		if allowed {
			e.Failures++ // counted first, because a message may arrive although sending it failed
		}
	})
	if err != nil || !allowed || !m.send(l) {
		return result, err
	}
	return updateEmailed, m.update(u.ID, from, func(e *Envelope) {
		if e.Told != "" {
			*sent(e)++
		}
		e.Emailed = true
		e.Told = u.Stage
		e.Tried = ""
	})
}

// noteRefusal lets the link of a booking show that a planner declined it, or the request to cancel it, and why.
func (m *Mailbox) noteRefusal(from record.Key, e Envelope, l Letter) error {
	return m.update(cmp.Or(e.Cancels, e.ID), from, func(booked *Envelope) {
		booked.Kept = e.Cancels != record.ID{}
		if l.Reason != "" && slices.Equal(booked.Finder, derive("finder", l.Receipt)) {
			booked.Reason = receiptCipher(l.Receipt).Seal(nil, nil, []byte(l.Reason), booked.reasonLabel())
		}
	})
}

// reasonLabel returns the associated data of [Envelope.Reason].
func (e Envelope) reasonLabel() []byte { return append(e.ID[:], "reason"...) }

// FollowJobs keeps the envelopes of the bookings that have a job from expiring, and deletes those whose job is over.
func (m *Mailbox) FollowJobs(s *coop.State, now time.Time) (err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var kept []Envelope
	for _, e := range m.all {
		over, accepted := isJobOver(s, e.ID, now)
		if over && m.folder.remove(e.ID) == nil {
			continue
		}
		if e.isBooking() && e.HasJob != accepted {
			e.HasJob = accepted
			err = errors.Join(err, m.folder.write(e.ID, e))
		}
		kept = append(kept, e)
	}
	m.all = kept
	return err
}
