package computer

import (
	"fmt"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/edit"
	"coop/node/service/books"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/service/people"
	"coop/node/service/tellers"
	"coop/ui/api/allapi"
)

var basicTasks = shared.TaskFormats{
	decide.TaskVote:            {Label: cli.Msg("vote"), ListAll: "coop proposal list", Print: printVoteTask},
	payments.TaskAnswerPayment: {Label: cli.Msg("accept"), ListAll: "coop ledger", Print: printConfirmTask},
	people.TaskAdmit:           {Label: cli.Msg("approve"), ListAll: "coop member waiting", Print: printAdmitTask},
	market.TaskSettleListing: {
		Label: cli.Msg("conflict"), ListAll: "coop listing list --mine", Print: printSettleTask,
	},

	edit.TaskEdit:        {Label: cli.Msg("conflict"), ListAll: listEdits, Command: listEditsCommand},
	edit.TaskEditWaiting: {Label: cli.Msg("conflict"), ListAll: listEdits, Command: listEditsCommand},

	peers.TaskRemoveDevice:     {Label: cli.Msg("device"), ListAll: "coop device list", Command: removeDeviceCommand},
	tellers.TaskReplacedDevice: {Label: cli.Msg("device"), ListAll: "coop device list", Command: removeDeviceCommand},
	tellers.TaskReversal: {ListAll: "coop tellers reversals", Command: func(allapi.Status, allapi.Task) string {
		return "coop tellers reversals"
	}},
	tellers.TaskMoreTellers:   {Command: commandInHint},
	computer.TaskMoveSeat:     {Label: cli.Msg("device"), Command: commandInHint},
	computer.TaskDeletePhrase: {Command: func(allapi.Status, allapi.Task) string { return "coop words forget" }},
	computer.TaskUpdate:       {Command: func(allapi.Status, allapi.Task) string { return "coop --version" }},
	computer.TaskSignReplacement: {Command: func(allapi.Status, allapi.Task) string {
		return "coop tellers sign FILE"
	}},
	computer.TaskSyncFromHome:   {Command: func(allapi.Status, allapi.Task) string { return "coop up --from-home" }},
	computer.TaskPayAgain:       {Command: repeatPaymentCommand("pay")},
	computer.TaskRequestAgain:   {Command: repeatPaymentCommand("request")},
	computer.TaskRedo:           {Command: func(allapi.Status, allapi.Task) string { return "coop problems" }},
	payments.TaskAssignPurchase: {Command: commandInHint},
	books.TaskPayExpense: {Label: cli.Msg("to pay"), Command: func(_ allapi.Status, task allapi.Task) string {
		return fmt.Sprintf("coop ledger instalment %s --line %d", task.Budget.Proposal.Short(), task.Budget.Line)
	}},
	books.TaskFinalBalance: {ListAll: "coop ledger", Command: func(_ allapi.Status, task allapi.Task) string {
		return fmt.Sprintf("coop ledger statement %s --unit %s", task.People[0].ID.Short(), task.Amounts[0].Unit)
	}},
	people.TaskEndAccess:       {Label: cli.Msg("guests"), ListAll: "coop member list", Command: commandInHint},
	people.TaskTwoEndorsements: {Command: commandInHint},
	people.TaskProposeMembers: {Label: cli.Msg("guests"), Command: func(s allapi.Status, task allapi.Task) string {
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

func commandInHint(_ allapi.Status, task allapi.Task) string { return task.What.Hint }

func repeatPaymentCommand(verb string) func(allapi.Status, allapi.Task) string {
	return func(_ allapi.Status, task allapi.Task) string {
		sum := task.Amounts[0]
		return fmt.Sprintf("coop %s %s %s --unit %s", verb, task.People[0].ID.Short(), sum.Amount, sum.Unit)
	}
}

// removeDeviceCommand returns the command that removes a task's device. If that device is a teller, the command
// moves the role to this computer.
func removeDeviceCommand(s allapi.Status, task allapi.Task) string {
	if task.Device.Teller && s.Handover != nil {
		return s.Handover.Text
	}
	command := "coop device remove " + task.Device.Key.Short()
	if task.Device.Teller {
		command += " --seat-to " + s.Device.Short()
	}
	return command
}
