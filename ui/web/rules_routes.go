package web

import "coop/node/desk"

// rulesSection offers the upgrade to later rules. It has no pages of its own.
var rulesSection = section{tasks: func(f frame) map[desk.TaskKind]taskStyle {
	return map[desk.TaskKind]taskStyle{desk.TaskUpgrade: {
		heading: f.say("New features"), action: f.say("Propose the upgrade"),
		path: fixedPath("/decisions/new?what=rules"),
	}}
}}
