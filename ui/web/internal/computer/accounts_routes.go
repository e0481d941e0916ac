package computer

import "coop/ui/web/internal/kit"

// accountSubject has the pages that open another account or the sample co-op.
var accountSubject = kit.Subject{
	Name:  "account",
	Stage: kit.AnyStage,
	Routes: []kit.Route{
		{Path: "/homes", Show: showAccounts, Actions: kit.Actions{"open": openHome, "upgrade": upgradeHome}},
		sampleRoute,
	},
	Tab:           kit.SettingsMenu,
	OtherTabs:     map[string]string{"/sample": kit.NoTab},
	ForNonMembers: []string{"/homes"},
	NeedsComputer: []string{"/homes", "/sample"},
}
