package computer

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/peers"
	"coop/node/view"
)

// refusedChoice describes a basket or a vote that was rejected. It returns nil if nothing was lost by that, or another
// task says so.
func refusedChoice(v *view.View, l peers.LostAct) (what *reason.Reason, about record.ID) {
	if peers.CastsVote(l.Kind) {
		about = proposal.VotedOn(l.Record)
		problem, _ := v.State.Problem(l.ID)
		_, voided := problem.VoidedConsent()
		if !v.State.Proposals.Proposals.Has(about) || (voided && decide.AwaitsConsent(v, l.ID, about)) {
			return nil, about
		}
		return reason.New("task/vote-refused", about, l.Why), about
	}
	about, _ = order.NamedBy(l.Record)
	o, found := v.State.Orders.Orders.Get(about)
	if !found {
		return nil, about
	}
	if l.Kind == order.KindLines && l.Why.Code == peers.CodeOrderClosed {
		b, _ := view.DecodeFields[order.LinesBody](l.Record)
		if orders.LateChanges(v, o, l.Owner, []order.LinesBody{b}) == nil {
			return nil, about // a buyer has entered it
		}
	}
	if l.Why.Code == peers.CodeOrderClosed {
		return reason.New("task/basket-late", o.Title), about
	}
	return reason.New("task/basket-refused", o.Title, l.Why), about
}

// orderHasEnded reports whether l saves a basket in an order that is over, so that nobody can repeat it. A basket that
// arrived only after the settlement is an exception, because its author could not be told any earlier.
func orderHasEnded(v *view.View, l peers.LostAct) bool {
	if !peers.SavesBasket(l.Kind) || l.Why.Code == peers.CodeOrderSettled {
		return false
	}
	id, _ := order.NamedBy(l.Record)
	o, _ := v.State.Orders.Orders.Get(id)
	return o.Status.Final()
}

// addRefusedChoices adds one task for each order or proposal in which the user's latest choice was rejected.
func addRefusedChoices(v *view.View, list *view.TaskList, lost []peers.LostAct) {
	told := map[order.Key]bool{}
	for _, l := range slices.Backward(lost) {
		what, about := refusedChoice(v, l)
		key := order.Key{In: about, Of: l.Owner}
		if what != nil && !told[key] {
			told[key] = true
			list.Add(view.Task{What: what, About: about, Dismiss: view.DismissKey(TaskRedo, l.ID)})
		}
	}
}

// addOvertakenVotes adds the user's votes that were accepted, but are not the ones that count.
func addOvertakenVotes(v *view.View, list *view.TaskList) {
	troubles, _ := v.Coop.Troubles()
	seen := map[record.ID]bool{}
	for _, t := range troubles {
		if t.Person != v.Me.ID || (t.Kind != coop.TroubleVotes && t.Kind != coop.TroubleLate) {
			continue
		}
		for _, id := range append([]record.ID{t.ID}, t.Others...) {
			ref, _ := v.Coop.History().Find(id)
			act, _ := coop.Unwrap(v.Load(ref))
			p, found := v.State.Proposals.Proposals.Get(proposal.VotedOn(act))
			if !found || seen[p.ID] {
				continue
			}
			seen[p.ID] = true
			vote, what := overtakenVote(v, p)
			if what != nil && v.Now.Sub(time.UnixMilli(vote.Time)) <= peers.ReversalTasksFor {
				list.Add(view.Task{What: what, About: p.ID, Dismiss: view.DismissKey(TaskRedo, vote.ID)})
			}
		}
	}
}

// overtakenVote returns the user's newest vote on p, and why it does not count. The reason is nil if it does, if the
// counted one says the same, or if the result was certain without it.
func overtakenVote(v *view.View, p proposal.Proposal) (newest proposal.Vote, why *reason.Reason) {
	s := v.State.Proposals
	ballot, _ := s.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: v.Me.ID})
	for i, vote := range ballot.Votes {
		if i == 0 || vote.Time >= newest.Time || v.InPast(newest.ID, vote.ID) {
			newest = vote
		}
	}
	counted, voted := s.Voted(p.ID, v.Me.ID)
	poll := s.PollOf(p.ID)
	wasClosed := len(p.Closers) > 0 || poll.Closed != (record.ID{}) || poll.Meeting != (record.ID{})
	switch {
	case voted && slices.Equal(s.MarkingOf(counted).Marks, s.MarkingOf(newest).Marks):
	case newest.Late && wasClosed:
		why = reason.New("task/vote-late", p.ID)
	case voted && !newest.Late:
		why = reason.New("task/vote-replaced", p.ID)
	}
	return newest, why
}
