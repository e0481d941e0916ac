package decide

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/internal/input"
	"coop/node/view"
)

// findManaged returns a proposal for which the user may write a record of the given kind.
func findManaged(a *command.Author, typed, kind string) (proposal.Proposal, error) {
	p, err := view.FindProposal(a.State, typed)
	if err != nil {
		return p, err
	}
	return p, a.State.Proposals.Manageable(a.State.People, p, a.Me.ID, kind)
}

// ExtendProposal moves the deadline of one of this member's open proposals. If others have voted on it and it has
// effects, one of them must agree. See [SecondChange].
type ExtendProposal struct {
	Proposal string `json:"proposal"`
	Days     int    `json:"days,omitempty"`   // added to the deadline, or to the present time if that is later
	Closes   string `json:"closes,omitempty"` // the new deadline in place of days, such as "2027-01-14 18:00"
	Note     string `json:"note,omitempty"`   // an explanation that all members can read
}

func (cmd ExtendProposal) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := findManaged(a, cmd.Proposal, proposal.KindExtend)
	b, now := proposal.ExtendBody{Poll: p.ID, Note: text.Line(cmd.Note)}, a.Now.UnixMilli()
	switch err = cmp.Or(err, a.CheckClock()); {
	case err != nil:
	case cmd.Days < 0, (cmd.Days == 0) == (cmd.Closes == ""):
		err = reason.New("deadline/days-or-time")
	case cmd.Days > proposal.MaxDays:
		err = reason.New("manage/too-late", proposal.MaxDays)
	case cmd.Days > 0:
		b.ClosesAt = time.UnixMilli(max(p.ClosesAt, now)).AddDate(0, 0, cmd.Days).UnixMilli()
	default:
		if b.ClosesAt, err = input.Deadline(cmd.Closes); err == nil && b.ClosesAt <= now {
			err = reason.New("manage/not-later")
		}
	}
	return command.FieldRecord(proposal.KindExtend, b), err
}

// SecondChange agrees to an author's request to extend or withdraw their proposal.
type SecondChange struct {
	Proposal string `json:"proposal"`
	Request  string `json:"request,omitempty"` // the full id of the request that the user saw; any other is refused
	Cancel   bool   `json:"cancel,omitempty"`  // takes back the user's own request instead
}

func (cmd SecondChange) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindProposal(a.State, cmd.Proposal)
	request := a.State.Proposals.PollOf(p.ID).Procedure.Request.Record
	if err == nil && cmd.Request != "" && cmd.Request != request.String() {
		err = reason.New("manage/no-request")
	}
	b := proposal.SecondBody{Poll: p.ID, Request: request, Cancel: cmd.Cancel}
	return command.FieldRecord(proposal.KindSecond, b), err
}

// AddOption adds an option to one of this member's open polls. See [PollOption] for its fields.
type AddOption struct {
	Proposal string `json:"proposal"`
	Text     string `json:"text,omitempty"`
	When     string `json:"when,omitempty"`
	Person   string `json:"person,omitempty"`
}

func (cmd AddOption) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := findManaged(a, cmd.Proposal, proposal.KindAddOption)
	if err != nil {
		return nil, err
	}
	typed := PollOption{Text: cmd.Text, When: cmd.When, Person: cmd.Person}
	c, err := readOption(a, typed, a.State.Proposals.PollOf(p.ID).Type)
	b := proposal.OptionBody{Poll: p.ID, Text: c.Text, From: c.From, Until: c.Until, Person: c.Person}
	return command.FieldRecord(proposal.KindAddOption, b), err
}

// reminderPause is the least time between two reminders about one poll.
const reminderPause = 12 * time.Hour

// RemindVoters notifies those who have not voted on one of this member's open proposals.
type RemindVoters struct {
	Proposal string `json:"proposal"`
}

func (cmd RemindVoters) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := findManaged(a, cmd.Proposal, proposal.KindRemind)
	silent := func(voter record.ID) bool { return voter != a.Me.ID && a.State.Proposals.Asked(p, voter) }
	recent := func(c proposal.Change) bool { return a.Now.Sub(time.UnixMilli(c.Time)).Abs() < reminderPause }
	switch {
	case err != nil:
	case !slices.ContainsFunc(p.Voters, silent):
		err = reason.New("manage/all-voted")
	case slices.ContainsFunc(a.State.Proposals.PollOf(p.ID).Procedure.ChangesOf(proposal.KindRemind), recent):
		err = reason.New("manage/just-reminded", int(reminderPause.Hours()))
	}
	return command.FieldRecord(proposal.KindRemind, proposal.RemindBody{Poll: p.ID}), err
}
