package api

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/desk"
	"coop/node/wish"
)

// warnOfRounding says which amount was signed if the command w named a time that had to be rounded.
func (v *View) warnOfRounding(w wish.Wish, out *Made) {
	var typed, deal, code string
	switch w := w.(type) {
	case wish.Pay:
		typed = w.Amount
	case wish.Request:
		typed = w.Amount
	case wish.Reverse:
		typed = w.Amount
	case wish.PayInstalment:
		typed = w.Amount
	case wish.RequestDeal:
		typed, deal = w.Amount, out.ID.String()
	case wish.DeliverDeal:
		typed, deal = w.Amount, w.Deal
	case wish.ReceiveDeal:
		typed, deal = w.Amount, w.Deal
	case wish.SettleDeal:
		typed, deal = w.Amount, w.Deal
	}
	switch {
	case typed == "":
		return
	case deal != "":
		d, _ := desk.FindDeal(v.State, deal) // there is none if a repeated command has since been rejected
		code = d.Unit
	case out.Payment != nil:
		code = out.Payment.Unit
	}
	if rounded := v.describeRounding(typed, code); rounded != nil {
		out.Warnings = append(out.Warnings, rounded)
	}
}

// describeRounding says to what a typed time is rounded in a unit. It returns nil if nothing is rounded.
func (v *View) describeRounding(typed, code string) *Said {
	unit, _ := v.State.People.Unit(code)
	nearest, ok := parse.NearestTime(typed, unit.Code, int(unit.Scale))
	n, err := ledger.ParseAmount(nearest, unit)
	if !ok || err != nil {
		return nil
	}
	return v.localize(reason.New("amount/rounded", typed, ledger.FormatAmount(n, unit)))
}
