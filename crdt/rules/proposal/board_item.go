package proposal

import (
	"bytes"
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// NamedVote is a director's vote in the room, as the officers of the meeting record it.
type NamedVote struct {
	Director record.ID `field:"1"` // zero for a secret paper; papers replace all other votes
	Marks    []uint16  `field:"2"`
	Reason   string    `field:"3"`
}

// BoardOfMeeting returns the name of the board that holds a meeting, or "" for a meeting of the members.
func (s *State) BoardOfMeeting(meeting record.ID) string {
	name, _ := s.meetingBoards.Get(meeting)
	return name
}

// BoardItem reports whether a board decides the poll of p at a meeting, by the procedure of any other item.
func (poll Poll) BoardItem(p Proposal) bool {
	return poll.Conduct.Applies && !isZero(poll.Meeting) && slices.ContainsFunc(p.Effects, isDelegation)
}

// BoardQuorum returns how many directors must take part in a board's item.
func (poll Poll) BoardQuorum() int { return max(poll.Procedure.Bar.Least, poll.Declared.Directors) }

// noteBoard stores which board a new meeting is for. One of the two who sign its minutes must be a director.
func (s *State) noteBoard(people *member.State, id record.ID, name string, officers ...record.ID) error {
	if name == "" {
		return nil
	}
	b, err := people.Board(name)
	if err := cmp.Or(err, s.checkOfficers(people, b, officers...)); err != nil {
		return err
	}
	s.meetingBoards.Put(id, b.Name)
	return nil
}

// checkOfficers fails unless one of a meeting's officers sits on the board, or has been elected to it.
func (s *State) checkOfficers(people *member.State, b member.Board, officers ...record.ID) error {
	incoming, _ := s.IncomingDirectors(people, b.Name)
	return checkDirectorAmong(people, b, incoming, officers...)
}

func checkDirectorAmong(people *member.State, b member.Board, incoming []record.ID, officers ...record.ID) error {
	for _, id := range officers {
		if m, _ := people.Members.Get(id); m.SitsOn(b) || contains(incoming, id) {
			return nil
		}
	}
	return reason.New("board/officer", b.Name)
}

// checkBoardItem checks the type of a board's item, and returns those of its effects that need a power.
func (s *State) checkBoardItem(people *member.State, t Terms, others []Effect) ([]Effect, error) {
	fill, fills := FillOf(others)
	switch {
	case !fills && t.Type.Motion():
		return others, nil
	case !fills || t.Type != tally.TypeApprove || len(AllEffects(others, t.Choices)) > 1:
		return nil, reason.New("board/item-type")
	}
	d, _ := DelegationOf(t.Effects)
	return nil, s.checkPost(people, d.Board, fill.Role)
}

// recordVotes stores the directors' votes on which both officers agree. A director's own ballot comes before it.
func (a *roomAct) recordVotes(votes []NamedVote) {
	if a.poll.Declared.Applies && a.poll.BoardItem(a.p) { // it may be a correction
		a.poll.Conduct.Disputed.Witnesses = nil
		for _, director := range a.p.Voters {
			a.proxyBallots.Delete(proxyKey(a.p.ID, director, record.ID{}))
		}
	}
	for _, named := range votes {
		marks := widenMarks(named.Marks)
		room := &a.poll.Procedure
		if isZero(named.Director) {
			room.InRoom, room.RoomVoters = true, len(a.p.Voters)
			room.Papers = append(slices.Clone(room.Papers), Paper{Marks: marks, Copies: 1})
			continue
		}
		v := a.poll.newVote(a.r, marks, named.Reason)
		v.ID = record.DomainDerived.Hash(record.Marshal([]any{a.r.ID, "vote", named.Director}))
		a.proxyBallots.Put(proxyKey(a.p.ID, named.Director, record.ID{}), Ballot{Votes: []Vote{v}})
		a.markings.Put(v.ID, Marking{Marks: marks, Revision: a.poll.Revision})
	}
	a.putCounted(a.p, a.poll)
}

func (a *roomAct) checkNamedVotes(votes []NamedVote) error {
	d, _ := DelegationOf(a.p.Effects)
	board, err := a.people.Board(d.Board)
	corrects := a.poll.Declared.Applies && len(votes) > 0 && !bytes.Equal(a.r.Body, a.item.Close.Body)
	switch {
	case a.poll.BoardItem(a.p) && a.item.Close.Agreed() && !corrects:
		return reason.New("room/concluded")
	case len(votes) == 0:
		return nil
	case !a.poll.BoardItem(a.p) || a.poll.Procedure.Secret:
		return reason.New("board/no-named-votes")
	}
	onPaper := isZero(votes[0].Director)
	for i, v := range votes {
		switch {
		case isZero(v.Director) != onPaper || (onPaper && a.p.usesPower()):
			return reason.New("board/papers")
		case onPaper && len(votes) > len(a.p.Voters):
			return reason.New("room/cast", len(votes), len(a.p.Voters))
		case onPaper:
			v.Reason = "-" // an objection on paper needs none
		case !contains(a.p.Voters, v.Director):
			return reason.New("vote/not-asked", v.Director)
		case i > 0 && votes[i-1].Director.Compare(v.Director) >= 0:
			return reason.New("effect/people-unsorted")
		}
		err = cmp.Or(err, a.poll.CheckBallot(widenMarks(v.Marks), v.Reason))
	}
	incoming := a.incomingVoters(a.people, a.p, a.poll)
	return cmp.Or(err, checkDirectorAmong(a.people, board, incoming, a.meeting.Chair, a.meeting.Secretary))
}

// RecordedVote returns the vote that a board's officers recorded for a director.
func (s *State) RecordedVote(poll Poll, director record.ID) (Vote, bool) {
	if !poll.Conduct.Applies || poll.Procedure.Bar.Least == 0 { // no board decides it
		return Vote{}, false
	}
	return s.ProxyBallot(poll, director, record.ID{})
}

// lacksSignatures reports whether a board's item uses a power without enough of its directors' own votes.
func (c sitting) lacksSignatures() bool {
	return c.needsSignatures() && c.ownVotesInFavour() < c.poll.Procedure.Bar.Least
}

// needsSignatures reports whether a board's decision needs more than its officers' word. From [member.DeclaredResults]
// on, an item that only assigns tasks does not.
func (c sitting) needsSignatures() bool {
	binds := func(e Effect) bool { return !isDelegation(e) && e.Kind != EffectTask }
	return c.p.usesPower() && (!c.poll.takesBoardWitnesses(c.p) || slices.ContainsFunc(c.p.Effects, binds))
}

func (p Proposal) usesPower() bool {
	return slices.ContainsFunc(p.Effects, func(e Effect) bool { return !isDelegation(e) && e.Kind != EffectFill })
}

// carries reports whether the votes so far would pass the poll. Encrypted ballots never do.
func (c sitting) carries() bool {
	r := c.recount(c.people, c.p, c.poll)
	return r.First.Carried && r.Second.Carried
}

// awaitsSignatures reports whether a board has carried p, which still needs more [State.Supporters].
func (s *State) awaitsSignatures(people *member.State, p Proposal) bool {
	c := sitting{s, people, p, s.PollOf(p.ID)}
	item, _ := s.Items.Get(p.ID)
	return c.poll.BoardItem(p) && item.Close.Agreed() && s.Unclosed(p.ID) && c.carries() && c.lacksSignatures()
}

// closedByBoard reports whether a board's item needs no teller to close it. Its officers have concluded it, or it is
// carried and no director's vote is missing; see [State.AwaitsOfficer].
func (c sitting) closedByBoard() bool {
	if !c.poll.BoardItem(c.p) || !isZero(c.poll.Closed) {
		return false
	}
	if item, _ := c.Items.Get(c.p.ID); item.Close.Agreed() {
		return !c.awaitsSignatures(c.people, c.p)
	}
	return c.everyoneVoted() && c.carries() && (c.poll.Board.Complete || !c.poll.Board.Applies)
}

// MayConfirm reports whether a person is a director whose signature the carried item p still lacks.
func (s *State) MayConfirm(people *member.State, p Proposal, id record.ID) bool {
	return s.awaitsSignatures(people, p) && contains(s.mayBack(people, p, s.PollOf(p.ID)), id) &&
		!contains(s.Supporters(people, p), id)
}
