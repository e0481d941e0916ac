package facts

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// ProposalsByText returns the latest proposal that uses each text. It ignores withdrawn
// proposals, because anyone could otherwise remove someone else's draft from the list.
// The result must not be modified.
func ProposalsByText(v *desk.View) map[record.ID]proposal.Proposal {
	s := v.State.Proposals
	version := [2]any{s.Proposals.Identity(), s.Polls.Identity()}
	return desk.Derive(v, "proposals by text", version, func() map[record.ID]proposal.Proposal {
		return indexProposalsByText(v)
	})
}

func indexProposalsByText(v *desk.View) map[record.ID]proposal.Proposal {
	last := map[record.ID]proposal.Proposal{}
	for _, p := range v.State.Proposals.Proposals.All() {
		if p.Status != proposal.StatusWithdrawn && p.Opened >= last[p.Doc].Opened {
			last[p.Doc] = p
			for _, earlier := range v.State.Proposals.PollOf(p.ID).Revisions {
				last[earlier.Doc] = p
			}
		}
	}
	return last
}

// LossesOf names the items that a signature under minutes lets lapse, and the withdrawn candidates on a ballot.
func LossesOf(v *desk.View, act record.ID) (all []*reason.Reason) {
	s := v.State.Proposals
	ref, held := v.Coop.History().Find(act)
	if !held {
		return nil
	}
	switch v.Coop.History().At(ref).Kind {
	case meeting.KindSign:
		for _, id := range s.PollsOfMeeting(proposal.SignedBody[meeting.SignBody](v.Load(ref).Body).Meeting) {
			if p, _ := s.Proposals.Get(id); s.Lapses(v.State.People, p) {
				all = append(all, reason.New("meeting/would-lapse", id))
			} else if p.Decided == act && s.PollOf(id).End == proposal.EndLapsed {
				all = append(all, reason.New("meeting/has-lapsed", id))
			}
		}
	case proposal.KindBallot:
		b := proposal.SignedBody[proposal.BallotBody](v.Load(ref).Body)
		poll := s.PollOf(b.Poll)
		for _, option := range poll.Retired() {
			if slices.Contains(b.Marks, uint16(option)) {
				all = append(all, reason.New("vote/stood-down", []record.ID{poll.Choices[option].Person}))
			}
		}
	}
	return all
}
