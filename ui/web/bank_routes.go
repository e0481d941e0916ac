package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

// Paths of the pages for bank and cash accounts.
const (
	bankPath       = "/books/bank"
	bankImportPath = "/books/bank/import"
	topUpPath      = "/top-up"
)

// bankSection has the pages for bank and cash accounts.
var bankSection = section{
	routes: []page{
		{bankPath, bankOverview, acts{"decline": declinePayout}},
		{bankPath + "/new", newBankAccount, acts{"propose": proposeBankAccount}},
		{bankImportPath, bankImport, acts{"preview": previewStatement, "import": importStatement}},
		{bankPath + "/{id}", bankAccount,
			acts{"confirm": confirmBankEntries, "enter": enterBankLine, "balance": stateBankBalance}},
		{bankPath + "/{id}/{entry}", bankEntry, acts{"assign": assignBankEntry, "discard": discardBankEntry}},
		{topUpPath, topUp, acts{"look": reviewPayout, "payout": requestPayout}},
	},
	links: func(f frame) []menuLink {
		return []menuLink{{moneyMenu, topUpPath, f.say("Top up")}, {booksMenu, bankPath, f.say("Bank and cash")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		due := taskStyle{tab: moneyMenu, heading: f.say("Transfers to make"), action: f.say("View details"),
			path: func(api.Task) string { return bankPath + "#due" }}
		return map[desk.TaskKind]taskStyle{
			desk.TaskConfirmBank: {tab: moneyMenu, heading: f.say("Bank and cash"), action: f.say("Check entries")},
			desk.TaskAssignBank:  {tab: moneyMenu, heading: f.say("Suspense"), action: f.say("Check entries")},
			desk.TaskPayOut:      due,
			desk.TaskPaySupplier: due,
		}
	},
}
