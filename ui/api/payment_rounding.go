package api

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
)

// warnOfRounding says which amount was signed if the command w named a time that had to be rounded.
func (pr *Presenter) warnOfRounding(cmd command.Command, out *CommandResult) {
	var typed, deal, code string
	switch cmd := cmd.(type) {
	case payments.Pay:
		typed = cmd.Amount
	case payments.Request:
		typed = cmd.Amount
	case payments.Reverse:
		typed = cmd.Amount
	case payments.PayInstalment:
		typed = cmd.Amount
	case market.RequestDeal:
		typed, deal = cmd.Amount, out.ID.String()
	case market.DeliverDeal:
		typed, deal = cmd.Amount, cmd.Deal
	case market.ReceiveDeal:
		typed, deal = cmd.Amount, cmd.Deal
	case market.SettleDeal:
		typed, deal = cmd.Amount, cmd.Deal
	}
	switch {
	case typed == "":
		return
	case deal != "":
		d, _ := view.FindDeal(pr.State, deal) // there is none if a repeated command has since been rejected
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
