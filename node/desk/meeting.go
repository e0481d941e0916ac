package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/proposal"
	"coop/node/reminder"
)

// The kinds of tasks about meetings and outcomes.
const (
	TaskMeetingSoon   TaskKind = "meeting-soon"   // the notice of a meeting
	TaskMeetingAttend TaskKind = "meeting-attend" // record attendance
	TaskMeetingSign   TaskKind = "meeting-sign"   // sign the meeting minutes
	TaskOutcome       TaskKind = "outcome"        // report on a decision
)

const (
	arrivalTime        = time.Hour      // how long before a meeting attendance can be recorded
	attendanceReminder = 12 * time.Hour // how long after its start members are asked to record it
	maxMeetingTasks    = 10             // per kind of task
)

// MeetingSubject is the [Subject] of meetings, discussions and outcomes.
var MeetingSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskMeetingAttend, Find: meetingTasks(TaskMeetingAttend, (*View).askToAttend)},
		{Kind: TaskMeetingSign, Find: (*View).signingTasks},
		{Kind: TaskMeetingSoon, Find: meetingTasks(TaskMeetingSoon, (*View).announceMeeting), BeforeUpgrade: true},
		{Kind: TaskOutcome, Find: (*View).outcomeTasks},
	},
	Kinds: []itemKind{
		{Name: "meeting", Part: menu.Meetings, Reminders: reminder.Decisions},
		{Name: "draft", Reminders: reminder.Decisions},
	},
	Identify:       identifyMeeting,
	ComingDates:    comingMeetingDates,
	HasHistoryIn:   hasMeetingHistory,
	DescribeRecord: describeMeetingRecord,
	Notify:         notifyOfMeeting,
}

// FindMeeting returns the meeting whose ID starts with typed.
func FindMeeting(s *coop.State, typed string) (meeting.Meeting, error) {
	return findRow(s.Meetings.Meetings, typed, reason.New("meeting/none", typed))
}

// MeetingText returns a version of an agenda or of meeting minutes. See [TextOf].
func (v *View) MeetingText(doc record.ID, version []record.ID) (string, error) {
	return TextOf(v.Coop, proposal.Proposal{Doc: doc, Version: version})
}

// TakesAttendance reports whether it is late enough to record attendance at m.
func (v *View) TakesAttendance(m meeting.Meeting) bool {
	return v.Now.Add(arrivalTime).UnixMilli() >= m.Start
}

// PresentAt returns, sorted, the list in the minutes that were signed last. Until then it has those who recorded their
// attendance, those whom the scrutineers list now or listed for a count, and the directors whose votes were recorded.
func (v *View) PresentAt(m meeting.Meeting) []record.ID {
	if last, signed := m.Latest(); signed {
		return last.Present
	}
	s := v.State.Proposals
	listed := s.RollOf(m.ID).Present
	present := append(v.State.Meetings.Attendees(m.ID), listed...)
	for _, id := range s.PollsOfMeeting(m.ID) {
		if counted := s.PollOf(id).Conduct.Present; !slices.Equal(counted, listed) { // most counts share one list
			present, listed = append(present, counted...), counted
		}
		item, _ := s.Items.Get(id)
		if p, _ := s.Proposals.Get(id); s.PollOf(id).Declared.Applies && s.PollOf(id).BoardItem(p) {
			present = append(present, item.Close.Signers...) // they ran the vote, even if they cast none
		}
		for _, vote := range proposal.SignedBody[proposal.ConclusionBody](item.Close.Body).Votes {
			if vote.Director != (record.ID{}) {
				present = append(present, vote.Director)
			}
		}
	}
	return record.SortIDs(present)
}

func identifyMeeting(s *coop.State, id record.ID) Item {
	if m, ok := s.Meetings.Meetings.Get(id); ok {
		return Item{Kind: "meeting", ID: id, Title: m.Title}
	}
	if t, ok := s.Texts.Get(id); ok {
		return Item{Kind: "draft", ID: id, Title: t.Title}
	}
	return Item{}
}

func comingMeetingDates(v *View) (all []UpcomingDate) {
	for m := range v.State.Meetings.AllOpen() {
		if m.Start > v.Now.UnixMilli()-meeting.UsualLength {
			all = append(all, dateOf("meeting", m.Start, Item{"meeting", m.ID, m.Title}))
		}
	}
	return all
}

func hasMeetingHistory(v *View, p menu.Part) bool {
	return p == menu.Meetings && mayHave(v.State.Meetings.Meetings.All(), func(id record.ID, m meeting.Meeting) bool {
		return m.Caller == v.Me.ID || v.State.Meetings.Attends(id, v.Me.ID)
	})
}

// meetingTasks returns a source with a task for each open meeting for which ask returns a sentence.
func meetingTasks(kind TaskKind, ask func(*View, meeting.Meeting) *reason.Reason) func(*View) TaskList {
	return func(v *View) (list TaskList) {
		for m := range v.State.Meetings.AllOpen() {
			if what := ask(v, m); what != nil {
				signed, _ := m.Latest() // a new signature brings a dismissed task back
				key := dismissKey(kind, []record.ID{m.ID, signed.Record})
				if a, _ := v.State.Proposals.Assemblies.Get(m.ID); len(a.Notices) > 1 { // so does a new notice
					key = dismissKey(kind, key, a.Notice().Record)
				}
				list.addUpTo(maxMeetingTasks, Task{What: what, About: m.ID, Dismiss: key})
			}
		}
		return list
	}
}

// signingTasks asks for signatures under minutes, and under their corrections.
func (v *View) signingTasks() TaskList {
	list := meetingTasks(TaskMeetingSign, (*View).askToSign)(v)
	for id, addenda := range v.State.Meetings.Addenda.All() {
		m, _ := v.State.Meetings.Meetings.Get(id)
		for _, a := range addenda.Waiting {
			if a.Signers[0] != v.Me.ID && m.MayCorrect(v.State.People, v.Me.ID) {
				what := reason.New("task/meeting-addendum", id, a.Signers[0])
				key := dismissKey(TaskMeetingSign, a.Record)
				list.addUpTo(maxMeetingTasks, Task{What: what, About: id, Dismiss: key})
			}
		}
	}
	return list
}

// isInvited reports whether m is a meeting of all members, or of a board on which the user sits or soon will.
func (v *View) isInvited(m meeting.Meeting) bool {
	board, err := v.State.People.Board(v.State.Proposals.BoardOfMeeting(m.ID))
	incoming, _ := v.State.Proposals.IncomingDirectors(v.State.People, board.Name)
	return err != nil || v.Me.SitsOn(board) || m.Signs(v.Me.ID) || slices.Contains(incoming, v.Me.ID)
}

func (v *View) announceMeeting(m meeting.Meeting) *reason.Reason {
	start, days := time.UnixMilli(m.Start), int(v.State.People.Bylaws.Number(member.MeetingNotice))
	if v.TakesAttendance(m) || start.After(v.Now.AddDate(0, 0, days)) || m.Caller == v.Me.ID || !v.isInvited(m) {
		return nil
	}
	return reason.New("task/meeting-soon", m.ID, start)
}

func (v *View) askToAttend(m meeting.Meeting) *reason.Reason {
	over := v.Now.Add(-attendanceReminder).UnixMilli() > m.Start
	listed := slices.Contains(v.State.Proposals.RollOf(m.ID).Present, v.Me.ID)
	if !v.TakesAttendance(m) || over || listed || v.State.Meetings.Attends(m.ID, v.Me.ID) || !v.Me.Full() ||
		!v.isInvited(m) {
		return nil
	}
	return reason.New("task/meeting-attend", m.ID)
}

func (v *View) askToSign(m meeting.Meeting) *reason.Reason {
	switch last, signed := m.Latest(); {
	case !m.Signs(v.Me.ID) || v.Now.UnixMilli() < m.Start || last.By == v.Me.ID:
		return nil
	case len(m.Signatures) > 1:
		return reason.New("task/meeting-sign-again", m.ID, last.By)
	case signed:
		return reason.New("task/meeting-countersign", m.ID, last.By)
	}
	return reason.New("task/meeting-sign", m.ID)
}

func describeMeetingRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case meeting.KindCall:
		if b, ok := decodeFields[meeting.CallBody](r); ok {
			return reason.New("record/meeting-call", excerpt(b.Title))
		}
	case meeting.KindAttend:
		if b, ok := decodeFields[meeting.AttendBody](r); ok && b.Absent {
			return reason.New("record/meeting-absent", b.Meeting)
		} else if ok {
			return reason.New("record/meeting-attend", b.Meeting)
		}
	case meeting.KindAppoint:
		if b, ok := decodeFields[meeting.AppointBody](r); ok {
			return reason.New("record/meeting-appoint", b.Meeting, b.Chair, b.Secretary)
		}
	case meeting.KindCancel:
		if b, ok := decodeFields[meeting.CancelBody](r); ok {
			return reason.New("record/meeting-cancel", b.Meeting)
		}
	case meeting.KindSign:
		if b, ok := decodeFields[meeting.SignBody](r); ok {
			return reason.New("record/meeting-sign", b.Meeting)
		}
	case meeting.KindAddendum:
		if b, ok := decodeFields[meeting.AddendumBody](r); ok {
			return reason.New("record/meeting-addendum", b.Meeting)
		}
	}
	return nil
}

func notifyOfMeeting(r *notifier, n Notification, kind string, ref history.Ref) {
	if n.by == r.Me.ID {
		return
	}
	meetings := r.State.Meetings.Meetings
	switch kind {
	case document.KindCreate:
		r.readDiscussion(n)
	case document.KindCreateText:
		r.readOutcome(n)
	case meeting.KindCall:
		if m, ok := meetings.Get(n.ID); ok {
			r.notify(n, WhyAll, m.ID, reason.New("news/meeting-call", n.by, m.ID, time.UnixMilli(m.Start)))
		}
	case meeting.KindCancel:
		b, _ := decodeFields[meeting.CancelBody](r.Load(ref))
		if _, rejected := r.State.Problem(n.ID); !rejected && meetings.Has(b.Meeting) {
			r.notify(n, WhyAll, b.Meeting, reason.New("news/meeting-cancelled", b.Meeting))
		}
	case meeting.KindSign:
		b, _ := decodeFields[meeting.SignBody](r.Load(ref))
		m, _ := meetings.Get(b.Meeting)
		if last, _ := m.Latest(); m.Final && last.Record == n.ID {
			r.notify(n, WhyAll, m.ID, reason.New("news/meeting-final", m.ID))
		}
	case meeting.KindAddendum:
		b, _ := decodeFields[meeting.AddendumBody](r.Load(ref))
		all, _ := r.State.Meetings.Addenda.Get(b.Meeting)
		if slices.ContainsFunc(all.Signed, func(a meeting.Addendum) bool { return a.Record == n.ID }) {
			r.notify(n, WhyAll, b.Meeting, reason.New("news/meeting-addendum", b.Meeting))
		}
	}
}
