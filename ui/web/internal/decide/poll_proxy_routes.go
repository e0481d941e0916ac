package decide

import (
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/web/internal/kit"
)

// proxySubject has the pages for proxies and elected roles.
var proxySubject = kit.Subject{
	Name: "proxy",
	Routes: []kit.Route{
		{Path: "/proxy", Show: showProxies, Actions: kit.Actions{
			"give": giveProxy, "revoke": kit.SignForm[decide.RevokeProxy](kit.NoID),
		}},
		{Path: "/roles", Show: showRoles},
	},
	Tab:       kit.DecisionsMenu,
	OtherTabs: map[string]string{"/roles": kit.PeopleMenu},
	ErrorFields: kit.ErrorFields{
		"proxy/not-here": {"scope"}, "proxy/not-member": {"who"}, "proxy/scope-over": {"scope"}, "proxy/self": {"who"},
		"proxy/too-many": {"who"},
	},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{
			{Menu: kit.DecisionsMenu, Path: "/proxy", Label: f.Say("Proxies")},
			{Menu: kit.PeopleMenu, Path: "/roles", Label: f.Say("Roles")},
		}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		style := kit.TaskStyle{
			Tab: kit.PeopleMenu, Heading: f.Say("Elections"), Action: f.Say("View roles"),
			Path: kit.FixedPath("/roles"),
		}
		return map[view.TaskKind]kit.TaskStyle{decide.TaskOpenElection: style, decide.TaskEndOfTerm: style}
	},
}
