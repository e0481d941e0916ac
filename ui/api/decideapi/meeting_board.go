package decideapi

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api"
)

// votesCorrectable reports whether a board's officers have recorded its votes, and can still correct them.
func (i itemView) votesCorrectable() bool {
	return i.poll.Declared.Applies && i.poll.BoardItem(i.p) && i.item.Close.Agreed() &&
		i.State.Proposals.Unclosed(i.p.ID)
}

// fillDirectorVotes adds the votes in a board's room that one or both of its officers have signed.
func (i itemView) fillDirectorVotes(out *AgendaItem) {
	describe := func(vote proposal.NamedVote) DirectorVote {
		marks := widenMarks(vote.Marks)
		return DirectorVote{i.OptionalWho(vote.Director), marks, i.ballotText(i.poll.Type, marks), vote.Reason}
	}
	if request, votes := decide.VotesToConfirm(i.item, i.Me.ID); len(votes) > 0 {
		out.VotesWaiting, out.VotesRecord = api.AppendEach(nil, votes, describe), &request
	}
	out.CastingWaiting = decide.CastingToConfirm(i.item, i.Me.ID)
	if i.votesCorrectable() {
		agreed := proposal.SignedBody[proposal.ConclusionBody](i.item.Close.Body)
		out.VotesRecorded = api.AppendEach(nil, agreed.Votes, describe)
	}
}

// signatureWarnings says whose signatures a board's motion needs despite a casting vote, and which candidates for a
// board could not sign.
func (i itemView) signatureWarnings() (all []*reason.Reason) {
	people := i.State.People
	if i.poll.BoardItem(i.p) && i.poll.Declared.ChairCasts && i.needsSignatures() && !i.item.Concluded() {
		signers := proposal.Electorate(people, i.p.Effects)
		all = append(all, reason.New("room/casting-signers", i.poll.Procedure.Bar.Least, signers))
	}
	fill, elects := proposal.FillOf(i.p.Effects)
	board, _, seated := people.SeatsOf(fill.Role)
	if !elects || !seated || len(board.Powers) == 0 || i.item.Concluded() || i.poll.Procedure.InRoom {
		return all
	}
	var unable []record.ID
	for option, c := range i.poll.Choices {
		if m, _ := people.Members.Get(c.Person); m.WithoutDevice() && !slices.Contains(i.poll.Withdrawn, option) {
			unable = append(unable, c.Person)
		}
	}
	if len(unable) > 0 {
		all = append(all, reason.New("room/board-devices", board.Name, board.Majority(), unable))
	}
	return all
}

// needsSignatures reports whether a board's motion does more than assign tasks, so that its directors must sign it.
func (i itemView) needsSignatures() bool {
	return slices.ContainsFunc(i.p.Effects, func(e proposal.Effect) bool {
		return e.Kind != proposal.EffectByBoard && e.Kind != proposal.EffectTask
	})
}
