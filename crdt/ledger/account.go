package ledger

import (
	"fmt"
	"iter"
	"math"
	"math/bits"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// maxBalance bounds balances on both sides of zero, in minor units, so that no
// sum of a balance, a limit and a reserve leaves an int64.
const maxBalance = 1 << 62

// Treasury returns the key of the co-op's own account.
func Treasury(people *member.State, unit string) AccountKey {
	return AccountKey{Unit: unit, Owner: people.Coop}
}

// Found returns the ledger a co-op begins with: each person of the opening has
// their balances, also before they come, and the treasury has what makes each
// unit add up to zero.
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

// Account returns an account, which is zero if it was never used.
func (s *State) Account(k AccountKey) Account {
	a, _ := s.Accounts.Get(k)
	return a
}

// Limit returns how far below zero an account may go by its owner's own acts,
// in minor units: what a decision gave this account, else 0 for an associate
// and what the bylaws say now for a member. It is 0 for the treasury, which
// pays by budget lines alone, and for who is gone.
func (s *State) Limit(people *member.State, k AccountKey) int64 {
	m, ok := people.Members.Get(k.Owner)
	if !ok || m.Gone() {
		return 0
	}
	if a := s.Account(k); a.OwnLimit {
		return a.Limit
	}
	if !m.Full() {
		return 0
	}
	return people.CreditLimit(k.Unit)
}

// Available returns what the owner of an account can pay now, in minor units.
// It is below zero where a limit was lowered under what was used.
func (s *State) Available(people *member.State, k AccountKey) int64 {
	a := s.Account(k)
	return mustAdd(a.Balance, mustAdd(s.Limit(people, k), -a.Reserved))
}

// SetLimit gives an account a limit of its own, 0 to MaxAmount minor units, as
// a decision says. A limit under what is used already undoes nothing: the owner
// pays again once they are above it.
func (s *State) SetLimit(people *member.State, who record.ID, unit string, limit int64) error {
	if limit < 0 || limit > MaxAmount {
		return reason.New("amount/out-of-range", limit, 0, int64(MaxAmount))
	}
	if err := checkUnit(people, unit); err != nil {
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

// Statement walks the entries of an account in order, from the one with a
// number on, each with its payment.
func (s *State) Statement(k AccountKey, from uint64) iter.Seq2[Entry, Payment] {
	return func(yield func(Entry, Payment) bool) {
		for at, e := range s.Entries.From(EntryKey{Account: k, Number: from}) {
			p, _ := s.Payments.Get(e.Payment)
			if at.Account != k || !yield(e, p) {
				return
			}
		}
	}
}

// spentLook is at how many entries Spent looks, and at how much that is pending.
const maxSpentScan = 32

// Spent walks some payments that an account made lately or has reserved. It costs little, however many there are.
func (s *State) Spent(k AccountKey) iter.Seq[record.ID] {
	return func(yield func(record.ID) bool) {
		looked := 0
		for at := range s.PendingOf.From(PendingKey{Member: k.Owner}) {
			if looked++; at.Member != k.Owner || looked > maxSpentScan {
				break
			}
			if p, _ := s.Payments.Get(at.ID); !p.Asked && p.payer() == k && !yield(p.ID) {
				return
			}
		}
		looked = 0
		for at, e := range s.Entries.Down(EntryKey{Account: k, Number: math.MaxUint64}) {
			if looked++; at.Account != k || looked > maxSpentScan || e.Change < 0 && !yield(e.Payment) {
				return
			}
		}
	}
}

// Latest walks all payments and requests from the last one that is not after a number, back to
// the first.
func (s *State) Latest(from Number) iter.Seq[Payment] {
	return func(yield func(Payment) bool) {
		for _, id := range s.Numbers.Down(from) {
			if p, _ := s.Payments.Get(id); !yield(p) {
				return
			}
		}
	}
}

// Reversals returns the payments that gave back p, or a part of it. It costs those that are
// later than p, if there are any.
func (s *State) Reversals(p Payment) (ids []record.ID) {
	if !s.Returned.Has(p.ID) {
		return nil
	}
	for _, id := range s.Numbers.From(p.Number) {
		if o, _ := s.Payments.Get(id); o.Reverses == p.ID && o.Status == StatusAccepted {
			ids = append(ids, id)
		}
	}
	return ids
}

// Provisional returns how much a member has paid or reserved in a unit by
// payments that are in s and not in the minutes, in minor units. The ledger s
// must have grown out of minuted.
func (s *State) Provisional(minuted *State, who record.ID, unit string) int64 {
	k, sum := AccountKey{Unit: unit, Owner: who}, int64(0)
	count := func(p Payment) {
		if p.Asked || p.payer() != k || minuted.Payments.Has(p.ID) {
			return
		}
		next, ok := add(sum, p.Amount)
		if !ok {
			next = math.MaxInt64
		}
		sum = next
	}
	for _, p := range s.Statement(k, minuted.Account(k).Entries) {
		count(p)
	}
	for _, p := range s.Pending(who) {
		count(p)
	}
	return sum
}

// Offline says why a member should not pay an amount now although the ledger
// would let them: with what they have paid already and the minutes do not hold
// (provisional, minor units) it is more than the bylaws allow. Nodes ask this
// before they write a payment whose way into the minutes is not open; it is no
// rule of the fold.
func Offline(people *member.State, who record.ID, unit string, amount, provisional int64) error {
	if err := checkUnit(people, unit); err != nil {
		return err
	}
	if amount <= OfflineLeft(people, unit, provisional) {
		return nil
	}
	return reason.New("payment/offline-limit", in(amount, unit), who, in(people.OfflineLimit(unit), unit),
		in(provisional, unit))
}

// OfflineLeft is how much of a unit the bylaws let a member pay now beyond what the
// minutes do not hold of theirs already (provisional), in minor units; never below 0.
func OfflineLeft(people *member.State, unit string, provisional int64) int64 {
	return max(0, people.OfflineLimit(unit)-provisional)
}

// CheckZero panics if the balances of a unit do not add up to zero or an
// account has reserved less than nothing: then this program is wrong.
func (s *State) CheckZero() {
	if err := s.checkSums(); err != nil {
		panic("ledger: " + err.Error())
	}
}

// addUp is CheckZero as an error. Its sums have 128 bits: no sum of balances
// can wrap around to zero.
func (s *State) checkSums() error {
	unit, high, low := "", uint64(0), uint64(0)
	for k, a := range s.Accounts.All() {
		if a.Reserved < 0 {
			return fmt.Errorf("account %s in %s has reserved %d", k.Owner.Short(), k.Unit, a.Reserved)
		}
		if k.Unit != unit && high|low != 0 {
			break
		}
		var carry uint64
		low, carry = bits.Add64(low, uint64(a.Balance), 0)
		high, _ = bits.Add64(high, uint64(a.Balance>>63), carry)
		unit = k.Unit
	}
	if high|low != 0 {
		return fmt.Errorf("the balances in %s do not add up to zero", unit)
	}
	return nil
}

// add returns the sum of two numbers, unless it does not fit.
func add(a, b int64) (sum int64, ok bool) {
	sum = a + b
	return sum, (sum > a) == (b > 0)
}

// mustAdd is add where the rules keep the sum far from the edge.
func mustAdd(a, b int64) int64 {
	sum, ok := add(a, b)
	if !ok {
		panic(fmt.Sprintf("ledger: %d and %d are too much", a, b))
	}
	return sum
}
