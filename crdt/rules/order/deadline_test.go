package order_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/order"
)

const day = 24 * 60 * 60 * 1000

// timed returns an order that closes on day 10, in which Bo has reserved 2.00. All three members are tellers.
func timed(t *testing.T) (*world, record.ID) {
	w := newWorld3(t)
	w.People.Tellers = []record.Key{record.Key(ana), record.Key(bo), record.Key(chi)}
	b := terms(piece("a", 100, 1))
	b.ClosesAt = 10 * day
	id := w.do(ana, order.KindOpen, b)
	w.save(bo, id, w.want(id, "a", 2))
	return w, id
}

// deadline returns the next statement of a teller.
func (w *world) deadline(teller, id record.ID) order.Deadline {
	w.Helper()
	d, ok := w.NextDeadline(w.People, w.order(id), record.Key(teller))
	if !ok {
		w.Fatal("the teller has nothing to state")
	}
	return d
}

func (w *world) state(d order.Deadline, tellers ...record.ID) {
	w.Helper()
	for _, teller := range tellers {
		w.do(teller, d.Kind, d.Body)
	}
}

func extend(id record.ID, closesAt int64) order.EditBody {
	return order.EditBody{Order: id, Changed: order.TermClosesAt, ClosesAt: closesAt, Reopen: true}
}

func TestExtendingADeadlineWinsEveryRace(t *testing.T) {
	tellers := []record.ID{ana, bo, chi}
	for before := range len(tellers) + 1 {
		w, id := timed(t)
		old := w.deadline(ana, id)
		equal(t, "the first statement is that of rules version 2", old,
			order.Deadline{Due: 10 * day, Kind: order.KindExpire, Body: order.DeadlineBody{Order: id}})
		w.state(old, tellers[:before]...)
		w.do(ana, order.KindEdit, extend(id, 12*day))
		w.state(old, tellers[before:]...)
		equal(t, "after the old deadline", w.order(id).Status, order.Open)
		w.expect(bo, 0, 200)

		moved := w.deadline(ana, id)
		equal(t, "the new one", []int64{moved.Due, moved.Body.At}, []int64{12 * day, 12 * day})
		w.state(moved, chi)
		equal(t, "after one teller", w.order(id).Status, order.Open)
		w.state(moved, ana)
		equal(t, "after two", []any{w.order(id).Status, w.PlanOf(id).ClosedAt}, []any{order.Closed, 12 * day})
	}
}

func TestRemovedDeadlineClosesNothing(t *testing.T) {
	w, id := timed(t)
	old := w.deadline(ana, id)
	w.do(ana, order.KindEdit, extend(id, 0))
	w.state(old, ana, bo)
	w.refuse(idOf("Dee"), order.KindExpire, old.Body, "close/not-teller")
	_, due := w.NextDeadline(w.People, w.order(id), record.Key(chi))
	equal(t, "the status, and whether anything is due", []any{w.order(id).Status, due}, []any{order.Open, false})
}

func TestReopeningRemembersTheUsualDeadline(t *testing.T) {
	w, id := timed(t)
	w.do(ana, order.KindEdit, extend(id, 11*day))
	for _, until := range []int64{12 * day, 13 * day} {
		w.close(id)
		w.do(ana, order.KindEdit, extend(id, until))
		equal(t, "the usual deadline", w.PlanOf(id).UsualClosesAt, 11*day)
	}
}

func TestOverdueDateFollowsPickup(t *testing.T) {
	for pickup, due := range map[int64]int64{0: 17, 9: 17, 11: 18, 86: 93, 400: 93} {
		w, id := timed(t)
		w.now = 3 * day
		w.close(id)
		w.do(ana, order.KindEdit, order.EditBody{Order: id, Changed: order.TermPickup, Pickup: pickup * day})
		equal(t, "the statement", w.deadline(bo, id),
			order.Deadline{Due: due * day, Kind: order.KindOverdue, Body: order.DeadlineBody{Order: id, At: 3 * day}})
	}
}

func TestMembersReleaseAnOverdueOrder(t *testing.T) {
	w, id := timed(t)
	release := order.NameBody{Order: id}
	w.refuse(bo, order.KindRelease, release, "order/is-open")
	w.state(w.deadline(ana, id), ana, bo)
	overdue := w.deadline(bo, id)
	w.refuse(idOf("Dee"), order.KindOverdue, overdue.Body, "close/not-teller")
	w.refuse(bo, order.KindOverdue, order.DeadlineBody{Order: bo}, "order/none")
	w.state(overdue, bo)
	w.refuse(bo, order.KindOverdue, overdue.Body, "close/twice")
	_, again := w.NextDeadline(w.People, w.order(id), record.Key(bo))
	equal(t, "Bo has more to state", again, false)
	w.refuse(bo, order.KindRelease, release, "order/not-overdue")
	w.state(overdue, chi)
	w.refuse(chi, order.KindRelease, release, "order/nothing-reserved")
	w.do(bo, order.KindRelease, release)
	w.expect(bo, 0, 0)
	w.refuse(bo, order.KindRelease, release, "order/nothing-reserved")

	w.deliver(id)
	equal(t, "overdue once it is delivered", w.Overdue(w.People, w.order(id)), false)
	w.refuse(bo, order.KindRelease, release, "order/is-delivered")
	w.settle(id)
	w.expect(bo, 0, 0)
	equal(t, "the goods that came after all are owed", w.owes(bo), []int64{200})
}

func TestReopeningEndsBeingOverdue(t *testing.T) {
	w, id := timed(t)
	w.close(id)
	old := w.deadline(ana, id)
	w.state(old, ana, bo)
	w.reopen(id)
	w.state(old, ana, chi)
	equal(t, "statements about an open order", len(w.PlanOf(id).Overdue), 0)
	w.now = day
	w.close(id)
	w.state(old, bo, chi)
	w.refuse(bo, order.KindRelease, order.NameBody{Order: id}, "order/not-overdue")
}
