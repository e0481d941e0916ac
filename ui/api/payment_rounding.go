package api

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/desk"
	"coop/node/wish"
)

// warnOfRounding says which amount was signed if the command w named a time that had to be rounded.
func (pr *Presenter) warnOfRounding(cmd wish.Command, out *CommandResult) {
	var typed, deal, code string
	switch cmd := cmd.(type) {
	case wish.Pay:
		typed = cmd.Amount
	case wish.Request:
		typed = cmd.Amount
	case wish.Reverse:
		typed = cmd.Amount
	case wish.PayInstalment:
		typed = cmd.Amount
	case wish.RequestDeal:
		typed, deal = cmd.Amount, out.ID.String()
	case wish.DeliverDeal:
		typed, deal = cmd.Amount, cmd.Deal
	case wish.ReceiveDeal:
		typed, deal = cmd.Amount, cmd.Deal
	case wish.SettleDeal:
		typed, deal = cmd.Amount, cmd.Deal
	}
	switch {
	case typed == "":
		return
	case deal != "":
		d, _ := desk.FindDeal(pr.State, deal) // there is none if a repeated command has since been rejected
		code = d.Unit
	case out.Payment != nil:
		code = out.Payment.Unit
	}
	if rounded := pr.describeRounding(typed, code); rounded != nil {
		out.Warnings = append(out.Warnings, rounded)
	}
}

// describeRounding says to what a typed time is rounded in a unit. It returns nil if nothing is rounded.
func (pr *Presenter) describeRounding(typed, code string) *Localized {
	unit, _ := pr.State.People.Unit(code)
	nearest, ok := parse.NearestTime(typed, unit.Code, int(unit.Scale))
	n, err := ledger.ParseAmount(nearest, unit)
	if !ok || err != nil {
		return nil
	}
	return pr.localize(reason.New("amount/rounded", typed, ledger.FormatAmount(n, unit)))
}
