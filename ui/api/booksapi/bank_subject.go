package booksapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/proposal"
	"coop/node/service/accounts"
	"coop/ui/api"
)

// BankSubject returns the [api.Subject] for bank and cash accounts.
func BankSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{"outside/"},
		Schemas: []string{bank.DetailsSchemaName},
		Effects: []string{proposal.EffectOutside},
		Tables: []api.SubjectTable{
			{Name: "books/bank-accounts", Title: "Bank accounts and cash boxes", Like: bankAccountRow{},
				Read:      bankAccountRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.AllInForce(p.Bank.Accounts.Len()) }},
			{Name: "books/bank-entries", Title: "Bank and cash entries", Like: bankEntryRow{},
				Read: bankEntryRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					waiting := p.Bank.Waiting.Len() + p.Bank.Reassigning.Len()
					return api.LeftItems{Count: p.Bank.Posted.Len() + waiting, Open: waiting}
				}},
			{Name: "books/payouts", Title: "Requested payouts", Like: Payout{}, Read: payoutRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.AllInForce(p.Bank.Payouts.Len()) }},
		},
	}
}

type bankAccountRow struct {
	BankAccount
	Holder string `json:"holder,omitempty"`
	BIC    string `json:"bic,omitempty"`
}

func bankAccountRows(pr *api.Presenter, p *api.RowPage) error {
	for _, a := range accounts.BankAccounts(pr.State) {
		details := accounts.BankDetailsOf(pr.View, a.Details)
		p.Add(bankAccountRow{describeBankAccount(pr, a), details.Holder, details.BIC})
	}
	return nil
}

func (a bankAccountRow) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(a.Name), api.KindColumn.With(a.Kind), api.BalanceColumn.With(a.Balance),
		api.UnitColumn.With(a.Unit),
		api.ForPrograms("holder", a.Holder), api.ForPrograms("iban", a.IBAN), api.ForPrograms("bic", a.BIC),
		api.ForPrograms("reconciled", a.Reconciled), api.IDColumn.With(a.ID),
	}
}

type bankEntryRow struct {
	Account api.Who `json:"account"`
	Unit    string  `json:"unit"`
	Status  string  `json:"status"` // waiting or posted
	BankEntry
}

func bankEntryRows(pr *api.Presenter, p *api.RowPage) error {
	return api.EachInPage(p.LimitSize(1), pr.State.Bank.Accounts, nil, func(id record.ID, _ bank.Account) error {
		all, err := api.Whole(BankEntriesRequest{Account: id.String()},
			func(q BankEntriesRequest) (BankEntriesResponse, error) { return listBankEntries(pr, q) })
		for _, e := range all.Waiting {
			p.Add(bankEntryRow{pr.Who(id), all.Account.Unit, "waiting", e})
		}
		for _, e := range all.Posted {
			p.Add(bankEntryRow{pr.Who(id), all.Account.Unit, "posted", e})
		}
		return err
	})
}

func (e bankEntryRow) Cells() []api.Cell {
	return []api.Cell{
		accountColumn.With(e.Account), api.DayColumn.With(e.Day), api.AmountColumn.With(e.Amount),
		api.UnitColumn.With(e.Unit), api.ColumnSpec{Name: "other", Title: "Booked to"}.With(e.Other),
		api.StatusColumn.With(e.Status),
		api.SignersColumn.With(e.By), api.ForPrograms("payment_id", e.Payment),
		api.ColumnSpec{Name: "categories", Title: "Categories"}.With(e.categoryTexts()),
		api.NoteColumn.With(e.Attached.Text()),
	}
}

func payoutRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := getBank(pr, api.Nothing{})
	return api.AddPage(p, out.Payouts, "", err)
}

func (p Payout) Cells() []api.Cell {
	return []api.Cell{
		api.PersonColumn.With(p.Who), api.TimeColumn.With(p.Time), api.AmountColumn.With(p.Amount),
		api.UnitColumn.With(p.Unit),
		api.ForPrograms("reference", p.Reference), api.IDColumn.With(p.ID),
	}
}
