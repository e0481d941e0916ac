package facts

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// networkCautions warns of what a vote on the terms with a network would do besides, and in the network itself of a
// vote that another delegate has cast.
func networkCautions(v *desk.View, p proposal.Proposal) (all []*reason.Reason) {
	for _, e := range p.Effects {
		if e.Kind == proposal.EffectNetwork {
			all = append(all, termsCautions(v, proposal.BodyOf[network.Terms](e))...)
		}
	}
	if shared := v.SharedVoteWarning(p.ID); shared != nil {
		all = append(all, shared)
	}
	return all
}

func termsCautions(v *desk.View, t network.Terms) (all []*reason.Reason) {
	link, _ := v.State.Network.Link()
	if t.Limit == 0 && !t.KeepsLimit {
		if warning := v.LeavingWarning(); warning != nil {
			all = append(all, warning)
		}
	}
	for _, id := range t.Delegates {
		if !t.KeepsDelegates && t.ID == link.Terms.ID && slices.Contains(link.Former, id) {
			all = append(all, reason.New("caution/network-former", id))
		}
	}
	return all
}
