package marketapi

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/listing"
	"coop/internal/parse"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

type (
	// Stock says how many items of a listing are available.
	Stock struct {
		Listing record.ID   `json:"listing"`
		Mode    string      `json:"mode"`            // manual, first-come, bookable, or unlimited if nothing is counted
		Count   int64       `json:"count"`           // the unsold items, or how many can be booked at once
		Loan    bool        `json:"loan,omitempty"`  // whether the items must be returned
		Queue   int         `json:"queue"`           // the number of requests that wait for stock
		Price   *api.Amount `json:"price,omitempty"` // per item, as of when the stock was set
		// whether the listing's price has changed since then, so that requests are no longer accepted automatically
		Outdated bool `json:"outdated,omitempty"`
		// a running total of the items that were taken from the count, to pass on when setting a new count
		Taken int64 `json:"taken"`
	}

	// CalendarRequest requests the accepted deals with dates in one month.
	CalendarRequest struct {
		Listing string `json:"listing,omitempty"` // a bookable listing; without it, the user's own deals
		Month   string `json:"month,omitempty"`   // such as 2027-01; defaults to the current one
	}

	// CalendarResponse holds up to 1,000 bookings that overlap a month, in order of their starts.
	CalendarResponse struct {
		Month    string `json:"month"`
		Bookings []Deal `json:"bookings"`

		Sales []ordersapi.SaleBooking `json:"sales,omitempty"` // what customers of the storefront have booked
	}
)

// MonthLayout is the layout of [CalendarRequest.Month].
const MonthLayout = "2006-01"

func getStock(pr *api.Presenter, q api.IDRequest) (Stock, error) {
	l, err := view.FindListing(pr.State, q.ID)
	stock, counted := pr.State.Deals.Stocks.Get(l.ID)
	if !counted {
		stock.Mode = deal.Unlimited
	}
	out := Stock{
		Listing: l.ID, Mode: market.StockModes[stock.Mode], Count: stock.Count, Loan: stock.Loan,
		Queue: pr.State.Deals.QueueLen(l.ID),
	}
	out.Taken, _ = pr.State.Deals.Taken.Get(l.ID)
	if stock.Unit != "" {
		out.Price = new(pr.AmountOf(stock.Price, stock.Unit))
	}
	price, exact := market.ItemPrice(pr.State, l)
	current := exact && l.Kind == listing.Offer && price == reason.Amount{N: stock.Price, Unit: stock.Unit}
	out.Outdated = stock.Mode == deal.FirstCome && !current
	return out, err
}

func listCalendar(pr *api.Presenter, q CalendarRequest) (out CalendarResponse, err error) {
	month, ok := parse.Month(cmp.Or(q.Month, pr.Today().Time().Format(MonthLayout)))
	if !ok {
		return out, reason.New("booking/month", q.Month)
	}
	from, until := month.UnixMilli(), month.AddDate(0, 1, 0).UnixMilli()
	candidates, scanned := pr.State.Deals.OfParty(pr.Me.ID, pr.State.Deals.Next()), 0
	var on record.ID
	if q.Listing != "" {
		l, err := view.FindListing(pr.State, q.Listing)
		if err != nil {
			return out, err
		}
		on, candidates = l.ID, bookedDeals(pr, l.ID, from)
	}
	out = CalendarResponse{
		Month: month.Format(MonthLayout), Bookings: []Deal{}, Sales: ordersapi.SaleBookings(pr, on, from, until),
	}
	for d := range candidates {
		scanned++
		if scanned > deal.MaxBookings {
			break
		}
		if d.From < until && d.Until > from && !d.Is(deal.Requested, deal.Declined, deal.Cancelled) {
			out.Bookings = append(out.Bookings, presentDeal(pr, d))
		}
	}
	slices.SortStableFunc(out.Bookings, func(a, b Deal) int { return a.From.Compare(*b.From) })
	return out, nil
}

// bookedDeals iterates over the deals that hold a booking of a listing which ends after a time.
func bookedDeals(pr *api.Presenter, on record.ID, after int64) iter.Seq[deal.Deal] {
	return func(yield func(deal.Deal) bool) {
		for b := range pr.State.Deals.Bookings(on, after) {
			if d, ok := pr.State.Deals.Deals.Get(b.Deal); ok && !yield(d) {
				return
			}
		}
	}
}
