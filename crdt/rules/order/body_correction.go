package order

import "coop/crdt/record"

// The kinds of records that rules version 3 added. Members sign [KindLines], [KindRelease] and [KindAnswer], tellers
// sign [KindOverdue], and buyers sign the rest.
//
// They name articles by code. In an order that offers a catalogue, an article's number depends on who ordered first,
// and so can change until the baskets are committed.
const (
	KindLines   = "order/lines"    // [LinesBody]
	KindEdit    = "order/edit"     // [EditBody]
	KindAmend   = "order/amend"    // [AmendBody]
	KindCases   = "order/cases"    // [CasesBody]
	KindEnter   = "order/enter"    // [PortionsBody]
	KindHandOut = "order/hand-out" // [PortionsBody]
	KindAdjust  = "order/adjust"   // [AdjustBody]
	KindAnswer  = "order/answer"   // [AnswerBody]
	KindWaive   = "order/waive"    // [WaiveBody]
	KindOverdue = "order/overdue"  // [DeadlineBody]
	KindRelease = "order/release"  // [NameBody]
)

// The limits that rules version 3 added. They are protocol constants.
const (
	MaxLargeCatalogue = 20_000 // articles per supplier, and per order
	MaxCategories     = 200    // per order
	MaxAdjustments    = 100    // per order or, from rules version 9 on, per member of one
	MaxLayoutLen      = 2000   // bytes
)

// SavedLine is one line that a member sets. With no count and no tolerance, it removes the line.
type SavedLine struct {
	Code      string `field:"1"`
	Count     int64  `field:"2"`
	Tolerance int64  `field:"3"`
	MaxPrice  int64  `field:"4"` // the highest price that they accept, or 0 if only the basket's maximum limits it
	Pack      Pack   `field:"5"` // what they saw that the quantities refer to
	Estimate  int64  `field:"6"` // the cost of count and tolerance at the price that they saw

	Name uint32 `field:"7,since=4"` // the [NameKey] of the article that they saw, or 0
}

// LinesBody changes some lines of its author's basket. The author agrees to pay up to the estimates of all lines plus
// their margins.
type LinesBody struct {
	Order   record.ID   `field:"1"`
	Lines   []SavedLine `field:"2"`
	Margin  int64       `field:"3"` // millionths; no more than the bylaws' margin counts
	Replace bool        `field:"4"` // removes all other lines
}

// Term is a set of the terms of an order.
type Term uint32

// The terms that can be edited. The first three can still be edited when the order is over.
const (
	TermTitle Term = 1 << iota
	TermNote
	TermRepeat
	TermClosesAt
	TermPickup
	TermMinimum
	TermMarkup
	TermSchedule // from rules version 4 on; it lasts like the first three

	// From rules version 5 on. All but the first last, and later orders take them even if an edit is for one alone.
	TermFund
	TermSeries
	TermCategories
	TermBreaks

	allTerms     = TermBreaks<<1 - 1
	addedTerms   = TermFund | TermSeries | TermCategories | TermBreaks
	lastingTerms = TermTitle | TermNote | TermRepeat | TermSchedule | addedTerms&^TermFund
)

// EditBody changes the terms in Changed, and ignores the fields of the others. See [OpenBody].
type EditBody struct {
	Order    record.ID `field:"1"`
	Changed  Term      `field:"2"`
	Title    string    `field:"3"`
	Note     string    `field:"4"`
	Repeat   bool      `field:"5"`
	ClosesAt int64     `field:"6"`
	Pickup   int64     `field:"7"`
	Minimum  int64     `field:"8"`
	Markup   int64     `field:"9"`
	// Reopen opens the order if it is closed. Set it also when extending the deadline of an open order, which the
	// tellers may be closing at the same time.
	Reopen bool `field:"10"`

	Schedule Schedule `field:"11,since=4"`
	Once     bool     `field:"12,since=4"` // later orders of the series keep the earlier terms

	Fund       record.ID `field:"13,since=5"`
	Series     string    `field:"14,since=5"`
	Categories string    `field:"15,since=5"` // each followed by a line feed
	Breaks     string    `field:"16,since=5"` // each a [Break.String], separated by spaces
}

// AmendBody changes the articles of an order that is in progress.
type AmendBody struct {
	Order    record.ID `field:"1"`
	Put      []Article `field:"2"` // added, or replacing the article with the same code
	Withdraw []string  `field:"3"` // codes; only while the order is open

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// CaseCount says how many cases of an article to buy.
type CaseCount struct {
	Code  string `field:"1"`
	Cases int64  `field:"2"`
	Clear bool   `field:"3"` // returns to the number that follows from the baskets
}

// CasesBody overrides the number of cases of some articles in a closed order.
type CasesBody struct {
	Order record.ID   `field:"1"`
	Cases []CaseCount `field:"2"`
}

// MemberPortion is one member's quantity of an article.
type MemberPortion struct {
	Code     string    `field:"1"`
	Member   record.ID `field:"2"`
	Quantity int64     `field:"3"`
	Clear    bool      `field:"4"` // for [KindHandOut]: returns to the quantity that the allocation gives
}

// PortionsBody says what members want in a closed order ([KindEnter]), or what they got of a delivered one
// ([KindHandOut]). It changes nobody's maximum.
type PortionsBody struct {
	Order    record.ID       `field:"1"`
	Portions []MemberPortion `field:"2"`
}

// Change is a charge to a member or, if negative, a refund.
type Change struct {
	Member record.ID `field:"1"`
	Amount int64     `field:"2"` // minor units
}

// AdjustBody charges or refunds members after settlement.
type AdjustBody struct {
	Order   record.ID `field:"1"`
	Changes []Change  `field:"2"` // sorted by member
	Note    string    `field:"3"` // the reason; required
	// Seen repeats [Plan.Adjustments], so that only the first takes effect if two buyers make the same correction.
	Seen uint32 `field:"4"`
	// Replaces is zero, or an unpaid debt to waive. If its member has paid it meanwhile, nobody is charged.
	Replaces record.ID `field:"5"`
	// Code is empty, or names the article whose price the changes correct. Later refunds of it follow them.
	Code string `field:"6,since=4"`
	// Restores is 0, or repeats [Item.Refunded]. The changes then take back all refunds for that article, and what they
	// differ by corrects its price.
	Restores int64 `field:"7,since=5"`
	// Missed has what the new price would change for goods that are refunded. No rule reads it.
	Missed []Change `field:"8,since=5"`
	// Weight is 0, or the grams or millilitres that the only member's portion of that article turned out to have.
	Weight int64 `field:"9,since=8"`
}

// AnswerBody pays or disputes one of its author's debts.
type AnswerBody struct {
	Order   record.ID `field:"1"`
	Debt    record.ID `field:"2"`
	Amount  int64     `field:"3"` // repeats [Debt.Amount]
	Dispute bool      `field:"4"`
	Note    string    `field:"5"`
}

// WaiveBody drops a debt that is not paid.
type WaiveBody struct {
	Order record.ID `field:"1"`
	Debt  record.ID `field:"2"`
	Note  string    `field:"3"`
}

// DeadlineBody is a teller's statement that a time has passed. A statement about a time that no longer applies has no
// effect.
type DeadlineBody struct {
	Order record.ID `field:"1"`
	At    int64     `field:"2,since=3"` // from [State.NextDeadline]
}
