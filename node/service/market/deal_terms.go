package market

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/node/service/payments"
	"coop/node/view"
)

// maxRivalScan is how many earlier deals of a listing are searched for the one that took its last item.
const maxRivalScan = 100

// dealTitle returns a short name for a deal: the title that its request copied under older rules, or else its
// listing's current title. If the listing was erased, that leaves only its ID.
func dealTitle(s *coop.State, x deal.Deal) string {
	if x.Title != "" {
		return x.Title
	}
	l, _ := s.Listings.Get(x.Listing)
	return cmp.Or(l.Title, x.Listing.Short())
}

// RequestedTitle is like [dealTitle], but reads the version of the listing that the requester saw.
func RequestedTitle(v *view.View, x deal.Deal) string {
	library := v.Coop.Library()
	if x.Title == "" && v.State.Listings.Has(x.Listing) && !slices.Equal(x.Version, library.Version(x.Listing)) {
		if v, err := library.ValueAt(x.Listing, x.Version); err == nil { // no rule checks the version
			x.Title = listing.FromValue(x.Listing, v).Title
		}
	}
	return dealTitle(v.State, x)
}

// ItemPrice returns the price of one item of a listing, which is zero for a gift or a swap. It returns false if the
// listing names no exact amount in one of the co-op's units.
func ItemPrice(s *coop.State, l listing.Listing) (reason.Amount, bool) {
	if l.Price.Kind == listing.PriceGift || l.Price.Kind == listing.PriceBarter {
		return reason.Amount{}, true
	}
	unit, known := s.People.Unit(view.UnitCalled(s, l.Price.Unit))
	if !known || l.Price.Kind != listing.PriceAmount {
		return reason.Amount{}, false
	}
	n, err := ledger.ParseAmount(l.Price.From, unit)
	return reason.Amount{N: n, Unit: unit.Code}, err == nil
}

// StillNeeded returns how much the recipient of a deal must have available beyond what it has reserved.
func StillNeeded(v *view.View, x deal.Deal) int64 {
	return max(0, x.Amount+x.LeviesOn(v.State.People, v.State.Ledger, x.Amount).Total()-x.Held())
}

// DealWarnings lists what the parties of an unfinished deal should know before they act.
func DealWarnings(v *view.View, x deal.Deal) (all []*reason.Reason) {
	if clash := clash(v, x); clash != nil {
		all = append(all, clash)
	}
	if slip := payments.SlipDoubtOfDeal(v, x); slip != nil {
		all = append(all, slip)
	}
	needed := StillNeeded(v, x)
	if short := Shortfall(v, x.Account(), needed); needed > 0 && short != nil && x.Is(deal.Requested, deal.Delivered) {
		all = append(all, short)
	}
	if x.Status != deal.Requested {
		return all
	}
	if _, err := v.State.Deals.Available(x); err != nil && !x.InQueue {
		all = append(all, reason.Of(err))
	}
	return append(all, differences(v, x)...)
}

// differences lists the ways in which a request departs from its listing as that is now. The requester copied the
// terms, and no rule compares them.
func differences(v *view.View, x deal.Deal) (all []*reason.Reason) {
	l, ok := v.State.Listings.Get(x.Listing)
	if !ok {
		return []*reason.Reason{reason.New("differs/listing")}
	}
	if l.Title != RequestedTitle(v, x) {
		all = append(all, reason.New("differs/title", l.Title))
	}
	if x.Provides != (l.Kind == listing.Need) {
		all = append(all, reason.New("differs/payer", x.Recipient(), x.Provider()))
	}
	if stock, _ := v.State.Deals.Stocks.Get(l.ID); stock.Loan && !x.Loan {
		all = append(all, reason.New("differs/loan"))
	}
	switch listed, err := listedTotal(v.State, l, x); {
	case err != nil || (listed.N == 0 && x.Estimate == 0):
	case listed == x.Sum(x.Estimate):
		if doubt := PeriodDoubt(v.State, l, x); doubt != nil {
			all = append(all, doubt)
		}
	case !BookingRate(v.State, l).Known(): // the requester was asked for the total
		all = append(all, reason.New("booking/stated-total", l.Price.String()))
	case listed.N == 0:
		all = append(all, reason.New("differs/free"))
	default:
		all = append(all, reason.New("differs/price", listed))
	}
	return all
}

// Shortfall says that an account's owner cannot cover an amount, or returns nil if they can.
func Shortfall(v *view.View, k ledger.AccountKey, amount int64) *reason.Reason {
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: k.Unit} }
	available := max(0, v.State.Ledger.Available(v.State.People, k))
	switch m, _ := v.State.People.Members.Get(k.Owner); {
	case amount <= available:
		return nil
	case m.Status == member.StatusAssociate:
		return reason.New("deal/guest-short", k.Owner, in(available), in(amount))
	}
	return reason.New("deal/short", k.Owner, in(available), in(amount))
}

// rival returns the deal that took the items for which x had to queue, if neither requester had seen the other's
// request. Each of them was then shown an acceptance until their computers met.
func rival(v *view.View, x deal.Deal) (deal.Deal, bool) {
	if _, queued := x.Step(deal.Queued); queued {
		for earlier := range view.FirstOf(v.State.Deals.OfListing(x.Listing, x.Number), maxRivalScan) {
			if raced(v, earlier, x) {
				return earlier, true
			}
		}
	}
	return deal.Deal{}, false
}

// raced reports whether winner was accepted at once, and the later request loser was made without knowledge of it.
func raced(v *view.View, winner, loser deal.Deal) bool {
	step, _ := winner.Step(deal.Event(deal.Accepted))
	return step.Act == winner.ID && winner.Number < loser.Number && !v.InPast(winner.ID, loser.ID)
}

// clash tells the parties of a deal that two people took the last item while their computers were apart. It returns
// nil once the one who came second has left the queue.
func clash(v *view.View, x deal.Deal) *reason.Reason {
	if rival, ok := rival(v, x); ok && x.InQueue {
		return clashBetween(v, rival, x)
	}
	if x.Holds != deal.HoldsStock {
		return nil
	}
	for queued := range v.State.Deals.Queue(x.Listing) {
		if raced(v, x, queued) {
			if rival, _ := rival(v, queued); rival.ID == x.ID {
				return clashBetween(v, x, queued)
			}
			break
		}
	}
	return nil
}

func clashBetween(v *view.View, winner, loser deal.Deal) *reason.Reason {
	return reason.New("deal/clash", winner.Requester, loser.Requester, dealTitle(v.State, loser))
}
