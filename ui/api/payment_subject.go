package api

import (
	"time"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
)

func ledgerSubject() subject {
	return subject{
		kinds: []string{
			ledger.KindTransfer, ledger.KindRequest, ledger.KindAccept, ledger.KindDecline, ledger.KindCancel,
			ledger.KindRule, ledger.KindInstalment, ledger.KindDated,
		},
		effects: []string{proposal.EffectCreditLimit, proposal.EffectBudget, proposal.EffectBudgetEnd},
		tables: []subjectTable{
			{name: "balances", title: "Balances", like: Balance{}, read: balanceRows, hasSection: true,
				successor: carriedOver},
			{name: "payments", title: "Payments", like: Payment{}, read: paymentRows, hasSection: true,
				successor: func(p Predecessor) (l leftItems) {
					for _, x := range p.Ledger.Payments.All() {
						if !p.Carries.Payment(x) {
							l.add(x.Status == ledger.StatusPending)
						}
					}
					return l
				}},
			{name: "budgets", title: "Approved expenses", like: Budget{}, read: budgetRows, hasSection: true,
				successor: func(p Predecessor) (l leftItems) {
					for _, b := range p.Ledger.Budgets.All() {
						if !p.Carries.Budget(b) {
							l.add(b.Left() > 0)
						}
					}
					return l
				}},
			{name: "auto-accept", title: "Auto-accept", like: autoAcceptRow{}, read: autoAcceptRows,
				successor: carriedOver},
		},
	}
}

var accountColumn = column{name: "account", title: "Account"}

func balanceRows(pr *Presenter, p *rowPage) error {
	out, err := pr.accounts(AccountRequest{Page: p.Page})
	return addPage(p, out.Balances, out.Next, err)
}

func (b Balance) cells() []cell {
	return []cell{
		accountColumn.with(b.Who), balanceColumn.with(b.Balance), unitColumn.with(b.Unit),
		forPrograms("reserved", b.Reserved), forPrograms("credit_limit", b.Limit), idColumn.with(b.Who.ID),
	}
}

func paymentRows(pr *Presenter, p *rowPage) error {
	out, err := listPayments(pr, PaymentsRequest{Page: p.Page})
	return addPage(p, out.Payments, out.Next, err)
}

func (p Payment) cells() []cell {
	if p.Asked { // a paid request would be counted twice in a sum
		return nil
	}
	return []cell{
		timeColumn.with(p.Time), forPrograms("from", p.From), forPrograms("to", p.To), amountColumn.with(p.Amount),
		unitColumn.with(p.Unit), noteColumn.with(p.Note), forPrograms("status", p.Status),
		forPrograms("final", p.Committed), idColumn.with(p.ID), forPrograms("from_id", p.From.ID),
		forPrograms("to_id", p.To.ID), forPrograms("day", p.Date().Format(time.DateOnly)),
		forPrograms("helper", p.Acted.HelperName()),
	}
}

func budgetRows(pr *Presenter, p *rowPage) error {
	out, err := pr.budgets(BudgetsRequest{Page: p.Page})
	return addPage(p, out.Budgets, out.Next, err)
}

func (b Budget) cells() []cell {
	return []cell{
		titleColumn.with(b.For), forPrograms("purpose", b.Purpose), forPrograms("to", b.To), amountColumn.with(b.Total),
		forPrograms("paid", b.Paid), forPrograms("left", b.Left), unitColumn.with(b.Unit),
		forPrograms("proposal_id", b.Proposal),
	}
}

type autoAcceptRow struct {
	Who Who `json:"who"`
	Rule
}

func autoAcceptRows(pr *Presenter, p *rowPage) error {
	for person, clauses := range pr.State.Ledger.Rules.All() {
		for _, c := range clauses {
			p.add(autoAcceptRow{pr.who(person), Rule{pr.amount(c.Max, c.Unit), c.Unit, pr.whos(c.From)}})
		}
	}
	return nil
}

func (r autoAcceptRow) cells() []cell {
	return []cell{
		personColumn.with(r.Who), amountColumn.with(r.Max), unitColumn.with(r.Unit),
		column{name: "from", title: "Payer"}.with(r.From),
	}
}
