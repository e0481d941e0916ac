package decide

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/alphabet"
	"coop/node/reminder"
	"coop/node/view"
)

// The kinds of tasks about boards.
const (
	TaskElectBoard view.TaskKind = "elect-board" // fill a board that has too few members to decide
	TaskRenewBoard view.TaskKind = "renew-board" // ask the members to renew a total that is nearly used up
	// choose a new board's officers, or replace one who has lost their seat
	TaskFillPosts view.TaskKind = "fill-posts"
	TaskEndBudget view.TaskKind = "end-budget" // end a board's budget for a purchase that the bank seems to have paid
)

// BoardSubject is the [view.Subject] of boards and committees.
var BoardSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskElectBoard, Find: electBoardTasks},
		{Kind: TaskRenewBoard, Find: renewBoardTasks},
		{Kind: TaskFillPosts, Find: fillPostTasks},
		{Kind: TaskEndBudget, Find: endBudgetTasks},
	},
	Kinds:      []view.ItemKind{{Name: "board", Reminders: reminder.Other}},
	Identify:   identifyBoard,
	Searchable: searchableBoardIDs,
}

// Boards returns the boards and committees, sorted by name.
func Boards(v *view.View) (all []member.Board) {
	for _, b := range v.State.People.Boards.All() {
		all = append(all, b)
	}
	slices.SortFunc(all, func(a, b member.Board) int { return alphabet.Compare(a.Name, b.Name) })
	return all
}

// seatRoles returns the roles that stand for seats on boards.
func seatRoles(v *view.View) (roles []string) {
	for _, b := range v.State.People.Boards.All() {
		for _, g := range b.Seats {
			roles = append(roles, g.Role)
		}
	}
	return roles
}

// CanDecide reports whether enough members of b can vote for it to decide anything.
func CanDecide(v *view.View, b member.Board) bool { return hasMajority(v, b, v.State.People.Voters()) }

// CanMeet is like [CanDecide] for a meeting, where members without a device vote too. A board that has just been
// elected can meet to fill its posts.
func CanMeet(v *view.View, b member.Board) bool {
	incoming, _ := v.State.Proposals.IncomingDirectors(v.State.People, b.Name)
	return CanDecide(v, b) || hasMajority(v, b, v.State.People.RoomVoters()) || len(incoming) >= b.Majority()
}

func hasMajority(v *view.View, b member.Board, voters []record.ID) bool {
	effects := []proposal.Effect{proposal.NewEffect(proposal.EffectByBoard, proposal.Delegation{Board: b.Name})}
	return len(proposal.Entitled(v.State.People, effects, voters)) >= b.Majority()
}

// CheckEntitled returns why the user has no vote on p, if the reason is a board or a class.
func CheckEntitled(v *view.View, p proposal.Proposal) error {
	people := v.State.People
	delegation, delegated := proposal.DelegationOf(p.Effects)
	board, _ := people.Board(delegation.Board)
	switch class, ofClass := proposal.ElectingClass(people, p.Effects); {
	case people.Voteless(v.Me.ID):
		return reason.New("class/no-vote")
	case people.Links.Has(v.Me.ID):
		return people.CheckLinkConfirmed(v.Me.ID)
	case slices.Contains(p.Voters, v.Me.ID):
	case delegated && !v.Me.SitsOn(board):
		return reason.New("board/not-member", delegation.Board)
	case delegated && delegation.Recuses(people, v.Me.ID):
		return reason.New("board/recused")
	case ofClass && people.ClassOf(v.Me.ID).Name != class.Name:
		return reason.New("board/class-elects", class.Name)
	}
	return nil
}

func identifyBoard(s *coop.State, id record.ID) view.Item {
	if b, ok := s.People.Boards.Get(id); ok {
		return view.Item{Kind: "board", ID: id, Title: b.Name}
	}
	return view.Item{}
}

func searchableBoardIDs(v *view.View) (ids []record.ID) {
	for id := range v.State.People.Boards.All() {
		ids = append(ids, id)
	}
	return ids
}
