package proposal

import (
	"cmp"
	"encoding/binary"
	"slices"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/tally"
)

// readCount validates a count against the stored item. It returns the attendance and the ballots.
func (c sitting) readCount(b CountBody) (present Quorum, papers []Paper, err error) {
	item, _ := c.Items.Get(c.p.ID)
	switch a, _ := c.Assemblies.Get(c.poll.Meeting); {
	case item.Count.Agreed() && b.Roll == SignedBody[CountBody](item.Count.Body).Roll:
		present = item.Present // a correction, whoever has left since
	case !a.Roll.Agreed():
		return present, nil, reason.New("room/no-roll")
	case b.Roll != a.Roll.Record:
		return present, nil, reason.New("room/other-roll")
	default:
		present = c.quorumAmong(item, c.RollOf(c.poll.Meeting).Present)
	}
	if !present.Met() {
		return present, nil, reason.New("room/inquorate", present.Counted, present.Needed)
	}
	if b.Cast() < 1 {
		return present, nil, reason.New("room/cast", b.Cast(), present.Counted)
	} else if all := b.Cast() + b.unmarked(); all > int64(present.Counted) {
		return present, nil, reason.New("room/cast", all, present.Counted)
	}
	if papers, err = b.papers(c.poll); err != nil {
		return present, nil, err
	}
	elects := func(option int) bool {
		return anyMarks(papers, option) && slices.Contains(c.leadersIfRestored(item, b, present, papers), option)
	}
	return present, papers, cmp.Or(c.checkWithdrawals(item, elects), c.checkRunOff(b, present, papers))
}

// checkWithdrawals fails if someone else has withdrawn a candidate whose votes matter, and who could stand again.
// Whoever nominated the winner could otherwise elect a loser, with a withdrawal that is ordered before the votes.
func (c sitting) checkWithdrawals(item Item, matters func(option int) bool) error {
	for _, option := range c.withdrawnByOthers(item) {
		if !item.Concluded() && matters(option) {
			return reason.New("room/has-votes", c.poll.Choices[option].Person)
		}
	}
	return nil
}

// withdrawnByOthers returns the candidates whom someone else has withdrawn, and who could stand again.
func (c sitting) withdrawnByOthers(item Item) (options []int) {
	for _, option := range c.poll.Procedure.StoodDown {
		person := c.poll.Choices[option].Person
		byAnother := c.poll.Conduct.Applies && item.Sponsors[option] != person
		if byAnother && c.poll.mayStand(c.people, c.p, person) {
			options = append(options, option)
		}
	}
	return options
}

// leadersIfRestored returns the options that would win or tie in a count if only candidates' own withdrawals applied.
func (c sitting) leadersIfRestored(item Item, b CountBody, present Quorum, papers []Paper) []int {
	c.poll.Procedure.StoodDown = slices.DeleteFunc(slices.Clone(c.poll.Procedure.StoodDown), func(option int) bool {
		return item.Sponsors[option] != c.poll.Choices[option].Person
	})
	first := b.firstRound(c.p, c.withPapers(present, papers))
	return slices.Concat(first.Winners, first.Tied)
}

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

// withPapers returns the poll as it would be with a count.
func (c sitting) withPapers(present Quorum, papers []Paper) Poll {
	c.poll.Procedure.Papers, c.poll.Procedure.RoomVoters = papers, present.Members
	c.poll.Conduct.LateOptions = c.unheardOf(papers)
	c.poll.markIneligible(c.people, c.p)
	return c.poll
}

// unheardOf returns the candidates whom no paper marks, and who came late, nominated themselves or have withdrawn. The
// room may not have had them before it, so it could not oppose them. In a ranked election that can be any candidate,
// because one without a single vote would otherwise take a spare seat.
func (c sitting) unheardOf(papers []Paper) (options []int) {
	item, _ := c.Items.Get(c.p.ID)
	c.poll.markIneligible(c.people, c.p)
	for option, sponsor := range item.Sponsors {
		// The first count replaces the ballots, so it does not matter who came too late for those.
		wasLate := item.Count.Agreed() && slices.Contains(c.poll.Conduct.LateOptions, option)
		late := sponsor == c.poll.Choices[option].Person || wasLate ||
			slices.Contains(c.poll.Withdrawn, option) || c.poll.Type == tally.TypeElect
		if c.poll.Conduct.Opposable && late && !anyMarks(papers, option) {
			options = append(options, option)
		}
	}
	return options
}

func (c sitting) checkRunOff(b CountBody, present Quorum, papers []Paper) error {
	if len(b.RunOff) == 0 {
		return nil
	}
	first := b.firstRound(c.p, c.withPapers(present, papers))
	seats := max(1, c.poll.Seats) - len(first.Winners)
	fits := slices.Max(b.RunOff) <= uint32(present.Counted) && sumOfVotes(b.RunOff) <= int64(seats*present.Counted)
	if len(b.RunOff) != len(first.Tied) || !fits {
		return reason.New("room/run-off")
	}
	return nil
}

// TryCount returns the result that a count would give the item p, or why the count is invalid.
func (s *State) TryCount(people *member.State, p Proposal, b CountBody) (Counting, error) {
	c := sitting{s, people, p, s.PollOf(p.ID)}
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
	return s.StandingCount(p, poll).count(p, s.withAbsentees(p, poll)), true
}

// StandingCount returns the signed count of the item p, with the run-off's votes for those who are tied now. It has no
// run-off if one of them was not in it, or if absentees have changed who is tied.
func (s *State) StandingCount(p Proposal, poll Poll) CountBody {
	item, _ := s.Items.Get(p.ID)
	b := SignedBody[CountBody](item.Count.Body)
	if !poll.Conduct.Applies || len(b.RunOff) == 0 {
		return b
	}
	tied := b.firstRound(p, poll).Tied
	if poll.Conduct.Reopened && !slices.Equal(tied, b.firstRound(p, s.withAbsentees(p, poll)).Tied) {
		tied = nil
	}
	b.RunOff = b.runOffAmong(poll.Conduct.TiedAtCount, tied)
	return b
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

// firstRound is like [CountBody.count], but breaks no tie.
func (b CountBody) firstRound(p Proposal, poll Poll) Counting {
	b.RunOff, b.Lot = nil, 0
	return b.count(p, poll)
}

// count counts the poll's papers, and breaks a tie by the run-off and the lot of b. It never waits for the tellers'
// nonces, because the room needs its result at once.
func (b CountBody) count(p Proposal, poll Poll) Counting {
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
	first := count(p, poll, c, votes)
	if len(first.Tied) == 0 || !decisive(first.Outcome) {
		return first
	}
	second := tally.Contest{Type: tally.TypeApprove, Options: c.Options, Seed: c.Seed}
	if second.Seats = max(1, c.Seats) - len(first.Winners); b.Lot == 0 {
		second.Clauses.Tie = tally.TieNone
	}
	again := []tally.Vote{{Marks: first.Tied}} // keeps them all in the running, also without a run-off
	for i, n := range b.RunOff {
		if n > 0 && len(b.RunOff) == len(first.Tied) {
			again = append(again, tally.Vote{Marks: []int{first.Tied[i]}, Copies: int(n)})
		}
	}
	o := second.Count(again)
	first.Winners, first.Tied, first.Lots = slices.Concat(first.Winners, o.Winners), o.Tied, o.Lots
	first.Carried = o.Carried
	return first
}
