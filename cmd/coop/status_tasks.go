package main

import (
	"fmt"
	"strings"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/ui/api"
)

// taskFormat says how coop status prints one kind of task. Every field is optional: by default a task is printed
// under the label "to do" as its sentence and the command that shows its subject.
type taskFormat struct {
	label   string
	listAll string                            // the command that lists the tasks for which there is no room
	command func(api.Status, api.Task) string // the command that does the task
	print   func(*terminal, api.Task)         // replaces the default line
}

// taskFormats holds the formats of one subject's tasks.
type taskFormats map[desk.TaskKind]taskFormat

// findTaskFormat returns the format of a kind of task, or the zero format.
func findTaskFormat(kind desk.TaskKind) taskFormat {
	for _, formats := range []taskFormats{basicTasks, helperTasks, saleTasks, secretTasks} {
		if format, ok := formats[kind]; ok {
			return format
		}
	}
	return taskFormat{}
}

var basicTasks = taskFormats{
	desk.TaskVote:    {label: msg("vote"), listAll: "coop proposal list", print: printVoteTask},
	desk.TaskConfirm: {label: msg("accept"), listAll: "coop ledger", print: printConfirmTask},
	desk.TaskAdmit:   {label: msg("approve"), listAll: "coop member waiting", print: printAdmitTask},
	desk.TaskSettle: {
		label: msg("conflict"), listAll: "coop listing list --mine", print: printSettleTask,
	},

	desk.TaskRemoveDevice: {label: msg("device"), listAll: "coop device list", command: removeDeviceCommand},
	desk.TaskPayExpense: {label: msg("to pay"), command: func(_ api.Status, task api.Task) string {
		return fmt.Sprintf("coop ledger instalment %s --line %d", task.Budget.Proposal.Short(), task.Budget.Line)
	}},
	desk.TaskFinalBalance: {listAll: "coop ledger", command: func(_ api.Status, task api.Task) string {
		return fmt.Sprintf("coop ledger statement %s --unit %s", task.People[0].ID.Short(), task.Amounts[0].Unit)
	}},
	desk.TaskProposeMembers: {label: msg("guests"), command: func(s api.Status, task api.Task) string {
		if s.Setup.Endorses {
			return "coop member endorse " + task.People[0].ID.Short()
		}
		command := "coop member propose"
		for _, guest := range task.People {
			command += " " + guest.ID.Short()
		}
		return command
	}},
}

// removeDeviceCommand returns the command that removes a task's device. If that device is a teller, the command
// moves the role to this computer.
func removeDeviceCommand(s api.Status, task api.Task) string {
	command := "coop device remove " + task.Device.Key.Short()
	if task.Device.Teller {
		command += " --seat-to " + s.Device.Short()
	}
	return command
}

// offerDeviceRemoval ends a recovery by naming the user's earlier devices, each with the command that removes it.
func offerDeviceRemoval(t *terminal, s api.Status) {
	for _, task := range s.Tasks {
		if task.Kind == string(desk.TaskRemoveDevice) {
			t.note("! %s", task.What.Text)
			t.note("  next: %s", removeDeviceCommand(s, task))
		}
	}
}

// printTasks prints the user's tasks, each with the command that does it.
func printTasks(t *terminal, s api.Status) {
	for _, group := range s.TaskGroups() {
		format := findTaskFormat(group.Kind)
		if format.label == "" {
			format.label = msg("to do")
		}
		if format.command == nil {
			format.command = showSubjectCommand
		}
		printLimited(t, format.label, group.Tasks, group.More, format.listAll, func(task api.Task) {
			if format.print != nil {
				format.print(t, task)
				return
			}
			text := task.What.Text + "   " + format.command(s, task)
			if task.Dismiss != nil {
				text += "   (" + dismissHint(t, *task.Dismiss) + ")"
			}
			t.printFields(format.label, strings.TrimSpace(text))
		})
	}
}

func dismissHint(t *terminal, key record.ID) string {
	return t.tr("to dismiss: coop status --dismiss %s", key.Short())
}

// showSubjectCommand returns a task's hint or else the command that shows its subject, or "" if there is neither.
func showSubjectCommand(_ api.Status, task api.Task) string {
	switch {
	case task.What.Hint != "":
		return task.What.Hint
	case task.About != nil:
		return "coop " + task.About.Kind + " show " + task.About.ID.Short()
	case task.Proposal != nil:
		return "coop proposal show " + task.Proposal.ID.Short()
	case task.Listing != nil:
		return "coop listing show " + task.Listing.ID.Short()
	case len(task.People) == 1:
		return "coop member show " + task.People[0].ID.Short()
	}
	return ""
}

func printVoteTask(t *terminal, task api.Task) {
	p, id := *task.Proposal, task.Proposal.ID.Short()
	if p.Over {
		t.printFields("vote", fmt.Sprintf("%s  %s   %s", id, displayTitle(p), t.tr(deadlinePassed)))
		return
	}
	choices := ballotSyntax(p.Type)
	if p.Secret != nil {
		choices = "-"
	}
	t.printFields("vote", fmt.Sprintf("%s  %s   coop vote %[1]s %[3]s", id, displayTitle(p), choices),
		"warning", tellerRemovalWarning(t, p))
}

// printConfirmTask words a request differently from a payment, because accepting a request spends money.
func printConfirmTask(t *terminal, task api.Task) {
	p, id := task.Payment, task.Payment.ID.Short()
	if p.Asked {
		t.printFields("to pay", t.tr("%s requests %s", p.To.Name, p.Sum)+noteSuffix(p.Note)+"   "+
			t.tr("to pay: coop accept %[1]s, to decline: coop decline %[1]s", id))
		return
	}
	t.printFields("accept", t.tr("%s from %s", p.Sum, p.From.Name)+noteSuffix(p.Note)+"   coop accept "+id)
}

// printAdmitTask adds the verification code to a recovery request, because nothing else identifies its sender.
func printAdmitTask(t *terminal, task api.Task) {
	text := task.What.Text
	if task.Newcomer.Of != nil {
		text += fmt.Sprintf(": %q", task.Newcomer.Words)
	}
	t.printFields("approve", strings.TrimSpace(text+"   "+task.What.Hint))
}

func printSettleTask(t *terminal, task api.Task) {
	l := task.Listing
	t.printFields("conflict", t.tr("%q has conflicting edits", l.Title)+"   coop listing show "+l.ID.Short())
}
