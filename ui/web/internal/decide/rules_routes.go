package decide

import (
	"coop/node/desk"
	"coop/ui/web/internal/kit"
)

// rulesSubject offers the upgrade to later rules. It has no pages of its own.
var rulesSubject = kit.Subject{
	Name: "rules",
	Tasks: func(f kit.Frame) map[desk.TaskKind]kit.TaskStyle {
		return map[desk.TaskKind]kit.TaskStyle{desk.TaskUpgrade: {
			Heading: f.Say("New features"), Action: f.Say("Propose the upgrade"),
			Path: kit.FixedPath("/decisions/new?what=rules"),
		}}
	}}
