package booksapi

import (
	"coop/node/service/payments"
	"coop/ui/api"
)

// fundCommands lists the commands for expense claims, budget rounds, bills and journal entries.
var fundCommands = []api.CommandSpec{
	api.DeclareCommand[payments.ClaimExpense]("claim-expense", "ask the co-op to pay an expense"),
	api.DeclareCommand[payments.ApproveExpense]("approve-expense", "approve someone else's expense claim"),
	api.DeclareCommand[payments.RefuseExpense]("refuse-expense", "refuse an expense claim"),
	api.DeclareCommand[payments.CancelExpense]("cancel-expense", "withdraw one's own expense claim"),
	api.DeclareCommand[payments.ProposeProject]("propose-project", "add a project to a budget round"),
	api.DeclareCommand[payments.PledgeInRound]("pledge", "replace one's pledges in a budget round"),
	api.DeclareCommand[payments.CloseRound]("close-round", "state that a budget round is over, as a teller"),
	api.DeclareCommand[payments.SendBill]("send-bill", "request payments from several people"),
	api.DeclareCommand[payments.CancelBill]("cancel-bill", "cancel the unanswered requests of a bill"),
	api.DeclareCommand[payments.ProposeJournal]("propose-journal", "propose payments that are made together"),
	api.DeclareCommand[payments.AcceptJournal]("accept-journal", "accept a journal entry"),
	api.DeclareCommand[payments.DeclineJournal]("decline-journal", "decline or withdraw a journal entry"),
}

// The endpoints for funds, expense claims, budget rounds, bills and journal entries.
var (
	FundsRoute = api.DeclareQuery(listFunds, api.Route[api.Nothing, FundsResponse]{
		Path: "funds", Guests: true,
		Does: "list the treasury and the funds with their balances",
	})
	FundRoute = api.DeclareQuery(getFund, api.Route[api.IDRequest, Fund]{
		Path: "fund",
		Does: "get a fund by name or ID",
	})
	ExpensesRoute = api.DeclareQuery(listExpenses, api.Route[ExpensesRequest, ExpensesResponse]{
		Path: "expenses", Guests: true, Screen: screenExpenses,
		Does: "list expense claims, newest first",
	})
	ExpenseRoute = api.DeclareQuery(getExpense, api.Route[api.IDRequest, ExpenseClaim]{
		Path: "expense", Guests: true, Screen: screenExpenseClaim,
		Does: "get an expense claim with its receipts and answers",
	})
	RoundsRoute = api.DeclareQuery(listRounds, api.Route[api.Page, RoundsResponse]{
		Path: "rounds",
		Does: "list budget rounds, newest first",
	})
	RoundRoute = api.DeclareQuery(getRound, api.Route[api.IDRequest, BudgetRound]{
		Path: "round",
		Does: "get a budget round with its projects and pledges",
	})
	BillsRoute = api.DeclareQuery(listBills, api.Route[api.Page, BillsResponse]{
		Path: "bills", Guests: true, Screen: screenBills,
		Does: "list bills, newest first",
	})
	BillRoute = api.DeclareQuery(getBill, api.Route[api.IDRequest, Bill]{
		Path: "bill", Guests: true, Screen: screenBill,
		Does: "get a bill with its requests",
	})
	BillPreviewRoute = api.DeclareQuery(previewBill, api.Route[payments.SendBill, Bill]{
		Path: "bill/preview", Acts: true, Guests: true, Screen: screenBill,
		Does: "show what a bill would request",
	})
	JournalEntriesRoute = api.DeclareQuery(listJournalEntries, api.Route[api.Page, JournalEntriesResponse]{
		Path: "journal-entries", Guests: true, Screen: screenJournalEntries,
		Does: "list entries with several legs, newest first",
	})
	JournalEntryRoute = api.DeclareQuery(getJournalEntry, api.Route[api.IDRequest, JournalEntry]{
		Path: "journal-entry", Guests: true, Screen: screenJournalEntry,
		Does: "get an entry with several legs",
	})
	JournalPreviewRoute = api.DeclareQuery(previewJournalEntry, api.Route[payments.ProposeJournal, JournalEntry]{
		Path: "journal-entry/preview", Acts: true, Guests: true, Screen: screenJournalEntry,
		Does: "show what an entry with several legs would do",
	})
)
