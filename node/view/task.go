package view

import (
	"crypto/sha256"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// TaskKind identifies a kind of [Task]. The values appear in the JSON API and do not change.
type TaskKind string

// TaskSource finds the tasks of one kind.
type TaskSource struct {
	Kind TaskKind // the user interfaces show a kind that they do not know as its sentence, with a link
	Find func(*View) TaskList

	BeforeUpgrade bool // whether it can be done while the co-op must upgrade, or only informs
	ForAccount    bool // whether it goes with an account, so that its helpers can do it
	Awaited       bool // for those: whether someone waits for an answer
}

// TaskSources returns every subject's kinds of tasks, in display order.
func (v *View) TaskSources() (sources []TaskSource) {
	for _, subject := range v.Subjects {
		sources = append(sources, subject.Tasks...)
	}
	return sources
}

// Task is something that the user is asked to do. The fields after Dismiss are its subject: a task sets those that
// apply to it.
type Task struct {
	What *reason.Reason // describes the task in one sentence
	// Dismiss is the key with which the user can dismiss the task, or zero if it must be answered.
	// See [coop/node/service.WithDismissed].
	Dismiss record.ID

	Proposal *proposal.Proposal // shared with [View.OpenProposals], so it must not be modified
	Payment  *ledger.Payment
	Join     *PendingJoin // a request from a device that is connected to this node
	Carried  *member.Carried
	Listing  *listing.Listing
	Budget   *ledger.BudgetKey
	Device   record.Key
	People   []record.ID
	Amounts  []reason.Amount
	About    record.ID // an [Item]
}

// Subject returns the ID of what a task is about, or zero.
func (t Task) Subject() record.ID {
	switch {
	case t.Proposal != nil:
		return t.Proposal.ID
	case t.Payment != nil:
		return t.Payment.ID
	case t.Listing != nil:
		return t.Listing.ID
	}
	return t.About
}

// Names returns the arguments of a task's sentence that tell it from others of its kind. Amounts and counts are left
// out, since they change while the task stays the same.
func (t Task) Names() []reason.Arg {
	return slices.DeleteFunc(slices.Clone(t.What.Args), func(a reason.Arg) bool {
		return a.Kind != reason.KindID && a.Kind != reason.KindKey && a.Kind != reason.KindText
	})
}

// TaskPending reports whether a task follows from a decision or a payment that is not confirmed yet.
func (v *View) TaskPending(t Task) bool {
	switch {
	case t.Budget != nil:
		return v.resultPending(t.Budget.Proposal)
	case t.Payment != nil:
		return !t.Payment.Asked && !v.State.InLog(t.Payment.ID)
	}
	return v.resultPending(t.Subject())
}

// TaskList holds the tasks of one kind, the most urgent first.
type TaskList struct {
	Kind   TaskKind
	Tasks  []Task
	Hidden int // number of further tasks that are left out to contain a flood, see [WithoutFlood]
}

// Add appends a task to the list.
func (l *TaskList) Add(t Task) { l.Tasks = append(l.Tasks, t) }

// AddUpTo adds t, or counts it as hidden if the list already has limit tasks.
func (l *TaskList) AddUpTo(limit int, t Task) {
	if len(l.Tasks) < limit {
		l.Add(t)
	} else {
		l.Hidden++
	}
}

// WithoutDismissed removes the tasks that the user has dismissed.
func (v *View) WithoutDismissed(tasks []Task) []Task {
	return slices.DeleteFunc(tasks, func(t Task) bool { return slices.Contains(v.Dismissed, t.Dismiss) })
}

// DismissKey derives the key of a dismissible task. A dismissed task returns when one of the facts changes.
func DismissKey(kind TaskKind, facts ...any) record.ID {
	return sha256.Sum256(record.Marshal([]any{string(kind), facts}))
}

// Interleave reorders items so that the first item of every person comes before anyone's second, and so on. One
// person's many items then cannot bury those of others.
func Interleave[T any](items []T, person func(T) record.ID) []T {
	var rounds [][]T
	seen := map[record.ID]int{}
	for _, item := range items {
		round := seen[person(item)]
		seen[person(item)]++
		if round == len(rounds) {
			rounds = append(rounds, nil)
		}
		rounds[round] = append(rounds[round], item)
	}
	return slices.Concat(rounds...)
}

// MaxTaskScan limits how many lines of an account are examined for a task.
const MaxTaskScan = 1000
