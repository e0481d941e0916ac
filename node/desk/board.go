package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/alphabet"
	"coop/node/reminder"
)

// The kinds of tasks about boards.
const (
	TaskElectBoard TaskKind = "elect-board" // fill a board that has too few members to decide
	TaskRenewBoard TaskKind = "renew-board" // ask the members to renew a total that is nearly used up
	TaskFillPosts  TaskKind = "fill-posts"  // choose a new board's officers, or replace one who has lost their seat
	TaskEndBudget  TaskKind = "end-budget"  // end a board's budget for a purchase that the bank seems to have paid
)

// boardSubject is the [subject] of boards and committees.
type boardSubject struct{ noSubject }

// Boards returns the boards and committees, sorted by name.
func (d *Desk) Boards() (all []member.Board) {
	for _, b := range d.State.People.Boards.All() {
		all = append(all, b)
	}
	slices.SortFunc(all, func(a, b member.Board) int { return alphabet.Compare(a.Name, b.Name) })
	return all
}

// SeatRoles returns the roles that stand for seats on boards.
func (d *Desk) SeatRoles() (roles []string) {
	for _, b := range d.State.People.Boards.All() {
		for _, g := range b.Seats {
			roles = append(roles, g.Role)
		}
	}
	return roles
}

// CanDecide reports whether enough members of b can vote for it to decide anything.
func (d *Desk) CanDecide(b member.Board) bool { return d.hasMajority(b, d.State.People.Voters()) }

// CanMeet is like [Desk.CanDecide] for a meeting, where members without a device vote too. A board that has just been
// elected can meet to fill its posts.
func (d *Desk) CanMeet(b member.Board) bool {
	incoming, _ := d.State.Proposals.IncomingDirectors(d.State.People, b.Name)
	return d.CanDecide(b) || d.hasMajority(b, d.State.People.RoomVoters()) || len(incoming) >= b.Majority()
}

func (d *Desk) hasMajority(b member.Board, voters []record.ID) bool {
	effects := []proposal.Effect{proposal.NewEffect(proposal.EffectByBoard, proposal.Delegation{Board: b.Name})}
	return len(proposal.Entitled(d.State.People, effects, voters)) >= b.Majority()
}

// CheckEntitled returns why the user has no vote on p, if the reason is a board or a class.
func (d *Desk) CheckEntitled(p proposal.Proposal) error {
	people := d.State.People
	delegation, delegated := proposal.DelegationOf(p.Effects)
	board, _ := people.Board(delegation.Board)
	switch class, ofClass := proposal.ElectingClass(people, p.Effects); {
	case people.Voteless(d.Me.ID):
		return reason.New("class/no-vote")
	case people.Links.Has(d.Me.ID):
		return people.CheckLinkConfirmed(d.Me.ID)
	case slices.Contains(p.Voters, d.Me.ID):
	case delegated && !d.Me.SitsOn(board):
		return reason.New("board/not-member", delegation.Board)
	case delegated && delegation.Recuses(people, d.Me.ID):
		return reason.New("board/recused")
	case ofClass && people.ClassOf(d.Me.ID).Name != class.Name:
		return reason.New("board/class-elects", class.Name)
	}
	return nil
}

func (boardSubject) taskSources() []taskSource {
	return []taskSource{
		{TaskElectBoard, (*Desk).electBoardTasks}, {TaskRenewBoard, (*Desk).renewBoardTasks},
		{TaskFillPosts, (*Desk).fillPostTasks}, {TaskEndBudget, (*Desk).endBudgetTasks},
	}
}

// electBoardTasks waits until the co-op has more voters than the board has seats, since it needs no board before.
func (d *Desk) electBoardTasks() (list TaskList) {
	voters := d.State.People.Voters()
	underWay := func(g member.SeatGroup) bool { return d.UnderElection(g.Role) != nil || d.Nominations(g.Role) != nil }
	for _, b := range d.Boards() {
		if len(voters) <= b.Size() || !slices.Contains(voters, d.Me.ID) {
			continue
		}
		if !d.CanMeet(b) && !slices.ContainsFunc(b.Seats, underWay) {
			term, _ := d.State.Proposals.Terms.Get(proposal.RoleName(b.Seats[0].Role))
			list.add(Task{
				What:    reason.New("task/elect-board", b.Name),
				Dismiss: dismissKey(TaskElectBoard, b.Name+term.Election.String()),
			})
		}
	}
	return list
}

// renewBoardTasks tells a board's members when less than a tenth of its total is left.
func (d *Desk) renewBoardTasks() (list TaskList) {
	for _, b := range d.Boards() {
		renews := func(e proposal.Effect) bool {
			return e.Kind == proposal.EffectBoardRenew && text.Same(e.Name, b.Name)
		}
		if d.Me.SitsOn(b) && 10*b.Left() < b.Total && !d.underVote(renews) {
			list.add(Task{
				What:    reason.New("task/renew-board", b.Name, reason.Amount{N: b.Left(), Unit: b.Unit}),
				Dismiss: dismissKey(TaskRenewBoard, b.Name+b.Renewed.String()),
			})
		}
	}
	return list
}

func (boardSubject) identify(s *coop.State, id record.ID) Thing {
	if b, ok := s.People.Boards.Get(id); ok {
		return Thing{Kind: "board", ID: id, Title: b.Name}
	}
	return Thing{}
}

func (boardSubject) kinds() []thingKind { return []thingKind{{"board", "", reminder.Other}} }

func (boardSubject) searchable(d *Desk) (ids []record.ID) {
	for id := range d.State.People.Boards.All() {
		ids = append(ids, id)
	}
	return ids
}
