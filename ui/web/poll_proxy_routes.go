package web

import (
	"coop/node/desk"
	"coop/node/wish"
)

// proxySection has the pages for proxies and elected roles.
var proxySection = section{
	routes: []page{
		{"/proxy", showProxies, actions{"give": giveProxy, "revoke": signForm[wish.RevokeProxy](noID)}},
		{"/roles", showRoles, nil},
	},
	tab:       decisionsMenu,
	otherTabs: map[string]string{"/roles": peopleMenu},
	errorFields: errorFields{
		"proxy/not-here": {"scope"}, "proxy/not-member": {"who"}, "proxy/scope-over": {"scope"}, "proxy/self": {"who"},
		"proxy/too-many": {"who"},
	},
	links: func(f frame) []menuLink {
		return []menuLink{{decisionsMenu, "/proxy", f.say("Proxies")}, {peopleMenu, "/roles", f.say("Roles")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		style := taskStyle{
			tab: peopleMenu, heading: f.say("Elections"), action: f.say("View roles"),
			path: fixedPath("/roles"),
		}
		return map[desk.TaskKind]taskStyle{desk.TaskOpenElection: style, desk.TaskEndOfTerm: style}
	},
}
