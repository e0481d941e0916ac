package desk

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
)

// Remedy returns a message whose hint fits this co-op better than that of r, or nil.
func (v *View) Remedy(r reason.Reason) *reason.Reason {
	switch {
	case shortOfMoney(r.Code) && v.topUpHelps(r):
		return TopUpRemedy()
	case r.Code == "limit/near-credit" && !v.State.Menus.Choice().Uses(menu.Offers):
		return reason.New("remedy/treasurer")
	case r.Code == "task/propose-members" && v.AdmitsByEndorsement():
		return reason.New("remedy/endorse")
	}
	return nil
}

// TopUpRemedy returns the [View.Remedy] for a low balance that the user can top up.
func TopUpRemedy() *reason.Reason { return reason.New("remedy/top-up") }

// shortOfMoney reports whether a message code says that a balance is low.
func shortOfMoney(code string) bool {
	return slices.Contains([]string{ledger.Short, "order/short", "deal/short", "deal/guest-short", "limit/near-credit",
		"limit/overdrawn"}, code)
}

// topUpHelps reports whether r names nobody but the user, and only units that can be topped up.
func (v *View) topUpHelps(r reason.Reason) bool {
	units := v.TopUpUnits()
	return !slices.ContainsFunc(r.Args, func(a reason.Arg) bool {
		return (a.Kind == reason.KindID && a.ID() != v.Me.ID) ||
			(a.Kind == reason.KindAmount && !slices.Contains(units, a.Amount().Unit))
	})
}

// TopUpUnits returns the units in which the co-op has a bank account or a cash box.
func (v *View) TopUpUnits() (units []string) {
	for id := range v.State.Bank.Accounts.All() {
		if o, _ := v.State.Ledger.Owners.Get(id); !slices.Contains(units, o.Unit) {
			units = append(units, o.Unit)
		}
	}
	return units
}

// AdmitsByEndorsement reports whether the bylaws let endorsements make a guest a member, and the co-op has enough
// members to give them.
func (v *View) AdmitsByEndorsement() bool {
	needed := v.State.People.Bylaws.Number(member.EndorsementsNeeded)
	return needed > 0 && needed <= int64(len(v.State.People.Voters()))
}
