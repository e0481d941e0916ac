package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// A post is a role without powers that a board fills, such as its chair.

// checkPost fails unless a board may elect to a role: it has no powers, and no holder whom the members or another board
// chose.
func (s *State) checkPost(people *member.State, board, role string) error {
	if _, _, isSeat := people.SeatsOf(role); isSeat || people.RoleSigns(role) {
		return reason.New("board/post", role)
	}
	for _, holder := range people.Appointed(role) {
		if people.Has(member.SettledBoards) && !s.ChosenByBoard(role, holder) {
			return reason.New("board/members-role", role, holder)
		}
	}
	if holder, other, taken := s.OtherBoardsChoice(people, board, role); taken && people.Has(member.OwnPosts) {
		return reason.New("board/others-post", role, holder, other.Name)
	}
	return nil
}

// OtherBoardsChoice returns a holder of a role whom another board than the named one chose, and that board.
func (s *State) OtherBoardsChoice(people *member.State, board, role string) (record.ID, member.Board, bool) {
	for _, holder := range people.Appointed(role) {
		other, exists := s.ChoosingBoard(people, role, holder)
		if exists && member.NameID(other.Name) != member.NameID(board) {
			return holder, other, true
		}
	}
	return record.ID{}, member.Board{}, false
}

// ChoosingBoard returns the board whose election gave a holder their role, if that board still exists.
func (s *State) ChoosingBoard(people *member.State, role string, holder record.ID) (member.Board, bool) {
	p, _ := s.Proposals.Get(s.TermOf(role, holder).Election)
	d, _ := DelegationOf(p.Effects)
	board, err := people.Board(d.Board)
	return board, err == nil && s.ChosenByBoard(role, holder)
}

// ChosenByBoard reports whether a holder of a role has it from a board's election.
func (s *State) ChosenByBoard(role string, holder record.ID) bool {
	p, _ := s.Proposals.Get(s.TermOf(role, holder).Election)
	return slices.ContainsFunc(p.Effects, isDelegation) && slices.Contains(s.PollOf(p.ID).Chosen, holder)
}

// noteAppointment runs when the members have given someone a role, which a board may have given them before.
func (s *State) noteAppointment(people *member.State, role string, holder record.ID) {
	if people.Has(member.SettledBoards) && s.ChosenByBoard(role, holder) {
		s.holderTerms.Put(holderKey(role, holder), Term{})
	}
}

// fillPost applies a board's election. It ends the authorizations that have named the post since the item was opened,
// so that they can neither void the election nor let the board choose a helper.
func fillPost(on Subjects, p Proposal, e Effect) error {
	s, role := on.Proposals, BodyOf[Fill](e).Role
	if p.Status == StatusPassed { // and not a trial
		on.People.EndRoleAsHelper(role)
	}
	d, _ := DelegationOf(p.Effects)
	if err := s.checkPost(on.People, d.Board, role); err != nil {
		return err
	}
	if poll := s.PollOf(p.ID); poll.Board.Applies {
		poll.Board.Filled = on.People.Acts
		_, poll.Board.Elections = s.IncomingDirectors(on.People, d.Board)
		s.updatePoll(poll)
	}
	return fillRole(on, p, e)
}

// vacatePost takes a role from those whom a board chose in an election that matches.
func (s *State) vacatePost(people *member.State, role string, matches func(Poll) bool) {
	if !people.Has(member.SettledBoards) {
		return
	}
	for _, holder := range people.Appointed(role) {
		if s.ChosenByBoard(role, holder) && matches(s.PollOf(s.TermOf(role, holder).Election)) {
			_ = people.SetOffice(holder, role, false) // they hold it
		}
	}
}

// setCharter applies an [EffectBoard]. A post must not become a seat, because the members did not choose its holders.
func setCharter(on Subjects, _ Proposal, e Effect) error {
	for _, g := range charterOf(e).Seats {
		on.Proposals.vacatePost(on.People, g.Role, func(Poll) bool { return true })
	}
	return on.People.SetCharter(charterOf(e))
}

// IncomingDirectors returns, sorted, who sits on a board once the results that scrutineers have declared take effect,
// and those elections. It returns nothing if there are none, or before [member.SettledBoards].
func (s *State) IncomingDirectors(people *member.State, board string) (directors, elections []record.ID) {
	b, err := people.Board(board)
	if err != nil || !people.Has(member.SettledBoards) {
		return nil, nil
	}
	for _, g := range b.Seats {
		seated, pending := s.incomingHolders(people, g.Role)
		if len(seated) > int(g.Count) { // the results contradict each other
			seated, pending = people.Appointed(g.Role), nil
		}
		directors, elections = append(directors, seated...), append(elections, pending...)
	}
	if elections == nil {
		return nil, nil
	}
	return record.SortIDs(directors), elections
}

func (s *State) incomingHolders(people *member.State, role string) (holders, elections []record.ID) {
	staying := people.Appointed(role)
	for id := range s.Undecided.All() {
		if state, _ := s.declarations.Get(id); !state.Room.Declared {
			continue
		}
		p, _ := s.Proposals.Get(id)
		fill, _ := FillOf(p.Effects)
		if fill.Role != role {
			continue
		}
		if winners := s.declaredWinners(people, p, role); len(winners) > 0 {
			stay := fill.staying(people)
			staying = slices.DeleteFunc(staying, func(id record.ID) bool { return !contains(stay, id) })
			holders, elections = append(holders, winners...), append(elections, id)
		}
	}
	return record.SortIDs(append(holders, staying...)), elections
}

// declaredWinners returns who would take a role by the result in the room, unless demands have suspended it.
func (s *State) declaredWinners(people *member.State, p Proposal, role string) (winners []record.ID) {
	poll := s.PollOf(p.ID)
	if !poll.Procedure.InRoom {
		return nil
	}
	if result := poll.rule().countRoom(s, p, poll); decisive(result.Outcome) {
		winners = slices.Clone(poll.Elected)
		for _, option := range result.Winners {
			winners = append(winners, poll.Choices[option].Person)
		}
	}
	return slices.DeleteFunc(winners, func(id record.ID) bool { return !poll.CanServe(people, id, role) })
}

// incomingVoters returns the [State.IncomingDirectors] if p fills a post, which they may do before they are seated.
func (s *State) incomingVoters(people *member.State, p Proposal, poll Poll) (directors []record.ID) {
	if poll.Board.Applies && poll.Conduct.Opposable {
		d, _ := DelegationOf(p.Effects)
		directors, _ = s.IncomingDirectors(people, d.Board)
	}
	return directors
}

// followElection runs when the result of an item may have changed. If it fills a board's seats, the voters on that
// board's posts follow it. If it has failed, the posts that its winners filled become vacant.
func (s *State) followElection(people *member.State, id record.ID) {
	if item, _ := s.Items.Get(id); item.Counts == 0 || !people.Has(member.SettledBoards) {
		return
	}
	p, _ := s.Proposals.Get(id)
	fill, _ := FillOf(p.Effects)
	if _, _, isSeat := people.SeatsOf(fill.Role); !isSeat || p.Status == StatusPassed { // its effects come first
		return
	}
	s.ReviewItems(people)
	if p.Status == StatusOpen {
		return
	}
	for role := range s.Terms.All() {
		s.vacatePost(people, string(role), func(post Poll) bool { return slices.Contains(post.Board.Elections, id) })
	}
}
