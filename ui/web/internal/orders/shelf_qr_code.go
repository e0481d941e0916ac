package orders

import (
	"cmp"
	"html/template"
	"net/url"

	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// qrCodePath is the page that scans payment codes and shelf labels, and shows the user's own code.
const qrCodePath = "/payments/code"

// qrCodePage is the data of that page.
type qrCodePage struct {
	ordersapi.Code
	Picture template.HTML
	Units   []decideapi.Unit
}

func showQRCode(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d qrCodePage
	q := r.URL.Query()
	wanted := ordersapi.MakeCodeRequest{Amount: q.Get("amount"), Unit: q.Get("unit"), For: q.Get("for")}
	if d.Code, err = ordersapi.MakeCodeRoute.Answer(pr, wanted); err != nil {
		return out, err
	}
	laws, lawsErr := decideapi.BylawsRoute.Answer(pr, api.Nothing{})
	d.Units = laws.Units
	d.Picture, err = shared.DrawCode(d.Text, r.Say("QR code"))
	return kit.Page{Template: "qr-code", Title: "QR code", Data: d}, cmp.Or(err, lawsErr)
}

// scanPaymentCode opens the form that the code in the posted image prepares.
func scanPaymentCode(r *kit.Request) (string, error) {
	text, err := shared.ScannedText(r)
	if err != nil {
		return "", err
	}
	c, err := kit.Call(r, ordersapi.ReadCodeRoute, ordersapi.ReadCodeRequest{Text: text})
	switch {
	case err != nil:
		return "", err
	case c.Item != "":
		return "/shop?" + url.Values{"item": {c.Item}}.Encode(), nil
	case c.Request != nil:
		return "/payments/" + c.Request.String(), nil
	}
	form := url.Values{"to": {c.To.ID.String()}, "unit": {c.Unit}}
	if c.Amount != "" {
		form.Set("amount", r.AmountInput(c.Amount, c.Unit))
	}
	if c.For != nil {
		form.Set("for", c.For.String())
	}
	return "/money/pay?" + form.Encode(), nil
}
