package bank

import (
	"cmp"
	"iter"

	"coop/crdt/internal/consent"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// The kinds of record that concern entries between categories, and corrections.
const (
	KindEntry   = "entry/enter"   // see [EntryBody]
	KindCorrect = "entry/correct" // see [CorrectBody]
	KindReview  = "entry/review"  // the second signature, or a treasurer's discarding; see [AnswerBody]
	KindConsent = "entry/consent" // the answer of the member whom a correction debits; see [AnswerBody]
	KindLapse   = "entry/lapse"   // see [LapseBody]
)

// Status is the stage of an [Entry] or a [Correction].
type Status string

// The statuses.
const (
	StatusWaiting   Status = "waiting"  // for the second signature
	StatusAsking    Status = "asking"   // a correction waits for the member whom it debits
	StatusObjected  Status = "objected" // that member objected, so only their consent can still book it
	StatusBooked    Status = "booked"
	StatusDiscarded Status = "discarded"
	StatusReversed  Status = "reversed" // an entry was booked, and then reversed
)

// Entry moves an amount between two categories, as for a stocktake, depreciation or an accrual. No money moves,
// so it has no payment in the ledger.
type Entry struct {
	_             struct{} `cbor:",toarray"`
	ID            record.ID
	Day           Day
	Counts        Day // Day or, if that was in a final year when the entry was booked, the first day that was not
	Unit          string
	Debit, Credit category.Code
	Amount        int64     // minor units
	Document      record.ID // its description and receipts, or zero
	By, Second    record.ID // the signers
	Time          int64     // Unix milliseconds, by the first signer's clock
	Status        Status
}

// EntryBody is the body that gives the first signature for an [Entry].
type EntryBody struct {
	Day      Day           `field:"1"`
	Unit     string        `field:"2"`
	Debit    category.Code `field:"3"`
	Credit   category.Code `field:"4"`
	Amount   int64         `field:"5"`
	Document record.ID     `field:"6"`

	Fund record.ID `field:"7,since=5"` // whose equity it changes; zero for the treasury
}

// AnswerBody agrees to an entry or a correction, or refuses it.
type AnswerBody struct {
	ID    record.ID `field:"1"`
	Agree bool      `field:"2"`

	Shown consent.Shown `field:"3,since=4"`
}

// FundOf returns the fund that an entry belongs to, or zero for the treasury.
func (s *State) FundOf(entry record.ID) (fund record.ID) {
	if s.entryFunds.Len() > 0 {
		fund, _ = s.entryFunds.Get(entry)
	}
	return fund
}

// PostedEntries iterates over the entries that are booked and not reversed, by ID.
func (s *State) PostedEntries() iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		for _, e := range s.Entries.All() {
			if e.Status == StatusBooked && !yield(e) {
				return
			}
		}
	}
}

// OpenEntries iterates over the entries that wait for a second signature, by ID.
func (s *State) OpenEntries() iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		for _, id := range s.open.All() {
			if e, ok := s.Entries.Get(id); ok && !yield(e) {
				return
			}
		}
	}
}

// checkFirst fails unless the author can start another entry or correction.
func (x act) checkFirst() error {
	switch {
	case !x.signers.IsTreasurer(x.by):
		return reason.New("entry/treasurer-first")
	case x.open.Len() >= MaxOpen && x.open.Len()-x.countAsked() >= MaxOpen:
		return reason.New("entry/many-open", MaxOpen)
	}
	return nil
}

// countAsked returns how many open corrections do not count towards [MaxOpen]. With [member.BooksInAnyOrder], those are
// the ones that have both signatures, because undoing one import can start more than the limit.
func (x act) countAsked() (n int) {
	if !x.people.Has(member.BooksInAnyOrder) {
		return 0
	}
	for c := range x.OpenCorrections() {
		if c.Status != StatusWaiting {
			n++
		}
	}
	return n
}

func (x act) enter(b EntryBody) error {
	chart := x.env.Categories
	_, hasUnit := x.people.Unit(b.Unit)
	switch err := cmp.Or(x.checkFirst(), checkDay(b.Day), chart.Check(b.Debit), chart.Check(b.Credit)); {
	case err != nil:
		return err
	case !hasUnit:
		return reason.New("bank/unit", text.Begin(b.Unit, MaxNameLen))
	case b.Amount < 1 || b.Amount > ledger.MaxAmount:
		return reason.New("amount/out-of-range", b.Amount, 1, int64(ledger.MaxAmount))
	case b.Debit == b.Credit:
		return reason.New("entry/same-category")
	case b.Fund != record.ID{} && x.ledger.KindOf(b.Fund) != ledger.OwnerFund:
		return reason.New("fund/none", b.Fund.Short())
	}
	id := x.record.ID
	if b.Fund != (record.ID{}) {
		x.entryFunds.Put(id, b.Fund)
	}
	x.Entries.Put(id, Entry{
		ID: id, Day: b.Day, Unit: b.Unit, Debit: b.Debit, Credit: b.Credit, Amount: b.Amount, Document: b.Document,
		By: x.by, Time: x.record.Time, Status: StatusWaiting,
	})
	x.open.Put(id, id)
	return nil
}

// checkReviewer fails unless the author may give this answer to what first signed.
func (x act) checkReviewer(first record.ID, agree bool) error {
	switch {
	case !agree && !x.signers.IsTreasurer(x.by):
		return reason.New("entry/treasurer-first")
	case agree && !x.signers.Pair(first, x.by):
		return cmp.Or(x.signers.Check(x.by), error(reason.New("entry/second-signer")))
	}
	return nil
}

func (x act) review(b AnswerBody) error {
	if c, ok := x.Corrections.Get(b.ID); ok {
		return x.reviewCorrection(c, b.Agree)
	}
	e, _ := x.Entries.Get(b.ID)
	if e.Status != StatusWaiting {
		return reason.New("entry/not-waiting")
	}
	if err := x.checkReviewer(e.By, b.Agree); err != nil {
		return err
	}
	e.Status = StatusDiscarded
	if b.Agree {
		e.Status = StatusBooked
		e.Second = x.by
		e.Counts = max(e.Day, x.env.FinalThrough+1)
		x.env.Changed(e.Counts)
		x.env.Keep(e.Document, e.By, e.ID)
	}
	x.Entries.Put(e.ID, e)
	x.open.Delete(e.ID)
	return nil
}
