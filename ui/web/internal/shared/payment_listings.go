package shared

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"sync"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

const (
	// maxListingScan is how many of the user's latest payments are searched for completed ones that belong to a
	// listing. There is no index by listing. Unanswered payments and requests are found whatever their age.
	maxListingScan = 5000
	// maxListingPayments is how many payments, and how many open requests, a page shows for one listing.
	maxListingPayments = 5
)

// ListingActivity holds the user's dealings for one listing, newest first.
type ListingActivity struct {
	ToPay  []api.Payment // open requests that the user is asked to pay
	Others []api.Payment // payments in either direction, and the user's own open requests
}

// paymentListing is the listing that a payment or a request is for, with the payment's private notes.
type paymentListing struct {
	Title   string       // empty if the listing is hidden, erased or not synced yet
	Earlier *api.Payment // for an open request, the latest payment between its parties for that listing, or nil
	Notes   []peopleapi.Message

	// WithCoop is set if the rules moved money between the person whose page it is and one of the co-op's accounts. Its
	// cause, such as a top-up, then says more than the name of that account.
	WithCoop bool
	Faceless bool // whether the other party of a transaction is not a person
}

// PaymentListings maps the IDs of the payments and requests on a page to their listings.
type PaymentListings map[record.ID]paymentListing

// ListingOf returns the listing of a payment on this page. It is zero if there is none.
func (f paymentHelpers) ListingOf(payment record.ID) paymentListing {
	all, _ := f.Related.(PaymentListings)
	return all[payment]
}

// ownPaymentsWithSubject returns the user's open requests and payments that are for a listing or a proposal, newest
// first. It leaves out refunds, and payments that were declined, cancelled or refunded in full.
func ownPaymentsWithSubject(pr *api.Presenter) []ledger.Payment {
	found, scanned := pr.State.Ledger.Pending(pr.Me.ID), 0
	for p := range pr.State.Ledger.LatestOf(pr.Me.ID, math.MaxUint64) {
		scanned++
		if scanned > maxListingScan {
			break
		}
		if p.Status == ledger.StatusAccepted && !p.Asked {
			found = append(found, p)
		}
	}
	found = slices.DeleteFunc(found, func(p ledger.Payment) bool {
		refunded, _ := pr.State.Ledger.Returned.Get(p.ID)
		return p.For == record.ID{} || p.Reverses != record.ID{} || refunded >= p.Amount
	})
	slices.SortFunc(found, func(a, b ledger.Payment) int { return cmp.Compare(b.Number, a.Number) })
	return found
}

// FindListingActivity returns the user's dealings for a listing with one other party, or with anyone if other is zero.
func FindListingActivity(pr *api.Presenter, listing, other record.ID) (found ListingActivity, err error) {
	for _, p := range ownPaymentsWithSubject(pr) {
		if p.For != listing || (other != (record.ID{}) && p.From != other && p.To != other) {
			continue
		}
		list := &found.Others
		if p.Asked && p.From == pr.Me.ID {
			list = &found.ToPay
		}
		if len(*list) == maxListingPayments {
			continue
		}
		described, err := booksapi.PaymentRoute.Answer(pr, api.IDRequest{ID: p.ID.String()})
		if err != nil {
			return found, err
		}
		*list = append(*list, described)
	}
	return found, nil
}

// FindPaymentListings looks up the listings of a page's transactions, and of its other payments and requests.
func FindPaymentListings(
	pr *api.Presenter, movements []api.Movement, payments ...api.Payment,
) (PaymentListings, error) {
	found := PaymentListings{}
	for _, m := range movements {
		p, _ := pr.State.Ledger.Payments.Get(m.ID)
		l := paymentListing{Faceless: !isPerson(pr, m.Other.ID)}
		own := p.To
		if kit.IsNegative(m.Change) {
			own = p.From
		}
		l.WithCoop = l.Faceless && hasOwnCause(m.Cause) && isPerson(pr, own)
		if p.For != (record.ID{}) {
			l.Title = visibleTitle(pr, p.For)
		}
		found[m.ID] = l
	}
	latest := sync.OnceValue(func() map[paymentRoute]record.ID { return latestPayments(pr) })
	for _, p := range payments {
		isMine := p.From.ID == pr.Me.ID || p.To.ID == pr.Me.ID
		if isMine && hasOwnCause(p.Cause) && isPerson(pr, p.From.ID) != isPerson(pr, p.To.ID) {
			found[p.ID] = paymentListing{WithCoop: true}
		}
		if p.For == nil || !pr.State.Listings.Has(*p.For) {
			continue
		}
		l := paymentListing{Title: visibleTitle(pr, *p.For)}
		if p.Asked && p.Status == "pending" {
			if id, ok := latest()[paymentRoute{*p.For, p.From.ID, p.To.ID}]; ok {
				earlier, err := booksapi.PaymentRoute.Answer(pr, api.IDRequest{ID: id.String()})
				if err != nil {
					return nil, err
				}
				l.Earlier = &earlier
			}
		}
		found[p.ID] = l
	}
	for _, m := range movements {
		found.addNotes(pr, m.ID)
	}
	for _, p := range payments {
		found.addNotes(pr, p.ID)
	}
	return found, nil
}

func isPerson(pr *api.Presenter, id record.ID) bool {
	_, ok := pr.State.People.Person(id)
	return ok
}

// hasOwnCause reports whether a payment's cause can stand in for its other party. That of a gift or of a payment to
// another co-op cannot.
func hasOwnCause(c *api.Cause) bool {
	return c != nil && c.What != nil && strings.Contains(c.Label, "/")
}

func (all PaymentListings) addNotes(pr *api.Presenter, payment record.ID) {
	l := all[payment]
	if l.Notes = peopleapi.PrivateNotes(pr, payment); len(l.Notes) > 0 {
		all[payment] = l
	}
}

// paymentRoute identifies the payments from one account to another for one listing.
type paymentRoute struct{ listing, payer, payee record.ID }

// latestPayments returns the latest payment of each route to which the user is a party.
func latestPayments(pr *api.Presenter) map[paymentRoute]record.ID {
	latest := map[paymentRoute]record.ID{}
	for _, p := range slices.Backward(ownPaymentsWithSubject(pr)) {
		if !p.Asked {
			latest[paymentRoute{p.For, p.From, p.To}] = p.ID
		}
	}
	return latest
}

// visibleTitle returns the title of a listing, or "" if it is unknown or hidden.
func visibleTitle(pr *api.Presenter, id record.ID) string {
	if pr.State.Hidden.Has(id) || slices.Contains(pr.Hidden, id) {
		return ""
	}
	l, _ := pr.State.Listings.Get(id)
	return l.Title
}
