package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
)

func meetingSubject() subject {
	return subject{
		kinds:   []string{"meeting/", "room/"},
		schemas: []string{meeting.OutcomeSchema},
		effects: []string{proposal.EffectTask},
		events:  []eventSource{{5, writeMeetingEvents}},
		tables: []subjectTable{
			{name: "meetings", title: "Meetings", like: Meeting{}, read: meetingRows,
				successor: func(p Predecessor) leftItems {
					return countItems(p.Meetings.Meetings.All(), meeting.Meeting.Open)
				}},
			{name: "outcomes", title: "Progress reports", like: Outcome{}, read: outcomeRows,
				successor: countedWithParent},
		},
	}
}

var attendanceColumn = column{name: "attended", title: "Attendance"}

func meetingRows(pr *Presenter, p *rowPage) error {
	start := func(m meeting.Meeting) int64 { return m.Start }
	return eachInPage(p.limitSize(maxLongItems), pr.State.Meetings.Meetings, start,
		func(id record.ID, _ meeting.Meeting) error {
			m, err := getMeeting(pr, IDRequest{ID: id.String()})
			p.add(m)
			return err
		})
}

func (m Meeting) cells() []cell {
	var signers []Who
	for _, s := range m.Signatures {
		if !s.Outdated {
			signers = append(signers, s.By)
		}
	}
	return []cell{
		titleColumn.with(m.Title), timeColumn.with(m.Start), column{name: "place", title: "Location"}.with(m.Place),
		statusColumn.with(m.Status), column{name: "chair", title: "Chair"}.with(m.Chair),
		column{name: "secretary", title: "Secretary"}.with(m.Secretary), attendanceColumn.with(m.Present),
		signersColumn.with(signers),
		column{name: "agenda", title: "Agenda", kind: ColumnProse}.with(m.Agenda),
		column{name: "minutes", title: "Meeting minutes", kind: ColumnProse}.with(m.Text), idColumn.with(m.ID),
	}
}

func (m Meeting) attachments() Attachments {
	a := Attachments{Minutes: []record.ID{m.ID}}
	if m.Unread == nil && len(m.Version) > 0 {
		a.Documents = []record.ID{m.Draft}
	}
	return a
}

func outcomeRows(pr *Presenter, p *rowPage) error {
	out, err := listOutcomes(pr, OutcomesRequest{Page: p.Page})
	return addPage(p, out.Outcomes, out.Next, err)
}

func (o Outcome) cells() []cell {
	var latest string
	if len(o.Reports) > 0 {
		latest = o.Reports[0].Text
	}
	return []cell{
		titleColumn.with(o.Title), column{name: "owners", title: "People"}.with(o.Owners), statusColumn.with(o.State),
		forPrograms("progress", o.Progress), textColumn.with(latest), forPrograms("proposal_id", o.Proposal),
	}
}
