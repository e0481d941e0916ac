package decide

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/internal/input"
	"coop/node/view"
)

// readPollChange returns the poll that a record manages and what the record does, or nil for other records.
func readPollChange(r *record.Record) (poll record.ID, what *reason.Reason) {
	var ok bool
	switch r.Kind {
	case proposal.KindExtend:
		b, valid := view.DecodeFields[proposal.ExtendBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/extends", b.Poll, time.UnixMilli(b.ClosesAt))
	case proposal.KindWithdrawPoll:
		b, valid := view.DecodeFields[proposal.WithdrawBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/withdraws-poll", b.Poll)
	case proposal.KindAddOption:
		b, valid := view.DecodeFields[proposal.OptionBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/adds-option", b.Poll)
	case proposal.KindRemind:
		b, valid := view.DecodeFields[proposal.RemindBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/reminds-voters", b.Poll)
	case proposal.KindSecond:
		b, valid := view.DecodeFields[proposal.SecondBody](r)
		poll, ok, what = b.Poll, valid, reason.New("record/seconds", b.Poll)
		if b.Cancel {
			what = reason.New("record/cancels-change", b.Poll)
		}
	}
	if !ok {
		return record.ID{}, nil
	}
	return poll, what
}

// notifyPollChange reports a change that took effect. A withdrawal is reported as the poll's outcome instead.
func notifyPollChange(r *view.Notifier, n view.Notification, signed *record.Record) {
	id, _ := readPollChange(signed)
	p, _ := r.State.Proposals.Proposals.Get(id)
	changes := r.State.Proposals.PollOf(id).Procedure.Changes
	switch i := slices.IndexFunc(changes, func(c proposal.Change) bool { return c.Record == n.ID }); {
	case i < 0:
	case changes[i].Kind == proposal.KindExtend:
		r.Notify(n, view.WhyAll, id, reason.New("news/extended", id, time.UnixMilli(changes[i].ClosesAt)))
	case changes[i].Kind == proposal.KindAddOption:
		r.Notify(n, view.WhyAll, id, reason.New("news/option-added", n.By, id))
	case changes[i].Kind == proposal.KindRemind && r.State.Proposals.Asked(p, r.Me.ID):
		r.Notify(n, view.WhyDue, id, reason.New("news/reminded", n.By, id))
	}
}

// PendingChange returns the change of p that waits for a second member, and whether the user could be that member.
// The change is zero if there is none.
func PendingChange(v *view.View, p proposal.Proposal) (c proposal.Change, maySecond bool) {
	people, proposals := v.State.People, v.State.Proposals
	c = proposals.PollOf(p.ID).Procedure.Request
	if c.Kind == "" || proposals.Manageable(people, p, p.Author, c.Kind) != nil {
		return proposal.Change{}, false
	}
	return c, proposals.CheckSeconder(people, p, v.Me) == nil
}

func secondTasks(v *view.View) (list view.TaskList) {
	for _, p := range v.OpenProposals() {
		if c, maySecond := PendingChange(v, *p); maySecond {
			what := reason.New("task/second-withdrawal", p.Author, p.ID)
			if c.Kind == proposal.KindExtend {
				what = reason.New("task/second-extension", p.Author, p.ID)
			}
			key := view.DismissKey(TaskSecondChange, c.Record)
			list.Add(view.Task{What: what, Proposal: p, Dismiss: key})
		}
	}
	return list
}

// describeRevote words the task of someone who voted on an earlier revision of a poll.
func describeRevote(v *view.View, id record.ID) *reason.Reason {
	if v.State.Proposals.PollOf(id).Type.Motion() {
		return reason.New("task/vote-again", id)
	}
	return reason.New("task/vote-on-option", id)
}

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

// RemindVoters notifies those who have not voted on one of this member's open proposals.
type RemindVoters struct {
	Proposal string `json:"proposal"`
}

// reminderPause is the least time between two reminders about one poll.
const reminderPause = 12 * time.Hour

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

// notifyObjection tells the author of a motion about a ballot that objects to it, blocks it or vetoes it. The
// notification goes when the voter replaces the ballot.
func notifyObjection(r *view.Notifier, n view.Notification, ballot *record.Record) {
	b, _ := view.DecodeFields[proposal.BallotBody](ballot)
	s := r.State.Proposals
	p, ok := s.Proposals.Get(b.Poll)
	if !ok || p.Author != r.Me.ID {
		return
	}
	vote, voted := s.LastVote(p.ID, n.By)
	if voted && vote.ID == n.ID && s.PollOf(p.ID).Type.Stance(s.MarkingOf(vote).Marks) == tally.Blocking {
		r.Notify(n, view.WhyYours, p.ID, reason.New("news/objected", n.By, p.ID))
	}
}
