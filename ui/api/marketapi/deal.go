package marketapi

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/internal/ical"
	"coop/ui/words"
)

type (
	// Deal is an agreement on a listing. The recipient pays the provider.
	Deal struct {
		ID        record.ID `json:"id"`
		Listing   record.ID `json:"listing"`
		Title     string    `json:"title"` // the listing's title when the deal was requested, until it is erased
		Requester api.Who   `json:"requester"`
		Provider  api.Who   `json:"provider"`
		Recipient api.Who   `json:"recipient"`
		Count     int64     `json:"count"`
		Loan      bool      `json:"loan,omitempty"` // whether the item must be returned
		Time      time.Time `json:"time"`           // when it was requested, by the requester's clock

		// requested, accepted, delivered, received, returned, declined, cancelled, disputed or settled
		Status    string         `json:"status"`
		Open      bool           `json:"open"`            // whether it is unfinished
		Queue     int            `json:"queue,omitempty"` // its place in the listing's queue, from 1
		Overdue   bool           `json:"overdue,omitempty"`
		Committed bool           `json:"minuted"`         // whether its latest step is committed
		Waits     *api.Localized `json:"waits,omitempty"` // what it waits for, if it is not committed

		Unit     string     `json:"unit,omitempty"` // empty for a gift or a swap
		Amount   string     `json:"amount"`         // what is due or was paid
		Estimate string     `json:"estimate"`       // what was requested
		Reserved string     `json:"reserved"`       // what is reserved for the provider now
		Levy     string     `json:"levy,omitempty"` // what the recipient pays to the co-op in addition
		Payment  *record.ID `json:"payment,omitempty"`

		From  *time.Time `json:"from,omitempty"`
		Until *time.Time `json:"until,omitempty"` // the first moment that is not included
		Day   string     `json:"day,omitempty"`   // the date of the work, such as 2027-01-31

		// what the user can do next: accept, decline, deliver, receive, return, cancel, dispute, settle or review
		Can []string `json:"can"`

		// The remaining fields are left out of lists.
		Steps    []DealStep       `json:"steps,omitempty"`    // oldest first
		Warnings []*api.Localized `json:"warnings,omitempty"` // such as terms that differ from the listing
		Reviews  []Review         `json:"reviews,omitempty"`

		Mediators []api.Who `json:"mediators,omitempty"` // who is asked to help settle it, while it is disputed
	}

	// DealStep is one event in the history of a deal.
	DealStep struct {
		Event  string         `json:"event"` // a status, or queued, cancel-asked or offered
		What   *api.Localized `json:"what"`
		By     *api.Who       `json:"by,omitempty"` // absent if neither party signed it
		Amount string         `json:"amount"`       // what was requested, delivered, offered or paid
		Note   string         `json:"note,omitempty"`
		Time   time.Time      `json:"time"`
		Record record.ID      `json:"record"`
	}

	// DealsRequest requests deals. Without Who and Listing, they are the user's.
	DealsRequest struct {
		Who     string `json:"who,omitempty"`     // only those with this party
		Listing string `json:"listing,omitempty"` // only those on this listing
		Open    bool   `json:"open,omitempty"`    // only unfinished deals
		api.Page
	}

	// DealsResponse is a page of deals.
	DealsResponse struct {
		Deals []Deal `json:"deals"`
		Next  string `json:"next,omitempty"`
	}
)

// Allows reports whether the user can take an action. See [Deal.Can].
func (d Deal) Allows(action string) bool { return slices.Contains(d.Can, action) }

func listDeals(pr *api.Presenter, q DealsRequest) (out DealsResponse, err error) {
	page, err := api.NewPager(q.Page, func(a, b deal.Deal) int { return int(b.Number - a.Number) },
		api.FindIn(pr, view.FindDeal))
	if err != nil {
		return out, err
	}
	who, on, err := dealFilter(pr, q)
	if err != nil {
		return out, err
	}
	deals, before := &pr.State.Deals, pr.State.Deals.Next()
	if page.After != nil {
		before = page.After.Number
	}
	all := deals.OfParty(who, before)
	if who == (record.ID{}) {
		all = deals.OfListing(on, before)
	} else if q.Open {
		all = deals.OpenOf(who, before)
	}
	fits := func(d deal.Deal) bool { return (q.Listing == "" || d.Listing == on) && (!q.Open || d.Open()) }
	page.OfferSorted(api.Filter(all, fits))
	out.Deals, out.Next = api.ConvertPage(page, func(d deal.Deal) Deal { return presentDeal(pr, d) },
		func(row Deal) record.ID { return row.ID })
	return out, nil
}

// dealFilter returns the party and the listing that q selects. Either may be zero.
func dealFilter(pr *api.Presenter, q DealsRequest) (who, on record.ID, err error) {
	if q.Listing != "" {
		l, err := view.FindListing(pr.State, q.Listing)
		on = l.ID
		if err != nil || q.Who == "" {
			return who, on, err
		}
	}
	who, err = personOrMe(pr, q.Who)
	return who, on, err
}

// personOrMe returns the person whom typed names, or the user if it is empty.
func personOrMe(pr *api.Presenter, typed string) (record.ID, error) {
	if typed == "" {
		return pr.Me.ID, nil
	}
	m, err := view.FindMember(pr.State, typed)
	return m.ID, err
}

func getDeal(pr *api.Presenter, q api.IDRequest) (Deal, error) {
	d, err := view.FindDeal(pr.State, q.ID)
	if err != nil {
		return Deal{}, err
	}
	out := presentDeal(pr, d)
	out.Mediators = pr.Whos(market.Mediators(pr.View, d))
	for _, s := range d.Steps {
		step := DealStep{
			Event: string(s.Event), What: pr.Localize(market.DescribeStep(d, s)),
			Amount: pr.FormatAmount(s.Amount, d.Unit),
			Note:   s.Note, Time: time.UnixMilli(s.Time).UTC(), Record: s.Act,
		}
		if s.Cause == "" {
			step.What = pr.Localize(pr.WithHelper(market.DescribeStep(d, s), s.Act))
			step.By = new(pr.Who(s.By))
		}
		out.Steps = append(out.Steps, step)
	}
	out.Warnings = api.AppendEach(out.Warnings, market.DealWarnings(pr.View, d), pr.Localize)
	for _, c := range d.Reviews {
		out.Reviews = append(out.Reviews, describeReview(pr, market.ReviewOf(pr.View, d, c)))
	}
	return out, nil
}

// dealTitle returns the title of a deal's listing as the requester saw it, or says that it was erased.
func dealTitle(pr *api.Presenter, d deal.Deal) string {
	if d.Title == "" && pr.State.Erased.Has(d.Listing) {
		return pr.Label(reason.New("deal/erased-listing"))
	}
	return market.RequestedTitle(pr.View, d)
}

func presentDeal(pr *api.Presenter, d deal.Deal) Deal {
	out := Deal{
		ID: d.ID, Listing: d.Listing, Title: dealTitle(pr, d), Requester: pr.Who(d.Requester),
		Provider: pr.Who(d.Provider()), Recipient: pr.Who(d.Recipient()), Count: d.Count, Loan: d.Loan,
		Time:   time.UnixMilli(d.Steps[0].Time).UTC(),
		Status: string(d.Status), Open: d.Open(), Overdue: market.IsOverdue(pr.View, d),
		Unit: d.Unit, Amount: pr.FormatAmount(d.Amount, d.Unit), Estimate: pr.FormatAmount(d.Estimate, d.Unit),
		Reserved: pr.FormatAmount(d.Reserved, d.Unit), Payment: api.OptionalID(d.Payment),
		From: api.OptionalTime(d.From), Until: api.OptionalTime(d.Until), Can: []string{},
	}
	levies := pr.State.Ledger.ChargesOn(d.Payment)
	if d.Is(deal.Requested, deal.Accepted, deal.Delivered, deal.Disputed) {
		levies = d.LeviesOn(pr.State.People, pr.State.Ledger, d.Amount)
	}
	if levies.Total() > 0 {
		out.Levy = pr.FormatAmount(levies.Total(), d.Unit)
	}
	if d.InQueue {
		out.Queue = pr.State.Deals.QueuePlace(d)
	}
	if d.Day != 0 {
		out.Day = time.UnixMilli(d.Day * deal.MillisPerDay).UTC().Format(time.DateOnly)
	}
	for _, kind := range market.DealActions(pr.View, d) {
		out.Can = append(out.Can, strings.TrimPrefix(kind, "deal/"))
	}
	committed, _ := pr.State.Committed.Deals.Deals.Get(d.ID)
	if out.Committed = slices.Equal(committed.Steps, d.Steps); !out.Committed {
		out.Waits = pr.PendingReason(d.Steps[len(d.Steps)-1].Act)
	}
	return out
}

// writeBookingEvents writes the user's accepted deals that have dates. A booking of whole days is an all-day event.
func writeBookingEvents(w *ical.Writer, pr *api.Presenter) {
	oldest := w.Oldest().UnixMilli()
	for d := range pr.State.Deals.OfParty(pr.Me.ID, pr.State.Deals.Next()) {
		if _, accepted := d.Step(deal.Event(deal.Accepted)); !accepted || d.From == 0 || d.Until < oldest {
			continue
		}
		start, more := ical.Moment("DTSTART", d.From), []string{ical.Moment("DTEND", d.Until)}
		if from, until := time.UnixMilli(d.From), time.UnixMilli(d.Until); words.WholeDays(from, until) {
			start = "DTSTART;VALUE=DATE:" + from.Format("20060102")
			more[0] = "DTEND;VALUE=DATE:" + until.Format("20060102") // exclusive, as RFC 5545 requires
		}
		if d.Status == deal.Cancelled {
			more = append(more, "STATUS:CANCELLED", "SEQUENCE:1")
		}
		w.Event("booking", d.ID, start, dealTitle(pr, d), more...)
	}
}
