package ledger

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// AddRequest stores p as a pending request that p.From pay p.To. It is for requests that are not records of
// their own, such as the lines of a bill. The caller has checked that the ID is new, and that p.By may ask on
// behalf of p.To. On error nothing changes.
func (s *State) AddRequest(people *member.State, p Payment) error {
	if p.From == p.To {
		return reason.New("payment/to-oneself")
	}
	author := act{State: s, people: people, by: member.Member{ID: p.By}}
	err := cmp.Or(checkMoney(p.Amount, p.Note), checkUnit(people, p.Unit), checkPerson(people, p.From),
		author.checkPendingLimit())
	if err != nil {
		return err
	}
	p.Number = s.nextNumber()
	p.Asked = true
	p.Status = StatusPending
	s.addPending(p)
	return nil
}

// CheckPerson returns an error unless id is a current member or guest, who can pay and be paid.
func CheckPerson(people *member.State, id record.ID) error { return checkPerson(people, id) }

// CheckFunds returns a [Short] error unless amount is available in an account.
func (s *State) CheckFunds(people *member.State, k AccountKey, amount int64) error {
	return s.checkFunds(people, k, amount)
}
