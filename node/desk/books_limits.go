package desk

import (
	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// LimitWarning says whether a person's account would be near or beyond one of its limits after a change in minor
// units. Reserved amounts count as spent. It returns nil if there is nothing to warn of, and under rules version 1.
func (v *View) LimitWarning(k ledger.AccountKey, change int64) *reason.Reason {
	people, accounts := v.State.People, v.State.Ledger
	if m, ok := people.Members.Get(k.Owner); !people.Has(member.Bookkeeping) || !ok || m.Gone() {
		return nil
	}
	near := func(n, limit int64) bool {
		from, _ := arith.MulDiv(limit, people.Bylaws.Number(member.LimitWarn), 100, arith.Up)
		return from > 0 && n >= from
	}
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: k.Unit} }
	a := accounts.Account(k)
	limit := accounts.Limit(people, k)
	maximum := accounts.MaxBalance(people, k)
	switch balance := a.Balance - a.Reserved + change; {
	case -balance > limit:
		return reason.New("limit/overdrawn", in(-balance-limit), in(limit))
	case near(-balance, limit):
		return reason.New("limit/near-credit", in(limit+balance), in(limit))
	case near(a.Balance+change, maximum):
		return reason.New("limit/near-maximum", in(max(maximum-a.Balance-change, 0)), in(maximum))
	}
	return nil
}
