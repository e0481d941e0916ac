package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
	"coop/node/wish"
)

// fundSection has the pages for funds, expense claims, budget rounds, bills and journal entries.
var fundSection = section{
	routes: []page{
		{"/expenses", showExpenseClaims, nil},
		{"/expenses/new", showExpenseForm, actions{"claim": claimExpense}},
		{"/expenses/{id}", showExpenseClaim, actions{
			"approve": signForm[wish.ApproveExpense]("expense"), "refuse": signForm[wish.RefuseExpense]("expense"),
			"withdraw": signForm[wish.CancelExpense]("expense"),
		}},
		{"/books/funds", showFunds, nil},
		{"/books/funds/{id}", showFund, nil},
		{"/rounds", showBudgetRounds, nil},
		{"/rounds/{id}", showBudgetRound, actions{
			"pledge": pledgeInRound, "propose": signForm[wish.ProposeProject]("round"),
		}},
		{"/bills", showBills, nil},
		{"/bills/new", showBatchForm("bill-new", "New bill"), batchActions},
		{"/bills/import", showBatchForm("bill-import", "Import payments"), batchActions},
		{"/bills/{id}", showBill, actions{"cancel": signForm[wish.CancelBill]("bill")}},
		{"/bills/journal/new", showBatchForm("journal-new", "New combined payment"), batchActions},
		{"/bills/journal/{id}", showJournalEntry, actions{
			"accept": signForm[wish.AcceptJournal]("journal"), "decline": signForm[wish.DeclineJournal]("journal"),
		}},
	},
	tab:       moneyMenu,
	otherTabs: map[string]string{"/rounds": decisionsMenu, "/books": manageTab},
	subjects: map[string]subject{
		"expense": {"/expenses/", "receipt"}, "round": {path: "/rounds/"}, "bill": {path: "/bills/"},
		"fund": {path: "/books/funds/"}, "journal": {path: "/bills/journal/"},
	},
	errorFields: errorFields{
		"amount": {"target", "pledge-*", "owes-*", "amount-*"}, "bill/no-amount": {"amount"},
		"expense/many-receipts": {"photo"}, "expense/no-receipt": {"photo"}, "expense/payee": {"payee"},
		"expense/short": {"amount"}, "expense/too-large": {"amount"}, "fund/name-length": {"title"},
		"fund/name-reserved": {"title"}, "fund/no-note": {"note"}, "fund/other-unit": {"unit"},
		"record/too-long": {"note"}, "round/over-allowance": {"pledge-*"}, "round/target": {"target"},
		"round/title-taken": {"title"}, "expense/day": {"day"},
	},
	parts: map[string]menu.Part{
		"/expenses": menu.Expenses, "/bills": menu.Bills, "/rounds": menu.Rounds, "/books/funds": menu.Books,
	},
	links: func(f frame) []menuLink {
		return []menuLink{
			{moneyMenu, "/expenses", f.say("Expenses")},
			{moneyMenu, "/bills", f.say("Bills")},
			{decisionsMenu, "/rounds", f.say("Budget rounds")},
			{booksMenu, "/books/funds", f.say("Funds")},
		}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		review := f.say("Review claim")
		return map[desk.TaskKind]taskStyle{
			desk.TaskApproveExpense: {tab: "/money", heading: f.say("Expense claims"), action: review},
			desk.TaskRefusedExpense: {tab: "/money", heading: f.say("Your expense claims"), action: review},
			desk.TaskAcceptJournal: {
				tab: "/money", heading: f.say("Combined payments"), action: f.say("Review payment"),
			},
			desk.TaskPledge: {tab: "/decisions", heading: f.say("Budget rounds"), action: f.say("View projects")},
		}
	},
}
