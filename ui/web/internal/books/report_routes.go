package books

import (
	"coop/crdt/rules/menu"
	"coop/ui/web/internal/kit"
)

// reportSubject has the pages for reports and exports.
var reportSubject = kit.Subject{
	Name: "report",
	Routes: []kit.Route{
		{Path: kit.ManageTab, Show: showOverview},
		{Path: reportsPath, Show: showFinancialReport, Actions: kit.Actions{"export": downloadLedger}},
		{Path: tradingPath, Show: showTrading},
		{Path: annualPath, Show: showAnnualAccounts, Actions: kit.Actions{"export": downloadAccounts}},
		{Path: annualPath + "/entries", Show: showReportEntries},
		{Path: annualPath + "/tax", Show: showTaxSales},
		{Path: annualPath + "/unusual", Show: showUnusualPayments},
	},
	Tab:   kit.ManageTab,
	Parts: map[string]menu.Part{annualPath: menu.Books},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{
			{Menu: kit.ManageTab, Path: reportsPath, Label: f.Say("Reports")},
			{Menu: kit.ManageTab, Path: annualPath, Label: f.Say("Annual accounts")},
		}
	},
}
