package activity

import (
	"fmt"
	"iter"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
)

// costs returns the costs that await review or, now and then, any.
func costs(a *Actor) iter.Seq[allowance.Cost] {
	if a.chance(4) {
		return a.Allowances.Of(record.ID{})
	}
	return a.Allowances.Unreviewed()
}

var allowanceWriters = map[string]writer{
	allowance.KindReview: on(costs, func(a *Actor, c allowance.Cost) any {
		return allowance.ReviewBody{Costs: []record.ID{c.ID}, Decline: a.chance(3)}
	}),
}

// checkCosts checks that each person has used as much of their allowance as their spent costs add up to, and that
// nobody approved a cost of their own while there were other members.
func checkCosts(s *coop.Acts) error {
	spent := map[ledger.AccountKey]int64{}
	for _, c := range s.Allowances.Costs.All() {
		if c.Status == allowance.Spent {
			spent[ledger.AccountKey{Unit: c.Unit, Owner: c.By}] += c.Amount
		}
		if c.Status == allowance.Approved && c.Reviewer == c.By && len(s.People.Voters()) > 1 {
			return fmt.Errorf("%s approved their own cost", c.By.Short())
		}
	}
	for _, c := range s.Allowances.Costs.All() {
		if k := (ledger.AccountKey{Unit: c.Unit, Owner: c.By}); s.Allowances.Used(k) != spent[k] {
			return fmt.Errorf("%s has used %d for costs of %d", c.By.Short(), s.Allowances.Used(k), spent[k])
		}
	}
	return nil
}
