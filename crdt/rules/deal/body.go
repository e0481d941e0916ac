package deal

import (
	"cmp"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// The record kinds, with their bodies and authors.
const (
	KindRequest = "deal/request" // [RequestBody], by anyone but the listing's owner
	KindAccept  = "deal/accept"  // [AnswerBody], by the listing's owner
	KindDecline = "deal/decline" // [AnswerBody], by the listing's owner
	KindCancel  = "deal/cancel"  // [AnswerBody], by the requester, or by either party after acceptance
	KindDeliver = "deal/deliver" // [DeliverBody], by the provider
	KindReceive = "deal/receive" // [AmountBody], by the recipient
	KindReturn  = "deal/return"  // [AnswerBody], by the provider of a loan
	KindDispute = "deal/dispute" // [AnswerBody], by either party
	KindSettle  = "deal/settle"  // [AmountBody], by either party
	KindReview  = "deal/review"  // [ReviewBody], by either party
	KindStock   = "stock/set"    // [StockBody], by the listing's owner
)

// The limits of deals. They are protocol constants.
const (
	MaxOpen     = 1000      // unfinished deals that one person has requested
	MaxCount    = 1_000_000 // items in a deal or in stock
	MaxQueue    = 100       // requests that wait for one listing's stock
	MaxBookings = 1000      // bookings of one listing that end after a new one begins
)

// MillisPerDay converts between Unix milliseconds and the day numbers of [DeliverBody].
const MillisPerDay = 24 * 60 * 60 * 1000

// RequestBody starts a deal. It copies the listing's price, because the listing can be edited or
// erased. It copies the title only under rules without [member.ExpiringData], which require it.
type RequestBody struct {
	Listing  record.ID   `field:"1"`
	Version  []record.ID `field:"2"` // the version of the listing that the requester saw; no rule reads it
	Title    string      `field:"3"`
	With     record.ID   `field:"4"` // the member who owns the listing
	Provides bool        `field:"5"` // whether the requester is the provider, as on a need
	Loan     bool        `field:"6"` // whether the item must be returned
	Count    int64       `field:"7"`
	Unit     string      `field:"8"`  // empty for a gift or a swap
	Amount   int64       `field:"9"`  // the estimate for all items together, in minor units
	From     int64       `field:"10"` // Unix milliseconds, or 0 if the deal has no dates
	Until    int64       `field:"11"` // the first moment that is no longer included
	Note     string      `field:"12"`
}

// Deal returns the terms of the deal that b would start. It has no ID and no steps.
func (b RequestBody) Deal(requester record.ID) Deal {
	return Deal{
		Listing: b.Listing, Version: b.Version, Title: b.Title, Owner: b.With, Requester: requester,
		Provides: b.Provides, Loan: b.Loan, Count: b.Count, From: b.From, Until: b.Until, Unit: b.Unit,
		Estimate: b.Amount, Amount: b.Amount, Status: Requested,
	}
}

// AnswerBody is the body of the acts that only name a deal.
type AnswerBody struct {
	Deal record.ID `field:"1"`
	Note string    `field:"2"`
}

// DeliverBody states the actual amount and the date of the work.
type DeliverBody struct {
	Deal   record.ID `field:"1"`
	Amount int64     `field:"2"` // minor units
	Day    int64     `field:"3"` // days since 1 January 1970
	Note   string    `field:"4"`
}

// AmountBody names what the author agrees that the recipient pays.
type AmountBody struct {
	Deal   record.ID `field:"1"`
	Amount int64     `field:"2"` // minor units
	Note   string    `field:"3"`
}

// ReviewBody commits its author to a [Review] without revealing it.
type ReviewBody struct {
	Deal record.ID `field:"1"`
	Hash record.ID `field:"2"` // the result of [Review.Hash]
	Doc  record.ID `field:"3"` // the document in which the review will be published; no rule reads it
}

// StockBody replaces the [Stock] of a listing.
type StockBody struct {
	Listing record.ID `field:"1"`
	Count   int64     `field:"2"`
	Mode    Mode      `field:"3"`
	Unit    string    `field:"4"`
	Price   int64     `field:"5"` // minor units per item
	Loan    bool      `field:"6"`

	Taken    int64 `field:"7,since=4"` // the listing's row in [State.Taken], as the author saw it
	HasTaken bool  `field:"8,since=4"` // whether Taken is stated; otherwise Count is final

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// body is implemented by the record bodies above. Its method checks the rules that need no state.
type body interface{ check() error }

func (b *RequestBody) check() error {
	switch {
	case utf8.RuneCountInString(b.Title) > listing.MaxTitleLen:
		return reason.New("deal/title", listing.MaxTitleLen)
	case len(b.Version) > record.MaxParents:
		return reason.New("deal/version", record.MaxParents)
	case (b.From != 0 || b.Until != 0) && (b.From <= 0 || b.Until <= b.From || b.Until > record.MaxTime):
		return reason.New("deal/period")
	}
	return cmp.Or(text.CheckLine(b.Title), checkCount(b.Count, 1), CheckAmount(b.Amount), checkNote(b.Note))
}

// checkTitled fails for a request without a title, unless the rules allow that.
func checkTitled(people *member.State, b body) error {
	if request, ok := b.(*RequestBody); ok && request.Title == "" && !people.Has(member.ExpiringData) {
		return reason.New("deal/title", listing.MaxTitleLen)
	}
	return nil
}

func (b *AnswerBody) check() error { return checkNote(b.Note) }

func (b *DeliverBody) check() error {
	if b.Day < 0 || b.Day > record.MaxTime/MillisPerDay {
		return reason.New("deal/day")
	}
	return cmp.Or(CheckAmount(b.Amount), checkNote(b.Note))
}

func (b *AmountBody) check() error { return cmp.Or(CheckAmount(b.Amount), checkNote(b.Note)) }

func (b *ReviewBody) check() error { return nil }

func (b *StockBody) check() error {
	if b.Mode > Unlimited {
		return reason.New("stock/mode", int64(b.Mode))
	}
	if b.Taken < -ledger.MaxAmount || b.Taken > ledger.MaxAmount {
		return reason.New("deal/count", b.Taken, 0, MaxCount)
	}
	return cmp.Or(checkCount(b.Count, 0), CheckAmount(b.Price))
}

func checkCount(n, least int64) error {
	if n < least || n > MaxCount {
		return reason.New("deal/count", n, least, MaxCount)
	}
	return nil
}

// CheckAmount fails unless a deal can be for n minor units.
func CheckAmount(n int64) error {
	if n < 0 || n > ledger.MaxAmount {
		return reason.New("amount/out-of-range", n, 0, int64(ledger.MaxAmount))
	}
	return nil
}

func checkNote(s string) error {
	if len(s) > ledger.MaxNoteLen {
		return reason.New("note/too-long", len(s), ledger.MaxNoteLen)
	}
	return text.CheckLine(s)
}
