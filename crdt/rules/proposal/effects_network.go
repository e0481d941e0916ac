package proposal

import (
	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
)

// EffectNetwork creates, changes or closes the co-op's account with a network. Its body is a [network.Terms].
const EffectNetwork = "network"

var networkEffects = addedBy(member.Networks, map[string]effectSpec{
	EffectNetwork: withBody(effectSpec{rule: Governance, apply: decideNetwork, describe: describeNetwork},
		network.Terms.Check),
})

func decideNetwork(on Subjects, p Proposal, e Effect) error {
	return on.Network.Decide(on.People, on.Ledger, p.ID, BodyOf[network.Terms](e))
}

func describeNetwork(_ *ledger.State, e Effect) *reason.Reason {
	t := BodyOf[network.Terms](e)
	if t.NetworkUnit == "" || amount.Same(t.Unit, t.NetworkUnit) {
		return describeTerms(t)
	}
	return reason.New("does/network-rate", t.Unit, t.NetworkUnit, describeTerms(t))
}

func describeTerms(t network.Terms) *reason.Reason {
	limit := reason.Amount{N: t.Limit, Unit: t.Unit}
	switch {
	case t.KeepsLimit && t.KeepsDelegates:
		return reason.New("does/network-same", t.Name)
	case t.KeepsLimit:
		return reason.New("does/network-delegates", t.Name, t.Delegates)
	case t.Limit == 0:
		return reason.New("does/network-close", t.Name, t.Delegates)
	case t.KeepsDelegates:
		return reason.New("does/network-limit", t.Name, limit)
	}
	return reason.New("does/network", t.Name, limit, t.Delegates)
}
