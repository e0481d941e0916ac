package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

const hostPath = "/settings/host"

// hostingSection declares the page for the always-on node.
var hostingSection = section{
	routes: []page{{hostPath, showHost, actions{"look": connectHost, "add": addHost, "remove": removeHost}}},
	tab:    settingsMenu,
	errorFields: errorFields{
		"host": {"domain"}, "host/few-computers": {"teller"},
	},
	needsComputer: []string{hostPath + " look", hostPath + " add"},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{desk.TaskCheckApp: {
			heading: f.say("Check the phone app"), action: f.say("See what to do"),
			path: fixedPath(hostPath),
		}, desk.TaskExpelHost: {
			heading: f.say("Always-on node"), action: f.say("Propose ending its access"),
			path: func(t api.Task) string { return "/decisions/new?what=expel&who=" + t.People[0].ID.String() },
		}}
	},
}
