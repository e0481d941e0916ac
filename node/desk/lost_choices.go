package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
)

// This file has the tasks of kind [TaskRedo] about baskets and votes. Members make those away from the others, often on
// a phone, and have stopped looking by the time that they are refused or replaced.

func castsVote(kind string) bool {
	return kind == proposal.KindCast || kind == proposal.KindBallot || kind == proposal.KindSecretBallot
}

// isChoice reports whether a kind of record saves a basket or casts a vote.
func isChoice(kind string) bool { return savesBasket(kind) || castsVote(kind) }

// refusedChoice describes a basket or a vote that was rejected. It returns nil if nothing was lost by that, or another
// task says so.
func (v *View) refusedChoice(l lostAct) (what *reason.Reason, about record.ID) {
	if castsVote(l.Kind) {
		about = proposal.VotedOn(l.Record)
		problem, _ := v.State.Problem(l.ID)
		_, voided := problem.VoidedConsent()
		if !v.State.Proposals.Proposals.Has(about) || (voided && v.awaitsConsent(l.ID, about)) {
			return nil, about
		}
		return reason.New("task/vote-refused", about, l.why), about
	}
	about, _ = order.NamedBy(l.Record)
	o, found := v.State.Orders.Orders.Get(about)
	if !found {
		return nil, about
	}
	if l.Kind == order.KindLines && l.why.Code == codeOrderClosed {
		b, _ := decodeFields[order.LinesBody](l.Record)
		if v.lateChanges(o, l.owner, []order.LinesBody{b}) == nil {
			return nil, about // a buyer has entered it
		}
	}
	if l.why.Code == codeOrderClosed {
		return reason.New("task/basket-late", o.Title), about
	}
	return reason.New("task/basket-refused", o.Title, l.why), about
}

// addRefusedChoices adds one task for each order or proposal in which the user's latest choice was rejected.
func (v *View) addRefusedChoices(list *TaskList, lost []lostAct) {
	told := map[order.Key]bool{}
	for _, l := range slices.Backward(lost) {
		what, about := v.refusedChoice(l)
		key := order.Key{In: about, Of: l.owner}
		if what != nil && !told[key] {
			told[key] = true
			list.add(Task{What: what, About: about, Dismiss: dismissKey(TaskRedo, l.ID)})
		}
	}
}

// addOvertakenVotes adds the user's votes that were accepted, but are not the ones that count.
func (v *View) addOvertakenVotes(list *TaskList) {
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
			vote, what := v.overtakenVote(p)
			if what != nil && v.Now.Sub(time.UnixMilli(vote.Time)) <= reversalTasksFor {
				list.add(Task{What: what, About: p.ID, Dismiss: dismissKey(TaskRedo, vote.ID)})
			}
		}
	}
}

// overtakenVote returns the user's newest vote on p, and why it does not count. The reason is nil if it does, if the
// counted one says the same, or if the result was certain without it.
func (v *View) overtakenVote(p proposal.Proposal) (newest proposal.Vote, why *reason.Reason) {
	s := v.State.Proposals
	ballot, _ := s.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: v.Me.ID})
	for i, vote := range ballot.Votes {
		if i == 0 || vote.Time >= newest.Time || v.inPast(newest.ID, vote.ID) {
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
