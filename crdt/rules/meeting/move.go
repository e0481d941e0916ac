package meeting

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// KindMove changes the notice of a meeting. Its body is a [MoveBody], by the caller or the chair. Rules version 3
// added it.
const KindMove = "meeting/move"

// The length of a meeting in milliseconds.
const (
	UsualLength = 3 * 60 * 60 * 1000 // of one whose notice gives no end
	maxLength   = 7 * 24 * 60 * 60 * 1000
)

// MoveBody is the body of a [KindMove] record. It repeats what does not change.
type MoveBody struct {
	Meeting record.ID   `field:"1"`
	Title   string      `field:"2"`
	Version []record.ID `field:"3"` // of the meeting's draft, sorted
	Start   int64       `field:"4"` // Unix milliseconds
	End     int64       `field:"5"` // Unix milliseconds, or 0 for the [UsualLength]
	Place   string      `field:"6"`

	Base record.Bytes `field:"20,since=10"` // see [member.EditBases]
}

// MayMove reports whether by may change the meeting's notice.
func (m Meeting) MayMove(people *member.State, by member.Member) bool {
	return m.MayOrganise(people, by) || (by.ID == m.Chair && people.InGoodStanding(by))
}

func (s *State) move(people *member.State, by member.Member, r *record.Record) (m Meeting, err error) {
	var b MoveBody
	if err := people.DecodeBody(r, &b); err != nil {
		return m, err
	}
	m, err = s.FindOpen(b.Meeting)
	notice := CallBody{Title: b.Title, Doc: m.Doc, Version: b.Version, Start: b.Start, End: b.End, Place: b.Place}
	switch err := cmp.Or(err, notice.check()); {
	case err != nil:
		return m, err
	case !m.MayMove(people, by):
		return m, reason.New("room/not-mover")
	case len(m.Signatures) > 0:
		return m, reason.New("room/held")
	}
	s.schedule.Delete(m.link(record.ID{}))
	s.open.Delete(m.link(record.ID{}))
	s.open.Delete(m.link(m.Caller))
	if b.Start != m.Start {
		s.clearAttendance(m.ID)
	}
	m.Title = b.Title
	m.Agenda = b.Version
	m.Start = b.Start
	m.Place = b.Place
	s.schedule.Put(m.link(record.ID{}), true)
	return m, nil
}
