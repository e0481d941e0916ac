package network

import (
	"cmp"
	"time"

	"coop/crdt/record"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/networkapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// payPage is the form for a payment to an address, and its review.
type payPage struct {
	To, Amount, Unit string
	Note, Day        string                    // as typed
	TakesNote        bool                      // a payment in the network itself has none
	Preview          *booksapi.PreviewResponse // nil for the form
	Echo             *shared.HoursEcho
	Repeated         bool // whether the user has just paid the same amount to the same address
}

func showPayForm(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	a, err := networkapi.NetworkRoute.Answer(pr, api.WhoRequest{})
	d := payPage{
		To: r.FormValue("to"), Amount: r.FormValue("amount"), Unit: a.Unit,
		Note: r.FormValue("note"), Day: r.FormValue("day"), TakesNote: !pr.State.People.IsNetwork(),
	}
	if err == nil && r.Err == nil && r.PostFormValue("do") == "look" {
		err = d.loadReview(pr)
	}
	return kit.Page{Template: "network-pay", Title: "Pay someone in another co-op", Data: d}, err
}

// Date returns the day that the user gave, once the review has accepted it.
func (d payPage) Date() time.Time {
	at, _ := parse.Day(d.Day)
	return at
}

func (d *payPage) loadReview(pr *api.Presenter) error {
	peers := outside.Peers(&pr.State.Acts)
	at, err := peers.Parse(d.To)
	if err != nil {
		return err
	}
	link, _ := pr.State.Network.Link()
	payee := cmp.Or(link.Account, pr.State.People.Coop) // in the network itself, it bears no levy
	p, err := booksapi.PreviewRoute.Answer(pr,
		booksapi.PreviewRequest{Who: payee.String(), Amount: d.Amount, Unit: d.Unit})
	d.To = peers.Format(at)
	d.Preview = &p
	d.Echo = shared.EchoHours(pr, d.Amount, d.Unit)
	d.Repeated = p.Duplicate != nil && p.Duplicate.For != nil && *p.Duplicate.For == record.ID(at)
	return err
}

// addressedPayment returns the payment that the form describes. A member's name is no address.
func addressedPayment(r *kit.Request) (command.Command, error) {
	cmd := payments.Pay{Who: r.Typed("to"), Amount: r.Typed("amount"), Note: r.Typed("note"), Day: r.Typed("day")}
	return cmd, r.ReadView(func(pr *api.Presenter) error {
		_, err := outside.Peers(&pr.State.Acts).Parse(r.Typed("to"))
		return err
	})
}

func reviewAddress(r *kit.Request) (string, error) { return r.Review(addressedPayment(r)) }

func payAddress(r *kit.Request) (string, error) {
	cmd, err := addressedPayment(r)
	if err == nil {
		_, err = r.Do(cmd)
	}
	return "/network", err
}
