package activity

import (
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

var proposalWriters = map[string]writer{
	proposal.KindOpen: rarely(func(a *Actor) any {
		b := proposal.OpenBody{Title: "Let us", Effects: a.anyEffect(tally.TypeSimple), ClosesAt: a.Now + day}
		return a.openBody(proposal.KindOpen, proposal.Terms{OpenBody: b, Type: tally.TypeSimple})
	}),
	proposal.KindWithdraw: rarely(on(openPolls, func(_ *Actor, p proposal.Poll) any {
		return proposal.NameBody{Proposal: p.ID}
	})),
	proposal.KindCast: on(openPolls, func(a *Actor, p proposal.Poll) any {
		return proposal.CastBody{Proposal: p.ID, Option: oneOf(a, proposal.Yes, proposal.No, proposal.Abstain)}
	}),
	proposal.KindClose: on(openPolls, func(_ *Actor, p proposal.Poll) any {
		return proposal.CloseBody{Proposals: []record.ID{p.ID}}
	}),
}
