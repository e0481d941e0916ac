package decide

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/command"
	"coop/node/view"
)

// ReorderItem moves a proposal within its meeting's agenda, as the chair or the secretary. Its amendments move with it.
type ReorderItem struct {
	Proposal string `json:"proposal"`
	Before   string `json:"before,omitempty"` // the proposal that it should precede; by default it goes to the end
}

func (cmd ReorderItem) Records(a *command.Author) ([]command.Unsigned, error) {
	s := a.State.Proposals
	p, err := view.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	b := proposal.OrderBody{Meeting: s.PollOf(p.ID).Meeting}
	if b.Meeting == (record.ID{}) {
		return nil, reason.New("room/no-item", p.ID)
	}
	b.Polls = slices.DeleteFunc(s.Agenda(b.Meeting), func(id record.ID) bool { return id == p.ID })
	place := len(b.Polls)
	if cmd.Before != "" {
		next, err := view.FindProposal(a.State, cmd.Before)
		if place = slices.Index(b.Polls, next.ID); place < 0 {
			return nil, cmp.Or(err, error(reason.New("room/not-on-agenda", next.ID)))
		}
	}
	b.Polls = slices.Insert(b.Polls, place, p.ID)
	return command.FieldRecord(proposal.KindOrder, b), nil
}

// putToMeeting opens the vote on an amendment to the item p. It has no effects, and comes before p.
func putToMeeting(
	a *command.Author, amendment Amendment, p proposal.Proposal, title string,
) ([]command.Unsigned, error) {
	poll := a.State.Proposals.PollOf(p.ID)
	if amendment.Status == AmendmentAccepted {
		return nil, reason.New("amend/accepted")
	}
	t := proposal.Terms{Type: tally.TypeSimple, Follows: p.ID, Meeting: poll.Meeting, Secret: poll.Procedure.Secret}
	if d, byBoard := proposal.DelegationOf(p.Effects); byBoard {
		t.Effects = []proposal.Effect{proposal.NewEffect(proposal.EffectByBoard, d)}
	}
	amendment = rebased(a.View, p, amendment)
	t.Title, t.Rule, t.ClosesAt = title, proposal.RuleFor(t.Effects), p.ClosesAt
	t.Amends = uint32(min(max(amendment.Base, 1), int64(poll.Revision)))
	return OpenWithText(a, t, amendment.Text)
}

// recordCarried amends a motion when an officer's signature has settled the vote on an amendment to it. If that needs
// their judgement, it returns nothing, and the officers get a task.
func recordCarried(a *command.Author, after *coop.Acts, vote record.ID) []command.Unsigned {
	motion, amends := after.Proposals.Proposals.Get(after.Proposals.AmendedBy(vote))
	m, _ := after.Meetings.Meetings.Get(after.Proposals.PollOf(vote).Meeting)
	floor := FloorTextOf(a.View, after, motion)
	if amends && m.Signs(a.Me.ID) && floor.Carried > 0 && !floor.Conflict && !floor.NeedsAmounts {
		if all, err := (AmendItem{Proposal: motion.ID.String(), Text: floor.Text}).Records(a); err == nil {
			return all
		}
	}
	return nil
}

// checkAmendmentsRecorded keeps a meeting from voting on a wording that it has already changed.
func checkAmendmentsRecorded(a *command.Author, p proposal.Proposal) error {
	if why := FloorTextOf(a.View, &a.State.Acts, p).Unrecorded(); why != nil {
		return why
	}
	return nil
}
