package api

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/node/service/market"
	"coop/node/view"
)

type (
	// Deal is an agreement on a listing. The recipient pays the provider.
	Deal struct {
		ID        record.ID `json:"id"`
		Listing   record.ID `json:"listing"`
		Title     string    `json:"title"` // the listing's title when the deal was requested, until it is erased
		Requester Who       `json:"requester"`
		Provider  Who       `json:"provider"`
		Recipient Who       `json:"recipient"`
		Count     int64     `json:"count"`
		Loan      bool      `json:"loan,omitempty"` // whether the item must be returned
		Time      time.Time `json:"time"`           // when it was requested, by the requester's clock

		// requested, accepted, delivered, received, returned, declined, cancelled, disputed or settled
		Status    string     `json:"status"`
		Open      bool       `json:"open"`            // whether it is unfinished
		Queue     int        `json:"queue,omitempty"` // its place in the listing's queue, from 1
		Overdue   bool       `json:"overdue,omitempty"`
		Committed bool       `json:"minuted"`         // whether its latest step is committed
		Waits     *Localized `json:"waits,omitempty"` // what it waits for, if it is not committed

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
		Steps    []DealStep   `json:"steps,omitempty"`    // oldest first
		Warnings []*Localized `json:"warnings,omitempty"` // such as terms that differ from the listing
		Reviews  []Review     `json:"reviews,omitempty"`

		Mediators []Who `json:"mediators,omitempty"` // who is asked to help settle it, while it is disputed
	}

	// DealStep is one event in the history of a deal.
	DealStep struct {
		Event  string     `json:"event"` // a status, or queued, cancel-asked or offered
		What   *Localized `json:"what"`
		By     *Who       `json:"by,omitempty"` // absent if neither party signed it
		Amount string     `json:"amount"`       // what was requested, delivered, offered or paid
		Note   string     `json:"note,omitempty"`
		Time   time.Time  `json:"time"`
		Record record.ID  `json:"record"`
	}

	// DealsRequest requests deals. Without Who and Listing, they are the user's.
	DealsRequest struct {
		Who     string `json:"who,omitempty"`     // only those with this party
		Listing string `json:"listing,omitempty"` // only those on this listing
		Open    bool   `json:"open,omitempty"`    // only unfinished deals
		Page
	}

	// DealsResponse is a page of deals.
	DealsResponse struct {
		Deals []Deal `json:"deals"`
		Next  string `json:"next,omitempty"`
	}
)

// Allows reports whether the user can take an action. See [Deal.Can].
func (d Deal) Allows(action string) bool { return slices.Contains(d.Can, action) }

func listDeals(pr *Presenter, q DealsRequest) (out DealsResponse, err error) {
	page, err := newPager(q.Page, func(a, b deal.Deal) int { return int(b.Number - a.Number) },
		findIn(pr, view.FindDeal))
	if err != nil {
		return out, err
	}
	who, on, err := dealFilter(pr, q)
	if err != nil {
		return out, err
	}
	deals, before := &pr.State.Deals, pr.State.Deals.Next()
	if page.after != nil {
		before = page.after.Number
	}
	all := deals.OfParty(who, before)
	if who == (record.ID{}) {
		all = deals.OfListing(on, before)
	} else if q.Open {
		all = deals.OpenOf(who, before)
	}
	fits := func(d deal.Deal) bool { return (q.Listing == "" || d.Listing == on) && (!q.Open || d.Open()) }
	page.offerSorted(filter(all, fits))
	out.Deals, out.Next = convertPage(page, pr.deal, func(row Deal) record.ID { return row.ID })
	return out, nil
}

// dealFilter returns the party and the listing that q selects. Either may be zero.
func dealFilter(pr *Presenter, q DealsRequest) (who, on record.ID, err error) {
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
func personOrMe(pr *Presenter, typed string) (record.ID, error) {
	if typed == "" {
		return pr.Me.ID, nil
	}
	m, err := view.FindMember(pr.State, typed)
	return m.ID, err
}

func getDeal(pr *Presenter, q IDRequest) (Deal, error) {
	d, err := view.FindDeal(pr.State, q.ID)
	if err != nil {
		return Deal{}, err
	}
	out := pr.deal(d)
	out.Mediators = pr.whos(market.Mediators(pr.View, d))
	for _, s := range d.Steps {
		step := DealStep{
			Event: string(s.Event), What: pr.localize(market.DescribeStep(d, s)), Amount: pr.amount(s.Amount, d.Unit),
			Note: s.Note, Time: time.UnixMilli(s.Time).UTC(), Record: s.Act,
		}
		if s.Cause == "" {
			step.What = pr.localize(pr.WithHelper(market.DescribeStep(d, s), s.Act))
			step.By = new(pr.who(s.By))
		}
		out.Steps = append(out.Steps, step)
	}
	out.Warnings = appendEach(out.Warnings, market.DealWarnings(pr.View, d), pr.localize)
	for _, c := range d.Reviews {
		out.Reviews = append(out.Reviews, describeReview(pr, market.ReviewOf(pr.View, d, c)))
	}
	return out, nil
}

// dealTitle returns the title of a deal's listing as the requester saw it, or says that it was erased.
func (pr *Presenter) dealTitle(d deal.Deal) string {
	if d.Title == "" && pr.State.Erased.Has(d.Listing) {
		return pr.label(reason.New("deal/erased-listing"))
	}
	return market.RequestedTitle(pr.View, d)
}

func (pr *Presenter) deal(d deal.Deal) Deal {
	out := Deal{
		ID: d.ID, Listing: d.Listing, Title: pr.dealTitle(d), Requester: pr.who(d.Requester),
		Provider: pr.who(d.Provider()), Recipient: pr.who(d.Recipient()), Count: d.Count, Loan: d.Loan,
		Time:   time.UnixMilli(d.Steps[0].Time).UTC(),
		Status: string(d.Status), Open: d.Open(), Overdue: market.Overdue(pr.View, d),
		Unit: d.Unit, Amount: pr.amount(d.Amount, d.Unit), Estimate: pr.amount(d.Estimate, d.Unit),
		Reserved: pr.amount(d.Reserved, d.Unit), Payment: idOf(d.Payment),
		From: timeOf(d.From), Until: timeOf(d.Until), Can: []string{},
	}
	levies := pr.State.Ledger.ChargesOn(d.Payment)
	if d.Is(deal.Requested, deal.Accepted, deal.Delivered, deal.Disputed) {
		levies = d.LeviesOn(pr.State.People, pr.State.Ledger, d.Amount)
	}
	if levies.Total() > 0 {
		out.Levy = pr.amount(levies.Total(), d.Unit)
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
		out.Waits = pr.pendingReason(d.Steps[len(d.Steps)-1].Act)
	}
	return out
}
