package decide

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/internal/wording"
	"coop/node/view"
)

// FloorText is a motion's text with the amendments that its meeting has carried, but no officer has recorded yet.
type FloorText struct {
	Carried   int    // how many such amendments there are, with defeated ones that must come out again
	Text      string // with all of them that fit
	Conflict  bool   // whether one changes a paragraph that has changed since it was proposed
	Undecided int    // how many amendments still await their vote

	NeedsAmounts bool // whether an officer must state the amounts, since an amendment has only a text
	undoes       bool // whether it takes out a defeated amendment
}

// FloorTextOf returns the [FloorText] of the motion p in the given state, which may be a trial's.
func FloorTextOf(v *view.View, state *coop.Acts, p proposal.Proposal) (t FloorText) {
	s := state.Proposals
	poll := s.PollOf(p.ID)
	if !poll.Declared.Applies || !s.AwaitsMeeting(p.ID) || s.Amendable(p) != nil ||
		proposal.Notice(state.People, p.Effects) > 0 {
		return t
	}
	return carriedText(v, state, p)
}

// carriedText is like [FloorTextOf], also for a motion that its meeting can no longer amend.
func carriedText(v *view.View, state *coop.Acts, p proposal.Proposal) (t FloorText) {
	votes := amendmentVotes(v, state, p)
	if votes == nil {
		return t
	}
	current, _ := view.TextOf(v.Coop, p) // one that cannot be read conflicts
	for _, vote := range votes {
		if vote.stage == "waiting" {
			t.Undecided++
		} else if !vote.answered && vote.wronglyIn(current, votes) {
			vote.base, vote.proposed, t.undoes = vote.proposed, vote.base, true
			t.add(current, vote)
		}
	}
	for _, vote := range votes {
		if vote.missingFrom(cmp.Or(t.Text, current)) {
			t.add(current, vote)
		}
	}
	hasAmount := func(e proposal.Effect) bool { return e.AmendableAmount().N > 0 }
	t.NeedsAmounts = t.Carried > 0 && slices.ContainsFunc(p.Effects, hasAmount)
	return t
}

// Unrecorded says what an officer must record before the vote on the motion, or returns nil.
func (t FloorText) Unrecorded() *reason.Reason {
	switch {
	case t.undoes:
		return reason.New("room/amendment-undone")
	case t.Carried > 0:
		return reason.New("room/amendment-carried")
	}
	return nil
}

// add applies the change of a vote to a motion with the text current.
func (t *FloorText) add(current string, vote amendmentVote) {
	t.Carried++
	if t.Carried == 1 {
		t.Text = current
	}
	if merged, ok := wording.MergeParagraphs(vote.base, t.Text, vote.proposed); ok && !vote.unread {
		t.Text = merged
	} else {
		t.Conflict = true
	}
}

// AmendmentAtMeeting returns what the meeting of p has done with an amendment: "waiting", "carried", "defeated", or ""
// if it was not put to a vote. A vote does not name its amendment, so they are matched by their texts.
func AmendmentAtMeeting(v *view.View, p proposal.Proposal, a Amendment) (stage string) {
	s := v.State.Proposals
	motion := s.PollOf(p.ID)
	if !motion.Declared.Applies || a.Status == AmendmentAccepted {
		return ""
	}
	for _, id := range s.PollsOfMeeting(motion.Meeting) {
		vote, _ := s.Proposals.Get(id)
		if s.AmendedBy(id) != p.ID || !votesOnAmendment(v, vote, p, a) {
			continue
		}
		if now := stageOfVote(&v.State.Acts, vote); now == "carried" {
			return now
		} else if now == "waiting" || stage == "" {
			stage = now
		}
	}
	return stage
}

// stageOfVote is [AmendmentAtMeeting] for one vote.
func stageOfVote(state *coop.Acts, vote proposal.Proposal) string {
	switch poll := state.Proposals.PollOf(vote.ID); {
	case vote.Status == proposal.StatusWithdrawn || poll.LeftUndecided():
		return ""
	case state.Proposals.AwaitsMeeting(vote.ID):
		return "waiting"
	case isCarried(state, vote):
		return "carried"
	case vote.Status == proposal.StatusOpen && poll.Procedure.Secret && !poll.Procedure.InRoom:
		return "waiting" // for its ballots to be decrypted
	}
	return "defeated"
}

// votesOnAmendment reports whether a vote proposes the same change to a motion as a.
func votesOnAmendment(v *view.View, vote, motion proposal.Proposal, a Amendment) bool {
	proposed, err := view.TextOf(v.Coop, vote)
	a = rebasedOn(v, motion, a, int64(v.State.Proposals.PollOf(vote.ID).Declared.Amends))
	return err == nil && strings.TrimSpace(proposed) == strings.TrimSpace(a.Text)
}

// isCarried reports whether a concluded item has passed, or would with its present votes.
func isCarried(state *coop.Acts, p proposal.Proposal) bool {
	if p.Status != proposal.StatusOpen {
		return p.Status == proposal.StatusPassed
	}
	r, _ := state.Proposals.Forecast(state.People, p)
	return r.First.Carried && state.Proposals.QuorumOfItem(state.People, p).Met()
}

// amendedSince reports whether an officer has amended a motion from the floor after seeing a record.
func amendedSince(v *view.View, motion proposal.Poll, id record.ID) bool {
	h := v.Coop.History()
	seen, held := h.Find(id)
	return held && slices.ContainsFunc(motion.Revisions, func(r proposal.Revision) bool {
		ref, ok := h.Find(r.Amendment)
		return ok && h.At(ref).Kind == proposal.KindFloorAmend && h.InPast(seen, ref)
	})
}

// undecidedAmendments iterates over the votes on amendments that a motion takes along to another meeting, each with
// what it makes of the text that the motion has there. An empty text stands for the present one.
func undecidedAmendments(v *view.View, p proposal.Proposal, text string) iter.Seq2[record.ID, string] {
	s := v.State.Proposals
	current, _ := view.TextOf(v.Coop, p)
	return func(yield func(record.ID, string) bool) {
		for _, vote := range amendmentVotes(v, &v.State.Acts, p) {
			if merged, ok := wording.MergeParagraphs(vote.base, cmp.Or(text, current), vote.proposed); ok {
				vote.proposed = merged
			}
			lapsed := s.PollOf(vote.id).LeftUndecided() && s.PollOf(p.ID).LeftUndecided()
			if vote.proposed != "" && (lapsed || s.AwaitsMeeting(vote.id)) && !yield(vote.id, vote.proposed) {
				return
			}
		}
	}
}
