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
}

// printChecklist prints the first steps in a new co-op. A step that can be done now comes with its command.
func (t *terminal) printChecklist(list *api.Checklist) {
	if list == nil {
		return
	}
	fmt.Fprintf(t.out, "\n%s (%s)\n", t.tr("Getting started"), t.dismissHint(list.Dismiss))
	for _, step := range list.Steps {
		text, known := checklistSteps[step.Name]
		switch title := t.tr(text.title); {
		case !known: // the node is newer than this command
		case step.Done:
			fmt.Fprintf(t.out, "  [x] %s\n", title)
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
