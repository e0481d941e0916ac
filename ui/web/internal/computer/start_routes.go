package computer

import "coop/ui/web/internal/kit"

// startSubject has the pages that create, join or restore a co-op.
var startSubject = kit.Subject{
	Name:  "start",
	Stage: kit.BeforeCoop,
	Routes: []kit.Route{
		{Path: "/welcome", Show: showWelcome},
		{Path: "/found", Show: showFoundForm, Actions: kit.Actions{"": foundCoop}},
		{Path: "/join", Show: showJoinForm, Actions: kit.Actions{"look": checkCode, "scan": scanCode, "": joinCoop}},
		{Path: "/restore", Show: showRestore, Actions: kit.Actions{"": restoreBackup}},
	},
	Tab: kit.NoTab,
	ErrorFields: kit.ErrorFields{
		"backup": {"backup"}, "code": {"code"}, "coop/name": {"name"}, "join/no-name": {"as"},
		"nouns": {"several", "own"}, "unit": {"own", "unit"},
	},
	StreamedFields:  map[string]string{"/restore": "backup"},
	NeedsComputer:   []string{"/found", "/restore"},
	SkipsStartCheck: []string{"/join scan"},
}
