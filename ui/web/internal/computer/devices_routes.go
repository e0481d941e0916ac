package computer

import (
	"coop/node/service/computer"
	"coop/node/view"
	"coop/ui/api/allapi"
	"coop/ui/internal/help"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/people"
)

// deviceSubject has the page and the tasks of changing computers.
var deviceSubject = kit.Subject{
	Name: "device",
	Routes: []kit.Route{
		{Path: seatMovePath, Show: showSeatMove, Actions: kit.Actions{"": passSeat, "take-over": takeOver}},
	},
	ErrorFields:   kit.ErrorFields{"last-invoice": {"number"}},
	Tab:           kit.SettingsMenu,
	NeedsComputer: []string{seatMovePath},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		return map[view.TaskKind]kit.TaskStyle{
			computer.TaskMoveSeat: {
				Heading: f.Say("Tellers"), Action: f.Say("Move teller role…"),
				Path: kit.FixedPath(seatMovePath), First: true,
			},
			computer.TaskSignReplacement: {
				Heading: f.Say("Tellers"), Action: f.Say("Add your signature"),
				Path: kit.FixedPath(replacementPath + "?sign=1"),
			},
			computer.TaskPhraseElsewhere: {
				Heading: f.Say("Recovery phrase"), Path: kit.FixedPath("/settings#security"),
			},
			computer.TaskDeletePhrase: {
				Heading: f.Say("Recovery phrase"), Action: f.Say("Delete it here…"),
				Path: kit.FixedPath("/words/check"),
			},
			computer.TaskPhoneLimit: {
				Heading: f.Say("Phones"), Action: f.Say("Read more in Help"),
				// Reading the guides would delay the first page, so that waits until the task is shown.
				Path: func(allapi.Task) string { return help.Embedded().Address("members/phone.md#very-large-co-ops") },
			},
			computer.TaskUpdate: {
				Heading: f.Say("Update Coop"), Action: f.Say("How to update"),
				Path: kit.FixedPath(people.ProgramPath),
			},
		}
	},
}
