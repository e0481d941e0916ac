package wish

import (
	"cmp"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

// MeetAsPolled calls a meeting at the time that won a poll, with the poll's title and with its text as the agenda.
type MeetAsPolled struct {
	Proposal  string `json:"proposal"`
	Time      string `json:"time,omitempty"` // when it starts, such as "18:00"; required if a whole day won
	Place     string `json:"place,omitempty"`
	Secretary string `json:"secretary,omitempty"` // a name or id; by default, someone who can come
}

func (cmd MeetAsPolled) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindProposal(a.State, cmd.Proposal)
	date, won := a.ChosenDateOf(p)
	switch {
	case err != nil:
		return nil, err
	case !won:
		return nil, reason.New("date/no-winner")
	case date.Meeting != record.ID{}:
		return nil, reason.New("date/called", date.Meeting)
	case date.WholeDay && cmd.Time == "":
		return nil, reason.New("date/needs-time")
	}
	agenda, _ := desk.TextOf(a.Coop, p) // the title will do
	call := CallMeeting{
		Title: p.Title, Agenda: cmp.Or(strings.TrimSpace(agenda), p.Title), Place: cmd.Place, Secretary: cmd.Secretary,
		Start: date.Start.Format(time.DateOnly) + " " + cmp.Or(cmd.Time, date.Start.Format("15:04")),
	}
	if cmd.Secretary == "" && date.Secretary != (record.ID{}) {
		call.Secretary = date.Secretary.String()
	}
	if cmd.Time == "" && !date.End.IsZero() {
		call.End = date.End.Format("2006-01-02 15:04")
	}
	return call.Records(a)
}
