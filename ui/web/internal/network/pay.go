package network

import (
	"cmp"
	"time"

	"coop/crdt/record"
	"coop/internal/parse"
	"coop/node/outside"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// payPage is the form for a payment to an address, and its review.
type payPage struct {
	To, Amount, Unit string
	Note, Day        string        // as typed
	TakesNote        bool          // a payment in the network itself has none
	Preview          *api.PreviewA // nil for the form
	Echo             *shared.HoursEcho
	Repeated         bool // whether the user has just paid the same amount to the same address
}

func showPayForm(v *api.View, r *kit.Visit) (kit.Page, error) {
	a, err := api.NetworkR.Answer(v, api.WhoQ{})
	d := payPage{
		To: r.FormValue("to"), Amount: r.FormValue("amount"), Unit: a.Unit,
		Note: r.FormValue("note"), Day: r.FormValue("day"), TakesNote: !v.State.People.IsNetwork(),
	}
	if err == nil && r.Err == nil && r.PostFormValue("do") == "look" {
		err = d.loadReview(v)
	}
	return kit.Page{Template: "network-pay", Title: "Pay someone in another co-op", Data: d}, err
}

// Date returns the day that the user gave, once the review has accepted it.
func (d payPage) Date() time.Time {
	at, _ := parse.Day(d.Day)
	return at
}

func (d *payPage) loadReview(v *api.View) error {
	peers := outside.Peers(&v.State.Acts)
	at, err := peers.Parse(d.To)
	if err != nil {
		return err
	}
	link, _ := v.State.Network.Link()
	payee := cmp.Or(link.Account, v.State.People.Coop) // in the network itself, it bears no levy
	p, err := api.PreviewR.Answer(v, api.PreviewQ{Who: payee.String(), Amount: d.Amount, Unit: d.Unit})
	d.To = peers.Format(at)
	d.Preview = &p
	d.Echo = shared.EchoHours(v, d.Amount, d.Unit)
	d.Repeated = p.Duplicate != nil && p.Duplicate.For != nil && *p.Duplicate.For == record.ID(at)
	return err
}

// addressedPayment returns the payment that the form describes. A member's name is no address.
func addressedPayment(v *kit.Visit) (wish.Wish, error) {
	w := wish.Pay{Who: v.Typed("to"), Amount: v.Typed("amount"), Note: v.Typed("note"), Day: v.Typed("day")}
	return w, v.ReadView(func(view *api.View) error {
		_, err := outside.Peers(&view.State.Acts).Parse(v.Typed("to"))
		return err
	})
}

func reviewAddress(v *kit.Visit) (string, error) { return v.Review(addressedPayment(v)) }

func payAddress(v *kit.Visit) (string, error) {
	w, err := addressedPayment(v)
	if err == nil {
		_, err = v.Do(w)
	}
	return "/network", err
}
