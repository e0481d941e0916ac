package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/tally"
)

// This file has the parts of [recountedRule] that apply only under rules version 4. See docs/protocol/results.md.

// noteRoom stores who took part in a count. A correction that names an earlier list keeps those of its first version.
func (a *roomAct) noteRoom(roll record.ID) {
	if assembly, _ := a.Assemblies.Get(a.meeting.ID); !a.poll.Conduct.Applies || roll != assembly.Roll.Record {
		return
	}
	present, voters := a.RollOf(a.meeting.ID).Present, Entitled(a.people, a.p.Effects, a.people.RoomVoters())
	a.poll.Conduct.Present = present
	a.poll.Conduct.Represented = a.Represented(a.people, a.meeting.ID, voters, present)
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
	if c.poll.Declared.Applies {
		return nil
	}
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

// StandingCount returns the signed count of the item p, with the run-off's votes for those who are tied now. It has no
// run-off if one of them was not in it, or if absentees have changed who is tied.
func (s *State) StandingCount(p Proposal, poll Poll) CountBody {
	item, _ := s.Items.Get(p.ID)
	b := SignedBody[CountBody](item.Count.Body)
	if len(poll.Declared.Room.Absentees) > 0 {
		b.RunOff = nil
	}
	if !poll.Conduct.Applies || poll.Declared.Applies || len(b.RunOff) == 0 {
		return b
	}
	tied := b.firstRound(p, poll).Tied
	if poll.Conduct.Reopened && !slices.Equal(tied, b.firstRound(p, s.withAbsentees(p, poll)).Tied) {
		tied = nil
	}
	b.RunOff = b.runOffAmong(poll.Conduct.TiedAtCount, tied)
	return b
}

// votesOfOthers returns a board's recorded votes, and the ballots of all voters but the item's author.
func (a *roomAct) votesOfOthers(recorded []NamedVote) (all []Paper) {
	for _, v := range recorded {
		all = append(all, Paper{Marks: widenMarks(v.Marks)})
	}
	for _, voter := range a.p.Voters {
		if v, ok := a.Voted(a.p.ID, voter); ok && voter != a.p.Author {
			all = append(all, Paper{Marks: a.MarkingOf(v).Marks})
		}
	}
	return all
}

// noteLateness updates [Conduct.LateOptions] after a nomination. The option is -1 for a new candidate. Standing again
// during or after an approval vote changes nothing, so that a loser cannot choose whether it was contested.
func (a *roomAct) noteLateness(option int) {
	options, concluded := &a.poll.Conduct.LateOptions, a.item.Concluded()
	switch {
	case option < 0 && (concluded || a.hasEnoughBallots()):
		*options = append(slices.Clip(*options), len(a.poll.Choices)-1)
	case concluded && a.poll.Type == tally.TypeElect:
		*options = append(slices.Clip(*options), option)
	case !concluded && !a.othersVoted(a.p):
		*options = slices.DeleteFunc(slices.Clone(*options), func(late int) bool { return late == option })
	}
}

// hasEnoughBallots reports whether the ballots so far give an election its quorum.
func (a *roomAct) hasEnoughBallots() bool {
	return a.poll.Conduct.Opposable && a.othersVoted(a.p) && a.quorum().Met() &&
		a.Recount(a.people, a.p).First.Quorate()
}

// absentees returns the ballots that are added to a count once it is reopened. They are fixed when the notice has
// run, because a demand lets people vote after that.
func (recountedRule) absentees(s *State, p Proposal, poll Poll) (all []AbsenteeVote) {
	switch item, _ := s.Items.Get(p.ID); {
	case !poll.Conduct.Reopened || poll.Procedure.Secret || !item.Count.Agreed():
		return nil
	case poll.Conduct.NoticeRun:
		present := func(v AbsenteeVote) bool { return !poll.Conduct.WasAbsent(v.Voter) } // by a corrected count
		return slices.DeleteFunc(slices.Clone(poll.Conduct.Absentees), present)
	}
	for _, voter := range p.Voters {
		if v, ok := s.Voted(p.ID, voter); ok && poll.Conduct.WasAbsent(voter) {
			all = append(all, AbsenteeVote{Voter: voter, Marks: s.MarkingOf(v).Marks})
		}
	}
	return all
}

// withLeadersRestored returns a decrypted poll in which nobody who would win or tie is withdrawn by someone else.
// [sitting.checkWithdrawals] cannot see secret votes.
func (c sitting) withLeadersRestored() Poll {
	item, _ := c.Items.Get(c.p.ID)
	options := c.withdrawnByOthers(item)
	if len(options) == 0 {
		return c.poll
	}
	all, _ := c.countBoth(c.p, c.poll.restoring(options))
	leaders := slices.Concat(all.Winners, all.Tied)
	return c.poll.restoring(slices.DeleteFunc(options, func(o int) bool { return !slices.Contains(leaders, o) }))
}

// restoring returns a closed poll in which the options are not withdrawn.
func (poll Poll) restoring(options []int) Poll {
	restored := func(option int) bool { return slices.Contains(options, option) }
	poll.Withdrawn = slices.DeleteFunc(slices.Clone(poll.Withdrawn), restored)
	poll.Procedure.StoodDown = slices.DeleteFunc(slices.Clone(poll.Procedure.StoodDown), restored)
	return poll
}
