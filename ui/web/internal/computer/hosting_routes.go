package computer

import (
	"coop/node/desk"
	"coop/ui/api"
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
	Tasks: func(f kit.Frame) map[desk.TaskKind]kit.TaskStyle {
		return map[desk.TaskKind]kit.TaskStyle{desk.TaskCheckApp: {
			Heading: f.Say("Check the phone app"), Action: f.Say("See what to do"),
			Path: kit.FixedPath(hostPath),
		}, desk.TaskFixHost: {
			Heading: f.Say("Always-on node"), Action: f.Say("See what to do"), Path: kit.FixedPath(hostPath),
		}, desk.TaskExpelHost: {
			Heading: f.Say("Always-on node"), Action: f.Say("Propose ending its access"),
			Path: func(t api.Task) string { return "/decisions/new?what=expel&who=" + t.People[0].ID.String() },
		}}
	},
}
