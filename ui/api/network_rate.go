package api

import (
	"strings"

	"coop/crdt/amount"
	"coop/crdt/member"
	"coop/crdt/network"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/internal/outside"
	"coop/node/wish"
)

// warnOfUnstatedRate says that a proposal would trade unlike units one for one, if the co-op's rules cannot state that.
// The network's unit is then only in the command's membership code, and not in the proposal.
func warnOfUnstatedRate(v *View, w wish.Wish, out *Made) {
	p, ok := v.State.Proposals.Proposals.Get(out.ID)
	if !ok || v.State.People.Has(member.NetworkUnits) {
		return
	}
	m, err := outside.ParseMembership(membershipCodeOf(w))
	if err != nil || m.Unit == "" {
		return
	}
	for _, e := range p.Effects {
		if e.Kind != proposal.EffectNetwork {
			continue
		}
		if unit := proposal.BodyOf[network.Terms](e).Unit; !amount.Same(unit, m.Unit) {
			out.Warnings = append(out.Warnings, v.localize(reason.New("outside/rate-needs-rules", unit, m.Unit)))
		}
	}
}

// membershipCodeOf returns the code of the network that a command proposes to join, or "".
func membershipCodeOf(w wish.Wish) string {
	switch w := w.(type) {
	case wish.ProposeNetwork:
		return w.Code
	case checkedProposal:
		for _, effect := range w.Effects {
			if details, ok := strings.CutPrefix(effect, proposal.EffectNetwork+":"); ok {
				code, _, _ := strings.Cut(details, ",")
				return code
			}
		}
		for _, c := range w.Changes {
			if codes := c.Fields["code"]; c.Kind == proposal.EffectNetwork && len(codes) > 0 {
				return codes[0]
			}
		}
	}
	return ""
}
