package web

// accountSection has the pages that open another account or the sample co-op.
var accountSection = section{
	routes: []page{
		{"/homes", showAccounts, actions{"open": openHome, "upgrade": upgradeHome}},
		sampleRoute,
	},
	tab:           settingsMenu,
	otherTabs:     map[string]string{"/sample": noTab},
	forNonMembers: []string{"/homes"},
	needsComputer: []string{"/homes", "/sample"},
}

// accountRoutes lists the pages that work with or without a co-op.
var accountRoutes = accountSection.routes
