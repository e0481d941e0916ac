package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// judgeSecret is [State.Judge] for a poll that is [Poll.Encrypted]. It returns the proposal afterwards.
func (s *State) judgeSecret(people *member.State, p Proposal, poll Poll, at record.ID) Proposal {
	switch c := (sitting{s, people, p, poll}); {
	case len(poll.Lot) > 0:
		return s.judgePoll(people, p, poll, at)
	case s.SecrecyOf(p.ID).Decrypted():
		return c.concludeSecret(at)
	case !c.isClosed():
		return p
	case isZero(poll.Closed):
		return s.closeVoting(people, p, poll, at)
	}
	poll.End = EndUnopened
	return s.end(people, p, poll, StatusRejected, at)
}

// awaitShares fixes the sum of a poll that has just closed, unless the poll fails whatever its ballots say.
func (c sitting) awaitShares(first, second Counting, at record.ID) Proposal {
	x, ballots := c.SecrecyOf(c.p.ID), c.sealedVotes(c.p, c.poll)
	quorate := first.Quorate() && second.Quorate()
	switch {
	case isZero(x.Key):
		c.poll.End = EndNoKey
	case quorate && c.secretTurnout(c.p, c.poll) < c.poll.LeastSecretTurnout():
		c.poll.End = EndTooFew
	case quorate && c.poll.Conduct.Applies && !(c.couldPass(first) && c.couldPass(second)):
		c.poll.End = EndHopeless
	}
	if c.poll.End != "" || !quorate {
		return c.end(c.people, c.p, c.poll, StatusRejected, at)
	}
	x.Counted, x.Sum = ballots, c.addUp(ballots)
	if !c.poll.Simple() {
		x.Closers = c.poll.closersOf(c.people, c.p)
	}
	c.secrecy.Put(c.p.ID, x)
	return c.wait(at, ShareDays)
}

// LeastSecretTurnout returns the least [State.secretTurnout] at which the poll is decrypted.
func (poll Poll) LeastSecretTurnout() int {
	if poll.Conduct.Applies {
		return minSecretAuthors
	}
	return MinSecretBallots
}

// secretTurnout returns how many different people cast the encrypted ballots that count. For a poll from before
// [member.FairMeetings] it is the number of ballots.
func (s *State) secretTurnout(p Proposal, poll Poll) int {
	if !poll.Conduct.Applies {
		return len(s.sealedVotes(p, poll))
	}
	var authors []record.ID
	for _, voter := range p.Voters {
		if _, ok := s.counted(poll, voter); ok && !contains(p.There.Away, voter) {
			holder, _ := poll.HolderFor(voter)
			authors = append(authors, cmp.Or(holder, voter))
		}
	}
	return len(record.SortIDs(authors))
}

// couldPass reports whether a count of encrypted ballots would be carried if all were for the same answer or candidate.
func (c sitting) couldPass(sealed Counting) bool {
	best := tally.Vote{Marks: []int{tally.MarkYes}, Copies: sealed.Cast}
	switch c.poll.Type {
	case tally.TypeApprove:
		best.Marks[0] = slices.IndexFunc(sealed.Contest.Options, func(o tally.Candidate) bool { return !o.Withdrawn })
	case tally.TypeSimple:
	default:
		return true
	}
	return sealed.Contest.Count([]tally.Vote{best}).Carried
}

// wait stores a closed poll, which tellers give up after the given number of days.
func (c sitting) wait(at record.ID, days int64) Proposal {
	c.poll.nextRound(&c.p, at, days)
	c.Proposals.Put(c.p.ID, c.p)
	c.updatePoll(c.poll)
	return c.p
}

// concludeSecret ends a poll whose totals have just been decrypted, or lets it wait for a lot.
func (c sitting) concludeSecret(at record.ID) Proposal {
	x := c.SecrecyOf(c.p.ID)
	if c.poll.Simple() {
		for mark, n := range x.Totals[0] {
			c.p.Count.add(simpleOptions[mark], n)
		}
		c.p.There.Count = c.p.Count
		return c.end(c.people, c.p, c.poll, c.p.verdict(c.poll, c.p.There, true), at)
	}
	if c.poll.Clauses.Tie == tally.TieAgain && !c.Suspended(c.poll) && !c.hasKeyFor(c.p) {
		c.poll.Clauses.Tie = tally.TieLot
	}
	c.poll = c.withLeadersRestored()
	first, second := c.countBoth(c.p, c.poll)
	if first.NeedsLot {
		c.poll.Lot = x.Closers
		return c.wait(at, RevealDays)
	}
	return c.conclude(c.people, c.p, c.poll, first, second, at)
}

// sealedVotes returns the ballots that count for the voters who are members in p.There.
func (s *State) sealedVotes(p Proposal, poll Poll) (ids []record.ID) {
	for _, voter := range p.Voters {
		if v, ok := s.counted(poll, voter); ok && !contains(p.There.Away, voter) {
			ids = append(ids, v.ID)
		}
	}
	return ids
}

// countSecret is [State.countBoth] for encrypted ballots. Both counts use the same sum, because the difference
// between two sums would reveal votes.
func (s *State) countSecret(p Proposal, poll Poll) (first, second Counting) {
	x, cast := s.SecrecyOf(p.ID), len(s.sealedVotes(p, poll))
	among := func(size int, quorum int64) Counting {
		c := poll.contestAmong(p, nil, size, len(p.Voters)-len(p.There.Away)-cast, quorum)
		c = poll.rule().weigh(s, poll, c, p.Voters)
		if x.Decrypted() {
			return Counting{Contest: c, Outcome: c.CountTotals(cast, x.Totals)}
		}
		return Counting{Contest: c, Outcome: c.CountTurnout(cast)}
	}
	return among(len(p.Voters), p.Quorum), among(p.There.Members, p.There.Quorum)
}
