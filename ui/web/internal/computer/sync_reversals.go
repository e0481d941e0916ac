package computer

import (
	"net/url"

	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

const reversalsPath = "/sync/reversals"

// reversalsPage is the data of the page that lists what has lost its confirmation.
type reversalsPage struct{ computerapi.ReversalsResponse }

// RepairURL returns the address of the filled-in form that repeats a payment. amount is in the page's notation.
func (reversalsPage) RepairURL(p computerapi.RevertedPayment, amount string) string {
	path, other := "/money/pay", p.To
	if p.Repair == "request" {
		path, other = "/money/ask", p.From
	}
	query := url.Values{"to": {other.ID.String()}, "amount": {amount}, "unit": {p.Unit}, "note": {p.Note}}
	return path + "?" + query.Encode()
}

func showReversals(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	all, err := computerapi.ReversalsRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "reversals", Title: "Undone confirmations", Data: reversalsPage{all}}, err
}

func repeatProposal(r *kit.Request) (string, error) {
	return r.SignAndOpen("/decisions/", decide.RepeatProposal{ID: r.Typed("id")})
}

// repeatPaymentPath leads from a task to a form that has its person and amount filled in.
func repeatPaymentPath(f kit.Frame, form string) func(allapi.Task) string {
	return func(t allapi.Task) string {
		sum := t.Amounts[0]
		query := url.Values{"to": {t.People[0].ID.String()}, "amount": {f.FormatInput(sum.Amount)}, "unit": {sum.Unit}}
		return form + "?" + query.Encode()
	}
}
