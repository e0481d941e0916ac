package books

import (
	"html/template"

	"coop/crdt/rules/ledger"
	"coop/node/command"
	bankfile "coop/node/format/statement"
	"coop/node/service/banking"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// topUpPage shows how to top up by bank transfer, and the form for a payout.
type topUpPage struct {
	booksapi.TopUpResponse                        // zero if the co-op has no account
	Accounts               []booksapi.BankAccount // the co-op's accounts
	Picture                template.HTML          // the QR code, or ""
	Payouts                []booksapi.Payout      // the user's open ones
	Review                 string                 // the amount of the payout that the user is asked to confirm, or ""
}

// Grouped separates an IBAN into groups of four characters.
func (topUpPage) Grouped(code string) string { return bankfile.Grouped(code) }

func showTopUp(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	all, err := booksapi.BankRoute.Answer(pr, api.Nothing{})
	d := topUpPage{Accounts: all.Accounts}
	out = kit.Page{Template: "top-up", Title: "Top up", Data: &d, Style: "bank"}
	if err != nil || len(all.Accounts) == 0 {
		return out, err
	}
	q := booksapi.TopUpRequest{Account: r.Query("account")}
	if d.TopUpResponse, err = booksapi.TopUpRoute.Answer(pr, q); err != nil {
		return out, err
	}
	q.Amount = r.Query("sum")
	if withAmount, err := booksapi.TopUpRoute.Answer(pr, q); err == nil {
		d.TopUpResponse = withAmount
	} else {
		r.Err = r.LocalizeError(pr.Error(err))
	}
	for _, p := range all.Payouts {
		if p.Who.ID == pr.Me.ID {
			d.Payouts = append(d.Payouts, p)
		}
	}
	if u, n, err := command.ReadAmount(pr.State, r.Typed("amount"), d.Account.Unit); err == nil && r.Reviewing {
		d.Review = ledger.FormatAmount(n, u)
	}
	if d.Code == "" {
		return out, nil
	}
	d.Picture, err = shared.DrawPaymentCode(d.Code, r.Say("QR code for your banking app"))
	return out, err
}

func postedPayout(r *kit.Request) banking.RequestPayout {
	return banking.RequestPayout{Amount: r.Typed("amount"), Unit: r.Typed("unit")}
}

func reviewPayout(r *kit.Request) (string, error) { return r.Review(postedPayout(r), nil) }

func requestPayout(r *kit.Request) (string, error) {
	return r.SignAndConfirm(postedPayout(r), r.Say("Payout requested. A treasurer will send you the money."), "")
}
