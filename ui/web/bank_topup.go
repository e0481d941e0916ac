package web

import (
	"html/template"

	go_qr "github.com/piglig/go-qr"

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

// Grouped separates an IBAN or a reference into groups of four characters.
func (topUpPage) Grouped(code string) string { return bankfile.Grouped(code) }

func topUp(v *api.View, r *visit) (out shown, err error) {
	all, err := api.BankR.Answer(v, api.Nothing{})
	d := topUpPage{Accounts: all.Accounts}
	out = shown{file: "top-up", title: "Top up", data: &d, style: "bank"}
	if err != nil || len(all.Accounts) == 0 {
		return out, err
	}
	q := api.TopUpQ{Account: r.URL.Query().Get("account")}
	if d.TopUpA, err = api.TopUpR.Answer(v, q); err != nil {
		return out, err
	}
	q.Amount = r.URL.Query().Get("sum")
	if withAmount, err := api.TopUpR.Answer(v, q); err == nil {
		d.TopUpA = withAmount
	} else {
		r.err = r.wrong(v.Error(err))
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

// drawPaymentCode renders an EPC069-12 code, which must have error correction level M.
func drawPaymentCode(code string, label template.HTML) (template.HTML, error) {
	segment, err := go_qr.MakeBytes([]byte(code))
	if err != nil {
		return "", err
	}
	const anyMask, raiseLevel = -1, false
	q, err := go_qr.EncodeSegments([]*go_qr.QrSegment{segment}, go_qr.Medium, go_qr.MinVersion, go_qr.MaxVersion,
		anyMask, raiseLevel)
	if err != nil {
		return "", err
	}
	return drawModules(q, label), nil
}

func postedPayout(v *visit) wish.RequestPayout {
	return wish.RequestPayout{Amount: v.typed("amount"), Unit: v.typed("unit")}
}

func reviewPayout(v *visit) (string, error) {
	err := v.inside.client.Try(v.Context(), postedPayout(v))
	v.reviewing = err == nil
	return again, err
}

func requestPayout(v *visit) (string, error) {
	return v.signBank(postedPayout(v), v.say("Payout requested. A treasurer will send you the money."), "")
}
