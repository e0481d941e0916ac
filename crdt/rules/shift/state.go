// Package shift holds the rules for work shifts: who signs up, who attended, and the points that
// count towards a member's participation. See docs/protocol/shifts.md.
//
// A [Shift] is a job with one or more dates, each a [Slot]. Sign-ups fill a slot's places in log
// order and then its waiting list. Nobody confirms their own attendance, and each attendance counts
// once. Points are not money.
package shift

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
)

// Limits of shifts. They are protocol constants.
const (
	MaxTitleLen = 120  // characters
	MaxNoteLen  = 500  // characters
	MaxSlots    = 52   // per shift: weekly for a year
	MaxPlaces   = 100  // per slot
	MaxWaiting  = 100  // people on a slot's waiting list
	MaxAttended = 200  // people whose attendance at one slot is confirmed
	MaxPoints   = 1000 // per attendance
	MaxSignUps  = 500  // per person, for slots that are neither confirmed nor cancelled
)

// Shift is a job that members sign up for. Its organizer can edit it; see [EditBody].
type Shift struct {
	_         struct{} `cbor:",toarray"`
	ID        record.ID
	Organizer record.ID
	Title     string
	Points    uint32 // for each attendance
	Places    uint32 // in each slot
	Slots     uint32 // number of slots
}

// Details has the fields that rules 3 add to a [Shift]. It is zero for one without a note that was never edited.
type Details struct {
	_            struct{} `cbor:",toarray"`
	Note         string
	Edits        uint32    // how often the shift was edited
	PlacesBefore uint32    // the places before their latest change
	PlacesAct    record.ID // the edit that made that change
}

// terms are the points and places of a slot that had ended when its shift was edited.
type terms struct {
	_              struct{} `cbor:",toarray"`
	Points, Places uint32
}

// SlotKey identifies a slot.
type SlotKey struct {
	_      struct{} `cbor:",toarray"`
	Shift  record.ID
	Number uint32 // from 1
}

// Compare orders slots by shift, then by number.
func (k SlotKey) Compare(o SlotKey) int {
	return cmp.Or(k.Shift.Compare(o.Shift), cmp.Compare(k.Number, o.Number))
}

// Slot is one date of a shift. Its slices must not be modified.
type Slot struct {
	_           struct{} `cbor:",toarray"`
	Key         SlotKey
	From, Until int64       // Unix milliseconds
	SignUps     []record.ID // in log order; those beyond the shift's places are waiting
	Attended    []record.ID // sorted
	Confirmed   bool        // whether the organizer has said who attended
	Cancelled   bool
	MovedUp     record.ID // the person who most recently got a place from the waiting list
	MovedBy     record.ID // the act that freed that place
}

// Open reports whether people can still sign up or withdraw.
func (s Slot) Open() bool { return !s.Confirmed && !s.Cancelled }

// Split divides the sign-ups into those who have one of the places and those who are waiting.
func (s Slot) Split(places uint32) (placed, waiting []record.ID) {
	n := min(len(s.SignUps), int(places))
	return s.SignUps[:n:n], s.SignUps[n:]
}

// HasAttended reports whether a person's attendance is confirmed.
func (s Slot) HasAttended(who record.ID) bool { return slices.Contains(s.Attended, who) }

// entry files a slot under a person, or under the zero ID, by its start.
type entry struct {
	_     struct{} `cbor:",toarray"`
	Under record.ID
	From  int64
	Slot  SlotKey
}

func (e entry) Compare(o entry) int {
	return cmp.Or(e.Under.Compare(o.Under), cmp.Compare(e.From, o.From), e.Slot.Compare(o.Slot))
}

func (s Slot) under(id record.ID) entry { return entry{Under: id, From: s.From, Slot: s.Key} }

// State holds the shifts at one position in the log.
type State struct {
	Shifts table.Table[record.ID, Shift]
	Slots  table.Table[SlotKey, Slot]

	schedule    table.Table[entry, bool]       // all slots, under the zero ID
	open        table.Table[entry, bool]       // open slots, by organizer
	signUps     table.Table[entry, bool]       // open slots, by each person who signed up
	signUpCount table.Table[record.ID, uint32] // number of a person's entries in signUps
	attendances table.Table[entry, bool]       // slots, by each person who attended

	Details    table.Table[record.ID, Details] // by shift
	finalTerms table.Table[SlotKey, terms]
}

// EditTables lists the tables that rules version 3 added.
func (s *State) EditTables() []table.Any {
	return []table.Any{table.Of(&s.Details), table.Of(&s.finalTerms)}
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Shifts), table.Of(&s.Slots), table.Of(&s.schedule), table.Of(&s.open), table.Of(&s.signUps),
		table.Of(&s.signUpCount), table.Of(&s.attendances),
	}
}

// Schedule iterates over the slots that start at or after from, earliest first.
func (s *State) Schedule(from int64) iter.Seq[Slot] { return s.slots(s.schedule, record.ID{}, from) }

// OrganisedBy iterates over an organizer's open slots, earliest first.
func (s *State) OrganisedBy(who record.ID) iter.Seq[Slot] { return s.slots(s.open, who, math.MinInt64) }

// SignUpsOf iterates over the open slots for which a person has signed up, earliest first.
func (s *State) SignUpsOf(who record.ID) iter.Seq[Slot] {
	return s.slots(s.signUps, who, math.MinInt64)
}

// AttendedBy iterates over the slots that a person attended and that start at or after from.
func (s *State) AttendedBy(who record.ID, from int64) iter.Seq[Slot] {
	return s.slots(s.attendances, who, from)
}

func (s *State) slots(index table.Table[entry, bool], under record.ID, from int64) iter.Seq[Slot] {
	return func(yield func(Slot) bool) {
		for e := range index.From(entry{Under: under, From: from}) {
			if slot, _ := s.Slots.Get(e.Slot); e.Under != under || !yield(slot) {
				return
			}
		}
	}
}

// Points totals what a person earned in the slots that start at or after from and before until.
func (s *State) Points(who record.ID, from, until int64) (points int64) {
	for slot := range s.AttendedBy(who, from) {
		if slot.From >= until {
			break
		}
		shift, _ := s.Shifts.Get(slot.Key.Shift)
		shift = s.asOf(shift, slot)
		points += int64(shift.Points)
	}
	return points
}
