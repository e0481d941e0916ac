package api

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
)

func fundSubject() subject {
	return subject{
		kinds:   []string{"expense/", "round/", "journal/", fund.KindBill, fund.KindJournal},
		effects: []string{proposal.EffectFund, proposal.EffectRound},
		tables: []subjectTable{
			{name: "books/funds", title: "Funds", like: Fund{}, read: fundRows,
				successor: func(p Predecessor) leftItems { return allInForce(p.Funds.Funds.Len()) }},
			{name: "books/expenses", title: "Expense claims", like: ExpenseClaim{}, read: expenseRows,
				successor: func(p Predecessor) leftItems {
					return countItems(p.Funds.Claims.All(), func(c fund.Claim) bool { return c.Status == fund.Open })
				}},
			{name: "books/rounds", title: "Budget rounds", like: BudgetRound{}, read: roundRows,
				successor: func(p Predecessor) leftItems {
					return countItems(p.Funds.Rounds.All(), func(r fund.Round) bool { return !r.Closed })
				}},
			{name: "books/bills", title: "Bills", like: Bill{}, read: billRows, successor: billsLeft},
			{name: "books/journal-entries", title: "Combined payments", like: JournalEntry{},
				read: journalEntryRows,
				successor: func(p Predecessor) leftItems {
					open := func(j fund.Journal) bool { return j.Status == fund.Open }
					return countItems(p.Funds.Journals.All(), open)
				}},
		},
	}
}

func fundRows(pr *Presenter, p *rowPage) error {
	out, err := listFunds(pr, Nothing{})
	return addPage(p, slices.DeleteFunc(out.Funds, func(f Fund) bool { return f.Treasury }), "", err)
}

func (f Fund) cells() []cell {
	var balances []string
	for _, b := range f.Balances {
		balances = append(balances, b.Balance+" "+b.Unit)
	}
	return []cell{
		nameColumn.with(f.Name), noteColumn.with(f.Purpose), column{name: "balances", title: "Balance"}.with(balances),
		decisionColumn.with(f.Decision), idColumn.with(f.ID),
	}
}

func expenseRows(pr *Presenter, p *rowPage) error {
	out, err := listExpenses(pr, ExpensesRequest{Page: p.Page})
	return addPage(p, out.Expenses, out.Next, err)
}

func (c ExpenseClaim) cells() []cell {
	var categories []string
	for _, p := range c.Categories {
		categories = append(categories, p.Category.Code+"="+p.Amount)
	}
	return []cell{
		noteColumn.with(c.Note), timeColumn.with(c.Time), byColumn.with(c.By),
		column{name: "payee", title: "Recipient"}.with(c.Payee), fundColumn.with(c.Fund), amountColumn.with(c.Amount),
		unitColumn.with(c.Unit), statusColumn.with(c.Status), idColumn.with(c.ID), forPrograms("payment_id", c.Payment),
		forPrograms("day", c.Day), forPrograms("categories", categories), forPrograms("description", c.Attached.Text()),
	}
}

func (c ExpenseClaim) attachments() Attachments { return Attachments{Photos: photoIDs(c.Receipts)} }

func roundRows(pr *Presenter, p *rowPage) error {
	rank := func(r fund.Round) int64 { return r.Rank }
	return eachInPage(p.limitSize(maxLongItems), pr.State.Funds.Rounds, rank, func(id record.ID, _ fund.Round) error {
		r, err := getRound(pr, IDRequest{ID: id.String()})
		p.add(r)
		return err
	})
}

func (r BudgetRound) cells() []cell {
	var projects []string
	for _, p := range r.Projects {
		projects = append(projects, p.Title+": "+p.Pledged+" / "+p.Target)
	}
	return []cell{
		titleColumn.with(r.Title), fundColumn.with(r.Fund), amountColumn.with(r.Amount), unitColumn.with(r.Unit),
		forPrograms("awarded", r.Awarded), untilColumn.with(r.ClosesAt), statusColumn.with(r.Status),
		itemsColumn.with(projects), idColumn.with(r.ID),
	}
}

func billsLeft(p Predecessor) leftItems {
	return countItems(p.Funds.Bills.All(), func(b fund.Bill) bool {
		return slices.ContainsFunc(b.Requests, func(id record.ID) bool {
			request, _ := p.Ledger.Payments.Get(id)
			return request.Status == ledger.StatusPending
		})
	})
}

func billRows(pr *Presenter, p *rowPage) error {
	rank := func(b fund.Bill) int64 { return b.Rank }
	return eachInPage(p.limitSize(maxLongItems), pr.State.Funds.Bills, rank, func(_ record.ID, b fund.Bill) error {
		p.add(billWithLines(pr, b, billRequests(pr, b)))
		return nil
	})
}

func (b Bill) cells() []cell {
	var lines []string
	for _, l := range b.Lines {
		lines = append(lines, l.Who.Name+": "+l.Amount)
	}
	return []cell{
		noteColumn.with(b.Note), timeColumn.with(b.Time), recipientColumn.with(b.To),
		amountColumn.with(b.Total), column{name: "paid", title: "Paid", kind: ColumnNumber}.with(b.Paid),
		unitColumn.with(b.Unit), itemsColumn.with(lines), idColumn.with(b.ID),
	}
}

func journalEntryRows(pr *Presenter, p *rowPage) error {
	out, err := listJournalEntries(pr, p.Page)
	return addPage(p, out.Entries, out.Next, err)
}

func (j JournalEntry) cells() []cell {
	var legs []string
	for _, l := range j.Legs {
		legs = append(legs, l.From.Name+" → "+l.To.Name+": "+l.Amount+" "+l.Unit)
	}
	return []cell{
		noteColumn.with(j.Note), timeColumn.with(j.Time), byColumn.with(j.By), statusColumn.with(j.Status),
		itemsColumn.with(legs), idColumn.with(j.ID),
	}
}
