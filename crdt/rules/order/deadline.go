package order

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// How long a closed order waits for its delivery before it is overdue, in milliseconds. Only tellers' clocks use these.
const (
	day            = 24 * 60 * 60 * 1000
	minWait        = 14 * day
	maxWait        = 90 * day
	waitPastPickup = 7 * day
)

// Deadline is a statement that a teller writes once a time has passed.
type Deadline struct {
	Due  int64 // Unix milliseconds
	Kind string
	Body DeadlineBody
}

// NextDeadline returns the statement about an order that a teller's device has yet to make, if there is one.
func (s *State) NextDeadline(people *member.State, o Order, device record.Key) (Deadline, bool) {
	switch p := s.PlanOf(o.ID); {
	case o.Status == Open && o.ClosesAt != 0:
		_, err := o.Expired.With(people, device)
		return Deadline{o.ClosesAt, KindExpire, DeadlineBody{o.ID, p.statedClosing(o)}}, err == nil
	case o.Status == Closed && s.correctable(o):
		_, err := p.Overdue.With(people, device)
		return Deadline{p.OverdueAt(p.ClosedAt), KindOverdue, DeadlineBody{o.ID, p.ClosedAt}}, err == nil
	}
	return Deadline{}, false
}

// OverdueAt returns when the delivery is overdue if the order closed at the given time, both in Unix milliseconds.
func (p Plan) OverdueAt(closed int64) int64 {
	return closed + min(max(p.Pickup+waitPastPickup-closed, minWait), maxWait)
}

// statedClosing returns how a [KindExpire] record names the closing time. The original one is 0, as under older rules.
func (p Plan) statedClosing(o Order) int64 {
	if p.Moved {
		return o.ClosesAt
	}
	return 0
}

func (x act) expire(b DeadlineBody) error {
	o, ok := x.Orders.Get(b.Order)
	if p := x.PlanOf(o.ID); b.At != p.statedClosing(o) || (p.Moved && o.ClosesAt == 0) {
		_, err := member.Closers{}.With(x.People, x.Record.Device)
		return err
	}
	if !ok || o.ClosesAt == 0 || o.Status == Incomplete {
		return reason.New("order/no-deadline", b.Order)
	}
	var err error
	// Tellers write concurrently, so it is no error if the last ones find the order closed.
	if o.Expired, err = o.Expired.With(x.People, x.Record.Device); err != nil || o.Status != Open {
		return err
	}
	x.Orders.Put(o.ID, o)
	if o.Expired.Majority(x.People) {
		x.closeOrder(x.Env, o, o.ClosesAt)
	}
	return nil
}

// Review closes the open orders whose closing time has passed according to most of the current
// tellers. It must be called when the tellers change.
func (s *State) Review(env Env) {
	for o := range s.Active() {
		if o.Status == Open && o.Expired.Majority(env.People) {
			s.closeOrder(env, o, o.ClosesAt)
		}
	}
}

func (x act) stateOverdue(b DeadlineBody) (err error) {
	o, ok := x.Orders.Get(b.Order)
	if !ok {
		return reason.New("order/none", b.Order.Short())
	}
	p := x.PlanOf(o.ID)
	p.Overdue, err = p.Overdue.With(x.People, x.Record.Device)
	if err == nil && o.Status == Closed && b.At == p.ClosedAt {
		x.plans.Put(o.ID, p)
	}
	return err
}

// Overdue reports whether most tellers have stated that a closed order has waited too long for its delivery.
func (s *State) Overdue(people *member.State, o Order) bool {
	return o.Status == Closed && s.PlanOf(o.ID).Overdue.Majority(people)
}

// release ends its author's reservation and maximum. The lines stay, because the goods may still come.
func (x act) release(b NameBody) error {
	o, err := x.find(b.Order, Closed)
	basket, _ := x.Baskets.Get(Key{In: o.ID, Of: x.By.ID})
	switch {
	case err != nil:
		return err
	case !x.Overdue(x.People, o):
		return reason.New("order/not-overdue", o.Title)
	case basket.Reserved == 0:
		return reason.New("order/nothing-reserved", o.Title)
	}
	remove(x.suspended, Key{In: o.ID, Of: x.By.ID})
	return x.reviseBasket(&o, x.By.ID, basket, nil)
}
