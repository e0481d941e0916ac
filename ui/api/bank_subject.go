package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/proposal"
	"coop/node/service/accounts"
)

func bankSubject() subject {
	return subject{
		kinds:   []string{"outside/"},
		schemas: []string{bank.DetailsSchemaName},
		effects: []string{proposal.EffectOutside},
		tables: []subjectTable{
			{name: "books/bank-accounts", title: "Bank accounts and cash boxes", like: bankAccountRow{},
				read:      bankAccountRows,
				successor: func(p Predecessor) leftItems { return allInForce(p.Bank.Accounts.Len()) }},
			{name: "books/bank-entries", title: "Bank and cash entries", like: bankEntryRow{},
				read: bankEntryRows,
				successor: func(p Predecessor) leftItems {
					waiting := p.Bank.Waiting.Len() + p.Bank.Reassigning.Len()
					return leftItems{p.Bank.Posted.Len() + waiting, waiting}
				}},
			{name: "books/payouts", title: "Requested payouts", like: Payout{}, read: payoutRows,
				successor: func(p Predecessor) leftItems { return allInForce(p.Bank.Payouts.Len()) }},
		},
	}
}

type bankAccountRow struct {
	BankAccount
	Holder string `json:"holder,omitempty"`
	BIC    string `json:"bic,omitempty"`
}

func bankAccountRows(pr *Presenter, p *rowPage) error {
	for _, a := range accounts.BankAccounts(pr.State) {
		details := accounts.BankDetailsOf(pr.View, a.Details)
		p.add(bankAccountRow{describeBankAccount(pr, a), details.Holder, details.BIC})
	}
	return nil
}

func (a bankAccountRow) cells() []cell {
	return []cell{
		nameColumn.with(a.Name), kindColumn.with(a.Kind), balanceColumn.with(a.Balance), unitColumn.with(a.Unit),
		forPrograms("holder", a.Holder), forPrograms("iban", a.IBAN), forPrograms("bic", a.BIC),
		forPrograms("reconciled", a.Reconciled), idColumn.with(a.ID),
	}
}

type bankEntryRow struct {
	Account Who    `json:"account"`
	Unit    string `json:"unit"`
	Status  string `json:"status"` // waiting or posted
	BankEntry
}

func bankEntryRows(pr *Presenter, p *rowPage) error {
	return eachInPage(p.limitSize(1), pr.State.Bank.Accounts, nil, func(id record.ID, _ bank.Account) error {
		all, err := Whole(BankEntriesRequest{Account: id.String()}, pr.bankEntries)
		for _, e := range all.Waiting {
			p.add(bankEntryRow{pr.who(id), all.Account.Unit, "waiting", e})
		}
		for _, e := range all.Posted {
			p.add(bankEntryRow{pr.who(id), all.Account.Unit, "posted", e})
		}
		return err
	})
}

func (e bankEntryRow) cells() []cell {
	return []cell{
		accountColumn.with(e.Account), dayColumn.with(e.Day), amountColumn.with(e.Amount),
		unitColumn.with(e.Unit), column{name: "other", title: "Booked to"}.with(e.Other), statusColumn.with(e.Status),
		signersColumn.with(e.By), forPrograms("payment_id", e.Payment),
		column{name: "categories", title: "Categories"}.with(e.categoryTexts()), noteColumn.with(e.Attached.Text()),
	}
}

func payoutRows(pr *Presenter, p *rowPage) error {
	out, err := getBank(pr, Nothing{})
	return addPage(p, out.Payouts, "", err)
}

func (p Payout) cells() []cell {
	return []cell{
		personColumn.with(p.Who), timeColumn.with(p.Time), amountColumn.with(p.Amount), unitColumn.with(p.Unit),
		forPrograms("reference", p.Reference), idColumn.with(p.ID),
	}
}
