package booksapi

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/ui/api"
)

// FundSubject returns the [api.Subject] for funds, expense claims, budget rounds, bills and journal entries.
func FundSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{"expense/", "round/", "journal/", fund.KindBill, fund.KindJournal},
		Effects: []string{proposal.EffectFund, proposal.EffectRound},
		Tables: []api.SubjectTable{
			{Name: "books/funds", Title: "Funds", Like: Fund{}, Read: fundRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.AllInForce(p.Funds.Funds.Len()) }},
			{Name: "books/expenses", Title: "Expense claims", Like: ExpenseClaim{}, Read: expenseRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.CountItems(p.Funds.Claims.All(), func(c fund.Claim) bool {
						return c.Status == fund.Open
					})
				}},
			{Name: "books/rounds", Title: "Budget rounds", Like: BudgetRound{}, Read: roundRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.CountItems(p.Funds.Rounds.All(), func(r fund.Round) bool { return !r.Closed })
				}},
			{Name: "books/bills", Title: "Bills", Like: Bill{}, Read: billRows, Successor: billsLeft},
			{Name: "books/journal-entries", Title: "Combined payments", Like: JournalEntry{},
				Read: journalEntryRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					open := func(j fund.Journal) bool { return j.Status == fund.Open }
					return api.CountItems(p.Funds.Journals.All(), open)
				}},
		},
	}
}

func fundRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listFunds(pr, api.Nothing{})
	return api.AddPage(p, slices.DeleteFunc(out.Funds, func(f Fund) bool { return f.Treasury }), "", err)
}

func (f Fund) Cells() []api.Cell {
	var balances []string
	for _, b := range f.Balances {
		balances = append(balances, b.Balance+" "+b.Unit)
	}
	return []api.Cell{
		api.NameColumn.With(f.Name), api.NoteColumn.With(f.Purpose),
		api.ColumnSpec{Name: "balances", Title: "Balance"}.With(balances),
		api.DecisionColumn.With(f.Decision), api.IDColumn.With(f.ID),
	}
}

func expenseRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listExpenses(pr, ExpensesRequest{Page: p.Page})
	return api.AddPage(p, out.Expenses, out.Next, err)
}

func (c ExpenseClaim) Cells() []api.Cell {
	var categories []string
	for _, p := range c.Categories {
		categories = append(categories, p.Category.Code+"="+p.Amount)
	}
	return []api.Cell{
		api.NoteColumn.With(c.Note), api.TimeColumn.With(c.Time), api.ByColumn.With(c.By),
		api.ColumnSpec{Name: "payee", Title: "Recipient"}.With(c.Payee), api.FundColumn.With(c.Fund),
		api.AmountColumn.With(c.Amount),
		api.UnitColumn.With(c.Unit), api.StatusColumn.With(c.Status), api.IDColumn.With(c.ID),
		api.ForPrograms("payment_id", c.Payment),
		api.ForPrograms("day", c.Day), api.ForPrograms("categories", categories), api.ForPrograms("description",
			c.Attached.Text()),
	}
}

func (c ExpenseClaim) RowFiles() api.Attachments {
	return api.Attachments{Photos: api.PhotoIDs(c.Receipts)}
}

func roundRows(pr *api.Presenter, p *api.RowPage) error {
	rank := func(r fund.Round) int64 { return r.Rank }
	return api.EachInPage(p.LimitSize(api.MaxLongItems), pr.State.Funds.Rounds, rank,
		func(id record.ID, _ fund.Round) error {
			r, err := getRound(pr, api.IDRequest{ID: id.String()})
			p.Add(r)
			return err
		})
}

func (r BudgetRound) Cells() []api.Cell {
	var projects []string
	for _, p := range r.Projects {
		projects = append(projects, p.Title+": "+p.Pledged+" / "+p.Target)
	}
	return []api.Cell{
		api.TitleColumn.With(r.Title), api.FundColumn.With(r.Fund), api.AmountColumn.With(r.Amount),
		api.UnitColumn.With(r.Unit),
		api.ForPrograms("awarded", r.Awarded), api.UntilColumn.With(r.ClosesAt), api.StatusColumn.With(r.Status),
		api.ItemsColumn.With(projects), api.IDColumn.With(r.ID),
	}
}

func billsLeft(p api.Predecessor) api.LeftItems {
	return api.CountItems(p.Funds.Bills.All(), func(b fund.Bill) bool {
		return slices.ContainsFunc(b.Requests, func(id record.ID) bool {
			request, _ := p.Ledger.Payments.Get(id)
			return request.Status == ledger.StatusPending
		})
	})
}

func billRows(pr *api.Presenter, p *api.RowPage) error {
	rank := func(b fund.Bill) int64 { return b.Rank }
	return api.EachInPage(p.LimitSize(api.MaxLongItems), pr.State.Funds.Bills, rank,
		func(_ record.ID, b fund.Bill) error {
			p.Add(billWithLines(pr, b, billRequests(pr, b)))
			return nil
		})
}

func (b Bill) Cells() []api.Cell {
	var lines []string
	for _, l := range b.Lines {
		lines = append(lines, l.Who.Name+": "+l.Amount)
	}
	return []api.Cell{
		api.NoteColumn.With(b.Note), api.TimeColumn.With(b.Time), api.RecipientColumn.With(b.To),
		api.AmountColumn.With(b.Total),
		api.ColumnSpec{Name: "paid", Title: "Paid", Kind: api.ColumnNumber}.With(b.Paid),
		api.UnitColumn.With(b.Unit), api.ItemsColumn.With(lines), api.IDColumn.With(b.ID),
	}
}

func journalEntryRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listJournalEntries(pr, p.Page)
	return api.AddPage(p, out.Entries, out.Next, err)
}

func (j JournalEntry) Cells() []api.Cell {
	var legs []string
	for _, l := range j.Legs {
		legs = append(legs, l.From.Name+" → "+l.To.Name+": "+l.Amount+" "+l.Unit)
	}
	return []api.Cell{
		api.NoteColumn.With(j.Note), api.TimeColumn.With(j.Time), api.ByColumn.With(j.By),
		api.StatusColumn.With(j.Status),
		api.ItemsColumn.With(legs), api.IDColumn.With(j.ID),
	}
}
