package ledger

import (
	"fmt"

	"coop/crdt/record"
	"coop/node/store/format0/internal/member"
)

const maxBalance = 1 << 62

func Treasury(people *member.State, unit string) AccountKey {
	return AccountKey{Unit: unit, Owner: people.Coop}
}

// Found returns the opening ledger. The treasury's balance makes each unit add up to zero.
func Found(coop record.ID, f member.Founding) *State {
	s := New()
	begin := func(unit string, owner record.ID, balance int64) {
		if balance != 0 {
			s.Accounts.Put(AccountKey{Unit: unit, Owner: owner}, Account{Balance: balance})
		}
	}
	for i, u := range f.Units {
		sum := int64(0)
		for _, o := range f.Opening {
			begin(u.Code, member.MemberID(coop, o.Root), o.Balances[i])
			sum = mustAdd(sum, o.Balances[i])
		}
		begin(u.Code, coop, -sum)
	}
	return s
}

func (s *State) Account(k AccountKey) Account {
	a, _ := s.Accounts.Get(k)
	return a
}

// Limit returns an account's credit limit: its own, else that of the bylaws for a member, else zero.
func (s *State) Limit(people *member.State, k AccountKey) int64 {
	m, ok := people.Members.Get(k.Owner)
	if !ok || m.Gone() {
		return 0
	}
	if a := s.Account(k); a.OwnLimit {
		return a.Limit
	}
	if m.Status == member.StatusAssociate {
		return 0
	}
	return people.CreditLimit(k.Unit)
}

// Available returns how much the owner of an account can pay now.
func (s *State) Available(people *member.State, k AccountKey) int64 {
	a := s.Account(k)
	return mustAdd(a.Balance, mustAdd(s.Limit(people, k), -a.Reserved))
}

func (s *State) SetLimit(people *member.State, who record.ID, unit string, limit int64) error {
	if limit < 0 || limit > MaxAmount {
		return fmt.Errorf("a credit limit of %d minor units, not 0 to %d", limit, int64(MaxAmount))
	}
	if _, err := unitOf(people, unit); err != nil {
		return err
	}
	if err := checkPerson(people, who); err != nil {
		return err
	}
	k := AccountKey{Unit: unit, Owner: who}
	a := s.Account(k)
	a.OwnLimit, a.Limit = true, limit
	s.Accounts.Put(k, a)
	return nil
}

func (s *State) reserve(k AccountKey, amount int64) {
	a := s.Account(k)
	a.Reserved = mustAdd(a.Reserved, amount)
	s.Accounts.Put(k, a)
}

func (s *State) checkRoom(people *member.State, k AccountKey, change int64) error {
	if sum, ok := add(s.Account(k).Balance, change); !ok || sum > maxBalance || sum < -maxBalance {
		return fmt.Errorf("the account of %s in %s cannot hold so much", nameOf(people, k.Owner), k.Unit)
	}
	return nil
}

func (s *State) post(k AccountKey, payment record.ID, change int64) {
	a := s.Account(k)
	a.Balance = mustAdd(a.Balance, change)
	s.Entries.Put(EntryKey{Account: k, Number: a.Entries}, Entry{Payment: payment, Change: change, Balance: a.Balance})
	a.Entries++
	s.Accounts.Put(k, a)
}

func add(a, b int64) (sum int64, ok bool) {
	sum = a + b
	return sum, (sum > a) == (b > 0)
}

func mustAdd(a, b int64) int64 {
	sum, ok := add(a, b)
	if !ok {
		panic(fmt.Sprintf("ledger: %d and %d are too much", a, b))
	}
	return sum
}
