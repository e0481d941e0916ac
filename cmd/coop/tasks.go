package main

import (
	"fmt"
	"strings"

	"coop/node/desk"
	"coop/ui/api"
)

// taskFormat says how coop status prints one kind of task. Every field is optional: by default a task is printed
// under the label "to do" as its sentence and the command that shows its subject.
type taskFormat struct {
	label   string
	listAll string                    // the command that lists the tasks for which there is no room
	command func(api.Task) string     // the command that does the task
	print   func(*terminal, api.Task) // replaces the default line
}

var taskFormats = map[desk.TaskKind]taskFormat{
	desk.TaskVote:    {label: "vote", listAll: "coop proposal list", print: (*terminal).printVoteTask},
	desk.TaskConfirm: {label: "confirm", listAll: "coop ledger", print: (*terminal).printConfirmTask},
	desk.TaskAdmit:   {label: "admit", listAll: "coop member waiting", print: (*terminal).printAdmitTask},
	desk.TaskSettle:  {label: "settle", listAll: "coop listing list --mine", print: (*terminal).printSettleTask},
	desk.TaskRemoveDevice: {label: "device", listAll: "coop device list", command: func(task api.Task) string {
		command := "coop device revoke " + task.Device.Key.Short()
		if task.Device.Teller {
			command += " --seat-to THIS-COMPUTER"
		}
		return command
	}},
	desk.TaskPayExpense: {label: "to pay", command: func(task api.Task) string {
		return fmt.Sprintf("coop ledger instalment %s --line %d", task.Budget.Proposal.Short(), task.Budget.Line)
	}},
	desk.TaskFinalBalance: {listAll: "coop ledger", command: func(task api.Task) string {
		return fmt.Sprintf("coop ledger statement %s --unit %s", task.People[0].ID.Short(), task.Amounts[0].Unit)
	}},
	desk.TaskProposeMembers: {label: "guests", command: func(task api.Task) string {
		command := "coop member propose"
		for _, guest := range task.People {
			command += " " + guest.ID.Short()
		}
		return command
	}},
}

// printTasks prints the user's tasks, each with the command that does it.
func (t *terminal) printTasks(s api.Status) {
	for _, group := range s.TaskGroups() {
		format := taskFormats[group.Kind]
		if format.label == "" {
			format.label = "to do"
		}
		if format.command == nil {
			format.command = showSubjectCommand
		}
		few(t, format.label, group.Tasks, group.More, format.listAll, func(task api.Task) {
			if format.print != nil {
				format.print(t, task)
				return
			}
			text := task.What.Text + "   " + format.command(task)
			if task.Dismiss != nil {
				text += "   (to dismiss: coop status --dismiss " + task.Dismiss.Short() + ")"
			}
			t.fields(format.label, strings.TrimSpace(text))
		})
	}
}

// showSubjectCommand returns the command that shows the subject of a task, or "" if there is none.
func showSubjectCommand(task api.Task) string {
	switch {
	case task.Proposal != nil:
		return "coop proposal show " + task.Proposal.ID.Short()
	case task.Listing != nil:
		return "coop listing show " + task.Listing.ID.Short()
	case len(task.People) == 1:
		return "coop member show " + task.People[0].ID.Short()
	}
	return ""
}

func (t *terminal) printVoteTask(task api.Task) {
	p, id := *task.Proposal, task.Proposal.ID.Short()
	if p.Over {
		t.fields("over", fmt.Sprintf("%s  %s   %s", id, p.Title, timeOver))
		return
	}
	t.fields("vote", fmt.Sprintf("%s  %s   coop vote %[1]s yes|no|abstain", id, p.Title), "careful", unseats(p))
}

// printConfirmTask words a request differently from a payment, because accepting a request spends money.
func (t *terminal) printConfirmTask(task api.Task) {
	p, id := task.Payment, task.Payment.ID.Short()
	if p.Asked {
		t.fields("pay?", fmt.Sprintf("%s asks for %s%s   coop accept %s pays it, coop decline %[4]s",
			p.To.Name, p.Sum, noted(p.Note), id))
		return
	}
	t.fields("confirm", fmt.Sprintf("%s from %s%s   coop accept %s", p.Sum, p.From.Name, noted(p.Note), id))
}

// printAdmitTask adds the verification code to a recovery request, because nothing else identifies its sender.
func (t *terminal) printAdmitTask(task api.Task) {
	text := task.What.Text
	if task.Newcomer.Of != nil {
		text += fmt.Sprintf(": %q", task.Newcomer.Words)
	}
	t.fields("admit", strings.TrimSpace(text+"   "+task.What.Hint))
}

func (t *terminal) printSettleTask(task api.Task) {
	l := task.Listing
	t.fields("settle", fmt.Sprintf("%s  %s   changed in two ways: coop listing show %[1]s", l.ID.Short(), l.Title))
}
