// Package meeting holds the rules for meetings and for the work that decisions assign. It also defines the
// documents for outcomes, replies and reactions. See docs/protocol/meetings.md.
//
// A [Meeting] is open from its notice until it is cancelled or its meeting minutes are final. They are final once
// the chair and the secretary have signed the same text and the same list of those present.
package meeting

import (
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
)

// Limits of meetings. They are protocol constants.
const (
	MaxLineLen = 120 // characters in a title or a place
	MaxVersion = 32  // records in a text's version
	MaxPresent = 900 // people in the meeting minutes, so that a signature fits into one record
	MaxOpen    = 20  // open meetings per caller
)

// Meeting is a meeting that was called. Its slices must not be modified.
type Meeting struct {
	_         struct{}  `cbor:",toarray"`
	ID        record.ID // the record that called it
	Caller    record.ID
	Title     string
	Doc       record.ID   // the shared draft in which the agenda grows into the meeting minutes
	Agenda    []record.ID // the version of Doc that is the agenda
	Start     int64       // Unix milliseconds
	Place     string
	Chair     record.ID
	Secretary record.ID

	Signatures []Signature // the latest of each signer, in log order
	Cancelled  bool
	Final      bool    // whether both signatures agree
	Members    uint32  // how many members could vote when it became final
	Counted    uint32  // how many of them were present or represented
	Proxies    []Proxy // who was represented when it became final
}

// Open reports whether the meeting is neither cancelled nor final.
func (m Meeting) Open() bool { return !m.Cancelled && !m.Final }

// Signs reports whether a person is the chair or the secretary.
func (m Meeting) Signs(who record.ID) bool { return who == m.Chair || who == m.Secretary }

// Latest returns the most recent signature, if there is one.
func (m Meeting) Latest() (Signature, bool) {
	if len(m.Signatures) == 0 {
		return Signature{}, false
	}
	return m.Signatures[len(m.Signatures)-1], true
}

// Signature is the chair's or the secretary's approval of the minutes.
type Signature struct {
	_       struct{} `cbor:",toarray"`
	By      record.ID
	Record  record.ID
	Doc     record.ID
	Version []record.ID
	Present []record.ID // sorted
}

// Agrees reports whether both signatures are on the same text and the same list.
func (s Signature) Agrees(o Signature) bool {
	return s.Doc == o.Doc && slices.Equal(s.Version, o.Version) && slices.Equal(s.Present, o.Present)
}

// Proxy says that Holder was present for the absent Member.
type Proxy struct {
	_      struct{} `cbor:",toarray"`
	Member record.ID
	Holder record.ID
}

// State holds the meetings and assignments at one position in the log.
type State struct {
	Meetings table.Table[record.ID, Meeting]
	Drafts   table.Table[record.ID, record.ID] // the first meeting that named each draft
	Addenda  table.Table[record.ID, Addenda]   // by meeting; see [State.AddendumTables]

	schedule   table.Index // all meetings by start, under the zero ID
	open       table.Index // open meetings by start, under the zero ID and under their caller
	attendance table.Index // people who recorded their attendance, by meeting
	assignees  table.Index // people whom a decision gave work, by decision
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Meetings), table.Of(&s.Drafts), table.Of(&s.schedule), table.Of(&s.open), table.Of(&s.attendance),
		table.Of(&s.assignees),
	}
}

// Newest iterates over all meetings, latest start first.
func (s *State) Newest() iter.Seq[Meeting] {
	return s.meetings(table.LinkedBackward(s.schedule, record.ID{}))
}

// AllOpen iterates over the open meetings, earliest start first.
func (s *State) AllOpen() iter.Seq[Meeting] { return s.meetings(table.Linked(s.open, record.ID{})) }

func (s *State) meetings(links iter.Seq[table.Link]) iter.Seq[Meeting] {
	return func(yield func(Meeting) bool) {
		for l := range links {
			if m, _ := s.Meetings.Get(l.ID); !yield(m) {
				return
			}
		}
	}
}

// Attendees returns the people who recorded their attendance at a meeting, sorted.
func (s *State) Attendees(meeting record.ID) []record.ID { return linkedIDs(s.attendance, meeting) }

// Attends reports whether a person recorded their attendance at a meeting.
func (s *State) Attends(meeting, who record.ID) bool {
	return s.attendance.Has(table.Link{Under: meeting, ID: who})
}

func (s *State) clearAttendance(meeting record.ID) {
	for _, who := range s.Attendees(meeting) {
		s.attendance.Delete(table.Link{Under: meeting, ID: who})
	}
}

// Assign records that a decision gave a person work to do.
func (s *State) Assign(decision, who record.ID) {
	s.assignees.Put(table.Link{Under: decision, ID: who}, true)
}

// Assignees returns the people whom a decision gave work, sorted.
func (s *State) Assignees(decision record.ID) []record.ID { return linkedIDs(s.assignees, decision) }

func linkedIDs(index table.Index, under record.ID) (ids []record.ID) {
	for l := range table.Linked(index, under) {
		ids = append(ids, l.ID)
	}
	return ids
}
