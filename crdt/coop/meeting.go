package coop

import (
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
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
func (s *step) applyMeeting(by member.Member, r *record.Record) (err error) {
	var m meeting.Meeting
	if r.Kind == meeting.KindSign {
		m, err = s.Proposals.SignMinutes(s.signedAfter, s.People, &s.Meetings, by, r)
	} else {
		m, err = s.Meetings.Apply(s.People, by, r)
	}
	if err != nil {
		return err
	}
	signed, _ := m.Latest()
	if m.Final {
		s.Proposals.CountAttendance(s.People, &m, s.votersAt(s.h, m.ID), signed.Present)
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
func (c *Coop) CountAttendance(m *meeting.Meeting, present []record.ID) {
	c.settle()
	c.layer.Proposals.CountAttendance(c.layer.People, m, c.layer.votersAt(c.h, m.ID), present)
}

// votersAt returns the sorted members who had a vote when a meeting ended, by the clocks of those who changed the
// register. Before [member.FairMeetings] it returns those who have one now.
func (a *Acts) votersAt(h *history.History, id record.ID) (voters []record.ID) {
	call, held := h.Find(id)
	if !held || !a.People.Has(member.FairMeetings) {
		return a.People.RoomVoters()
	}
	assembly, _ := a.Proposals.Assemblies.Get(id)
	then := map[record.ID]member.Status{}
	for _, c := range a.People.Register.All() {
		if act, ok := h.Find(c.Act); !ok || h.At(act).Time <= assembly.Notice().End || h.InPast(act, call) {
			then[c.Member] = c.Status
		}
	}
	for person, status := range then {
		if status == member.StatusMember && !a.People.Voteless(person) {
			voters = append(voters, person)
		}
	}
	return record.SortIDs(voters)
}
