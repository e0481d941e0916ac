package web

import (
	"coop/node/desk"
)

// fundSection has the pages for funds, expense claims, budget rounds, bills and journal entries.
var fundSection = section{
	routes: []page{
		{"/expenses", showExpenseClaims, nil},
		{"/expenses/new", showExpenseForm, acts{"claim": claimExpense}},
		{"/expenses/{id}", showExpenseClaim,
			acts{"approve": approveExpense, "refuse": refuseExpense, "withdraw": cancelExpense}},
		{"/books/funds", showFunds, nil},
		{"/books/funds/{id}", showFund, nil},
		{"/rounds", showBudgetRounds, nil},
		{"/rounds/{id}", showBudgetRound, acts{"pledge": pledgeInRound, "propose": proposeProject}},
		{"/bills", showBills, nil},
		{"/bills/new", showBatchForm("bill-new", "New bill"), batchActs},
		{"/bills/import", showBatchForm("bill-import", "Import payments"), batchActs},
		{"/bills/{id}", showBill, acts{"cancel": cancelBill}},
		{"/bills/journal/new", showBatchForm("journal-new", "New combined payment"), batchActs},
		{"/bills/journal/{id}", showJournalEntry, acts{"accept": acceptJournal, "decline": declineJournal}},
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
