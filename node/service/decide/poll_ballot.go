package decide

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/internal/input"
	"coop/node/view"
)

// CastBallot casts this member's ballot in a poll of any type, replacing any earlier one.
type CastBallot struct {
	Proposal string `json:"proposal"` // the id of the proposal, or a prefix of it
	// one fixed answer, such as "consent"; or options, each by name or as "#N". They are in order of preference for
	// rank and elect. Score, dot and time take OPTION=N, and so does rank for equal ranks. "none" marks no option
	Choices []string `json:"choices"`
	Reason  string   `json:"reason,omitempty"` // an explanation that all members can read
	// the revision that the voter read. If it is set and the motion was amended since, the ballot is refused
	Revision int `json:"revision,omitempty"`
}

func (cmd CastBallot) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	poll, why := a.State.Proposals.PollOf(p.ID), text.Line(cmd.Reason)
	if cmd.Revision != 0 && cmd.Revision != int(poll.Revision) {
		if !poll.Type.Motion() {
			return nil, reason.New("vote/option-added")
		}
		return nil, reason.New("vote/amended")
	}
	marks, err := newBallotReader(a, poll).Marks(cmd.Choices)
	if err != nil {
		return nil, err
	}
	if poll.Type.Stance(marks) == tally.InFavour || len(poll.Choices) > 0 {
		err = checkRulesKnown(proposal.AllEffects(p.Effects, poll.Choices)...)
	}
	err = cmp.Or(err, CheckEntitled(a.View, p), poll.CheckBallot(marks, why))
	if err := cmp.Or(err, checkVotingGoesOn(a, p), checkStillStanding(a, poll, marks)); err != nil {
		return nil, err
	}
	if poll.Procedure.Secret {
		return secretBallot(a, p.ID, a.Me.ID, marks, why)
	}
	kind, body := poll.BallotRecord(poll.Revision, marks, why)
	return []command.Unsigned{{Kind: kind, Body: body}}, nil
}

func newBallotReader(a *command.Author, poll proposal.Poll) input.BallotReader {
	return input.BallotReader{Poll: poll, Names: ChoiceNames(a.Labels(), poll.Choices, FormatSlot)}
}
