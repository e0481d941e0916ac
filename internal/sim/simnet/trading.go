package simnet

import (
	"cmp"
	"math/rand/v2"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

// cheat is the behaviour of the liars in a world with [Config.Trading]. Beyond the given lie, they write records of
// rules version 2 that the rules may reject, such as sales of what is gone, and try the [pollCheats].
func cheat(n *Node) {
	if n.w.chance(0.3) {
		pollCheats[n.w.IntN(len(pollCheats))](n)
		n.w.Stats.Lies++
	} else if kind, body, ok := n.actor().Next(func(string, []byte) bool { return true }); ok {
		n.w.Stats.Lies++
		n.writeUnchecked(kind, body)
	}
}

func (n *Node) actor() *activity.Actor {
	s := n.coop.State()
	me, _ := s.People.Author(n.device())
	random := rand.New(rand.NewPCG(n.w.Uint64(), 0))
	return &activity.Actor{State: s, Rand: random, Me: me, Key: n.key, Now: n.clock().UnixMilli()}
}

// trade makes n's user do something that needs rules version 2, or else work towards adopting them.
func (w *World) trade(n *Node) {
	a := n.actor()
	switch {
	case a.People.Rules < member.Rules:
		w.campaign(n, a, proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules})
	case a.Ledger.Levies.Len() == 0:
		w.campaign(n, a, activity.Setup(a.People, n.clock())...)
	case w.chance(0.3) && w.runBoard(n, a):
	case w.chance(0.3):
		w.rigMeeting(n)
	case n.lie != nil && w.chance(0.5):
		cheat(n)
	case w.chance(0.05):
		w.campaign(n, a, a.Effect())
	default:
		// Deadlines are left to the replica, as on a real node.
		kind, body, ok := a.Next(func(kind string, body []byte) bool {
			return !coop.IsAutomatic(kind) && n.permit(kind, body) == nil
		})
		if ok && n.write(kind, body) != (record.ID{}) {
			w.Stats.Trades++
		}
	}
}

// campaign votes for an open proposal that has the same kind of effects, or else opens one.
func (w *World) campaign(n *Node, a *activity.Actor, effects ...proposal.Effect) {
	vote := func(id record.ID) {
		n.write(proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: id, Option: proposal.Yes}))
	}
	for _, p := range n.coop.OpenProposals() {
		if _, voted := a.Proposals.Voted(p.ID, a.Me.ID); p.Title == effects[0].Kind && !voted {
			vote(p.ID)
			return
		}
	}
	kind, body, err := proposal.OpenRecord(a.People, a.Me.ID, proposal.OpenBody{
		Title: effects[0].Kind, Rule: proposal.RuleFor(effects), Effects: effects, ClosesAt: a.Now + 1,
	})
	if err == nil {
		vote(n.write(kind, body))
	}
}

// checkTrading checks the invariants of rules version 2 on one node.
func (n *Node) checkTrading(s *coop.State, all bool) {
	err := activity.CheckMoney(&s.Acts)
	if err == nil && all {
		err = cmp.Or(activity.Check(n.coop), checkBallots(&s.Acts), activity.CheckBoards(&s.Acts))
	}
	if err != nil {
		n.w.fail(RuleTrade, "%s: %v", n.name, err)
	}
}
