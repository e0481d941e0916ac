package decide

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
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
