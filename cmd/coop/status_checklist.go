package main

import (
	"fmt"
	"slices"

	"coop/node/desk"
	"coop/ui/api"
)

// checklistSteps says, for each step of the checklist, what to do, why it matters and which command does it.
var checklistSteps = map[string]struct{ title, why, command string }{
	desk.StepInvite: {
		msg("Invite people"), msg("They join as guests, who can post and be paid but have no credit."), "coop invite",
	},
	desk.StepMembers: {
		msg("Make them members"), msg("Only members can vote."), "coop member propose NAME",
	},
	desk.StepTellers: {
		msg("Choose three tellers"), msg("Payments and votes are then confirmed even if one computer is off."),
		"coop tellers",
	},
	desk.StepPhrase: {
		msg("Write down your recovery phrase"), msg("You need it if you lose this computer."),
		"coop words show; coop words forget",
	},
	desk.StepPost: {
		msg("Post an offer or a request"), msg("Listings show others what they can trade with you."),
		"coop listing add --offer --title TITLE",
	},
	desk.StepBank: {
		msg("Add the bank account"),
		msg("Members top up their balances there. You propose the account, and a vote adds it."),
		"coop bank add NAME --iban IBAN",
	},
	desk.StepSupplier: {
		msg("Add a supplier and its articles"),
		msg("Import a price list, or enter a few articles by hand."),
		"coop supplier import FILE",
	},
	desk.StepOrder: {
		msg("Open the first order"),
		msg("Set a deadline and a pickup time. Members then fill their baskets."),
		"coop order open --supplier NAME",
	},
	desk.StepShelf: {
		msg("Stock the shop"),
		msg("Members book what they take, and pay from their balances."),
		"coop shelf stock CODE --price PRICE",
	},
	desk.StepShift: {
		msg("Plan the first shift"),
		msg("Members sign up for the dates that suit them."),
		"coop shift open --help",
	},
	desk.StepDecision: {
		msg("Take your first decision"),
		msg("Start with something small, such as the day of your team meeting."),
		"coop proposal open --title TITLE",
	},
	desk.StepTopUp: {
		msg("Top up your balance"),
		msg("Your purchases are paid from your balance."),
		"coop bank top-up",
	},
	desk.StepBasket: {
		msg("Fill your first basket"),
		msg("You can change it until the order closes."),
		"coop order list",
	},
	desk.StepExchange: {
		msg("Make your first exchange"),
		msg("Choose an offer from someone else and request it. You pay when it is done."),
		"coop listing list",
	},
	desk.StepBoard: {
		msg("Set up a board, if you want one"),
		msg("A board decides routine matters without asking all members."),
		"coop board --help",
	},
	desk.StepHours: {
		msg("Record your first hours"),
		msg("They count once a second person confirms them."),
		"coop hours add HOURS",
	},
}

// printChecklist prints the first steps in a new co-op. A step that can be done now comes with its command.
func printChecklist(t *terminal, list *api.Checklist, setup api.Setup) {
	if list == nil {
		return
	}
	fmt.Fprintf(t.out, "\n%s (%s)\n", t.tr("Getting started"), dismissHint(t, list.Dismiss))
	for _, step := range list.Steps {
		text, known := checklistSteps[step.Name]
		if step.Name == desk.StepMembers && setup.Endorses {
			text.command = "coop member endorse NAME"
		}
		switch title := t.tr(text.title); {
		case !known: // the node is newer than this command
		case step.Done:
			fmt.Fprintf(t.out, "  [x] %s\n", title)
		case step.Blocked && (step.Name == desk.StepOrder || step.Name == desk.StepBasket):
			fmt.Fprintf(t.out, "  [ ] %s\n", t.tr("%s (not possible yet)", title))
		case step.Blocked:
			fmt.Fprintf(t.out, "  [ ] %s\n", t.tr("%s (needs more people first)", title))
		default:
			fmt.Fprintf(t.out, "  [ ] %s   %s\n      %s\n", title, text.command, t.tr(text.why))
		}
	}
}

// asksToSavePhrase reports whether the checklist still asks the user to write down the recovery phrase.
func asksToSavePhrase(list *api.Checklist) bool {
	return list != nil && slices.Contains(list.Steps, api.Step{Name: desk.StepPhrase})
}
