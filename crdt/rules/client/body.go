package client

import (
	"coop/crdt/record"
	"coop/crdt/rules/bank"
)

// The kinds of record, with their bodies and authors.
const (
	KindAdd     = "client/add"     // [AddBody], by a planner
	KindEdit    = "client/edit"    // [EditBody], by a treasurer
	KindNotes   = "client/notes"   // [NotesBody], by a planner
	KindListing = "client/service" // [ListingBody], by a planner
	KindJob     = "job/plan"       // [JobBody], by a planner
	KindVisit   = "job/visit"      // [VisitBody], by a planner
	KindDecline = "job/decline"    // [DeclineBody], by someone who is assigned
)

// AddBody adds a client. It opens an account unless the co-op has one with that name.
type AddBody struct {
	Name     string    `field:"1"`
	Unit     string    `field:"2"`
	Rate     int64     `field:"3"` // minor units per hour, or 0
	Days     int64     `field:"4"`
	Language string    `field:"5"`
	Details  record.ID `field:"6"` // a document by the author, or zero
}

// EditBody holds only what changes, so that two treasurers' edits merge.
type EditBody struct {
	Client      record.ID  `field:"1"`
	Dropped     []bank.Day `field:"2"` // the first days of rates to remove
	Rates       []Rate     `field:"3"` // each replaces the one with the same first day
	SetDays     bool       `field:"4"`
	Days        int64      `field:"5"`
	SetLanguage bool       `field:"6"`
	Language    string     `field:"7"`
	SetDetails  bool       `field:"8"` // whether Details replaces the present document, which is then erased
	Details     record.ID  `field:"9"`
	SetArchived bool       `field:"10"`
	Archived    bool       `field:"11"`

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// NotesBody replaces a client's sealed notes, and erases the earlier ones.
type NotesBody struct {
	Client record.ID `field:"1"`
	Notes  record.ID `field:"2"` // a document by the author, or zero

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// ListingBody makes one of the author's listings the co-op's own offer, or makes any listing its owner's again.
type ListingBody struct {
	Listing record.ID `field:"1"`
	Off     bool      `field:"2"`
}

// JobBody adds a job, or changes one. A change keeps whatever is zero.
type JobBody struct {
	Job     record.ID `field:"1"` // zero for a new job
	Client  record.ID `field:"2"`
	Title   string    `field:"3"`
	Plan    Plan      `field:"4"` // replaces the job's plans from its day Since on
	Last    bank.Day  `field:"5"` // the day after which there are no visits; [bank.MaxDay] for no end
	Booking Booking   `field:"6"` // only for a new job

	Told []record.ID `field:"7"` // who was assigned as the author saw it; only for notifications
	Slot Slot        `field:"8"`
}

// Slot is the new time of the booking from which a job came, in Unix milliseconds. If it is zero, the booking stays.
// The planner states it, because no rule knows the time zone of a visit.
type Slot struct {
	_     struct{} `cbor:",toarray"`
	From  int64    `field:"1"`
	Until int64    `field:"2"`
	Free  bool     `field:"3"` // whether others may book that time
}

// VisitBody changes one visit, and keeps whatever is zero.
type VisitBody struct {
	Job          record.ID   `field:"1"`
	Date         bank.Day    `field:"2"` // see [Visit.Date]
	Day          bank.Day    `field:"3"`
	Start        int64       `field:"4"` // counts only with Minutes
	Minutes      int64       `field:"5"`
	SetWorkers   bool        `field:"6"`
	Workers      []record.ID `field:"7"` // sorted
	SetCancelled bool        `field:"8"`
	Cancelled    bool        `field:"9"`
	Again        []record.ID `field:"10"` // people who are assigned although the author saw that they had declined

	Told []record.ID `field:"11"` // see [JobBody]
	Slot Slot        `field:"12"`

	// These are documents by the author. They replace the texts of a [BookedJob], which are then erased.
	Customer record.ID `field:"13,since=9"`
	Notes    record.ID `field:"14,since=9"`
}

// DeclineBody says that its author cannot come to a visit, or takes that back.
type DeclineBody struct {
	Job  record.ID `field:"1"`
	Date bank.Day  `field:"2"`
	Undo bool      `field:"3"`
}
