// Package hours holds the rules for hours worked, by which a worker co-op divides its dividend. See
// docs/protocol/hours.md.
//
// An [Entry] counts only while someone other than its worker has confirmed it. It can be corrected at any time.
// The state also keeps each change to the confirmed time, so that a dividend uses the hours that its voters saw.
package hours

import (
	"cmp"
	"iter"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/shift"
	"coop/crdt/table"
)

// Limits that are part of the protocol.
const (
	MaxMinutes = 24 * 60 // per person and day
	MaxWaiting = 500     // entries per person
	MaxLines   = 100     // entries that one act adds or reviews
)

// Status is the stage of an [Entry].
type Status string

// The statuses of an entry. None is final.
const (
	Waiting   Status = "waiting"
	Confirmed Status = "confirmed"
	Declined  Status = "declined"
	Withdrawn Status = "withdrawn"
)

// Active reports whether an entry with this status is waiting or confirmed.
func (s Status) Active() bool { return s == Waiting || s == Confirmed }

// Entry is the time that one member worked on one day.
type Entry struct {
	_       struct{} `cbor:",toarray"`
	ID      record.ID
	Rank    int64 // its position among all entries, in log order
	Worker  record.ID
	Day     bank.Day
	Minutes int64
	Note    string
	Slot    shift.SlotKey // the shift or the visit of a job that it is for, or zero
	Status  Status
	Version uint32 // how often it was corrected

	Changes uint32    // how many earlier states it has
	Record  record.ID // the act that last changed it
	By      record.ID // that act's author
	Time    int64     // Unix milliseconds, by that author's clock
	Answer  string    // their reason for confirming, declining or withdrawing it
}

// Seen returns the reference to e's current version.
func (e Entry) Seen() Seen { return Seen{Entry: e.ID, Version: e.Version} }

// EntryID returns the ID of the entry that a line of an act adds. The first, line 0, has the act's own.
func EntryID(act record.ID, line int) record.ID {
	if line == 0 {
		return act
	}
	return ledger.DerivedID(act, KindAdd, ledger.PartyOf(line))
}

// changeKey identifies what one act did to the confirmed time of a person's day.
type changeKey struct {
	_      struct{} `cbor:",toarray"`
	Worker record.ID
	Day    bank.Day
	Acts   uint64 // the co-op's count of acts
}

func (k changeKey) Compare(o changeKey) int {
	return cmp.Or(k.Worker.Compare(o.Worker), cmp.Compare(k.Day, o.Day), cmp.Compare(k.Acts, o.Acts))
}

// State holds the hours worked at one position in the log.
type State struct {
	Entries table.Table[record.ID, Entry]

	earlier table.Table[table.Link, Entry] // earlier states, under their entry and ranked by Changes
	changes table.Table[changeKey, int64]  // minutes that were confirmed, less those that no longer are
	slots   table.Table[record.ID, bool]   // the attendances that have an entry, by attendanceID
	count   table.Table[record.ID, int64]  // the number of each person's waiting entries
	all     table.Index                    // entries by worker, and all of them under the zero ID
	active  table.Index                    // waiting and confirmed entries by worker, ranked by day
	waiting table.Index                    // waiting entries, under the zero ID

	Unbilled Backlog // confirmed work, by client
	Unpaid   Backlog // confirmed time of all kinds, by worker

	purposes table.Table[table.Link, Purpose]  // those that are not zero, under their entry and ranked by Version
	byDay    table.Table[table.Link, Row]      // waiting and confirmed entries, ranked by day
	visits   table.Table[record.ID, record.ID] // the entries for visits of jobs and for shifts, by attendanceID

	booked table.Index // the entries for booked jobs, under their job
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Entries), table.Of(&s.earlier), table.Of(&s.changes), table.Of(&s.slots), table.Of(&s.count),
		table.Of(&s.all), table.Of(&s.active), table.Of(&s.waiting),
	}
}

// Of iterates over a person's entries, the one added last first. The zero ID selects all entries.
func (s *State) Of(worker record.ID) iter.Seq[Entry] { return s.linked(s.all, worker) }

// Before is like [State.Of], for the entries below a rank.
func (s *State) Before(worker record.ID, rank int64) iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		for l := range s.all.Down(table.Link{Under: worker, Rank: rank}) {
			if e, _ := s.Entries.Get(l.ID); l.Under != worker || !yield(e) {
				return
			}
		}
	}
}

// Unconfirmed iterates over the waiting entries, the one added last first.
func (s *State) Unconfirmed() iter.Seq[Entry] { return s.linked(s.waiting, record.ID{}) }

func (s *State) linked(index table.Index, under record.ID) iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		for l := range table.LinkedBackward(index, under) {
			if e, _ := s.Entries.Get(l.ID); !yield(e) {
				return
			}
		}
	}
}

// Between iterates over a person's waiting and confirmed entries from one day through another, by day.
func (s *State) Between(worker record.ID, first, last bank.Day) iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		for l := range s.active.From(table.Link{Under: worker, Rank: int64(first)}) {
			if l.Under != worker || l.Rank > int64(last) {
				return
			}
			if e, _ := s.Entries.Get(l.ID); !yield(e) {
				return
			}
		}
	}
}

// History iterates over e and its earlier states, newest first.
func (s *State) History(e Entry) iter.Seq[Entry] {
	return func(yield func(Entry) bool) {
		for e, ok := e, true; ok && yield(e); {
			e, ok = s.earlier.Get(table.Link{Under: e.ID, Rank: int64(e.Changes) - 1})
		}
	}
}

// Worked returns a person's confirmed minutes from the day of from and before that of until, as they were when
// the co-op's count of acts was asOf. It counts only [Work].
func (s *State) Worked(worker record.ID, from, until time.Time, asOf uint64) (minutes int64) {
	for k, change := range s.changes.From(changeKey{Worker: worker, Day: bank.DayOf(from)}) {
		if k.Worker != worker || k.Day >= bank.DayOf(until) {
			break
		}
		if k.Acts <= asOf {
			minutes += change
		}
	}
	return minutes
}

// HasShift reports whether a person has an entry for a slot, whatever its status.
func (s *State) HasShift(worker record.ID, slot shift.SlotKey) bool {
	return s.slots.Has(attendanceID(worker, slot))
}

func attendanceID(worker record.ID, slot shift.SlotKey) record.ID {
	return ledger.PartyOf(worker, slot.Shift, slot.Number)
}

// store saves a new or changed entry when the co-op's count of acts is acts, and keeps the other tables in step.
func (s *State) store(e Entry, acts uint64) {
	if old, ok := s.Entries.Get(e.ID); ok {
		s.earlier.Put(table.Link{Under: old.ID, Rank: int64(old.Changes)}, old)
		s.tally(old, -1, acts)
		e.Changes++
	}
	s.Entries.Put(e.ID, e)
	s.all.Put(table.Link{Rank: e.Rank, ID: e.ID}, true)
	s.all.Put(table.Link{Under: e.Worker, Rank: e.Rank, ID: e.ID}, true)
	s.tally(e, 1, acts)
}

// tally adds e to the tables that depend on its status, or with the sign -1 removes it.
func (s *State) tally(e Entry, sign int64, acts uint64) {
	set := func(index table.Index, link table.Link) {
		if sign > 0 {
			index.Put(link, true)
		} else {
			index.Delete(link)
		}
	}
	switch e.Status {
	case Waiting:
		n, _ := s.count.Get(e.Worker)
		s.count.Put(e.Worker, n+sign)
		set(s.waiting, table.Link{Rank: e.Rank, ID: e.ID})
	case Confirmed:
		k := changeKey{Worker: s.PurposeOf(e).Kind.account(e.Worker), Day: e.Day, Acts: acts}
		n, _ := s.changes.Get(k)
		s.changes.Put(k, n+sign*e.Minutes)
	default:
		return
	}
	set(s.active, table.Link{Under: e.Worker, Rank: int64(e.Day), ID: e.ID})
}
