package service

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/menu"
	"coop/node/service/accounts"
	"coop/node/view"
)

// Remedy returns a message whose hint fits this co-op better than that of r, or nil.
func Remedy(v *view.View, r reason.Reason) *reason.Reason {
	switch {
	case shortOfMoney(r.Code) && topUpHelps(v, r):
		return TopUpRemedy()
	case r.Code == "limit/near-credit" && !v.State.Menus.Choice().Uses(menu.Offers):
		return reason.New("remedy/treasurer")
	case r.Code == "task/propose-members" && v.AdmitsByEndorsement():
		return reason.New("remedy/endorse")
	}
	return nil
}

// TopUpRemedy returns the [Remedy] for a low balance that the user can top up.
func TopUpRemedy() *reason.Reason { return reason.New("remedy/top-up") }

// shortOfMoney reports whether a message code says that a balance is low.
func shortOfMoney(code string) bool {
	return slices.Contains([]string{ledger.Short, "order/short", "deal/short", "deal/guest-short", "limit/near-credit",
		"limit/overdrawn"}, code)
}

// topUpHelps reports whether r names nobody but the user, and only units that can be topped up.
func topUpHelps(v *view.View, r reason.Reason) bool {
	units := accounts.TopUpUnits(v)
	return !slices.ContainsFunc(r.Args, func(a reason.Arg) bool {
		return (a.Kind == reason.KindID && a.ID() != v.Me.ID) ||
			(a.Kind == reason.KindAmount && !slices.Contains(units, a.Amount().Unit))
	})
}
