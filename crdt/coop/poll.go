package coop

import "coop/crdt/proposal"

// pollRules is the [module] for polls.
type pollRules struct{ noRules }

func (pollRules) kinds() map[string]kind {
	return map[string]kind{
		proposal.KindPoll: {act: (*step).applyProposal, body: proposal.PollBody{}},
	}
}
