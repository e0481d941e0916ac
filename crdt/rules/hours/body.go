package hours

import (
	"coop/crdt/internal/consent"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
)

// The kinds of record.
const (
	KindAdd     = "hours/add"     // an [AddBody]
	KindCorrect = "hours/correct" // a [CorrectBody]
	KindReview  = "hours/review"  // a [ReviewBody]
)

// AddBody adds entries. The author's own wait for confirmation, and the act confirms those of other people.
type AddBody struct {
	Lines []Line `field:"1"`
}

// Line states a new [Entry].
type Line struct {
	Worker  record.ID `field:"1"`
	Day     bank.Day  `field:"2"`
	Minutes int64     `field:"3"`
	Note    string    `field:"4"`
	Shift   record.ID `field:"5"` // a shift that the worker attended, a job, or zero
	Slot    uint32    `field:"6"` // for a job, the day that identifies the visit

	Purpose Purpose `field:"7,since=5"`
}

// Seen names an entry as the author of an act saw it.
type Seen struct {
	Entry   record.ID `field:"1"`
	Version uint32    `field:"2"` // see [Entry.Version]
}

// CorrectBody states an entry again. It gets the status that a new one would have.
type CorrectBody struct {
	Seen    Seen     `field:"1"`
	Day     bank.Day `field:"2"`
	Minutes int64    `field:"3"`
	Note    string   `field:"4"`

	Purpose Purpose `field:"5,since=5"`
}

// ReviewBody confirms or declines entries. Declining one's own withdraws it.
type ReviewBody struct {
	Entries []Seen `field:"1"`
	Decline bool   `field:"2"`
	Note    string `field:"3"`

	Shown consent.Shown `field:"4,since=4"`
}
