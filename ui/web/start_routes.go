package web

// startSection has the pages that create, join or restore a co-op.
var startSection = section{
	routes: []page{
		{"/welcome", showWelcome, nil},
		{"/found", showFoundForm, actions{"": foundCoop}},
		{"/join", showJoinForm, actions{"look": checkCode, "scan": scanCode, "": joinCoop}},
		{"/restore", showRestore, actions{"": restoreBackup}},
	},
	tab: noTab,
	errorFields: errorFields{
		"backup": {"backup"}, "code": {"code"}, "coop/name": {"name"}, "join/no-name": {"as"},
		"nouns": {"several", "own"}, "unit": {"own", "unit"},
	},
	streamedFields:  map[string]string{"/restore": "backup"},
	needsComputer:   []string{"/found", "/restore"},
	skipsStartCheck: []string{"/join scan"},
}

// startRoutes lists the pages of a data folder that has no co-op yet.
var startRoutes = startSection.routes
