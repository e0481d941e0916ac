package home

import (
	"net/http"

	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// homeSubject has Home, the search and the notifications.
var homeSubject = kit.Subject{
	Name:            "home",
	Handlers:        func(s *kit.Server, mux *http.ServeMux) { mux.Handle("GET /notices", s.Handle(streamNotices)) },
	SkipsStartCheck: []string{"/ visit"},
	Routes: []kit.Route{
		{Path: "/", Show: showHome, Actions: homeActions, Checks: shared.AnswerChecks},
		{Path: "/find", Show: showSearch},
		{
			Path: "/news", Show: showNotifications, Actions: kit.Actions{
				"seen": markNotificationsRead, "hear": setFollowing,
			},
		},
	},
	Tab:              "/",
	OtherTabs:        map[string]string{"/find": kit.NoTab, "/news": kit.NoTab},
	ForHelpers:       []string{"/"},
	PartlyForHelpers: map[string][]string{"/": {"accept", "decline"}}, // the answers to payments
}
