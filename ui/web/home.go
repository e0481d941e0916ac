package web

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"coop/node/wish"
	"coop/ui/api"
)

// dashboardPage is the data of Home, in addition to the status.
type dashboardPage struct {
	api.NewsA
	Pending    []api.Payment         // the user's payments that are not confirmed yet
	Unaccepted map[string]unaccepted // by currency, the payments that the balances leave out
	Dates      []api.UpcomingDate    // what is coming up
	Requests   []api.CustomerRequest // the first of those that wait for the user
	FirstVisit bool                  // whether this browser shows Home for the first time
	Missing    *api.Error            // a warning that a bug keeps a section from being shown, or nil
	AwaitsLink bool                  // whether the user has joined to take over an account without a device
	Words      bool                  // whether the recovery phrase is stored here and no other copy is known
}

// homeActions are the actions of the forms on Home.
var homeActions = actions{
	"accept": acceptListed, "decline": declineListed, "allow": allowDelayed,
	"admit": approveRequest, "refuse": refuseRequest,
	"dismiss": dismissTask, "propose-guests": proposeGuests,
}

// showHome shows the user's tasks, pending payments, balances and latest notifications.
func showHome(v *api.View, r *visit) (out pageResult, err error) {
	var d dashboardPage
	var mine api.PaymentsA
	warned := len(v.Bugs)
	v.Section(func() {
		mine, err = api.PaymentsR.Answer(v, api.PaymentsQ{Who: v.Me.ID.String(), Page: api.Page{Limit: 20}})
	})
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
	v.Section(func() { d.Unaccepted = findUnaccepted(v, v.Me.ID) })
	v.Section(func() {
		all, _ := api.UpcomingR.Answer(v, api.Nothing{}) // it cannot fail
		d.Dates = all.Dates
	})
	v.Section(func() { d.Requests = firstRequests(v) })
	_, d.AwaitsLink = v.State.People.Claims(v.Me)
	d.Words = v.Words && !v.AddedItself()
	v.Section(func() { d.NewsA, err = latestNews(v) })
	if len(v.Bugs) > warned { // the status has the earlier ones
		d.Missing = v.Error(v.Bugs[warned])
	}
	if _, err := r.Cookie(r.s.cookieName() + "-begun"); err != nil && r.Header.Get("HX-Request") == "" {
		d.FirstVisit = true
		http.SetCookie(r.w, r.s.newCookie(r.s.cookieName()+"-begun", "1"))
	}
	return pageResult{file: "home", title: "Home", data: d, listings: listings, live: "hello waiting yours new"}, err
}

// calendarLeaf is a day as a tear-off calendar shows it.
type calendarLeaf struct{ Weekday, Day string }

// Leaf returns the calendar leaf of a time.
func (f homeHelpers) Leaf(at time.Time) calendarLeaf {
	return calendarLeaf{fmt.Sprintf("%.2s", f.language.Sentence(at.Local().Weekday().String())), at.Local().Format("2")}
}

// acceptListed accepts a payment, or pays a request, from a list.
func acceptListed(v *visit) (string, error) {
	id := v.typed("id")
	if _, err := v.do(wish.Accept{Payment: id}); err != nil {
		return "", err
	}
	p, err := ask(v, api.PaymentR, api.IDQ{ID: id})
	if err == nil {
		speaker, amount := v.s.withLatestNouns(v.translator), api.Amount{Amount: p.Amount, Unit: p.Unit}
		if p.Asked {
			v.setConfirmation(speaker.say("You paid {0} to {1}.", amount, p.To))
		} else {
			v.setConfirmation(speaker.say("You accepted {0} from {1}.", amount, p.From))
		}
	}
	return "", nil // the payment is accepted even if it cannot be described
}

// declineListed declines a payment or a request from a list.
func declineListed(v *visit) (string, error) {
	return v.signAndConfirm(wish.Decline{Payment: v.typed("id")}, v.say("Declined. No money was moved."), "")
}

// homeHelpers has the template helpers for Home and the notifications.
type homeHelpers struct{ frame }

// Home returns the template helpers for Home and the notifications.
func (f frame) Home() homeHelpers { return homeHelpers{f} }
