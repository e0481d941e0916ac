package computer

import "coop/ui/web/internal/kit"

// startSubject has the pages that create, join or restore a co-op.
var startSubject = kit.Subject{
	Name:  "start",
	Stage: kit.BeforeCoop,
	Routes: []kit.Route{
		{Path: "/welcome", Show: showWelcome},
		{Path: "/found", Show: withKeepChoice(showFoundForm), Actions: kit.Actions{"": thenKeepRunning(foundCoop)}},
		{Path: "/join", Show: withKeepChoice(showJoinForm), Actions: kit.Actions{
			"look": checkCode, "scan": scanCode, "": thenKeepRunning(joinCoop),
		}},
		{Path: "/restore", Show: showRestore, Actions: kit.Actions{"": restoreBackup}},
	},
	Tab: kit.NoTab,
	ErrorFields: kit.ErrorFields{
		"backup": {"backup"}, "code": {"code"}, "coop/name": {"name"}, "join/no-name": {"as"},
		"backup/needs-folder": {"backup-path"}, "backup/none-in-folder": {"backup-path"},
		"backup/not-chosen": {"backup-path"}, "backup/several": {"backup-path"}, "backup/unopened": {"backup-path"},
		"nouns": {"several", "own"}, "unit": {"own", "unit"},
	},
	StreamedFields:  map[string]string{"/restore": "backup"},
	NeedsComputer:   []string{"/found", "/restore"},
	SkipsStartCheck: []string{"/join scan"},
}
