package web

import (
	"net/http"

	"coop/crdt/member"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// homeD is what stands on the first page besides the status.
type homeD struct {
	Pending []api.Payment // of one's own, not in the minutes yet
	api.NewsA
	First bool // this browser has not shown the page before
	Alone bool // nobody else is here yet
	Bare  bool // nor did anybody offer or need anything
	Words bool // the 24 words are on this computer, and on no paper that is known of
}

// homeActs are the actions of the forms on Home.
var homeActs = acts{
	"accept": accept, "decline": decline, "admit": admit, "allow": allow,
	"dismiss": dismissTask, "propose-guests": proposeGuests,
}

func home(v *api.View, r *visit) (out shown, err error) {
	var d homeD
	mine, err := api.PaymentsR.Answer(v, api.PaymentsQ{Who: v.Me.ID.String(), Page: api.Page{Limit: 20}})
	if err != nil {
		return out, err
	}
	for _, p := range mine.Payments {
		if !p.Minuted {
			d.Pending = append(d.Pending, p)
		}
	}
	d.Alone, d.Bare = v.State.People.Members.Len() == 1, v.State.Listings.Len() == 0
	d.Words = v.Words && !v.AddedItself()
	d.NewsA, err = newest(v)
	if _, err := r.Cookie(r.s.cookie() + "-begun"); err != nil && r.Header.Get("HX-Request") == "" {
		d.First = true
		http.SetCookie(r.w, r.s.kept(r.s.cookie()+"-begun", "1"))
	}
	return shown{file: "home", title: "Home", data: d, live: "hello waiting yours new"}, err
}

func accept(v *visit) (string, error) {
	id := v.typed("id")
	if _, err := v.do(wish.Accept{Payment: id}); err != nil {
		return "", err
	}
	p, err := api.Ask(v.Context(), v.inside.client, api.PaymentR, api.IDQ{ID: id})
	if err == nil {
		v.did(v.s.called(v.voice).say("Accepted: {0} from {1}.", api.Amount{Amount: p.Amount, Unit: p.Unit}, p.From))
	}
	return "", nil // it is accepted, whether the page can say so or not
}

func decline(v *visit) (string, error) {
	_, err := v.do(wish.Decline{Payment: v.typed("id")})
	if err == nil {
		v.did(v.say("Declined. Nothing is paid."))
	}
	return "", err
}

// admit lets somebody in, or tells those who may that they wait.
func admit(v *visit) (string, error) {
	w := wish.Admit{Who: v.typed("id"), Sure: v.typed("sure") != ""}
	var who api.Newcomer
	var in bool // this member may let them in
	err := v.see(func(at *api.View) error {
		door, err := api.NewcomersR.Answer(at, api.Nothing{})
		for _, n := range append(door.Newcomers, door.Carried...) {
			if n.ID.String() == w.Who {
				who, in = n, at.Me.Holds(member.Sponsor)
			}
		}
		return err
	})
	if err == nil {
		_, err = v.do(w)
	}
	switch name := isolated(who.Name); {
	case err != nil || who.ID == (record.Key{}): // a form that was sent twice
	case in:
		v.did(v.say("{0} is in, trades and talks at once, and votes when the members decide so.", name))
	default:
		v.did(v.say("Those who let people in now know that {0} waits, and that the words match.", name))
	}
	return "", err
}
