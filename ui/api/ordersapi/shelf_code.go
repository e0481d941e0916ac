package ordersapi

import (
	"cmp"

	"coop/crdt/record"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// MakeCodeRequest describes a payment that others can prepare by scanning a code. All fields are optional.
	MakeCodeRequest struct {
		To     string `json:"to,omitempty"` // the recipient; defaults to the user
		Amount string `json:"amount,omitempty"`
		Unit   string `json:"unit,omitempty"`
		// a listing, or a payment request, which then decides the other fields and can be paid only once
		For string `json:"for,omitempty"`
	}

	// ReadCodeRequest holds the text of a scanned code.
	ReadCodeRequest struct {
		Text string `json:"text"`
	}

	// Code is a payment code or a shelf label. It is unsigned, so a client must let the user review it.
	Code struct {
		Text    string     `json:"text"`           // what the QR code holds
		Item    string     `json:"item,omitempty"` // for a shelf label, the item's code
		To      *api.Who   `json:"to,omitempty"`
		Amount  string     `json:"amount,omitempty"`
		Unit    string     `json:"unit,omitempty"`
		For     *record.ID `json:"for,omitempty"`     // the listing or proposal that the payment is for
		Request *record.ID `json:"request,omitempty"` // the payment request to accept
	}
)

func makeCode(pr *api.Presenter, q MakeCodeRequest) (out Code, err error) {
	if p, err := view.FindPayment(pr.State, q.For); err == nil && p.Asked {
		return describeCode(pr, orders.QRCode{Payee: p.To, Unit: p.Unit, Amount: p.Amount, For: p.ID}), nil
	}
	var c orders.QRCode
	if q.For != "" {
		l, err := view.FindListing(pr.State, q.For)
		if err != nil {
			return out, err
		}
		c.For = l.ID
	}
	if c.Payee, err = view.FindAccount(pr.State, cmp.Or(q.To, pr.Me.ID.String())); err != nil {
		return out, err
	}
	u, n, err := command.ReadAmount(pr.State, cmp.Or(q.Amount, "0"), q.Unit)
	c.Unit, c.Amount = u.Code, n
	return describeCode(pr, c), err
}

func readCode(pr *api.Presenter, q ReadCodeRequest) (Code, error) {
	c, err := orders.ReadQRCode(pr.State, q.Text)
	return describeCode(pr, c), err
}

func describeCode(pr *api.Presenter, c orders.QRCode) Code {
	out := Code{Text: c.Text(pr.State), Item: c.Item, Unit: c.Unit, For: api.OptionalID(c.For)}
	if c.Item == "" {
		out.To = new(pr.Who(c.Payee))
	}
	if c.Amount > 0 {
		out.Amount = pr.FormatAmount(c.Amount, c.Unit)
	}
	if p, _ := pr.State.Ledger.Payments.Get(c.For); p.Asked {
		out.Request, out.For = out.For, nil
	}
	return out
}
