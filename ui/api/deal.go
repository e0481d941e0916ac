package api

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/node/desk"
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
		Status  string `json:"status"`
		Open    bool   `json:"open"`            // whether it is unfinished
		Queue   int    `json:"queue,omitempty"` // its place in the listing's queue, from 1
		Overdue bool   `json:"overdue,omitempty"`
		Minuted bool   `json:"minuted"`         // whether its latest step is committed
		Waits   *Said  `json:"waits,omitempty"` // what it waits for, if it is not committed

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
		Steps    []DealStep `json:"steps,omitempty"`    // oldest first
		Warnings []*Said    `json:"warnings,omitempty"` // such as terms that differ from the listing
		Reviews  []Review   `json:"reviews,omitempty"`

		Mediators []Who `json:"mediators,omitempty"` // who is asked to help settle it, while it is disputed
	}

	// DealStep is one event in the history of a deal.
	DealStep struct {
		Event  string    `json:"event"` // a status, or queued, cancel-asked or offered
		What   *Said     `json:"what"`
		By     *Who      `json:"by,omitempty"` // absent if neither party signed it
		Amount string    `json:"amount"`       // what was requested, delivered, offered or paid
		Note   string    `json:"note,omitempty"`
		Time   time.Time `json:"time"`
		Record record.ID `json:"record"`
	}

	// DealsQ requests deals. Without Who and Listing, they are the user's.
	DealsQ struct {
		Who     string `json:"who,omitempty"`     // only those with this party
		Listing string `json:"listing,omitempty"` // only those on this listing
		Open    bool   `json:"open,omitempty"`    // only unfinished deals
		Page
	}

	// DealsA is a page of deals.
	DealsA struct {
		Deals []Deal `json:"deals"`
		Next  string `json:"next,omitempty"`
	}
)

// Allows reports whether the user can take an action. See [Deal.Can].
func (d Deal) Allows(action string) bool { return slices.Contains(d.Can, action) }

func listDeals(v *View, q DealsQ) (out DealsA, err error) {
	page, err := newPager(q.Page, func(a, b deal.Deal) int { return int(b.Number - a.Number) },
		findIn(v, desk.FindDeal))
	if err != nil {
		return out, err
	}
	who, on, err := dealFilter(v, q)
	if err != nil {
		return out, err
	}
	deals, before := &v.State.Deals, v.State.Deals.Next()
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
	out.Deals, out.Next = convertPage(page, v.deal, func(row Deal) record.ID { return row.ID })
	return out, nil
}

// dealFilter returns the party and the listing that q selects. Either may be zero.
func dealFilter(v *View, q DealsQ) (who, on record.ID, err error) {
	if q.Listing != "" {
		l, err := desk.FindListing(v.State, q.Listing)
		on = l.ID
		if err != nil || q.Who == "" {
			return who, on, err
		}
	}
	who, err = personOrMe(v, q.Who)
	return who, on, err
}

// personOrMe returns the person whom typed names, or the user if it is empty.
func personOrMe(v *View, typed string) (record.ID, error) {
	if typed == "" {
		return v.Me.ID, nil
	}
	m, err := desk.FindMember(v.State, typed)
	return m.ID, err
}

func getDeal(v *View, q IDQ) (Deal, error) {
	d, err := desk.FindDeal(v.State, q.ID)
	if err != nil {
		return Deal{}, err
	}
	out := v.deal(d)
	out.Mediators = v.whos(v.Mediators(d))
	for _, s := range d.Steps {
		step := DealStep{
			Event: string(s.Event), What: v.localize(desk.DescribeStep(d, s)), Amount: v.amount(s.Amount, d.Unit),
			Note: s.Note, Time: time.UnixMilli(s.Time).UTC(), Record: s.Act,
		}
		if s.Cause == "" {
			step.What = v.localize(v.WithHelper(desk.DescribeStep(d, s), s.Act))
			step.By = new(v.who(s.By))
		}
		out.Steps = append(out.Steps, step)
	}
	out.Warnings = appendEach(out.Warnings, v.DealWarnings(d), v.localize)
	for _, c := range d.Reviews {
		out.Reviews = append(out.Reviews, describeReview(v, v.ReviewOf(d, c)))
	}
	return out, nil
}

// dealTitle returns the title of a deal's listing as the requester saw it, or says that it was erased.
func (v *View) dealTitle(d deal.Deal) string {
	if d.Title == "" && v.State.Erased.Has(d.Listing) {
		return v.label(reason.New("deal/erased-listing"))
	}
	return v.RequestedTitle(d)
}

func (v *View) deal(d deal.Deal) Deal {
	out := Deal{
		ID: d.ID, Listing: d.Listing, Title: v.dealTitle(d), Requester: v.who(d.Requester),
		Provider: v.who(d.Provider()), Recipient: v.who(d.Recipient()), Count: d.Count, Loan: d.Loan,
		Time:   time.UnixMilli(d.Steps[0].Time).UTC(),
		Status: string(d.Status), Open: d.Open(), Overdue: v.Overdue(d),
		Unit: d.Unit, Amount: v.amount(d.Amount, d.Unit), Estimate: v.amount(d.Estimate, d.Unit),
		Reserved: v.amount(d.Reserved, d.Unit), Payment: idOf(d.Payment),
		From: timeOf(d.From), Until: timeOf(d.Until), Can: []string{},
	}
	levies := v.State.Ledger.ChargesOn(d.Payment)
	if d.Is(deal.Requested, deal.Accepted, deal.Delivered, deal.Disputed) {
		levies = d.LeviesOn(v.State.People, v.State.Ledger, d.Amount)
	}
	if levies.Total() > 0 {
		out.Levy = v.amount(levies.Total(), d.Unit)
	}
	if d.InQueue {
		out.Queue = v.State.Deals.QueuePlace(d)
	}
	if d.Day != 0 {
		out.Day = time.UnixMilli(d.Day * deal.MillisPerDay).UTC().Format(time.DateOnly)
	}
	for _, kind := range v.DealActions(d) {
		out.Can = append(out.Can, strings.TrimPrefix(kind, "deal/"))
	}
	minuted, _ := v.State.Minuted.Deals.Deals.Get(d.ID)
	if out.Minuted = slices.Equal(minuted.Steps, d.Steps); !out.Minuted {
		out.Waits = v.pendingReason(d.Steps[len(d.Steps)-1].Act)
	}
	return out
}
