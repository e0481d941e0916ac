package web

import (
	"net/http"
	"slices"

	"coop/node/wish"
	"coop/ui/api"
)

// dashboardPage is the data of Home, in addition to the status.
type dashboardPage struct {
	api.NewsA
	Pending    []api.Payment         // the user's payments that are not confirmed yet
	Unaccepted map[string]unaccepted // by currency, the payments that the balances leave out
	FirstVisit bool                  // whether this browser shows Home for the first time
	Words      bool                  // whether the recovery phrase is stored here and no other copy is known
}

// homeActs are the actions of the forms on Home.
var homeActs = acts{
	"accept": accept, "decline": decline, "allow": allow,
	"admit": approveRequest, "refuse": refuseRequest,
	"dismiss": dismissTask, "propose-guests": proposeGuests,
}

// home shows the user's tasks, pending payments, balances and latest notifications.
func home(v *api.View, r *visit) (out shown, err error) {
	var d dashboardPage
	mine, err := api.PaymentsR.Answer(v, api.PaymentsQ{Who: v.Me.ID.String(), Page: api.Page{Limit: 20}})
	if err != nil {
		return out, err
	}
	for _, p := range mine.Payments {
		if !p.Minuted {
			d.Pending = append(d.Pending, p)
		}
	}
	cards := slices.Clone(d.Pending)
	for _, task := range r.tasks {
		if task.Payment != nil {
			cards = append(cards, *task.Payment)
		}
	}
	listings, err := findPaymentListings(v, nil, cards...)
	if err != nil {
		return out, err
	}
	d.Unaccepted = findUnaccepted(v, v.Me.ID)
	d.Words = v.Words && !v.AddedItself()
	d.NewsA, err = latestNews(v)
	if _, err := r.Cookie(r.s.cookie() + "-begun"); err != nil && r.Header.Get("HX-Request") == "" {
		d.FirstVisit = true
		http.SetCookie(r.w, r.s.kept(r.s.cookie()+"-begun", "1"))
	}
	return shown{file: "home", title: "Home", data: d, listings: listings, live: "hello waiting yours new"}, err
}

// accept accepts a payment, or pays a request, from a list.
func accept(v *visit) (string, error) {
	id := v.typed("id")
	if _, err := v.do(wish.Accept{Payment: id}); err != nil {
		return "", err
	}
	p, err := api.Ask(v.Context(), v.inside.client, api.PaymentR, api.IDQ{ID: id})
	if err == nil {
		speaker, amount := v.s.called(v.voice), api.Amount{Amount: p.Amount, Unit: p.Unit}
		if p.Asked {
			v.did(speaker.say("You paid {0} to {1}.", amount, p.To))
		} else {
			v.did(speaker.say("You accepted {0} from {1}.", amount, p.From))
		}
	}
	return "", nil // the payment is accepted even if it cannot be described
}

// decline declines a payment or a request from a list.
func decline(v *visit) (string, error) {
	_, err := v.do(wish.Decline{Payment: v.typed("id")})
	if err == nil {
		v.did(v.say("Declined. No money was moved."))
	}
	return "", err
}
