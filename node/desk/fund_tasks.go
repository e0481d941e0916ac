package desk

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
)

// The kinds of tasks about expense claims, budget rounds and journal entries.
const (
	TaskApproveExpense TaskKind = "approve-expense" // answer an expense claim, or retry its payment
	TaskRefusedExpense TaskKind = "refused-expense" // react to the refusal of the user's own claim
	TaskAcceptJournal  TaskKind = "accept-journal"  // accept or decline a journal entry
	TaskPledge         TaskKind = "pledge"          // use an allowance in a budget round
)

// maxFundTasks limits the tasks of one kind, of which each member can cause many.
const maxFundTasks = 20

// fairTaskList lists tasks that are given newest first, each with its originator in People. It puts each
// originator's oldest first, and leaves out those beyond the limit.
func (v *View) fairTaskList(tasks []Task) TaskList {
	tasks = v.withoutDismissed(tasks)
	slices.Reverse(tasks)
	tasks = Interleave(tasks, func(t Task) record.ID { return t.People[0] })
	shown := min(len(tasks), maxFundTasks)
	return TaskList{Tasks: tasks[:shown], Hidden: len(tasks) - shown}
}

func (v *View) approveExpenseTasks() TaskList {
	claims, env := slices.Collect(v.State.Funds.OpenClaims()), v.State.FundsEnv()
	if claims == nil {
		return TaskList{}
	}
	var tasks []Task
	approvers := env.Approvers()
	for _, c := range claims {
		if approvers.Check(c, v.Me.ID) != nil {
			continue
		}
		tally, sum := approvers.Tally(c), reason.Amount{N: c.Amount, Unit: c.Unit}
		task := Task{About: c.ID, People: []record.ID{c.By}}
		switch {
		case tally.Approved() && env.CheckPayable(c) == nil:
			task.What = reason.New("task/expense-retry", c.By, sum, c.ID)
		case tally.Approved() || len(tally.No) > 0 || slices.Contains(tally.Yes, v.Me.ID):
			continue
		default:
			task.What = reason.New("task/expense-approve", c.By, sum, c.ID)
		}
		task.Dismiss = dismissKey(TaskApproveExpense, c.ID, task.What.Code)
		tasks = append(tasks, task)
	}
	return v.fairTaskList(tasks)
}

func (v *View) refusedExpenseTasks() (list TaskList) {
	claims := slices.Collect(v.State.Funds.OpenClaims())
	if claims = slices.DeleteFunc(claims, func(c fund.Claim) bool { return c.By != v.Me.ID }); len(claims) == 0 {
		return list
	}
	approvers := v.State.FundsEnv().Approvers()
	for _, c := range claims {
		if no := approvers.Tally(c).No; no != nil {
			list.add(Task{
				What: reason.New("news/expense-refused", no[0], c.ID), About: c.ID,
				Dismiss: dismissKey(TaskRefusedExpense, c.ID, no),
			})
		}
	}
	return list
}

// AsksToAccept reports whether an open journal entry is waiting for the user.
func (v *View) AsksToAccept(signers bank.Signers, j fund.Journal) bool {
	payers, lacksSigners := v.State.FundsEnv().Awaited(signers, j)
	switch signers = signers.For(j.Payees()...); {
	case payers == nil && !lacksSigners: // the signers have changed, so accepting again posts it
		return slices.Contains(j.Accepted, v.Me.ID) && v.State.FundsEnv().MayAccept(signers, j, v.Me.ID)
	case slices.Contains(j.Accepted, v.Me.ID):
		return false
	case lacksSigners && !signers.IsTreasurer(v.Me.ID) && signers.May(v.Me.ID): // asked after the sole treasurer
		return j.Pays(v.Me.ID) || slices.ContainsFunc(j.Accepted, signers.IsTreasurer)
	}
	return j.Pays(v.Me.ID) || (lacksSigners && signers.May(v.Me.ID))
}

func (v *View) acceptJournalTasks() TaskList {
	entries := slices.Collect(v.State.Funds.OpenJournals())
	if entries == nil {
		return TaskList{}
	}
	var tasks []Task
	signers := bank.SignersOf(v.State.People)
	for _, j := range entries {
		if v.AsksToAccept(signers, j) {
			tasks = append(tasks, Task{
				What: reason.New("task/journal", j.By, j.ID), About: j.ID, People: []record.ID{j.By},
				Dismiss: dismissKey(TaskAcceptJournal, j.ID),
			})
		}
	}
	return v.fairTaskList(tasks)
}

func (v *View) pledgeTasks() (list TaskList) {
	for r := range v.State.Funds.OpenRounds() {
		a, _ := v.State.Funds.Allowances.Get(fund.PersonKey{Of: r.ID, Person: v.Me.ID})
		if v.Me.Full() && a.Amount > 0 && len(a.Pledges) == 0 {
			list.add(Task{
				What: reason.New("task/pledge", reason.Amount{N: a.Amount, Unit: r.Unit}, r.ID), About: r.ID,
				Dismiss: dismissKey(TaskPledge, r.ID),
			})
		}
	}
	return list
}
