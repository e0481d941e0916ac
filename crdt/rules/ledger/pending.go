package ledger

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// This file keeps the payments and requests that await an answer.

// Pending returns the unanswered payments and requests from and to a member,
// oldest first.
func (s *State) Pending(who record.ID) []Payment {
	var ps []Payment
	for k := range s.PendingOf.From(PendingKey{Member: who}) {
		if k.Member != who {
			break
		}
		p, _ := s.Payments.Get(k.ID)
		ps = append(ps, p)
	}
	slices.SortFunc(ps, func(a, b Payment) int { return cmp.Compare(a.Number, b.Number) })
	return ps
}

// checkPendingLimit fails if the author has [MaxWaiting] unanswered payments
// and requests.
func (a act) checkPendingLimit() error {
	n, _ := a.Begun.Get(a.by.ID)
	if n >= MaxWaiting {
		return reason.New("payment/many-waiting", n, a.by.ID)
	}
	return nil
}

// addPending stores a payment or request that awaits an answer.
func (s *State) addPending(p Payment) {
	n, _ := s.Begun.Get(p.By)
	s.Begun.Put(p.By, n+1)
	s.putPayment(p)
	s.PendingOf.Put(PendingKey{Member: p.From, ID: p.ID}, p.From == p.By)
	s.PendingOf.Put(PendingKey{Member: p.To, ID: p.ID}, p.To == p.By)
}

// removePending removes p from the indexes of pending payments.
func (s *State) removePending(p Payment) {
	s.PendingOf.Delete(PendingKey{Member: p.From, ID: p.ID})
	s.PendingOf.Delete(PendingKey{Member: p.To, ID: p.ID})
	n, _ := s.Begun.Get(p.By)
	s.Begun.Put(p.By, n-1)
}

// closePending gives a pending payment or request its final status without moving
// money, and releases a payment's reservation.
func (s *State) closePending(p Payment, status Status, answer string) {
	p.Status = status
	p.Answer = answer
	s.putPayment(p)
	s.removePending(p)
	if !p.Asked {
		s.Release(p.payer(), p.Amount+s.ChargesOn(p.ID).Total())
		s.Charged.Delete(p.ID)
	}
}
