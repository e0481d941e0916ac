package computer

import (
	"fmt"
	"strings"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/decide"
	"coop/cmd/coop/internal/orders"
	"coop/cmd/coop/internal/people"
	"coop/cmd/coop/internal/shared"
	"coop/crdt/record"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/ui/api/allapi"
)

// findTaskFormat returns the format of a kind of task, or the zero format.
func findTaskFormat(kind view.TaskKind) shared.TaskFormat {
	for _, formats := range []shared.TaskFormats{basicTasks, people.HelperTasks, orders.SaleTasks, decide.SecretTasks} {
		if format, ok := formats[kind]; ok {
			return format
		}
	}
	return shared.TaskFormat{}
}

// offerDeviceRemoval ends a recovery by naming the user's earlier devices, each with the command that removes it.
func offerDeviceRemoval(t *cli.Terminal, s allapi.Status) {
	for _, task := range s.Tasks {
		if task.Kind == string(peers.TaskRemoveDevice) {
			t.Note("! %s", task.What.Text)
			t.Note("  next: %s", removeDeviceCommand(s, task))
		}
	}
}

// printTasks prints the user's tasks, each with the command that does it.
func printTasks(t *cli.Terminal, s allapi.Status) {
	for _, group := range s.TaskGroups() {
		format := findTaskFormat(group.Kind)
		if format.Label == "" {
			format.Label = cli.Msg("to do")
		}
		if format.Command == nil {
			format.Command = showSubjectCommand
		}
		printLimited(t, format.Label, group.Tasks, group.More, format.ListAll, func(task allapi.Task) {
			if format.Print != nil {
				format.Print(t, task)
				return
			}
			text := task.What.Text + "   " + format.Command(s, task)
			if task.Dismiss != nil {
				text += "   (" + dismissHint(t, *task.Dismiss) + ")"
			}
			t.PrintFields(format.Label, strings.TrimSpace(text))
		})
	}
}

func dismissHint(t *cli.Terminal, key record.ID) string {
	return t.Tr("to dismiss: coop status --dismiss %s", key.Short())
}

// showSubjectCommand returns a task's hint or else the command that shows its subject, or "" if there is neither.
func showSubjectCommand(_ allapi.Status, task allapi.Task) string {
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

func printVoteTask(t *cli.Terminal, task allapi.Task) {
	p, id := *task.Proposal, task.Proposal.ID.Short()
	if p.Over {
		t.PrintFields("vote", fmt.Sprintf("%s  %s   %s (%s)", id, decide.DisplayTitle(p), t.Tr(decide.DeadlinePassed),
			t.Tr("a vote may still count: %s", "coop proposal show "+id)))
		return
	}
	choices := decide.BallotSyntax(p.Type)
	if p.Secret != nil {
		choices = "-"
	}
	t.PrintFields("vote", fmt.Sprintf("%s  %s   coop vote %[1]s %[3]s", id, decide.DisplayTitle(p), choices),
		"warning", decide.TellerRemovalWarning(t, p))
}

// printConfirmTask words a request differently from a payment, because accepting a request spends money.
func printConfirmTask(t *cli.Terminal, task allapi.Task) {
	p, id := task.Payment, task.Payment.ID.Short()
	if t.OnBehalfOf != "" {
		answerer := p.To
		if p.Asked {
			answerer = p.From
		}
		id += " --on-behalf-of " + answerer.ID.Short()
	}
	if p.Asked {
		t.PrintFields("to pay", t.Tr("%s requests %s", p.To.Name, p.Sum)+cli.NoteSuffix(p.Note)+"   "+
			t.Tr("to pay: coop accept %[1]s, to decline: coop decline %[1]s", id))
		return
	}
	t.PrintFields("accept", t.Tr("%s from %s", p.Sum, p.From.Name)+cli.NoteSuffix(p.Note)+"   coop accept "+id)
}

// printAdmitTask adds the verification code to a recovery request, because nothing else identifies its sender.
func printAdmitTask(t *cli.Terminal, task allapi.Task) {
	text := task.What.Text
	if task.Newcomer.Of != nil {
		text += fmt.Sprintf(": %q", task.Newcomer.Words)
	}
	t.PrintFields("approve", strings.TrimSpace(text+"   "+task.What.Hint))
}

func printSettleTask(t *cli.Terminal, task allapi.Task) {
	l := task.Listing
	t.PrintFields("conflict", t.Tr("%q has conflicting edits", l.Title)+"   coop listing show "+l.ID.Short())
}
