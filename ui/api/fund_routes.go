package api

import "coop/node/wish"

// fundCommands lists the commands for expense claims, budget rounds, bills and journal entries.
var fundCommands = []CommandSpec{
	declareCommand[wish.ClaimExpense]("claim-expense", "ask the co-op to pay an expense"),
	declareCommand[wish.ApproveExpense]("approve-expense", "approve someone else's expense claim"),
	declareCommand[wish.RefuseExpense]("refuse-expense", "refuse an expense claim"),
	declareCommand[wish.CancelExpense]("cancel-expense", "withdraw one's own expense claim"),
	declareCommand[wish.ProposeProject]("propose-project", "add a project to a budget round"),
	declareCommand[wish.PledgeInRound]("pledge", "replace one's pledges in a budget round"),
	declareCommand[wish.CloseRound]("close-round", "state that a budget round is over, as a teller"),
	declareCommand[wish.SendBill]("send-bill", "request payments from several people"),
	declareCommand[wish.CancelBill]("cancel-bill", "cancel the unanswered requests of a bill"),
	declareCommand[wish.ProposeJournal]("propose-journal", "propose payments that are made together"),
	declareCommand[wish.AcceptJournal]("accept-journal", "accept a journal entry"),
	declareCommand[wish.DeclineJournal]("decline-journal", "decline or withdraw a journal entry"),
}

// The endpoints for funds, expense claims, budget rounds, bills and journal entries.
var (
	FundsRoute = query(listFunds, Route[Nothing, FundsResponse]{Path: "funds",
		Does: "list the treasury and the funds with their balances"})
	FundRoute     = query(getFund, Route[IDRequest, Fund]{Path: "fund", Does: "get a fund by name or ID"})
	ExpensesRoute = query(listExpenses, Route[ExpensesRequest, ExpensesResponse]{Path: "expenses",
		Does: "list expense claims, newest first"})
	ExpenseRoute = query(getExpense, Route[IDRequest, ExpenseClaim]{Path: "expense",
		Does: "get an expense claim with its receipts and answers"})
	RoundsRoute = query(listRounds, Route[Page, RoundsResponse]{Path: "rounds",
		Does: "list budget rounds, newest first"})
	RoundRoute = query(getRound, Route[IDRequest, BudgetRound]{Path: "round",
		Does: "get a budget round with its projects and pledges"})
	BillsRoute       = query(listBills, Route[Page, BillsResponse]{Path: "bills", Does: "list bills, newest first"})
	BillRoute        = query(getBill, Route[IDRequest, Bill]{Path: "bill", Does: "get a bill with its requests"})
	BillPreviewRoute = query(previewBill, Route[wish.SendBill, Bill]{Path: "bill/preview", Acts: true,
		Does: "show what a bill would request"})
	JournalEntriesRoute = query(listJournalEntries, Route[Page, JournalEntriesResponse]{Path: "journal-entries",
		Does: "list entries with several legs, newest first"})
	JournalEntryRoute = query(getJournalEntry, Route[IDRequest, JournalEntry]{Path: "journal-entry",
		Does: "get an entry with several legs"})
	JournalPreviewRoute = query(previewJournalEntry, Route[wish.ProposeJournal, JournalEntry]{
		Path: "journal-entry/preview", Acts: true, Does: "show what an entry with several legs would do"})
)
