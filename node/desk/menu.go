package desk

import (
	"iter"
	"math"
	"slices"

	"coop/crdt/books"
	"coop/crdt/fund"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/meeting"
	"coop/crdt/menu"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// menuTopic is the [topic] for the parts that a co-op uses.
type menuTopic struct{ noTopic }

func (menuTopic) describeRecord(_ *Desk, r *record.Record) *reason.Reason {
	if r.Kind != menu.KindSet {
		return nil
	}
	return reason.New("parts/says-set")
}

// readNews tells members who changed their menus.
func (menuTopic) readNews(r *newsReader, n News, kind string, ref history.Ref) {
	if kind != menu.KindSet || n.by == r.Me.ID || r.Coop.History().At(ref).Time <= r.Me.Since {
		return
	}
	if _, rejected := r.State.Problem(n.ID); !rejected {
		r.notify(n, WhyYours, n.by, reason.New("parts/news-set", n.by))
	}
}

// HiddenParts returns the parts that the user's menus leave out: those that the co-op does not use, and in which the
// user has no money, task or history. taskKinds has the Kind of each [Thing] that the user's tasks are about.
func (d *Desk) HiddenParts(taskKinds []string) []menu.Part {
	choice := d.State.Menus.Choice()
	return slices.DeleteFunc(menu.Parts(), func(p menu.Part) bool {
		hasTask := slices.ContainsFunc(taskKinds, func(kind string) bool { return thingKinds[kind].part == p })
		return choice.Uses(p) || hasTask || d.hasHistoryIn(p)
	})
}

func (d *Desk) hasHistoryIn(p menu.Part) bool {
	s, me := d.State, d.Me.ID
	switch p {
	case menu.Orders:
		return d.hasEverOrdered() || notEmpty(s.Orders.UnpaidDebts(me)) || notEmpty(s.Orders.StandingOf(me))
	case menu.Shop:
		return notEmpty(s.Shop.BookingsOf(me))
	case menu.Shifts:
		return notEmpty(s.Shifts.SignUpsOf(me)) || notEmpty(s.Shifts.AttendedBy(me, 0)) ||
			notEmpty(s.Shifts.OrganisedBy(me))
	case menu.Offers:
		return notEmpty(s.Deals.OfParty(me, math.MaxInt64)) || d.hasListing()
	case menu.Hours:
		return notEmpty(s.Hours.Of(me)) || len(d.HoursToConfirm()) > 0
	case menu.Meetings:
		return mayHave(s.Meetings.Meetings.All(), func(id record.ID, m meeting.Meeting) bool {
			return m.Caller == me || s.Meetings.Attends(id, me)
		})
	case menu.Rounds:
		return mayHave(s.Funds.Rounds.All(), func(id record.ID, _ fund.Round) bool {
			return s.Funds.Allowances.Has(fund.PersonKey{Of: id, Person: me})
		})
	case menu.Bank:
		return slices.ContainsFunc(d.TopUpUnits(), d.hasEntries)
	case menu.Expenses:
		return mayHave(s.Funds.Claims.All(), func(_ record.ID, c fund.Claim) bool {
			return c.By == me || c.Payee == me
		})
	case menu.Bills:
		return mayHave(s.Funds.BillOf.All(), func(request, _ record.ID) bool {
			p, _ := s.Ledger.Payments.Get(request)
			return p.By == me || p.From == me
		})
	case menu.Dues:
		return s.Ledger.Levies.Len() > 0
	case menu.Shares:
		return mayHave(s.Books.Classes.All(), func(code books.ShareCode, _ books.ShareClass) bool {
			return s.Books.Holdings.Has(books.HoldingKey{Code: code, Holder: me})
		})
	case menu.Dividends:
		return mayHave(s.Books.Dividends.All(), func(_ ledger.Number, x books.Dividend) bool {
			return s.Books.Portions.Has(books.PortionKey{Dividend: x.ID, Member: me})
		})
	}
	return false
}

func (d *Desk) hasEverOrdered() bool {
	return mayHave(d.State.Orders.Orders.All(), func(_ record.ID, o order.Order) bool { return d.takesPart(o) })
}

func (d *Desk) hasListing() bool {
	return mayHave(d.State.Listings.All(), func(_ record.ID, l listing.Listing) bool { return l.Owner == d.Me.ID })
}

// hasEntries reports whether the user's statement in a unit has an entry.
func (d *Desk) hasEntries(unit string) bool {
	return d.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: d.Me.ID}).Entries > 0
}

// maxRowsSearched bounds the work of [mayHave], which runs for every page.
const maxRowsSearched = 200

// mayHave reports whether a row matches, or there are too many rows to rule that out.
func mayHave[K, V any](rows iter.Seq2[K, V], matches func(K, V) bool) bool {
	n := 0
	for k, v := range rows {
		if n++; n > maxRowsSearched || matches(k, v) {
			return true
		}
	}
	return false
}

func notEmpty[V any](items iter.Seq[V]) bool {
	for range items {
		return true
	}
	return false
}
