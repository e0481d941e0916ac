package ledger

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// PostCarried posts a step of a payment between co-ops, or its refund. It charges no levy, and refunds those of the
// payment that p reverses. day is its accounting day, or 0. The caller has checked the payer's limit.
func (s *State) PostCarried(people *member.State, p Payment, day int64) error {
	if err := checkStatedDay(day, p.Time); err != nil && day != 0 {
		return err
	}
	a := act{State: s, people: people, r: &record.Record{Header: record.Header{Time: p.Time}}}
	err := a.pay(Posting{Payment: p, Overdraw: true}, nil)
	if err == nil && day != 0 {
		s.changes.Day = day
	}
	return err
}
