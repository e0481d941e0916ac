package decide

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/tellers"
	"coop/node/view"
)

// RepeatProposal opens a new vote on a decision that was confirmed and then lost in a reversal. It has the same text,
// options and effects, the usual voting period, and belongs to no meeting.
type RepeatProposal struct {
	ID string `json:"id"` // the id of the lost proposal
}

func (cmd RepeatProposal) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := findLostDecision(a, cmd.ID)
	if err != nil {
		return nil, err
	}
	t := proposal.Terms{OpenBody: p.Body, Type: p.Type, Choices: p.Choices, Seats: p.Seats, Top: p.Top, Role: p.Role,
		Secret: p.Secret}
	if fill, elects := proposal.FillOf(t.Effects); elects {
		err = completeElection(a, &t, fill.Role)
	}
	if err := cmp.Or(err, CheckEffectsApply(a, t.Effects), SetDeadline(a, &t, 0)); err != nil {
		return nil, err
	}
	return OpenWithText(a, t, "")
}

func findLostDecision(a *command.Author, typed string) (none view.RevertedDecision, err error) {
	var found []view.RevertedDecision
	for _, r := range tellers.CurrentReversals(a.View) {
		for _, p := range r.Decisions {
			listed := slices.ContainsFunc(found, func(o view.RevertedDecision) bool { return o.ID == p.ID })
			if !listed && parse.MatchesID(p.ID, typed) && tellers.DecisionFate(a.View, r, p) == tellers.FateLost {
				found = append(found, p)
			}
		}
	}
	switch len(found) {
	case 0:
		return none, reason.New("reversal/no-decision", typed)
	case 1:
		return found[0], nil
	}
	return none, reason.New("id/several", typed, len(found))
}
