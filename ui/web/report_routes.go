package web

import "coop/crdt/menu"

// reportSection has the pages for reports and exports.
var reportSection = section{
	routes: []page{
		{"/books", showFinancialReport, actions{"export": downloadLedger}},
		{annualPath, showAnnualAccounts, actions{"export": downloadAccounts}},
		{annualPath + "/entries", showReportEntries, nil},
		{annualPath + "/tax", showTaxSales, nil},
		{annualPath + "/unusual", showUnusualPayments, nil},
	},
	tab:   manageTab,
	parts: map[string]menu.Part{annualPath: menu.Books},
	links: func(f frame) []menuLink {
		return []menuLink{
			{reportsMenu, "/books", f.say("Reports")}, {reportsMenu, annualPath, f.say("Annual accounts")},
		}
	},
}
