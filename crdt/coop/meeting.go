package coop

import (
	"coop/crdt/document"
	"coop/crdt/meeting"
	"coop/crdt/member"
	"coop/crdt/record"
)

// meetingRules is the [subject] for meetings.
type meetingRules struct{ noRules }

func (meetingRules) kinds() map[string]kind {
	apply := (*step).applyMeeting
	return map[string]kind{
		meeting.KindCall:    {act: apply, body: meeting.CallBody{}},
		meeting.KindAttend:  {act: apply, body: meeting.AttendBody{}},
		meeting.KindAppoint: {act: apply, body: meeting.AppointBody{}},
		meeting.KindCancel:  {act: apply, body: meeting.CancelBody{}},
		meeting.KindSign:    {act: apply, body: meeting.SignBody{}, weight: countWeight},
	}
}

func (meetingRules) schemas() []document.Schema { return meeting.Schemas() }

func (meetingRules) superseded() []string {
	return []string{"meeting/cancelled", "meeting/final", "meeting/same-attendance"}
}

// applyMeeting applies a record of package meeting, and keeps polls and proxies in step with it.
func (s *step) applyMeeting(by member.Member, r *record.Record) error {
	m, err := s.Meetings.Apply(s.People, by, r)
	if err != nil {
		return err
	}
	if signed, _ := m.Latest(); m.Final {
		s.CountAttendance(&m, signed.Present)
		s.Meetings.Meetings.Put(m.ID, m)
	}
	if m.Open() {
		s.Proposals.OpenMeeting(m.ID)
	} else {
		s.Proposals.EndMeeting(m.ID)
	}
	if !s.People.Has(member.MeetingVotes) {
		return nil
	}
	if err = s.Proposals.FollowMeeting(s.People, m, by.ID, r); err == nil && m.Final {
		s.judgeBoardItems(s.Proposals.PollsOfMeeting(m.ID)...)
	}
	return err
}

// CountAttendance sets the members, proxies and count of m from the sorted list of those present. A member who is
// present represents their earliest grantors, up to the limit in the bylaws.
func (a *Acts) CountAttendance(m *meeting.Meeting, present []record.ID) {
	a.Proposals.CountAttendance(a.People, m, present)
}
