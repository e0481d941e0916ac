package decideapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/ui/api"
)

// MeetingSubject returns the [api.Subject] for meetings and outcomes.
func MeetingSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{"meeting/", "room/"},
		Schemas: []string{meeting.OutcomeSchema},
		Effects: []string{proposal.EffectTask},
		Events:  []api.EventSource{{Place: 5, Write: writeMeetingEvents}},
		Tables: []api.SubjectTable{
			{Name: "meetings", Title: "Meetings", Like: Meeting{}, Read: meetingRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.CountItems(p.Meetings.Meetings.All(), meeting.Meeting.Open)
				}},
			{Name: "outcomes", Title: "Progress reports", Like: Outcome{}, Read: outcomeRows,
				Successor: api.CountedWithParent},
		},
	}
}

func meetingRows(pr *api.Presenter, p *api.RowPage) error {
	start := func(m meeting.Meeting) int64 { return m.Start }
	return api.EachInPage(p.LimitSize(api.MaxLongItems), pr.State.Meetings.Meetings, start,
		func(id record.ID, _ meeting.Meeting) error {
			m, err := getMeeting(pr, api.IDRequest{ID: id.String()})
			p.Add(m)
			return err
		})
}

func (m Meeting) Cells() []api.Cell {
	var signers []api.Who
	for _, s := range m.Signatures {
		if !s.Outdated {
			signers = append(signers, s.By)
		}
	}
	return []api.Cell{
		api.TitleColumn.With(m.Title), api.TimeColumn.With(m.Start),
		api.ColumnSpec{Name: "place", Title: "Location"}.With(m.Place),
		api.StatusColumn.With(m.Status), api.ColumnSpec{Name: "chair", Title: "Chair"}.With(m.Chair),
		api.ColumnSpec{Name: "secretary", Title: "Secretary"}.With(m.Secretary), api.AttendanceColumn.With(m.Present),
		api.SignersColumn.With(signers),
		api.ColumnSpec{Name: "agenda", Title: "Agenda", Kind: api.ColumnProse}.With(m.Agenda),
		api.ColumnSpec{Name: "minutes", Title: "Meeting minutes", Kind: api.ColumnProse}.With(m.Text),
		api.IDColumn.With(m.ID),
	}
}

func (m Meeting) RowFiles() api.Attachments {
	a := api.Attachments{Minutes: []record.ID{m.ID}}
	if m.Unread == nil && len(m.Version) > 0 {
		a.Documents = []record.ID{m.Draft}
	}
	return a
}

func outcomeRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listOutcomes(pr, OutcomesRequest{Page: p.Page})
	return api.AddPage(p, out.Outcomes, out.Next, err)
}

func (o Outcome) Cells() []api.Cell {
	var latest string
	if len(o.Reports) > 0 {
		latest = o.Reports[0].Text
	}
	return []api.Cell{
		api.TitleColumn.With(o.Title), api.ColumnSpec{Name: "owners", Title: "People"}.With(o.Owners),
		api.StatusColumn.With(o.State),
		api.ForPrograms("progress", o.Progress), api.TextColumn.With(latest),
		api.ForPrograms("proposal_id", o.Proposal),
	}
}
