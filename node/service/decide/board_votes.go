package decide

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/internal/input"
	"coop/node/view"
)

// DirectorVote is how one member of a board voted in the room.
type DirectorVote struct {
	Director string   `json:"director"` // a name or ID
	Choices  []string `json:"choices"`  // as in a ballot
	Reason   string   `json:"reason,omitempty"`
}

// BoardVotes is how a board voted in the room.
type BoardVotes struct {
	Votes   []DirectorVote `json:"votes,omitempty"`
	Papers  []string       `json:"papers,omitempty"`  // in their place, a secret vote on paper, each total as CHOICE=N
	Confirm string         `json:"confirm,omitempty"` // if set, the other officer's votes must be those in this record

	CastingVote string `json:"casting_vote,omitempty"` // the chair's vote on a tied motion: yes or no
}

// named returns the votes to sign. Without any in cmd, they are those that the other officer has signed.
func (cmd BoardVotes) named(
	a *command.Author, poll proposal.Poll, item proposal.Item,
) (all []proposal.NamedVote, err error) {
	switch id, votes := VotesToConfirm(item, a.Me.ID); {
	case len(cmd.Papers) > 0 && len(cmd.Votes) > 0:
		return nil, reason.New("board/papers")
	case len(cmd.Papers) > 0:
		return newBallotReader(a, poll).BoardPapers(cmd.Papers)
	case cmd.Confirm != "" && !parse.MatchesID(id, cmd.Confirm):
		return nil, reason.New("room/not-waiting")
	case cmd.Votes == nil:
		return votes, checkAgainstOwnBallots(a, poll, votes)
	}
	for _, v := range cmd.Votes {
		m, unknown := view.FindMember(a.State, v.Director)
		marks, err := newBallotReader(a, poll).Marks(v.Choices)
		if err := cmp.Or(unknown, err, checkSeated(a, poll.ID, m.ID)); err != nil {
			return nil, err
		}
		if slices.ContainsFunc(all, func(o proposal.NamedVote) bool { return o.Director == m.ID }) {
			return nil, reason.New("choice/twice", m.Name)
		}
		all = append(all,
			proposal.NamedVote{Director: m.ID, Marks: input.NarrowMarks(marks), Reason: text.Line(v.Reason)})
	}
	slices.SortFunc(all, func(x, y proposal.NamedVote) int { return x.Director.Compare(y.Director) })
	return all, checkAgainstOwnBallots(a, poll, all)
}

// checkSeated explains why someone whose election has not taken effect yet has no vote on a board's item.
func checkSeated(a *command.Author, item, person record.ID) error {
	s := a.State.Proposals
	if p, _ := s.Proposals.Get(item); slices.Contains(p.Voters, person) {
		return nil
	}
	for id, other := range s.Items.All() {
		if other.Concluded() && s.Unclosed(id) &&
			slices.ContainsFunc(s.PollOf(id).Choices, func(c proposal.Choice) bool { return c.Person == person }) {
			return reason.New("board/not-seated", person)
		}
	}
	return nil
}

// casting returns the casting vote to sign with the votes. A tie needs one, because a board's rejection is final.
func (cmd BoardVotes) casting(a *command.Author, p proposal.Proposal, votes []proposal.NamedVote) (string, error) {
	s, vote := a.State.Proposals, strings.ToLower(cmd.CastingVote)
	item, _ := s.Items.Get(p.ID)
	if vote == "" && cmd.Votes == nil && len(cmd.Papers) == 0 {
		vote = CastingToConfirm(item, a.Me.ID)
	}
	poll := s.PollOf(p.ID)
	m, _ := a.State.Meetings.Meetings.Get(poll.Meeting)
	if !poll.Declared.ChairCasts || !poll.BoardItem(p) || poll.Procedure.Secret || !slices.Contains(p.Voters, m.Chair) {
		return vote, nil // the rules refuse any
	}
	totals, named := make([]int64, len(poll.Type.Answers())), map[record.ID]bool{}
	for _, v := range votes {
		named[v.Director] = true
		for _, mark := range v.Marks {
			totals[mark]++
		}
	}
	onPaper := named[record.ID{}]
	for _, director := range p.Voters {
		if own, voted := s.Voted(p.ID, director); voted && !onPaper && !named[director] && !s.MarkingOf(own).Lapsed {
			for _, mark := range s.MarkingOf(own).Marks {
				totals[mark]++
			}
		}
	}
	switch tied := evenlySplit(totals); {
	case tied && vote == "":
		return "", reason.New("room/needs-casting")
	case !tied && vote != "":
		return "", reason.New("room/casting-form")
	}
	return vote, nil
}

// checkAgainstOwnBallots refuses a vote in the room that would not count, because its director signed another.
func checkAgainstOwnBallots(a *command.Author, poll proposal.Poll, votes []proposal.NamedVote) error {
	for _, named := range votes {
		own, voted := a.State.Proposals.Voted(poll.ID, named.Director)
		m := a.State.Proposals.MarkingOf(own)
		if voted && !m.Lapsed && !slices.Equal(input.NarrowMarks(m.Marks), named.Marks) {
			return reason.New("board/voted-in-app", named.Director)
		}
	}
	return nil
}
