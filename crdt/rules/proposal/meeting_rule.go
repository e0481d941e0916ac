package proposal

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// An itemRule has the parts of a meeting's procedure that differ between versions of the rules. An item takes its rule
// when it opens, and keeps it.
type itemRule interface {
	// signCount applies a signature on the votes in the room.
	signCount(a *roomAct, b CountBody) error

	// nominate adds, withdraws or restores a candidate.
	nominate(a *roomAct, b NominateBody) error

	// countRoom returns the count of an item that has papers.
	countRoom(s *State, p Proposal, poll Poll) Counting

	// absentees returns the signed ballots that are added to those papers.
	absentees(s *State, p Proposal, poll Poll) []AbsenteeVote

	// leftOut returns the options that cannot win, given those whose person is no longer a member.
	leftOut(poll Poll, gone []int) []int

	// weigh adjusts the contest in which the signed ballots of the voters are counted.
	weigh(s *State, poll Poll, c tally.Contest, voters []record.ID) tally.Contest

	// voted runs when a ballot has been stored. Its voter had not seen the given options.
	voted(c sitting, ballot record.ID, unseen []uint16)
}

// rule returns the rule of an item. That of any other poll changes nothing.
func (poll Poll) rule() itemRule {
	if poll.Declared.Applies {
		return declaredRule{}
	}
	return recountedRule{}
}

// noteBallot tells the rule of an item about a ballot that has been stored.
func (s *State) noteBallot(people *member.State, id, ballot record.ID, unseen []uint16) {
	if s.Items.Has(id) {
		p, _ := s.Proposals.Get(id)
		poll := s.PollOf(id)
		poll.rule().voted(sitting{s, people, p, poll}, ballot, unseen)
	}
}

// Retired returns the options that cannot win because their nomination was withdrawn.
func (poll Poll) Retired() []int { return poll.rule().leftOut(poll, nil) }
