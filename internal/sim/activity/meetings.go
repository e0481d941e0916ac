package activity

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
)

func openMeetings(a *Actor) iter.Seq[meeting.Meeting] { return a.Meetings.AllOpen() }

var meetingWriters = map[string]writer{
	meeting.KindCall: rarely(func(a *Actor) any {
		doc := a.People.Coop // no rule reads the agenda
		b := meeting.CallBody{
			Title: "General meeting", Doc: doc, Version: []record.ID{doc}, Start: a.Now + day,
			Chair: a.Me.ID, Secretary: a.randomPerson(),
		}
		for _, board := range a.People.Boards.All() {
			if a.People.Has(member.FairMeetings) && a.Me.SitsOn(board) && a.chance(2) {
				b.Board = board.Name
			}
		}
		return b
	}),
	meeting.KindAttend: rarely(on(openMeetings, func(a *Actor, m meeting.Meeting) any {
		return meeting.AttendBody{Meeting: m.ID, Absent: a.chance(4)}
	})),
	meeting.KindAppoint: rarely(on(openMeetings, func(a *Actor, m meeting.Meeting) any {
		return meeting.AppointBody{Meeting: m.ID, Chair: m.Chair, Secretary: a.randomPerson()}
	})),
	meeting.KindCancel: rarely(on(openMeetings, func(_ *Actor, m meeting.Meeting) any {
		return meeting.CancelBody{Meeting: m.ID}
	})),
	meeting.KindSign: on(openMeetings, func(a *Actor, m meeting.Meeting) any {
		b := meeting.SignBody{Meeting: m.ID, Doc: m.Doc, Version: m.Agenda, Present: []record.ID{a.randomPerson()}}
		if last, signed := m.Latest(); signed && !a.chance(4) {
			b.Present = last.Present
		}
		return b
	}),
}
