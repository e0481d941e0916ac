package ledger

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// LeaverDebt returns how many minor units anyone may pay into a former member's account: what it takes to
// reach zero. It is 0 for any other account, and under rules version 1.
func (s *State) LeaverDebt(people *member.State, k AccountKey) int64 {
	if !people.Has(member.Bookkeeping) {
		return 0
	}
	if m, ok := people.Members.Get(k.Owner); !ok || !people.HasLeft(m) {
		return 0
	}
	return max(0, -s.Account(k).Balance)
}

// paysLeaver reports whether p states a day and goes to a former member. Slips arrive late, and what someone earned
// before they left or died is still theirs.
func (a act) paysLeaver(p Payment) bool {
	if a.r.Kind != KindDated && a.StatedDay(p) == 0 {
		return false
	}
	m, ok := a.people.Members.Get(p.To)
	return ok && m.Gone()
}

// keepEarned reports whether a pending payment outlasts the departure of its payee. A dated request stays open for its
// payer, and a dated transfer is posted, because nobody can accept it any more.
func (s *State) keepEarned(people *member.State, p Payment) bool {
	a := act{State: s, people: people, r: &record.Record{}}
	a.r.Time = p.Time
	if earned := a.paysLeaver(p); !earned || p.Asked {
		return earned
	}
	charges := s.ChargesOn(p.ID)
	return a.checkPayeeHasRoom(p) == nil &&
		a.pay(Posting{Payment: p, Reserved: p.Amount + charges.Total()}, charges) == nil
}

// checkPayee checks who receives a transfer.
func (a act) checkPayee(p Payment) error {
	switch debt := a.LeaverDebt(a.people, p.payee()); {
	case a.paysLeaver(p):
		return checkUnit(a.people, p.Unit)
	case debt == 0:
		return a.checkCounterparty(p.To, p.Unit)
	case p.Amount > debt:
		return reason.New("leaver/more-than-debt", p.To, in(debt, p.Unit))
	}
	return nil
}

// CancelPending cancels the pending payments from an account, and releases their reservations.
func (s *State) CancelPending(k AccountKey) {
	for _, p := range s.Pending(k.Owner) {
		if !p.Asked && p.payer() == k {
			s.closePending(p, StatusCancelled, "")
		}
	}
}
