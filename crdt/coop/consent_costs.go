package coop

import (
	"coop/crdt/internal/consent"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/member"
)

// resolveCosts lets an approval stand for a posted cost that has only fallen, as it does when a member pays a debt.
func resolveCosts(a *Acts, b *allowance.ReviewBody, shown, present []consent.Term) error {
	if a.People.Has(member.SettledOrders) && len(shown) == len(b.Costs) {
		for i, id := range b.Costs {
			if c, _ := a.Allowances.Costs.Get(id); c.Status == allowance.Spent || c.Status == allowance.Approved {
				shown[i].Amount = min(shown[i].Amount, c.Amount)
			}
		}
	}
	return consent.Compare(shown, present)
}
