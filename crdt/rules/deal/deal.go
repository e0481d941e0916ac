package deal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// Status is the stage of a deal.
type Status string

// The statuses.
const (
	Requested Status = "requested"
	Accepted  Status = "accepted"
	Delivered Status = "delivered"
	Received  Status = "received" // paid; a loan is still out
	Returned  Status = "returned"
	Declined  Status = "declined"
	Cancelled Status = "cancelled"
	Disputed  Status = "disputed"
	Settled   Status = "settled"
)

// Event is the kind of a [Step]. Each [Status] is also the event that leads to it.
type Event string

// The events that leave the status as it is.
const (
	Queued      Event = "queued"       // the request joined a queue
	CancelAsked Event = "cancel-asked" // the recipient asked the provider to cancel
	Offered     Event = "offered"      // a party proposed an amount to settle a dispute
)

// Cause says why a [Step] happened although neither party signed it.
type Cause string

// The causes.
const (
	InStock      Cause = "stock"     // the listing accepts requests automatically
	NoFunds      Cause = "funds"     // a queued request could not be paid when its turn came
	TermsChanged Cause = "terms"     // the price changed while the request was queued
	Departure    Cause = "departure" // a party left the co-op
	Decision     Cause = "decision"  // the members settled a dispute
)

// Step is one event in the history of a deal.
type Step struct {
	_      struct{} `cbor:",toarray"`
	Event  Event
	By     record.ID // the party who signed it, or zero if it has a Cause
	Cause  Cause
	Act    record.ID // the record that caused it
	Time   int64     // Unix milliseconds by the clock of that record's author; for display only
	Amount int64     // the amount that was delivered, paid or offered, in minor units
	Note   string
}

// Hold says what a deal takes from its listing.
type Hold uint8

// The kinds of hold.
const (
	HoldsNothing Hold = iota
	HoldsStock        // Count items were taken from the stock
	HoldsBooking      // Count items are booked from From to Until
)

// Commitment is a party's promise of a [Review].
type Commitment struct {
	_    struct{} `cbor:",toarray"`
	By   record.ID
	Act  record.ID
	Time int64 // Unix milliseconds, by the author's clock
	Hash record.ID
	Doc  record.ID
}

// Deal is an agreement between two people. Its ID is that of its request.
type Deal struct {
	_         struct{} `cbor:",toarray"`
	ID        record.ID
	Number    int64 // position among all deals in the log, from 0
	Listing   record.ID
	Version   []record.ID
	Title     string
	Owner     record.ID // the member who owns the listing
	Requester record.ID
	Provides  bool // whether the requester is the provider
	Loan      bool
	Count     int64
	From      int64 // Unix milliseconds, or 0 if the deal has no dates
	Until     int64

	Unit     string
	Estimate int64          // the requested amount, in minor units
	Amount   int64          // the amount that is due or was paid
	Reserved int64          // what is reserved for the provider now
	Levies   ledger.Charges // the trade levies that are reserved in addition
	Payment  record.ID      // the payment that it caused, or zero
	Day      int64          // the date of the work as in [DeliverBody], or 0

	Status  Status
	InQueue bool
	Holds   Hold
	Steps   []Step // oldest first; a step replaces an earlier one with the same event and author
	Reviews []Commitment
}

// Provider returns the party who gives the goods or does the work.
func (d Deal) Provider() record.ID { return d.Other(d.Recipient()) }

// Recipient returns the party who pays.
func (d Deal) Recipient() record.ID {
	if d.Provides {
		return d.Owner
	}
	return d.Requester
}

// Other returns the counterpart of a party.
func (d Deal) Other(party record.ID) record.ID {
	if party == d.Owner {
		return d.Requester
	}
	return d.Owner
}

// HasParty reports whether who is one of the two parties.
func (d Deal) HasParty(who record.ID) bool { return who == d.Owner || who == d.Requester }

// Is reports whether the deal has one of the statuses.
func (d Deal) Is(statuses ...Status) bool { return slices.Contains(statuses, d.Status) }

// Open reports whether the deal is unfinished. A loan that was received is open until it is returned.
func (d Deal) Open() bool {
	return d.Is(Requested, Accepted, Delivered, Disputed) || (d.Loan && d.Status == Received)
}

// Completed reports whether the deal was carried out, so that its parties can review it.
func (d Deal) Completed() bool { return d.Is(Received, Returned, Settled) }

// Returnable reports whether it is a loan whose lender can record the return.
func (d Deal) Returnable() bool {
	return d.Loan && (d.Is(Received, Settled) || (d.Is(Accepted, Delivered) && d.Amount == 0))
}

// Step returns the latest step with an event.
func (d Deal) Step(e Event) (Step, bool) {
	for _, s := range slices.Backward(d.Steps) {
		if s.Event == e {
			return s, true
		}
	}
	return Step{}, false
}

// Offer returns the amount with which a party proposed to settle the dispute.
func (d Deal) Offer(party record.ID) (amount int64, ok bool) {
	for _, s := range d.Steps {
		if s.Event == Offered && s.By == party {
			return s.Amount, true
		}
	}
	return 0, false
}

// Commitment returns a party's commitment to a review.
func (d Deal) Commitment(party record.ID) (Commitment, bool) {
	for _, c := range d.Reviews {
		if c.By == party {
			return c, true
		}
	}
	return Commitment{}, false
}

// Account returns the account from which the deal is paid.
func (d Deal) Account() ledger.AccountKey {
	return ledger.AccountKey{Unit: d.Unit, Owner: d.Recipient()}
}

// Held returns everything that the deal has reserved in the recipient's account.
func (d Deal) Held() int64 { return d.Reserved + d.Levies.Total() }

// Sum returns n minor units of the deal's unit as an argument for a reason.
func (d Deal) Sum(n int64) reason.Amount { return reason.Amount{N: n, Unit: d.Unit} }

// addStep appends a step to a copy of the history, which other states may share.
func (d *Deal) addStep(s Step) {
	replaced := func(o Step) bool { return o.Event == s.Event && o.By == s.By }
	d.Steps = append(slices.DeleteFunc(slices.Clone(d.Steps), replaced), s)
}

// advance gives the deal a status and records the step that led to it.
func (d *Deal) advance(to Status, s Step) {
	d.Status, d.InQueue, s.Event = to, false, Event(to)
	d.addStep(s)
}
