package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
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
		{bankPath, showBank, actions{"decline": declinePayout}},
		{bankPath + "/new", showBankAccountForm, actions{"propose": proposeBankAccount}},
		{bankImportPath, showBankImport, actions{"preview": previewStatement, "import": importStatement}},
		{bankPath + "/{id}", showBankAccount,
			actions{"confirm": confirmBankEntries, "enter": enterBankLine, "balance": stateBankBalance}},
		{bankPath + "/{id}/{entry}", showBankEntry, actions{"assign": assignBankEntry, "discard": discardBankEntry}},
		{topUpPath, showTopUp, actions{"look": reviewPayout, "payout": requestPayout}},
	},
	tab:        manageTab,
	otherTabs:  map[string]string{topUpPath: moneyMenu},
	forHelpers: []string{topUpPath},
	subjects:   map[string]subject{"bank": {path: "/books/bank/"}},
	errorFields: errorFields{
		"amount": {"balance"}, "bank/amount": {"amount", "balance"}, "bank/bic": {"bic"},
		"bank/cash-has-no-iban": {"iban*", "bic*", "number*"}, "bank/counter-account": {"other"},
		"bank/currency-code": {"currency"}, "bank/day": {"day", "on"}, "bank/day-closed": {"day", "on"},
		"bank/day-range": {"day", "on"}, "bank/debits-person": {"other"}, "bank/iban": {"iban"}, "bank/name": {"name"},
		"bank/name-taken": {"name"}, "bank/payout-short": {"amount"}, "bank/which-currency": {"currency"},
		"bank/which-other": {"other"}, "member/none": {"other"}, "member/several": {"other"},
		"statement": {"statement"}, "bank/national-number": {"number"},
	},
	streamedFields: map[string]string{bankImportPath: "statement"},
	parts:          map[string]menu.Part{topUpPath: menu.Bank, bankPath: menu.Bank},
	links: func(f frame) []menuLink {
		return []menuLink{{moneyMenu, topUpPath, f.say("Top up")}, {booksMenu, bankPath, f.say("Bank and cash")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		due := taskStyle{tab: manageTab, heading: f.say("Transfers to make"), action: f.say("View details"),
			path: fixedPath(bankPath + "#due")}
		return map[desk.TaskKind]taskStyle{
			desk.TaskConfirmBank: {tab: manageTab, heading: f.say("Bank and cash"), action: f.say("Check entries")},
			desk.TaskAssignBank:  {tab: manageTab, heading: f.say("Suspense"), action: f.say("Check entries")},
			desk.TaskPayOut:      due,
			desk.TaskPaySupplier: due,
		}
	},
}
