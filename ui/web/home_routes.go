package web

// homeSection has Home and the notifications.
var homeSection = section{
	routes: []page{
		{"/", showHome, homeActions},
		{"/news", showNews, actions{"seen": markNewsRead, "hear": setFollowing}},
	},
	tab:              "/",
	otherTabs:        map[string]string{"/news": noTab},
	forHelpers:       []string{"/"},
	partlyForHelpers: map[string][]string{"/": {"accept", "decline"}}, // the answers to payments
}
