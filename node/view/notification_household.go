package view

import (
	"cmp"
	"slices"

	"coop/crdt/record"
)

// maxHouseholds limits the shared accounts whose notifications a user gets.
const maxHouseholds = 2

// Households returns the views of the members who share their account with the user without a limit.
func (v *View) Households() (all []*View) {
	if v.ActsForOther() {
		return nil
	}
	for _, owner := range v.Helped() {
		if a, _ := v.State.People.AuthorizationOf(v.Me, owner.ID); a.Terms.Unlimited && len(all) < maxHouseholds {
			all = append(all, v.As(owner))
		}
	}
	return all
}

// withHouseholds adds to the user's notifications those about the accounts that they share, which others has. It
// leaves out what the user did, and what they are told anyway.
func (v *View) withHouseholds(own, others []Notification) []Notification {
	type event struct {
		id   record.ID
		code string
	}
	told := map[event]bool{}
	for _, n := range own {
		told[event{n.ID, n.What.Code}] = true
	}
	for _, n := range others {
		helper, _ := v.State.People.Acted.Get(n.ID)
		if e := (event{n.ID, n.What.Code}); n.Why == WhyAccount && n.By != v.Me.ID && helper != v.Me.ID && !told[e] {
			own, told[e] = append(own, n), true
		}
	}
	slices.SortStableFunc(own, func(a, b Notification) int { return cmp.Compare(b.Place, a.Place) })
	return own
}
