package activity

import (
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
)

// networkSetup makes the co-op both a member of a network and a network, so that it reaches the rules of both sides.
func networkSetup(people *member.State) []proposal.Effect {
	if !people.Has(member.Networks) {
		return nil
	}
	voters := people.Voters()
	return []proposal.Effect{
		proposal.NewEffect(proposal.EffectNetwork, termsWith(people, 900, voters[:min(len(voters), 2)]...)),
		{Kind: proposal.EffectBylaw, Name: member.MembersAre, Text: member.Coops},
	}
}

func termsWith(people *member.State, limit int64, delegates ...record.ID) network.Terms {
	return network.Terms{ID: record.ID{1}, Name: "Ring", Unit: people.Units[0].Code, Limit: limit,
		Delegates: record.SortIDs(append([]record.ID{}, delegates...))}
}

func networkTerms(a *Actor) any {
	t := termsWith(a.People, 300*a.Int64N(5), a.randomPerson(), a.Me.ID)
	t.Unit = a.unit()
	if a.People.Has(member.NetworkUnits) {
		t.NetworkUnit = oneOf(a, "", "hour", "point")
		t.KeepsLimit = a.chance(3)
		t.KeepsDelegates = a.chance(3)
	}
	return t
}

// carrier returns the outside account or the actor's own.
func (a *Actor) carrier() record.ID {
	link, _ := a.Network.Link()
	return oneOf(a, link.Account, a.Me.ID)
}

func openSteps(a *Actor) iter.Seq[ledger.Payment] { return a.Network.Open(a.Ledger, a.carrier()) }

func waitingRequests(a *Actor) iter.Seq[network.Request] {
	return slices.Values(a.Network.Requests(a.People))
}

// networkRequest asks for the actor's own money: a refund if they have an open step, or else a third step.
func networkRequest(a *Actor) any {
	link, _ := a.Network.Link()
	for p := range a.Network.Open(a.Ledger, a.Me.ID) {
		if p.To == link.Account && a.chance(2) {
			left := a.Ledger.Unreturned(p)
			return network.RequestBody{Key: p.ID, To: p.From, Amount: left, Refusal: network.NoAddress}
		}
	}
	return network.RequestBody{Key: record.ID{byte(a.IntN(80))}, To: oneOf(a, a.Me.ID, a.account()), Amount: a.amount()}
}

var networkWriters = map[string]writer{
	network.KindOnce: func(a *Actor) any {
		b := network.OnceBody{
			Key: record.ID{byte(a.IntN(40))}, From: a.carrier(), To: a.account(), Unit: a.unit(), Amount: a.amount(),
		}
		if a.chance(6) {
			b.Amount, b.Refusal = 0, network.NoAddress
		}
		return b
	},
	network.KindFinish: on(openSteps, func(a *Actor, p ledger.Payment) any {
		return network.FinishBody{Payment: p.ID, Refusal: oneOf(a, "", network.OverLimit)}
	}),
	network.KindRequest: networkRequest,
	network.KindAnswer: on(waitingRequests, func(a *Actor, r network.Request) any {
		return network.AnswerBody{Request: r.ID, Decline: a.chance(4)}
	}),
	network.KindHome: func(a *Actor) any { return network.Home{Coop: a.Me.ID, Scale: a.Uint32N(8)} },
	network.KindReport: func(a *Actor) any {
		p, _ := pick(a, recentPayments(a))
		return network.Report{
			AsOf: a.Uint64N(100), Peers: []network.Peer{{ID: record.ID{2}, Name: "Hill", Scale: 2}}, Limit: a.amount(),
			Votes: []string{"Dues"}, Unbooked: a.signedAmount(), Strays: []record.ID{p.ID},
		}
	},
}
