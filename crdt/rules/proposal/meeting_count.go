package proposal

import (
	"encoding/binary"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

func anyMarks(papers []Paper, option int) bool {
	return slices.ContainsFunc(papers, func(paper Paper) bool { return slices.Contains(paper.Marks, option) })
}

// Cast returns how many people voted.
func (b CountBody) Cast() (n int64) {
	if b.Voters > 0 {
		return int64(b.Voters)
	}
	for _, paper := range b.Ranked {
		n += int64(paper.Copies)
	}
	return n + int64(b.None) + sumOfVotes(b.Totals)
}

// unmarked returns the number of papers that are no votes.
func (b CountBody) unmarked() int64 { return int64(b.Blank) + int64(b.Spoiled) }

func sumOfVotes(totals []uint32) (n int64) {
	for _, votes := range totals {
		n += int64(votes)
	}
	return n
}

// papers returns valid ballots that add up to b. The caller must have bounded [CountBody.Cast].
func (b CountBody) papers(poll Poll) (all []Paper, err error) {
	contest := poll.contest(Ordinary)
	switch ranked := len(b.Ranked) > 0; {
	case b.None > 0 && !contest.Opposable:
		return nil, reason.New("room/count-form")
	case poll.Type.Motion() && !ranked && b.Voters == 0 && len(b.Totals) == len(poll.Type.Answers()):
		for mark, n := range b.Totals {
			if n > 0 {
				all = append(all, Paper{Marks: []int{mark}, Copies: int(n)})
			}
		}
	case poll.Type == tally.TypeApprove && !ranked && b.Voters > 0 && len(b.Totals) == len(poll.Choices):
		if most := int64(slices.Max(b.Totals)) + int64(b.None); most > int64(b.Voters) {
			return nil, reason.New("room/cast", most, b.Voters)
		}
		all = b.dealApprovals()
	case poll.Type.Shape() == tally.Ranks && b.Voters == 0 && len(b.Totals) == 0:
		for _, paper := range b.Ranked {
			all = append(all, Paper{Marks: widenMarks(paper.Marks), Copies: int(paper.Copies)})
		}
		if b.None > 0 {
			all = append(all, Paper{Copies: int(b.None)})
		}
	default:
		return nil, reason.New("room/count-form")
	}
	for _, paper := range all {
		if paper.Copies == 0 {
			return nil, reason.New("room/count-form")
		}
		if err := contest.CheckBallot(paper.Marks); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// dealApprovals spreads the approvals evenly over the voters, so the ballots are valid if any with these totals are.
func (b CountBody) dealApprovals() (all []Paper) {
	var row []int
	for _, n := range b.Totals {
		row = append(row, int(n))
	}
	for _, v := range (tally.Contest{}).SpreadApprovals(int(b.Voters), row, int(b.None)) {
		all = append(all, Paper{Marks: v.Marks, Copies: v.Copies})
	}
	return all
}

// TryCount returns the result that a count would give the item p, or why the count is invalid.
func (s *State) TryCount(people *member.State, p Proposal, b CountBody) (Counting, error) {
	c := sitting{s, people, p, s.PollOf(p.ID)}
	if c.poll.Declared.Applies {
		_, count, err := s.Declare(people, p, b, Declaring{})
		return count, err
	}
	present, papers, err := c.readCount(b)
	if err != nil {
		return Counting{}, err
	}
	return b.count(p, c.withPapers(present, papers)), nil
}

func (meetingForum) count(s *State, p Proposal, poll Poll) (Counting, bool) {
	if !poll.Procedure.InRoom {
		return Counting{}, false
	}
	return poll.rule().countRoom(s, p, poll), true
}

// runOffAmong returns the votes for each tied option in a run-off among the given options, or nil if one has no entry.
func (b CountBody) runOffAmong(options, tied []int) (votes []uint32) {
	for _, option := range tied {
		i := slices.Index(options, option)
		if i < 0 {
			return nil
		}
		votes = append(votes, b.RunOff[i])
	}
	return votes
}

// count counts the poll's papers, and breaks a tie by the run-off and the lot of b. It never waits for the tellers'
// nonces, because the room needs its result at once.
func (b CountBody) count(p Proposal, poll Poll) Counting {
	c, votes := b.contest(p, poll)
	return b.breakTie(count(p, poll, c, votes))
}

// contest returns the input of the first round.
func (b CountBody) contest(p Proposal, poll Poll) (tally.Contest, []tally.Vote) {
	var votes []tally.Vote
	for _, paper := range poll.Procedure.Papers {
		votes = append(votes, tally.Vote{Marks: paper.Marks, Copies: paper.Copies})
	}
	c := poll.contestAmong(p, nil, poll.Procedure.RoomVoters, 0, p.Quorum)
	c.Seed, c.Clauses.Tie = new(tally.NewSeed(poll.ID, binary.BigEndian.AppendUint32(nil, b.Lot))), tally.TieNone
	c.Least = poll.Procedure.Bar.Least // papers need no own votes in the app, but a board's majority still applies
	if c.Opposable {
		c.Blank = int(b.unmarked())
	}
	return c, votes
}

// breakTie applies the run-off and the lot of b to the first round.
func (b CountBody) breakTie(first Counting) Counting {
	c := first.Contest
	if len(first.Tied) == 0 || !decisive(first.Outcome) {
		return first
	}
	second := tally.Contest{Type: tally.TypeApprove, Options: c.Options, Seed: c.Seed}
	second.Seats = max(1, c.Seats) - len(first.Winners)
	if b.Lot == 0 {
		second.Clauses.Tie = tally.TieNone
	}
	again := []tally.Vote{{Marks: first.Tied}} // keeps them all in the running, also without a run-off
	for i, n := range b.RunOff {
		if n > 0 && len(b.RunOff) == len(first.Tied) {
			again = append(again, tally.Vote{Marks: []int{first.Tied[i]}, Copies: int(n)})
		}
	}
	o := second.Count(again)
	first.Winners = slices.Concat(first.Winners, o.Winners)
	first.Tied = o.Tied
	first.Lots = o.Lots
	first.Carried = o.Carried
	return first
}
