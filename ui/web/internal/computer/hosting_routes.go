package computer

import (
	"coop/node/service/computer"
	"coop/node/view"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

const hostPath = "/settings/host"

// hostingSubject declares the page for the always-on node.
var hostingSubject = kit.Subject{
	Name: "hosting",
	Routes: []kit.Route{
		{Path: hostPath, Show: showHost, Actions: kit.Actions{
			"look": connectHost, "add": addHost, "remove": removeHost,
		}},
	},
	Tab: kit.SettingsMenu,
	ErrorFields: kit.ErrorFields{
		"host": {"domain"}, "host/few-computers": {"teller"},
	},
	NeedsComputer: []string{hostPath + " look", hostPath + " add"},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		return map[view.TaskKind]kit.TaskStyle{computer.TaskCheckApp: {
			Heading: f.Say("Check the phone app"), Action: f.Say("See what to do"),
			Path: kit.FixedPath(hostPath),
		}, computer.TaskFixHost: {
			Heading: f.Say("Always-on node"), Action: f.Say("See what to do"), Path: kit.FixedPath(hostPath),
		}, computer.TaskExpelHost: {
			Heading: f.Say("Always-on node"), Action: f.Say("Propose ending its access"),
			Path: func(t allapi.Task) string { return "/decisions/new?what=expel&who=" + t.People[0].ID.String() },
		}}
	},
}
