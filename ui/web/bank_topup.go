package web

import (
	"html/template"

	"coop/crdt/ledger"
	bankfile "coop/node/statement"
	"coop/node/wish"
	"coop/ui/api"
)

// topUpPage shows how to top up by bank transfer, and the form for a payout.
type topUpPage struct {
	api.TopUpA                   // zero if the co-op has no account
	Accounts   []api.BankAccount // the co-op's accounts
	Picture    template.HTML     // the QR code, or ""
	Payouts    []api.Payout      // the user's open ones
	Review     string            // the amount of the payout that the user is asked to confirm, or ""
}

// Grouped separates an IBAN into groups of four characters.
func (topUpPage) Grouped(code string) string { return bankfile.Grouped(code) }

func showTopUp(v *api.View, r *visit) (out pageResult, err error) {
	all, err := api.BankR.Answer(v, api.Nothing{})
	d := topUpPage{Accounts: all.Accounts}
	out = pageResult{file: "top-up", title: "Top up", data: &d, style: "bank"}
	if err != nil || len(all.Accounts) == 0 {
		return out, err
	}
	q := api.TopUpQ{Account: r.query("account")}
	if d.TopUpA, err = api.TopUpR.Answer(v, q); err != nil {
		return out, err
	}
	q.Amount = r.query("sum")
	if withAmount, err := api.TopUpR.Answer(v, q); err == nil {
		d.TopUpA = withAmount
	} else {
		r.err = r.localizeError(v.Error(err))
	}
	for _, p := range all.Payouts {
		if p.Who.ID == v.Me.ID {
			d.Payouts = append(d.Payouts, p)
		}
	}
	if u, n, err := wish.ReadAmount(v.State, r.typed("amount"), d.Account.Unit); err == nil && r.reviewing {
		d.Review = ledger.FormatAmount(n, u)
	}
	if d.Code == "" {
		return out, nil
	}
	d.Picture, err = drawPaymentCode(d.Code, r.say("QR code for your banking app"))
	return out, err
}

func postedPayout(v *visit) wish.RequestPayout {
	return wish.RequestPayout{Amount: v.typed("amount"), Unit: v.typed("unit")}
}

func reviewPayout(v *visit) (string, error) { return v.review(postedPayout(v), nil) }

func requestPayout(v *visit) (string, error) {
	return v.signAndConfirm(postedPayout(v), v.say("Payout requested. A treasurer will send you the money."), "")
}
