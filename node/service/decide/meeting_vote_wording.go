package decide

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/internal/wording"
	"coop/node/view"
)

// amendmentVote is a meeting's vote on changing a motion's text from base to proposed.
type amendmentVote struct {
	id             record.ID
	number         int    // among those of its meeting
	stage          string // see [stageOfVote]
	base, proposed string
	unread         bool // whether one of the texts cannot be read
	answered       bool // whether an officer has amended the motion since the latest result
}

// amendmentVotes returns the votes on the amendments to a motion, in the order of opening. Those that a meeting
// decided before it postponed the motion follow.
func amendmentVotes(v *view.View, state *coop.Acts, motion proposal.Proposal) (all []amendmentVote) {
	s, poll := state.Proposals, state.Proposals.PollOf(motion.ID)
	for _, id := range s.PollsOfMeeting(poll.Meeting) {
		if s.AmendedBy(id) != motion.ID {
			continue
		}
		vote, _ := s.Proposals.Get(id)
		item, _ := s.Items.Get(id)
		base, noBase := TextOfRevision(v, motion, int64(s.PollOf(id).Declared.Amends))
		proposed, unread := view.TextOf(v.Coop, vote)
		all = append(all, amendmentVote{
			id: id, number: len(all) + 1, stage: stageOfVote(state, vote), base: base, proposed: proposed,
			unread:   cmp.Or(noBase, unread) != nil,
			answered: amendedSince(v, poll, cmp.Or(item.Count.Record, item.Close.Record, vote.Decided)),
		})
	}
	if before, ok := s.Proposals.Get(poll.Follows); ok && s.PollOf(before.ID).Next == motion.ID {
		for _, a := range amendmentVotes(v, state, before) {
			item, _ := s.Items.Get(a.id)
			if a.stage == "carried" || a.stage == "defeated" {
				a.answered = a.answered || amendedSince(v, poll, cmp.Or(item.Count.Record, item.Close.Record, a.id))
				all = append(all, a)
			}
		}
	}
	return all
}

// isIn reports whether a text has every paragraph that the amendment adds, and none that it removes.
func (v amendmentVote) isIn(text string) bool {
	const inBase, inProposed, inText = 0, 1, 2
	paragraphs := map[string][3]bool{}
	changes := false
	adds := false
	for n, whole := range []string{v.base, v.proposed, text} {
		for line := range strings.Lines(whole) {
			if line = strings.TrimSpace(line); line != "" {
				found := paragraphs[line]
				found[n] = true
				paragraphs[line] = found
			}
		}
	}
	for _, found := range paragraphs {
		if found[inBase] != found[inProposed] {
			changes, adds = true, adds || found[inProposed]
			if found[inText] != found[inProposed] {
				return false
			}
		}
	}
	if changes && !adds { // a paragraph that was reworded is not removed
		_, changes = wording.MergeParagraphs(v.base, text, v.proposed)
	}
	return !v.unread && (changes || (text == v.proposed && text != v.base))
}

// missingFrom reports whether the amendment was carried, but nobody has worked it into a text.
func (v amendmentVote) missingFrom(text string) bool {
	return v.stage == "carried" && !v.answered && !v.isIn(text)
}

// wronglyIn reports whether a text has a defeated amendment, and none of the other votes has carried that change.
func (v amendmentVote) wronglyIn(text string, others []amendmentVote) bool {
	return v.stage == "defeated" && v.isIn(text) && !slices.ContainsFunc(others, func(o amendmentVote) bool {
		return o.stage == "carried" && v.isIn(o.proposed) && !v.isIn(o.base)
	})
}

// WordingDoubts returns where the text of a meeting's motion disagrees with the votes on its amendments, or with its
// amounts. For the vote on an amendment, it returns what concerns that amendment. What [FloorTextOf] asks an
// officer to record is no doubt yet.
func WordingDoubts(v *view.View, p proposal.Proposal) (all []*reason.Reason) {
	s := v.State.Proposals
	motion, _ := s.Proposals.Get(cmp.Or(s.AmendedBy(p.ID), p.ID))
	if poll := s.PollOf(motion.ID); !poll.Declared.Applies || !poll.Type.Motion() ||
		(motion.Status != proposal.StatusOpen && motion.Status != proposal.StatusPassed) {
		return nil
	}
	text, unread := view.TextOf(v.Coop, motion)
	if unread != nil || FloorTextOf(v, &v.State.Acts, motion).Carried > 0 {
		return nil
	}
	votes := amendmentVotes(v, &v.State.Acts, motion)
	for _, vote := range votes {
		switch {
		case p.ID != motion.ID && p.ID != vote.id:
		case vote.stage != "carried" && s.Suspended(s.PollOf(vote.id)) && vote.isIn(text):
			all = append(all, reason.New("doubt/amendment-disputed", vote.number))
		case vote.wronglyIn(text, votes):
			all = append(all, reason.New("doubt/amendment-kept", vote.number))
		case vote.missingFrom(text):
			all = append(all, reason.New("doubt/amendment-omitted", vote.number))
		}
	}
	for _, e := range p.Effects {
		if sum := e.AmendableAmount(); sum.N > 0 && !statesAmount(v, text, sum) && onceStated(v, p, sum) {
			all = append(all, reason.New("doubt/amount-kept", sum))
		}
	}
	return all
}

// onceStated reports whether an earlier text of a motion seems to state an amount, also before a postponement.
func onceStated(v *view.View, p proposal.Proposal, sum reason.Amount) bool {
	s, poll := v.State.Proposals, v.State.Proposals.PollOf(p.ID)
	for n := range len(poll.Revisions) + 1 {
		if text, _ := TextOfRevision(v, p, int64(n+1)); statesAmount(v, text, sum) {
			return true
		}
	}
	before, follows := s.Proposals.Get(poll.Follows)
	return follows && s.PollOf(before.ID).Next == p.ID && onceStated(v, before, sum)
}

// AmountsStillNamed returns the amounts that a meeting has lowered, but that the wording of p still seems to state.
func AmountsStillNamed(v *view.View, p proposal.Proposal) (all []reason.Amount) {
	item, _ := v.State.Proposals.Items.Get(p.ID)
	for n, e := range p.Effects[:min(len(p.Effects), len(item.Amounts))] {
		if sum := e.AmendableAmount(); sum.N != item.Amounts[n] {
			sum.N = item.Amounts[n]
			if text, _ := view.TextOf(v.Coop, p); statesAmount(v, p.Title+"\n"+text, sum) {
				all = append(all, sum)
			}
		}
	}
	return all
}

func statesAmount(v *view.View, text string, sum reason.Amount) bool {
	unit, ok := v.State.People.Unit(sum.Unit)
	return ok && wording.StatesNumber(text, sum.N/unit.Minor())
}
