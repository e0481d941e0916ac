package proposal

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// millisPerDay is the length of a day in milliseconds.
const millisPerDay = 24 * 60 * 60 * 1000

// Silent returns the number of voters who have not voted and still may.
func (p Proposal) Silent() int { return max(0, len(p.Voters)-len(p.Gone)-p.Count.Cast()) }

// Result is [Poll.Result] for a proposal that no meeting or board decides.
func (p Proposal) Result() tally.Result { return Poll{}.Result(p) }

// Result counts the votes of a simple poll against the electorate that was frozen when
// it was opened. For other types, see [State.Recount].
func (poll Poll) Result(p Proposal) tally.Result {
	if poll.Procedure.InRoom {
		r := countBy(poll.Method(p.Rule), p.Count, poll.Procedure.RoomVoters, 0, p.Quorum)
		if room := poll.Declared.Room; room.Declared && len(room.Absentees) == 0 {
			r.Carried = room.Carried
			r.Certain = room.Carried
			r.Possible = room.Carried
		}
		return r
	}
	return countBy(poll.Method(p.Rule), p.Count, len(p.Voters), p.Silent(), p.Quorum)
}

// ResultAmong counts the votes against the membership that t describes. A proposal passes only if this count and
// [Poll.Result] both pass. Papers have no names, so they have no second count.
func (poll Poll) ResultAmong(p Proposal, t There) tally.Result {
	if poll.Procedure.InRoom {
		return poll.Result(p)
	}
	return countBy(poll.Method(p.Rule), t.Count, t.Members, len(p.Voters)-len(t.Away)-t.Count.Cast(), t.Quorum)
}

// electoratePassed reports whether the first count has passed. Effects with a notice
// period pass only once voting is closed.
func (p Proposal) electoratePassed(poll Poll, closed bool) bool {
	if !poll.Result(p).Passes(closed) {
		return false
	}
	return closed || (Patience(p.Effects) == 0 && !poll.Procedure.FullTerm)
}

// cannotPass reports whether a proposal that has not passed never will: voting is
// closed, or it would fail even if all outstanding voters voted yes.
func (p Proposal) cannotPass(poll Poll, closed bool) bool { return closed || !poll.Result(p).Possible }

// mayEndEarly reports whether the bylaws let the votes so far decide p before its close.
func (p Proposal) mayEndEarly(early tally.Early) bool {
	return early == tally.WhenDecided || (early == tally.WhenAllVoted && p.Silent() == 0)
}

// staysOpen reports whether the proposal stays open whatever the current membership is.
func (p Proposal) staysOpen(poll Poll, closed bool) bool {
	return !p.electoratePassed(poll, closed) && !p.cannotPass(poll, closed)
}

// verdict returns the status that follows from the votes.
func (p Proposal) verdict(poll Poll, t There, closed bool) Status {
	switch {
	case p.electoratePassed(poll, closed) && poll.ResultAmong(p, t).Passes(closed):
		return StatusPassed
	case p.cannotPass(poll, closed):
		return StatusRejected
	}
	return StatusOpen
}

// add adds n votes for o. A negative n removes votes.
func (c *Count) add(o Option, n int) {
	switch o {
	case Yes:
		c.Yes += n
	case No:
		c.No += n
	case Abstain:
		c.Abstain += n
	}
}

// Voter is the voting history of one person in the electorate.
type Voter struct {
	Member record.ID
	Vote   Vote   // the vote that counts; its Option is "" if none was cast in time
	Former []Vote // the votes that were replaced, in log order
	Late   []Vote // the votes cast after the decision, in log order
	Gone   bool   // whether they left or were expelled without voting
}

// Tally is a proposal with every voter's votes. For the totals, see [Proposal.Result].
type Tally struct {
	Proposal    Proposal
	Needed      int     // the yes votes required, or 0 for a poll
	Turnout     int     // the votes required for a poll's quorum, or 0
	There       There   // the second count: at the decision, or now if it is open
	Voters      []Voter // one entry per person, in the order of the electorate
	CouldChange bool    // whether each person's last late vote would have changed the outcome
}

// Membership returns [Tally.There] without the cost of listing the votes.
func (s *State) Membership(people *member.State, p Proposal) There {
	if p.Status != StatusOpen {
		return p.There
	}
	return s.countMembers(people, p, s.PollOf(p.ID))
}

// Tally returns the proposal id with all its votes, and whether it exists. For an open
// proposal, people is the membership of the second count.
func (s *State) Tally(people *member.State, id record.ID) (Tally, bool) {
	p, ok := s.Proposals.Get(id)
	if !ok {
		return Tally{}, false
	}
	poll := s.PollOf(id)
	result := poll.Result(p)
	t := Tally{Proposal: p, Needed: result.Support.Needed, Turnout: result.Turnout.Needed}
	t.There = s.Membership(people, p)
	again, there := p.Count, p.There.Count
	for _, voter := range p.Voters {
		b, _ := s.Ballots.Get(BallotKey{Proposal: id, Voter: voter})
		own, _ := s.Voted(id, voter)
		t.Voters = append(t.Voters, p.voterSummary(voter, b, own))
		if late, ok := b.last(true); ok && poll.Simple() && !s.MarkingOf(late).Lapsed {
			old, _ := s.counted(poll, voter)
			again.replace(old, late)
			if !contains(p.There.Away, voter) {
				there.replace(old, late)
			}
		}
	}
	if again != p.Count {
		p.Count, p.There.Count = again, there
		t.CouldChange = p.verdict(poll, p.There, true) != t.Proposal.Status
	}
	return t, true
}

func (p Proposal) voterSummary(voter record.ID, b Ballot, counted Vote) Voter {
	l := Voter{Member: voter, Vote: counted, Gone: contains(p.Gone, voter)}
	for _, v := range b.Votes {
		switch {
		case v.Late:
			l.Late = append(l.Late, v)
		case v.ID != l.Vote.ID:
			l.Former = append(l.Former, v)
		}
	}
	return l
}

// replace counts v in place of old, which is zero if no vote has counted so far.
func (c *Count) replace(old, v Vote) {
	c.add(old.Option, -1)
	c.add(v.Option, 1)
}
