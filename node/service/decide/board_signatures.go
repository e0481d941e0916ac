package decide

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/command"
	"coop/node/view"
)

// ConfirmsForBoard reports whether a director's late vote on p is a signature under the board's decision.
func ConfirmsForBoard(v *view.View, p proposal.Proposal, director record.ID, late proposal.Vote) bool {
	s := v.State.Proposals
	poll := s.PollOf(p.ID)
	if !poll.BoardItem(p) || !poll.Type.Motion() || poll.Type.Stance(s.MarkingOf(late).Marks) != tally.InFavour {
		return false
	}
	return !v.State.People.Has(member.SeenSignatures) ||
		slices.Contains(s.Supporters(v.State.People, p), director)
}

// signsForBoard reports whether a late vote on p still serves as a director's signature.
func signsForBoard(v *view.View, p proposal.Proposal, late proposal.Vote) bool {
	s := v.State.Proposals
	poll := s.PollOf(p.ID)
	if !poll.BoardItem(p) {
		return false
	}
	confirms := ConfirmsForBoard(v, p, v.Me.ID, late) &&
		(p.Status != proposal.StatusRejected || poll.End == proposal.EndUnsigned)
	return confirms || !poll.Board.Applies
}

// checkNoUnseenYesSigns refuses a conclusion after which a board's item would wait for a director's signature, unless
// the rules have [member.SeenSignatures]. Without that, a yes which is still on its way would be the signature, even
// if its director has replaced it.
func checkNoUnseenYesSigns(a *command.Author, id record.ID, conclusion []byte) error {
	poll := a.State.Proposals.PollOf(id)
	item, _ := a.State.Proposals.Items.Get(id)
	if a.State.People.Has(member.SeenSignatures) || !poll.Board.Applies || item.Close.Agreed() {
		return nil
	}
	m, _ := a.State.Meetings.Meetings.Get(poll.Meeting)
	if !m.Signs(a.Me.ID) {
		return nil // the rules say why not
	}

	// Both signatures are tried, because the officers may sign without hearing of each other.
	proposals, people := a.State.Proposals.Clone(), a.State.People.Clone()
	for _, officer := range []record.ID{m.Chair, m.Secretary} {
		by, _ := people.Members.Get(officer)
		r := &record.Record{ID: officer, Header: record.Header{Kind: proposal.KindConclude}, Body: conclusion}
		if proposals.ApplyRoom(people, &a.State.Meetings, by, r) != nil {
			return nil // it concludes nothing
		}
		if item, _ = proposals.Items.Get(id); item.Close.Agreed() {
			break
		}
	}
	p, _ := proposals.Proposals.Get(id)
	awaited := slices.DeleteFunc(slices.Clone(p.Voters), func(director record.ID) bool {
		return !proposals.MayConfirm(people, p, director)
	})
	if len(awaited) == 0 {
		return nil
	}
	return reason.New("board/unseen-yes", awaited, member.SeenSignatures.Since())
}
