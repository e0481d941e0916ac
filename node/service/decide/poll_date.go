package decide

import (
	"cmp"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/command"
	"coop/node/view"
)

// ChosenDate is the winner of a time poll.
type ChosenDate struct {
	Start, End time.Time // End is zero if the option has none
	WholeDay   bool
	Meeting    record.ID // the meeting around that time with the poll's title, or zero
	Secretary  record.ID // someone other than the user who is not known to be away, or zero
}

// ChosenDateOf returns the winner of p, if it is a time poll that has one.
func ChosenDateOf(v *view.View, p proposal.Proposal) (date ChosenDate, ok bool) {
	proposals := v.State.Proposals
	poll := proposals.PollOf(p.ID)
	if poll.Type != tally.TypeTime || p.Status != proposal.StatusPassed || len(poll.Winners) == 0 {
		return date, false
	}
	winner := poll.Winners[0]
	c := poll.Choices[winner]
	date.Start = time.UnixMilli(c.From)
	if day, whole := c.Day(); whole {
		date.Start, date.WholeDay = view.LocalDay(day), true
	} else if c.Until != 0 {
		date.End = time.UnixMilli(c.Until)
	} else {
		date.WholeDay = date.Start.Equal(view.LocalDay(date.Start))
	}
	for m := range v.State.Meetings.Newest() {
		if m.Title == p.Title && !m.Cancelled && time.UnixMilli(m.Start).Sub(date.Start).Abs() < 2*view.Day {
			date.Meeting = m.ID
		}
	}
	for _, voter := range p.Voters {
		vote, voted := proposals.Voted(p.ID, voter)
		m, _ := v.State.People.Members.Get(voter)
		marks := proposals.MarkingOf(vote).Marks
		comes := voted && (poll.Encrypted() || (winner < len(marks) && marks[winner] != tally.TimeNo))
		if comes && voter != v.Me.ID && v.State.People.InGoodStanding(m) {
			date.Secretary = voter
			break
		}
	}
	return date, true
}

// MeetAsPolled calls a meeting at the time that won a poll, with the poll's title and with its text as the agenda.
type MeetAsPolled struct {
	Proposal  string `json:"proposal"`
	Time      string `json:"time,omitempty"` // when it starts, such as "18:00"; required if a whole day won
	Place     string `json:"place,omitempty"`
	Secretary string `json:"secretary,omitempty"` // a name or id; by default, someone who can come
}

func (cmd MeetAsPolled) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindProposal(a.State, cmd.Proposal)
	date, won := ChosenDateOf(a.View, p)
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
	agenda, _ := view.TextOf(a.Coop, p) // the title will do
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
