package web

import (
	"html/template"
	"net/url"
	"strconv"
	"time"

	"coop/crdt/deal"
	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// dealsPerPage keeps a list of deals within the size limit for pages.
const dealsPerPage = 30

// dealsPage lists the user's deals.
type dealsPage struct {
	api.DealsA
	All bool // whether it includes finished deals
}

// NextPath returns the address of the next page.
func (p dealsPage) NextPath() string {
	q := url.Values{"after": {p.Next}}
	if p.All {
		q.Set("which", "all")
	}
	return "/deals?" + q.Encode()
}

func listDeals(v *api.View, r *visit) (out shown, err error) {
	p := dealsPage{All: r.FormValue("which") == "all"}
	page := api.Page{After: r.FormValue("after"), Limit: dealsPerPage}
	p.DealsA, err = api.DealsR.Answer(v, api.DealsQ{Open: !p.All, Page: page})
	return shown{file: "deals", title: "My deals", data: p, live: "deals"}, err
}

// dealPage shows one deal, with the steps that the user can take.
type dealPage struct {
	api.Deal
	Party       bool       // whether the user is one of its parties
	Other       api.Who    // the user's counterpart
	Provides    bool       // whether the user is its provider
	Listed      bool       // whether its listing still exists
	NeedMet     bool       // whether the user should close the listing
	CancelAsked bool       // whether the recipient asked to cancel
	TheirOffer  string     // the amount with which the counterpart proposed to settle, or empty
	BalanceThen string     // the user's balance after paying, or empty if they do not pay now
	WorkDay     time.Time  // the date of the work, or else today
	Echo        *hoursEcho // how a posted amount was read, or nil
}

var dealActs = acts{
	"accept": acceptDeal, "decline": declineDeal, "cancel": cancelDeal, "deliver": deliverDeal,
	"receive": receiveDeal, "return": returnLoan, "dispute": disputeDeal, "settle": settleDeal,
	"review": reviewDeal, "close": closeNeed, "hide": hide, "show": unhide,
}

func showDeal(v *api.View, r *visit) (out shown, err error) {
	q := api.IDQ{ID: r.PathValue("id")}
	d, err := desk.FindDeal(v.State, q.ID)
	if err != nil {
		if rejected, none := api.RecordR.Answer(v, q); none == nil && rejected.Problem != nil {
			return shown{to: "/records/" + rejected.ID.String()}, nil // it says why the request failed
		}
		return out, err
	}
	p := dealPage{
		Party: d.HasParty(v.Me.ID), Provides: d.Provider() == v.Me.ID, Listed: v.State.Listings.Has(d.Listing),
		NeedMet: v.NeedMet(d), WorkDay: v.Now, Echo: echoHours(v, r.typed("amount"), d.Unit),
	}
	if p.Deal, err = api.DealR.Answer(v, q); err != nil {
		return out, err
	}
	if p.Other = p.Provider; p.Provides {
		p.Other = p.Recipient
	}
	if day, err := time.ParseInLocation(time.DateOnly, p.Day, time.Local); err == nil {
		p.WorkDay = day
	}
	_, p.CancelAsked = d.Step(deal.CancelAsked)
	unit, _ := v.State.People.Unit(d.Unit)
	if offer, ok := d.Offer(p.Other.ID); ok {
		p.TheirOffer = ledger.FormatAmount(offer, unit)
	}
	if p.Allows("receive") && d.Amount > 0 {
		cost := d.Amount + d.LeviesOn(v.State.People, v.State.Ledger, d.Amount).Total()
		p.BalanceThen = ledger.FormatAmount(v.State.Ledger.Account(d.Account()).Balance-cost, unit)
	}
	return shown{file: "deal", title: "{0}", of: d.Title, data: p, live: "head deal next more steps reviews"}, nil
}

// DealStatus words the stage of a deal.
func (f frame) DealStatus(d api.Deal) template.HTML {
	switch status := deal.Status(d.Status); {
	case d.Queue > 0:
		return f.say("Number {0} in the queue", d.Queue)
	case d.Allows("accept"):
		return f.say("Waiting for your answer")
	case status == deal.Delivered && d.Allows("receive"):
		return f.say("Waiting for you to confirm")
	case status == deal.Requested && d.Requester.ID == d.Provider.ID:
		return f.say("Waiting for {0} to accept", plain(d.Recipient))
	case status == deal.Requested:
		return f.say("Waiting for {0} to accept", plain(d.Provider))
	case status == deal.Accepted:
		return f.say("Agreed")
	case status == deal.Delivered:
		return f.say("Waiting for {0} to confirm", plain(d.Recipient))
	case status == deal.Received && d.Loan:
		return f.say("On loan")
	case status == deal.Received:
		return f.say("Deal completed")
	case status == deal.Returned:
		return f.say("Item returned")
	case status == deal.Declined:
		return f.say("Deal declined")
	case status == deal.Cancelled:
		return f.say("Deal cancelled")
	case status == deal.Disputed:
		return f.say("In dispute")
	}
	return f.say("Dispute settled")
}

// Period formats the dates of a deal. It leaves out the times if the deal covers whole days.
func (f frame) Period(from, until time.Time) template.HTML {
	from, until = from.Local(), until.Local()
	isMidnight := func(t time.Time) bool { return t.Hour() == 0 && t.Minute() == 0 }
	moment := func(t time.Time) string { return f.date("2 January 2006, 15:04", t) }
	switch first, last := f.day(from), f.day(until.Add(-time.Millisecond)); {
	case isMidnight(from) && isMidnight(until) && first == last:
		return isolated(first)
	case isMidnight(from) && isMidnight(until):
		return isolated(first + " – " + last)
	case first == last:
		return isolated(moment(from) + "–" + f.date("15:04", until))
	}
	return isolated(moment(from) + " – " + moment(until))
}

// signDeal executes a command, and stays on the deal's page.
func (v *visit) signDeal(w wish.Wish) (string, error) {
	_, err := v.do(w)
	return "", err
}

func (v *visit) dealNote() wish.DealNote {
	return wish.DealNote{Deal: v.PathValue("id"), Note: v.typed("note")}
}

func acceptDeal(v *visit) (string, error)  { return v.signDeal(wish.AcceptDeal(v.dealNote())) }
func declineDeal(v *visit) (string, error) { return v.signDeal(wish.DeclineDeal(v.dealNote())) }
func cancelDeal(v *visit) (string, error)  { return v.signDeal(wish.CancelDeal(v.dealNote())) }
func returnLoan(v *visit) (string, error)  { return v.signDeal(wish.ReturnLoan(v.dealNote())) }
func disputeDeal(v *visit) (string, error) { return v.signDeal(wish.DisputeDeal(v.dealNote())) }
func closeNeed(v *visit) (string, error) {
	return v.signDeal(wish.CloseListing{ID: v.typed("listing")})
}

func deliverDeal(v *visit) (string, error) {
	if v.needsHoursEcho() {
		return again, nil
	}
	return v.signDeal(wish.DeliverDeal{
		Deal: v.PathValue("id"), Amount: v.typed("amount"), Day: v.typed("day"), Note: v.typed("note"),
	})
}

// receiveDeal pays the amount that the page showed. It fails if the provider has changed that since.
func receiveDeal(v *visit) (string, error) {
	return v.signDeal(wish.ReceiveDeal{Deal: v.PathValue("id"), Amount: v.typed("due")})
}

// settleDeal agrees to the other party's amount, or proposes the typed one.
func settleDeal(v *visit) (string, error) {
	w := wish.SettleDeal{Deal: v.PathValue("id"), Amount: v.typed("due"), Note: v.typed("note")}
	if w.Amount == "" {
		if v.needsHoursEcho() {
			return again, nil
		}
		w.Amount = v.typed("amount")
	}
	return v.signDeal(w)
}

func reviewDeal(v *visit) (string, error) {
	choice := v.typed("recommends")
	if choice != "yes" && choice != "no" {
		return "", reason.New("review/no-choice")
	}
	return v.signDeal(wish.ReviewDeal{Deal: v.PathValue("id"), Recommends: choice == "yes", Text: v.typed("text")})
}

// reviewsPerPage keeps a list of reviews within the size limit for pages.
const reviewsPerPage = 20

// reviewsPage lists the reviews of a person.
type reviewsPage struct {
	api.ReviewsA
	Skip int // the value of "skip" for the next page, or 0 if there is none
}

func listReviews(v *api.View, r *visit) (shown, error) {
	all, err := api.ReviewsR.Answer(v, api.WhoQ{Who: r.PathValue("id")})
	p := reviewsPage{ReviewsA: all}
	skip, _ := strconv.Atoi(r.FormValue("skip"))
	skip = min(max(skip, 0), len(all.Reviews))
	if p.Reviews = all.Reviews[skip:]; len(p.Reviews) > reviewsPerPage {
		p.Reviews, p.Skip = p.Reviews[:reviewsPerPage], skip+reviewsPerPage
	}
	return shown{file: "reviews", title: "Reviews of {0}", of: all.Who.Name, data: p, live: "reviews"}, err
}
