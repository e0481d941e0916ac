package proposal

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
	"coop/crdt/table"
)

// leastOwnVotes is how many people must vote in the app, without proxies, for a meeting to move money or fill a role.
const leastOwnVotes = 3

// The values of [Poll.End] that [member.FairMeetings] added.
const (
	EndFewVotes    End = "few-votes"   // it had its majority, but too few people's own votes
	EndUnconfirmed End = "unconfirmed" // members disputed the count in the room, and nothing confirmed it
	EndReferred    End = "referred"    // so many members disputed the count that it goes to the next meeting
	EndUnsigned    End = "unsigned"    // a board carried it, but too few directors signed their own votes
	EndHopeless    End = "hopeless"    // a secret poll had too few ballots to pass, so it was not decrypted
)

// Conduct holds what rules version 4 adds to an item, an election or a secret poll. It is zero for any other poll, and
// for one that was opened earlier. Its slices are shared and must not be modified.
type Conduct struct {
	_         struct{} `cbor:",toarray"`
	Applies   bool
	Opposable bool // whether an empty ballot is a vote for none of the candidates
	Least     int  // the own votes in favour that it needs in the app
	Repeated  bool // whether demands have already sent it to another meeting once

	Notice    member.Closers // the tellers who have stated that its notice has run
	NoticeRun bool           // whether most of them have
	Proxies   []Proxy        // those in force when the officers concluded it
	Reopened  bool           // whether a nomination or a first ballot followed a provisional conclusion
	Nominated record.ID      // the latest such nomination, or zero

	Present     []record.ID     // who was in the room for its count, sorted
	Represented []meeting.Proxy // for whom they voted too
	TiedAtCount []int           // the options to which [CountBody.RunOff] refers, in its order
	Disputed    DisputedCount

	LateOptions []int          // the candidates whom the voters may not have had before them
	Absentees   []AbsenteeVote // the ballots that had joined its count when the notice had run
}

// An AbsenteeVote is a signed ballot that is added to a count in the room.
type AbsenteeVote struct {
	_     struct{} `cbor:",toarray"`
	Voter record.ID
	Marks []int
}

// DisputedCount is a count in the room that demands have suspended.
type DisputedCount struct {
	_         struct{} `cbor:",toarray"`
	Papers    []Paper
	Carried   bool
	Winners   []int       // sorted
	Tied      []int       // sorted
	Witnesses []record.ID // who has confirmed it, in log order
}

// ConductTables is like [State.AddedTables] for rules version 4.
func (s *State) ConductTables() []table.Any {
	return []table.Any{table.Of(&s.conduct), table.Of(&s.meetingBoards)}
}

// newConduct returns the conduct of a poll that is opened now.
func newConduct(people *member.State, t Terms) Conduct {
	_, fills := FillOf(t.Effects)
	if !people.Has(member.FairMeetings) || (isZero(t.Meeting) && !fills && !t.Secret) {
		return Conduct{}
	}
	return Conduct{Applies: true, Opposable: fills && t.Type != tally.TypeDraw}
}

// ReviewItems updates the voters of the items that their meeting has not concluded. Call it after the electorate
// or a board has changed.
func (s *State) ReviewItems(people *member.State) {
	for id := range s.Undecided.All() {
		item, ok := s.Items.Get(id)
		if !ok || item.Concluded() || !s.Unclosed(id) || !isZero(s.SecrecyOf(id).Key) {
			continue
		}
		p, _ := s.Proposals.Get(id)
		if c := (sitting{s, people, p, s.PollOf(id)}); c.poll.Conduct.Applies && c.admitVoters() {
			s.putCounted(c.p, c.poll)
		}
	}
}

// admitVoters adds the present electorate to an item's voters, and reports whether they changed. A director who has
// lost their seat loses their vote. It stores nothing.
func (c *sitting) admitVoters() bool {
	before, now := c.p.Voters, c.electorate(c.people, c.p, c.poll)
	c.p.Voters = record.SortIDs(slices.Concat(before, now))
	if c.poll.BoardItem(c.p) {
		c.p.Voters, c.p.Gone = now, nil
	}
	for _, id := range before {
		if c.poll.Board.Applies && !contains(now, id) {
			if m, _ := c.people.Members.Get(id); m.Gone() {
				c.poll.Board.Left = append(slices.Clip(c.poll.Board.Left), id)
			}
		}
	}
	c.p.Electorate = member.Roll(c.p.Voters)
	effects := AllEffects(c.p.Effects, c.poll.Choices)
	binds := slices.ContainsFunc(effects, func(e Effect) bool { return e.Kind != EffectTask })
	elects := c.poll.Conduct.Opposable && !c.poll.BoardItem(c.p) // no quorum stops a candidate for a spare seat
	if elects || (binds && MeetingMayDecide(c.people, effects)) {
		c.poll.Conduct.Least = min(leastOwnVotes, len(c.p.Voters)/2+1)
	}
	return !slices.Equal(c.p.Voters, before)
}

// electorate is [Electorate] for an open poll. A board's item includes the directors who have no device, because its
// officers can record their votes.
func (s *State) electorate(people *member.State, p Proposal, poll Poll) []record.ID {
	if !poll.BoardItem(p) {
		return Electorate(people, p.Effects)
	}
	if poll.Declared.Applies && s.keepsDirectors(p, poll) { // a later departure changes no vote
		return s.entitledTo(people, p, poll, p.Voters)
	}
	return s.entitledTo(people, p, poll, people.RoomVoters())
}

// entitledTo is [Entitled] for p. A board's item that is concluded keeps the directors of that moment, so that a later
// election does not undo it.
func (s *State) entitledTo(people *member.State, p Proposal, poll Poll, voters []record.ID) []record.ID {
	directors := p.Voters
	if !s.keepsDirectors(p, poll) {
		if directors = s.incomingVoters(people, p, poll); directors == nil {
			return Entitled(people, p.Effects, voters)
		}
	}
	d, _ := DelegationOf(p.Effects)
	return slices.DeleteFunc(slices.Clone(directors), func(id record.ID) bool {
		return !contains(voters, id) || d.Recuses(people, id)
	})
}

// keepsDirectors reports whether p is a board's item that is concluded, or is being concluded.
func (s *State) keepsDirectors(p Proposal, poll Poll) bool {
	item, _ := s.Items.Get(p.ID)
	return poll.BoardItem(p) && (item.Concluded() || (poll.Board.Applies && poll.Declared.Fixed))
}

// mayBack returns those whose signatures can support p.
func (s *State) mayBack(people *member.State, p Proposal, poll Poll) []record.ID {
	if poll.BoardItem(p) {
		return s.entitledTo(people, p, poll, people.Voters())
	}
	return Electorate(people, p.Effects)
}

// ownVotesInFavour returns how many voters who can sign have themselves voted for a motion.
func (c sitting) ownVotesInFavour() int {
	if x := c.SecrecyOf(c.p.ID); x.Decrypted() {
		return x.Totals[0][tally.MarkYes]
	}
	return len(c.Supporters(c.people, c.p))
}

// Supporters returns the voters with a device who have signed a ballot in favour of the motion p. For a board's item,
// a late one will do: it confirms what the board decided, and changes no count. From [member.DeclaredResults] on, so
// does concluding it, and scrutineers can sign in place of directors without a device.
func (s *State) Supporters(people *member.State, p Proposal) (all []record.ID) {
	poll := s.PollOf(p.ID)
	all = s.ownSupporters(people, p, poll)
	if witnesses := (sitting{s, people, p, poll}).boardWitnesses(all); len(witnesses) > 0 {
		return record.SortIDs(append(all, witnesses...))
	}
	return all
}

// ownSupporters is like [State.Supporters], without the scrutineers.
func (s *State) ownSupporters(people *member.State, p Proposal, poll Poll) (all []record.ID) {
	item, _ := s.Items.Get(p.ID)
	for _, voter := range s.mayBack(people, p, poll) {
		concluded := poll.Declared.Applies && poll.BoardItem(p) && slices.Contains(item.Close.Signers, voter)
		if (concluded || s.signedByBallot(p, poll, voter)) && contains(p.Voters, voter) {
			all = append(all, voter)
		}
	}
	return all
}

func (s *State) inFavour(poll Poll, v Vote, cast bool) bool {
	return cast && poll.Type.Stance(s.MarkingOf(v).Marks) == tally.InFavour
}

// overrule returns why an item cannot end with the status that its votes give it, or "".
func (c sitting) overrule(status Status) End {
	switch passed := status == StatusPassed; {
	case !c.poll.Conduct.Applies || status == StatusWithdrawn || c.poll.End == EndReferred:
	case c.Suspended(c.poll) && !c.confirmsRoom(passed):
		return EndUnconfirmed
	case passed && c.Superseded(c.poll): // while it awaited its decryption or a lot
		return EndRepeated
	case !passed || c.poll.Procedure.InRoom || !c.poll.Type.Motion():
	case c.poll.BoardItem(c.p) && c.lacksSignatures():
		return EndUnsigned
	case c.ownVotesInFavour() < c.poll.Conduct.Least:
		return EndFewVotes
	}
	return ""
}

// Overruled returns why the open item p would not pass although its votes carry it, or "".
func (s *State) Overruled(people *member.State, p Proposal, carried tally.Outcome) End {
	c := sitting{s, people, p, s.PollOf(p.ID)}
	c.poll.Winners = carried.Winners
	return c.overrule(StatusPassed)
}

// turnout is the quorum of a vote in the app, towards which only its own ballots count.
func (c sitting) turnout(item Item) Quorum {
	withDevice, counted := c.people.Voters(), 0
	var entitled []record.ID
	if c.poll.BoardItem(c.p) {
		entitled = slices.Clone(c.electorate(c.people, c.p, c.poll))
	} else {
		entitled = Entitled(c.people, c.p.Effects, c.people.RoomVoters())
	}
	voters := slices.DeleteFunc(entitled, func(id record.ID) bool {
		return contains(withDevice, id) && !contains(c.p.Voters, id)
	})
	if isZero(c.poll.Closed) {
		c.poll.Proxies = c.proxiesFor(c.people, c.p, c.poll)
	}
	voteOf := c.counter(c.poll)
	for _, voter := range voters {
		if _, voted := voteOf(voter); voted {
			counted++
		}
	}
	if c.poll.BoardItem(c.p) {
		if c.poll.Procedure.InRoom {
			counted = len(c.poll.Procedure.Papers)
		}
		return Quorum{Applies: true, Members: len(voters), Counted: counted, Needed: c.poll.BoardQuorum()}
	}
	return newQuorum(c.poll.Procedure.Bar.Set(), item.Percent, len(voters), counted)
}
