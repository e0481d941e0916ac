package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

// proxySection has the pages for proxies and elected roles.
var proxySection = section{
	routes: []page{
		{"/proxy", proxies, acts{"give": giveProxy, "revoke": revokeProxy}},
		{"/roles", electedRoles, nil},
	},
	links: func(f frame) []menuLink {
		return []menuLink{{decisionsMenu, "/proxy", f.say("Proxies")}, {peopleMenu, "/roles", f.say("Roles")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		style := taskStyle{
			tab: peopleMenu, heading: f.say("Elections"), action: f.say("View roles"),
			path: func(api.Task) string { return "/roles" },
		}
		return map[desk.TaskKind]taskStyle{desk.TaskOpenElection: style, desk.TaskEndOfTerm: style}
	},
}
