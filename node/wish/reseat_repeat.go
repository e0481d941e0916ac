package wish

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
	"coop/node/desk"
)

// RepeatProposal opens a new vote on a decision that was confirmed and then lost in a reversal. It has the same text,
// options and effects, the usual voting period, and belongs to no meeting.
type RepeatProposal struct {
	ID string `json:"id"` // the id of the lost proposal
}

func (cmd RepeatProposal) Records(a *Author) ([]Unsigned, error) {
	p, err := a.findLostDecision(cmd.ID)
	if err != nil {
		return nil, err
	}
	t := proposal.Terms{OpenBody: p.Body, Type: p.Type, Choices: p.Choices, Seats: p.Seats, Top: p.Top, Role: p.Role,
		Secret: p.Secret}
	if fill, elects := proposal.FillOf(t.Effects); elects {
		err = a.completeElection(&t, fill.Role)
	}
	if err := cmp.Or(err, a.checkEffectsApply(t.Effects), a.setDeadline(&t, 0)); err != nil {
		return nil, err
	}
	return a.openWithText(t, "")
}

func (a *Author) findLostDecision(typed string) (none desk.RevertedDecision, err error) {
	var found []desk.RevertedDecision
	for _, r := range a.CurrentReversals() {
		for _, p := range r.Decisions {
			listed := slices.ContainsFunc(found, func(o desk.RevertedDecision) bool { return o.ID == p.ID })
			if !listed && parse.MatchesID(p.ID, typed) && a.DecisionFate(r, p) == desk.FateLost {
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
