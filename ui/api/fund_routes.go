package api

import "coop/node/service/payments"

// fundCommands lists the commands for expense claims, budget rounds, bills and journal entries.
var fundCommands = []CommandSpec{
	declareCommand[payments.ClaimExpense]("claim-expense", "ask the co-op to pay an expense"),
	declareCommand[payments.ApproveExpense]("approve-expense", "approve someone else's expense claim"),
	declareCommand[payments.RefuseExpense]("refuse-expense", "refuse an expense claim"),
	declareCommand[payments.CancelExpense]("cancel-expense", "withdraw one's own expense claim"),
	declareCommand[payments.ProposeProject]("propose-project", "add a project to a budget round"),
	declareCommand[payments.PledgeInRound]("pledge", "replace one's pledges in a budget round"),
	declareCommand[payments.CloseRound]("close-round", "state that a budget round is over, as a teller"),
	declareCommand[payments.SendBill]("send-bill", "request payments from several people"),
	declareCommand[payments.CancelBill]("cancel-bill", "cancel the unanswered requests of a bill"),
	declareCommand[payments.ProposeJournal]("propose-journal", "propose payments that are made together"),
	declareCommand[payments.AcceptJournal]("accept-journal", "accept a journal entry"),
	declareCommand[payments.DeclineJournal]("decline-journal", "decline or withdraw a journal entry"),
}

// The endpoints for funds, expense claims, budget rounds, bills and journal entries.
var (
	FundsRoute = query(listFunds, Route[Nothing, FundsResponse]{
		Path: "funds", Guests: true,
		Does: "list the treasury and the funds with their balances",
	})
	FundRoute = query(getFund, Route[IDRequest, Fund]{
		Path: "fund",
		Does: "get a fund by name or ID",
	})
	ExpensesRoute = query(listExpenses, Route[ExpensesRequest, ExpensesResponse]{
		Path: "expenses", Guests: true, Screen: screenExpenses,
		Does: "list expense claims, newest first",
	})
	ExpenseRoute = query(getExpense, Route[IDRequest, ExpenseClaim]{
		Path: "expense", Guests: true, Screen: screenExpenseClaim,
		Does: "get an expense claim with its receipts and answers",
	})
	RoundsRoute = query(listRounds, Route[Page, RoundsResponse]{
		Path: "rounds",
		Does: "list budget rounds, newest first",
	})
	RoundRoute = query(getRound, Route[IDRequest, BudgetRound]{
		Path: "round",
		Does: "get a budget round with its projects and pledges",
	})
	BillsRoute = query(listBills, Route[Page, BillsResponse]{
		Path: "bills", Guests: true, Screen: screenBills,
		Does: "list bills, newest first",
	})
	BillRoute = query(getBill, Route[IDRequest, Bill]{
		Path: "bill", Guests: true, Screen: screenBill,
		Does: "get a bill with its requests",
	})
	BillPreviewRoute = query(previewBill, Route[payments.SendBill, Bill]{
		Path: "bill/preview", Acts: true, Guests: true, Screen: screenBill,
		Does: "show what a bill would request",
	})
	JournalEntriesRoute = query(listJournalEntries, Route[Page, JournalEntriesResponse]{
		Path: "journal-entries", Guests: true, Screen: screenJournalEntries,
		Does: "list entries with several legs, newest first",
	})
	JournalEntryRoute = query(getJournalEntry, Route[IDRequest, JournalEntry]{
		Path: "journal-entry", Guests: true, Screen: screenJournalEntry,
		Does: "get an entry with several legs",
	})
	JournalPreviewRoute = query(previewJournalEntry, Route[payments.ProposeJournal, JournalEntry]{
		Path: "journal-entry/preview", Acts: true, Guests: true, Screen: screenJournalEntry,
		Does: "show what an entry with several legs would do",
	})
)
