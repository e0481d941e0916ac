package proposal

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// Counting is one count of a poll, with its input.
type Counting struct {
	Contest tally.Contest
	Votes   []tally.Vote // in the order of the electorate
	tally.Outcome
}

// Recount holds the counts of a poll.
type Recount struct {
	First  Counting // among the electorate that was frozen when it was opened
	Second Counting // among the members at the close, or now if it is open
	// Late is the first count with each person's last late ballot. It is nil unless those ballots
	// would have changed the result.
	Late *Counting
}

// Recount counts the ballots of p. It visits every voter.
func (s *State) Recount(people *member.State, p Proposal) Recount {
	return s.recount(people, p, s.PollOf(p.ID))
}

func (s *State) recount(people *member.State, p Proposal, poll Poll) Recount {
	if p.Status == StatusWithdrawn || s.Unclosed(p.ID) {
		p.There = s.countMembers(people, p, poll)
		poll.markIneligible(people, p)
	}
	first, second := s.countBoth(p, poll)
	r := Recount{First: first, Second: second}
	if votes, found := s.withLateVotes(p, first.Votes); found && !poll.Declared.Room.Declared {
		if late := count(p, poll, first.Contest, votes); !late.agrees(first.Outcome) {
			r.Late = &late
		}
	}
	return r
}

// Forecast is [State.Recount] for an open poll as if it closed now, with the ballots that proxies would add.
func (s *State) Forecast(people *member.State, p Proposal) (r Recount, proxies []Proxy) {
	poll := s.PollOf(p.ID)
	poll.Proxies = s.proxiesFor(people, p, poll)
	return s.recount(people, p, poll), poll.Proxies
}

// CountNothing returns the count of a poll that has no ballots yet.
func (poll Poll) CountNothing(p Proposal) Counting {
	return count(p, poll, poll.contestAmong(p, p.Voters, len(p.Voters), len(p.Voters), p.Quorum), nil)
}

// contest returns the input of a count, without its electorate.
func (poll Poll) contest(rule Rule) tally.Contest {
	c := tally.Contest{
		Type: poll.Type, Clauses: poll.Clauses.forCount(), Seats: poll.Seats, Top: poll.Top,
		Majority: poll.Method(rule), Excluded: poll.Excluded, Seed: poll.Seed(),
	}
	c.Clauses.NoTie = poll.Procedure.NoTie
	c.Opposable = poll.Conduct.Opposable
	c.Least = max(poll.Conduct.Least, poll.Procedure.Bar.Least)
	for i, o := range poll.Choices {
		c.Options = append(c.Options, tally.Candidate{
			Name: o.Text, Person: o.Person, From: o.From, Withdrawn: slices.Contains(poll.Withdrawn, i),
		})
	}
	for _, option := range poll.Conduct.LateOptions {
		c.Options[option].Needs = max(1, poll.Conduct.Least)
	}
	return c
}

// contestAmong completes [Poll.contest]. Only a simple poll takes its quorum from the argument.
func (poll Poll) contestAmong(p Proposal, voters []record.ID, size, outstanding int, quorum int64) tally.Contest {
	c := poll.contest(p.Rule)
	c.People = voters
	c.Electorate = size
	c.Outstanding = outstanding
	if poll.Simple() {
		c.Clauses.Quorum = quorum
	}
	if poll.Procedure.Bar.Set() {
		c.Clauses.Quorum = 0
		c.Clauses.OfElectorate = false
	}
	return c
}

// countBoth returns the first and the second count. The membership of the second is p.There.
func (s *State) countBoth(p Proposal, poll Poll) (first, second Counting) {
	if poll.Encrypted() {
		return s.countSecret(p, poll)
	}
	for _, f := range forums {
		if c, ok := f.count(s, p, poll); ok {
			return c, c
		}
	}
	var all, ofMembers []tally.Vote
	var members []record.ID
	for _, voter := range p.Voters {
		isMember := !contains(p.There.Away, voter)
		if isMember {
			members = append(members, voter)
		}
		if v, ok := s.counted(poll, voter); ok {
			vote := s.forCount(voter, v)
			_, vote.ByProxy = poll.HolderFor(voter)
			all = append(all, vote)
			if isMember {
				ofMembers = append(ofMembers, vote)
			}
		}
	}
	n := len(p.Voters)
	c := poll.contestAmong(p, p.Voters, n, n-len(p.Gone)-len(all), p.Quorum)
	first = count(p, poll, poll.rule().weigh(s, poll, c, p.Voters), all)
	if len(members) == n && p.There.Members == n && p.There.Quorum == p.Quorum && len(p.Gone) == 0 {
		return first, first
	}
	c = poll.contestAmong(p, members, p.There.Members, len(members)-len(ofMembers), p.There.Quorum)
	return first, count(p, poll, poll.rule().weigh(s, poll, c, members), ofMembers)
}

func (s *State) forCount(voter record.ID, v Vote) tally.Vote {
	m := s.MarkingOf(v)
	return tally.Vote{Voter: voter, Marks: m.Marks, Position: m.Position}
}

// count runs one count. A draw among everyone counts silent voters as taking part, but that must
// not let one member change anything alone, so a draw with effects needs real ballots.
func count(p Proposal, poll Poll, c tally.Contest, votes []tally.Vote) Counting {
	for i := range votes {
		votes[i].Marks = poll.fitMarks(votes[i].Marks)
	}
	o := c.Count(votes)
	if poll.Type == tally.TypeDraw && len(p.Effects) > 0 {
		o.Turnout.Reached = o.Cast
		o.Carried = o.Carried && o.Quorate()
		o.NeedsLot = o.NeedsLot && o.Quorate()
	}
	return Counting{Contest: c, Votes: votes, Outcome: o}
}

// countTotals returns the first count of a motion from its running totals, without visiting voters.
func (poll Poll) countTotals(p Proposal) tally.Outcome {
	var votes []tally.Vote
	outstanding := len(p.Voters) - len(p.Gone)
	for mark, n := range poll.Totals {
		outstanding -= n
		if n > 0 {
			votes = append(votes, tally.Vote{Marks: []int{mark}, Copies: n})
		}
	}
	return poll.contestAmong(p, nil, len(p.Voters), outstanding, 0).Count(votes)
}

// withLateVotes returns votes with each voter's last late ballot in place of their counted one, and
// whether there is any such ballot.
func (s *State) withLateVotes(p Proposal, votes []tally.Vote) (all []tally.Vote, found bool) {
	if s.Undecided.Has(p.ID) {
		return nil, false
	}
	for _, voter := range p.Voters {
		counted := len(votes) > 0 && votes[0].Voter == voter
		if late, ok := s.lateVote(p.ID, voter); ok {
			all = append(all, s.forCount(voter, late))
			found = true
		} else if counted {
			all = append(all, votes[0])
		}
		if counted {
			votes = votes[1:]
		}
	}
	return all, found
}

// lateVote returns the last late vote of voter, if it would have counted had it been in time.
func (s *State) lateVote(id, voter record.ID) (Vote, bool) {
	b, _ := s.Ballots.Get(BallotKey{Proposal: id, Voter: voter})
	v, ok := b.last(true)
	return v, ok && !s.MarkingOf(v).Lapsed
}

// Void reports whether the second count would overturn a poll that the first one decides.
func (r Recount) Void(p Proposal, poll Poll) bool {
	needsBothCounts := poll.Type.Motion() || poll.changesAnything(p)
	return needsBothCounts && decisive(r.First.Outcome) && !r.Second.agrees(r.First.Outcome)
}

// agrees reports whether c has the same result as o, in whatever order the winners come.
func (c Counting) agrees(o tally.Outcome) bool {
	if !decisive(c.Outcome) || !decisive(o) {
		return decisive(c.Outcome) == decisive(o)
	}
	sorted := func(options []int) []int { return slices.Sorted(slices.Values(options)) }
	sameWinners := slices.Equal(sorted(c.Winners), sorted(o.Winners))
	sameTied := slices.Equal(sorted(c.Tied), sorted(o.Tied))
	sameChosen := slices.Equal(record.SortIDs(slices.Clone(c.Chosen)), record.SortIDs(slices.Clone(o.Chosen)))
	return sameWinners && sameTied && sameChosen
}

// decisive reports whether a count is carried, or lacks nothing but the breaking of a tie.
func decisive(o tally.Outcome) bool {
	if o.Declared {
		return o.Carried || len(o.Tied) > 0
	}
	onlyTied := len(o.Tied) > 0 && o.Quorate() && o.Support.Missing() == 0
	return o.Carried || o.NeedsLot || onlyTied
}

// markIneligible notes the candidates and entrants who are no longer full members.
func (poll *Poll) markIneligible(people *member.State, p Proposal) {
	poll.Withdrawn = poll.rule().leftOut(*poll, poll.departed(people))
	poll.Excluded = nil
	if poll.Type == tally.TypeOptIn || poll.Type == tally.TypeDraw {
		poll.Excluded = p.There.Away
	}
}

// departed returns the options whose person is no longer a full member.
func (poll Poll) departed(people *member.State) (options []int) {
	for i, c := range poll.Choices {
		if m, _ := people.Members.Get(c.Person); !isZero(c.Person) && !m.Full() {
			options = append(options, i)
		}
	}
	return options
}
