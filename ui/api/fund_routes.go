package api

import (
	"cmp"
	"iter"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/node/wish"
)

// fundCommands lists the commands for expense claims, budget rounds, bills and journal entries.
var fundCommands = []Wish{
	want[wish.ClaimExpense]("claim-expense", "ask the co-op to pay an expense"),
	want[wish.ApproveExpense]("approve-expense", "approve someone else's expense claim"),
	want[wish.RefuseExpense]("refuse-expense", "refuse an expense claim"),
	want[wish.CancelExpense]("cancel-expense", "withdraw one's own expense claim"),
	want[wish.ProposeProject]("propose-project", "add a project to a budget round"),
	want[wish.PledgeInRound]("pledge", "replace one's pledges in a budget round"),
	want[wish.CloseRound]("close-round", "state that a budget round is over, as a teller"),
	want[wish.SendBill]("send-bill", "request payments from several people"),
	want[wish.CancelBill]("cancel-bill", "cancel the unanswered requests of a bill"),
	want[wish.ProposeJournal]("propose-journal", "propose payments that are made together"),
	want[wish.AcceptJournal]("accept-journal", "accept a journal entry"),
	want[wish.DeclineJournal]("decline-journal", "decline or withdraw a journal entry"),
}

// The endpoints for funds, expense claims, budget rounds, bills and journal entries.
var (
	FundsR = Route[Nothing, FundsA]{Path: "funds", Does: "list the treasury and the funds with their balances",
		read: (*View).funds}
	FundR     = Route[IDQ, Fund]{Path: "fund", Does: "get a fund by name or ID", read: (*View).fundByID}
	ExpensesR = Route[ExpensesQ, ExpensesA]{Path: "expenses", Does: "list expense claims, newest first",
		read: (*View).expenseClaims}
	ExpenseR = Route[IDQ, ExpenseClaim]{Path: "expense", Does: "get an expense claim with its receipts and answers",
		read: (*View).expenseClaimByID}
	RoundsR = Route[Page, RoundsA]{Path: "rounds", Does: "list budget rounds, newest first",
		read: (*View).budgetRounds}
	RoundR = Route[IDQ, BudgetRound]{Path: "round", Does: "get a budget round with its projects and pledges",
		read: (*View).budgetRoundByID}
	BillsR       = Route[Page, BillsA]{Path: "bills", Does: "list bills, newest first", read: (*View).bills}
	BillR        = Route[IDQ, Bill]{Path: "bill", Does: "get a bill with its requests", read: (*View).billByID}
	BillPreviewR = Route[wish.SendBill, Bill]{Path: "bill/preview", Does: "show what a bill would request",
		Acts: true, read: (*View).previewBill}
	JournalEntriesR = Route[Page, JournalEntriesA]{Path: "journal-entries",
		Does: "list entries with several legs, newest first", read: (*View).journalEntries}
	JournalEntryR = Route[IDQ, JournalEntry]{Path: "journal-entry", Does: "get an entry with several legs",
		read: (*View).journalEntryByID}
	JournalPreviewR = Route[wish.ProposeJournal, JournalEntry]{Path: "journal-entry/preview",
		Does: "show what an entry with several legs would do", Acts: true, read: (*View).previewJournalEntry}
)

// fundRoutes pairs those endpoints with their handlers.
func (s *Server) fundRoutes() []served {
	return []served{
		reads(s, FundsR), reads(s, FundR), reads(s, ExpensesR), reads(s, ExpenseR), reads(s, RoundsR), reads(s, RoundR),
		reads(s, BillsR), reads(s, BillR), reads(s, BillPreviewR),
		reads(s, JournalEntriesR), reads(s, JournalEntryR), reads(s, JournalPreviewR),
	}
}

// pageByRank returns one page of rows that come newest first, and the cursor of the next page or "".
func pageByRank[T any](
	v *View, q Page, all iter.Seq[T], find func(*coop.State, string) (T, error), key func(T) (int64, record.ID),
) (rows []T, next string, err error) {
	page, err := pageOf(q, func(a, b T) int {
		rankA, idA := key(a)
		rankB, idB := key(b)
		return cmp.Or(cmp.Compare(rankB, rankA), idB.Compare(idA))
	}, func(typed string) (T, error) { return find(v.State, typed) })
	if err != nil {
		return nil, "", err
	}
	for row := range all {
		if page.offer(row); page.enough() {
			break
		}
	}
	rows, more := page.done()
	if more {
		_, last := key(rows[len(rows)-1])
		next = last.String()
	}
	return rows, next, nil
}
